// Every single fault, tried in the background: how far it is, what holds, and what breaks.
#include <algorithm>
#include <string>

#include "explain/story/story.hpp"
#include "gui/logic/search_words.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/drawers.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/player.hpp"
#include "gui/views/side_view.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"

namespace ackboard {
namespace {

std::string count(std::uint64_t number) {
  return rounded_text(Quantity::count, static_cast<std::int64_t>(number));
}

void draw_running(Player& player) {
  const std::uint64_t all = player.search.all();
  const std::uint64_t judged = std::min(player.search.judged(), all == 0 ? UINT64_MAX : all);
  wrapped(player.ui.theme.text, player.ui.fonts.body,
          "Trying every single fault on this board, one at a time.");
  wrapped(player.ui.theme.faint, player.ui.fonts.small,
          "Races and other timings follow. The bar does not count them.");
  // How many there are is not known where a run never ends.
  const std::string tried = all == 0 ? count(judged) : say("{1} of {2}", {count(judged), count(all)});
  ImGui::ProgressBar(all == 0 ? 0 : static_cast<float>(judged) / static_cast<float>(all),
                     {-1, player.ui.px(20)}, tried.c_str());
  if (button(player.ui, "Stop")) player.search.cancel();
}

std::string broken_words(const Variant& searched, const Break& broken) {
  for (std::size_t at = 0; at < searched.goals.size(); ++at) {
    const Goal& goal = searched.goals[at];
    if (broken.bit == std::uint64_t{1} << at)
      return label_text(*goal.measure) + " (" + say("needs: {1}", {goal_phrase(goal)}) + ")";
  }
  return say("the run never settles");
}

void draw_break(Player& player, const FinishedSearch& found, std::size_t which) {
  const Break& broken = found.result.breaks[which];
  const Variant& searched = searched_variant(found, found.variant);
  ImGui::PushID(static_cast<int>(which));
  wrapped(player.ui.theme.bad, player.ui.fonts.bold, "✗ " + broken_words(searched, broken));
  if (broken.faults.empty())
    wrapped(player.ui.theme.text, player.ui.fonts.body,
            "Missed without any fault beyond those of the scenario.");
  if (broken.faults.size() > broken.fault_count())
    wrapped(player.ui.theme.faint, player.ui.fonts.small, "One fault, in this timing:");
  for (const Injection& injection : broken.faults) {
    wrapped(player.ui.theme.text, player.ui.fonts.body, fault_words(searched.board, injection));
  }
  std::uint64_t others = 0;
  for (std::size_t at = 1; at < broken.also_broken.size(); ++at) others += broken.also_broken[at];
  if (others > 0)
    wrapped(player.ui.theme.faint, player.ui.fonts.small,
            broken.faults.empty()
                ? say_count(others, "{1} single fault breaks it too.", "{1} single faults break it too.")
                : say_count(others, "{1} other single fault breaks it too.",
                            "{1} other single faults break it too."));
  if (!broken.faults.empty() && !found.needs_more_jobs() &&
      button(player.ui, "Load it", ButtonLook::accent,
             later("Adds it to the faults and goes to the event that breaks the goal."),
             "load break " + std::to_string(which + 1))) {
    player.load_counterexample(which);
    // Where the drawer would hide the board, it gives way.
    player.boards_wanted = true;
    player.page = Page::boards;
    if (player.is_upright()) player.drawer = Drawer::none;
  }
  ImGui::Dummy({0, player.ui.px(6)});
  ImGui::PopID();
}

void draw_pass(Player& player, const FinishedSearch& found, bool is_old) {
  Ui& ui = player.ui;
  const std::string tried = count(single_faults_tried(found.result));
  wrapped(is_old ? ui.theme.faint : ui.theme.good, ui.fonts.bold,
          is_old ? say("Held under all {1} single faults", {tried})
                 : say("✓ Holds under all {1} single faults", {tried}));
  ui.note(is_old ? "held before" : "holds");
  if (found.result.timings.safe > 0)
    wrapped(ui.theme.faint, ui.fonts.body,
            say("The search also tried {1} races and other timings.", {count(found.result.timings.safe)}));
  for (const ExplainedMargin& margin : found.margins) {
    wrapped(is_old ? ui.theme.faint : ui.theme.text, ui.fonts.small, "• " + margin_sentence(margin));
    ui.note("margin");
  }
}

void draw_found(Player& player, const FinishedSearch& found) {
  // Loading a break changes the board too, and the others are still worth a look.
  const bool is_old =
      player.session.generation() != player.searched_generation || !player.session.problems().empty();
  if (is_old)
    wrapped(player.ui.theme.warning, player.ui.fonts.body,
            "The board was changed since. This is what was found before:");
  const Conclusion conclusion = conclusion_of(found);
  if (conclusion == Conclusion::error) return draw_inconclusive(player, "", {found.result.fault});
  if (conclusion == Conclusion::pass) return draw_pass(player, found, is_old);
  if (found.needs_more_jobs()) {
    wrapped(player.ui.theme.warning, player.ui.fonts.body,
            say("This board's own jobs pass, but they never fill a batch or reuse a counter. This result is "
                "for {1} "
                "jobs at once. To replay it, set that many jobs, let them arrive at once, and try again.",
                {found.with_more_jobs->board.jobs}));
    player.ui.note("needs more jobs");
  }
  if (conclusion == Conclusion::inconclusive) draw_inconclusive(player, "", found.doubts);
  if (found.result.breaks.empty())
    return wrapped(player.ui.theme.faint, player.ui.fonts.body,
                   say("No goal was violated by the {1} single faults that were tried.",
                       {count(single_faults_tried(found.result))}));
  if (draw_fix_offer(player)) return player.try_every_fault();  // which discards `found`
  wrapped(player.ui.theme.text, player.ui.fonts.body, failure_summary(found.result));
  for (std::size_t at = 0; at < found.result.breaks.size(); ++at) draw_break(player, found, at);
}

}  // namespace

void draw_search(Player& player) {
  begin_flat_child("search");
  if (player.search.is_running()) {
    draw_running(player);
  } else if (player.found) {
    draw_found(player, *player.found);
    if (button(player.ui, "Try again")) player.try_every_fault();
  } else if (button(player.ui, "Try every fault", ButtonLook::accent)) {
    player.try_every_fault();
  }
  scroll_by_dragging();
  ImGui::EndChild();
}

}  // namespace ackboard
