// The button "Suggest a fix" of a failed search in free play, and the fix that it found.
#include "gui/views/drawers.hpp"
#include "gui/views/player.hpp"

namespace ackboard {
namespace {

// Returns whether the user applied the fix.
bool draw_fix(Player& player, const SuggestedFix& fix) {
  Ui& ui = player.ui;
  heading(ui, "Suggested fix");
  for (const std::string& change : fix.changes) wrapped(ui.theme.text, ui.fonts.small, "• " + change);
  for (const std::string& change : fix.assumptions) wrapped(ui.theme.warning, ui.fonts.small, "• " + change);
  const bool applies = button(ui, "Apply it and search again", ButtonLook::accent, nullptr, "apply fix");
  for (const std::string& code : fix.code) wrapped(ui.theme.text, ui.fonts.code, code);
  if (!applies) return false;
  player.session.change_variant(fix.scenario, say("Suggested fix"));
  return true;
}

}  // namespace

bool draw_fix_offer(Player& player, bool for_own_faults) {
  Ui& ui = player.ui;
  Editor::Advice& advice = player.editor.advice;
  if (player.levels.level() != nullptr || !player.session.problems().empty()) return false;
  if (advice.revision != player.session.revision()) {
    if (button(ui, "Suggest a fix", ButtonLook::outlined) || std::exchange(player.editor.wants_fix, false))
      advice = {player.session.revision(), 2, {}};
  } else if (advice.frames_to_wait > 0) {
    wrapped(ui.theme.text, ui.fonts.body, "Looking for a fix…");
    if (--advice.frames_to_wait == 0)
      advice.fix =
          suggest_fix(player.session, for_own_faults, player.found ? player.found->options.most_faults : 1,
                      player.editor.time_for_fix);
  } else if (advice.fix) {
    if (draw_fix(player, *advice.fix)) return true;
  } else {
    wrapped(ui.theme.text, ui.fonts.small,
            "No fix was confirmed. Save the board and run `ackboard fix`, which searches longer.");
  }
  ImGui::Dummy({0, ui.px(6)});
  return false;
}

}  // namespace ackboard
