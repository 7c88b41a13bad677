// Every single fault, tried in the background: how far it is, what holds, and what breaks.
#include <string>

#include "explain/story/story.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/drawers.hpp"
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
  const std::uint64_t judged = player.search.judged();
  wrapped(player.ui.theme.text, player.ui.fonts.body,
          "Trying every single fault on this board, one at a time.");
  // How many there are is not known where a run never ends.
  const std::string tried = all == 0 ? count(judged) : say("{1} of {2}", {count(judged), count(all)});
  ImGui::ProgressBar(all == 0 ? 0 : static_cast<float>(judged) / static_cast<float>(all),
                     {-1, player.ui.px(20)}, tried.c_str());
  if (button(player.ui, "Stop")) player.search.cancel();
}

std::string broken_words(const FinishedSearch& found, const Break& broken) {
  for (std::size_t at = 0; at < found.variant.goals.size(); ++at) {
    const Goal& goal = found.variant.goals[at];
    if (broken.bit == std::uint64_t{1} << at) return label_text(*goal.measure) + ": " + goal_phrase(goal);
  }
  return say("the run never settles");
}

void draw_break(Player& player, const FinishedSearch& found, std::size_t which) {
  const Break& broken = found.result.breaks[which];
  ImGui::PushID(static_cast<int>(which));
  text(player.ui.theme.bad, player.ui.fonts.bold, "✗ " + broken_words(found, broken));
  if (broken.faults.empty())
    wrapped(player.ui.theme.text, player.ui.fonts.body,
            "Missed without any fault beyond those of the scenario.");
  for (const Injection& injection : broken.faults) {
    wrapped(player.ui.theme.text, player.ui.fonts.body, fault_words(found.variant.board, injection));
  }
  std::uint64_t others = 0;
  for (std::size_t at = 1; at < broken.also_broken.size(); ++at) others += broken.also_broken[at];
  if (others > 0)
    wrapped(player.ui.theme.faint, player.ui.fonts.small,
            broken.faults.empty()
                ? say_count(others, "{1} single fault breaks it too.", "{1} single faults break it too.")
                : say_count(others, "{1} other single fault breaks it too.",
                            "{1} other single faults break it too."));
  if (!broken.faults.empty() &&
      button(player.ui, "Load it", ButtonLook::accent,
             later("Adds it to the faults and goes to the event that breaks the goal."),
             "load break " + std::to_string(which + 1))) {
    player.load_counterexample(which);
  }
  ImGui::Dummy({0, player.ui.px(6)});
  ImGui::PopID();
}

void draw_found(Player& player, const FinishedSearch& found) {
  // Loading a break changes the board too, and the others are still worth a look.
  const bool is_old = player.session.generation() != player.searched_generation;
  if (is_old)
    wrapped(player.ui.theme.warning, player.ui.fonts.body,
            "The board was changed since. This is what was found before:");
  std::uint64_t tried = 0;
  for (std::size_t at = 1; at < found.result.depths.size(); ++at) tried += found.result.depths[at].schedules;
  const Conclusion conclusion = conclusion_of(found);
  if (conclusion == Conclusion::error) return draw_inconclusive(player, "", {found.result.fault});
  if (conclusion == Conclusion::inconclusive) draw_inconclusive(player, "", found.doubts);
  if (conclusion == Conclusion::pass && found.result.exhausted) {
    const std::string words = is_old ? say("Held under all {1} single faults", {count(tried)})
                                     : say("✓ Holds under all {1} single faults", {count(tried)});
    text(is_old ? player.ui.theme.faint : player.ui.theme.good, player.ui.fonts.bold, words);
    player.ui.note(is_old ? "held before" : "holds");
    wrapped(player.ui.theme.faint, player.ui.fonts.body,
            "Each message on each link was lost once, and each part crashed once after each step.");
    return;
  }
  const std::uint64_t broken = found.result.depths.size() > 1 ? found.result.depths[1].broken : 0;
  if (found.result.breaks.empty())
    return wrapped(player.ui.theme.faint, player.ui.fonts.body,
                   say("No goal was violated by the {1} single faults that were tried.", {count(tried)}));
  wrapped(
      player.ui.theme.text, player.ui.fonts.body,
      say("{1} of {2} single faults break a goal. The first for each goal:", {count(broken), count(tried)}));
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
  ImGui::EndChild();
}

}  // namespace ackboard
