// A level whose goals are met: the customers, the stars and the lesson.
#include <algorithm>
#include <array>
#include <bit>

#include "gui/logic/search_words.hpp"
#include "gui/logic/verdict_words.hpp"
#include "gui/views/customer_view.hpp"
#include "gui/views/stage_drawing.hpp"
#include "io/text/layout.hpp"
#include "io/text/say.hpp"
#include "levels/level/coverage_words.hpp"

namespace ackboard {
namespace {

struct StarWords {
  std::string title, detail;
};

std::string faults_star_detail(const LevelPlay& levels, const Board& board) {
  if (!levels.found()) return say("Trying each one: {1} so far", {levels.search().judged()});
  const FinishedSearch& found = *levels.found();
  if (levels.stars()[Star::faults]) return say("{1} tried", {number_text(single_faults_tried(found.result))});
  if (found.result.breaks.empty()) return star_summary(found.result);
  // This is the failure that the main button plays.
  const auto goal = static_cast<std::size_t>(std::countr_zero(found.result.breaks.front().bit));
  return goal < found.variant.goals.size() ? risk_words(*found.variant.goals[goal].measure, board)
                                           : star_summary(found.result);
}

// The first limit that the board exceeds, or else the limits that it keeps.
std::string par_star_detail(const LevelPlay& levels, const Playback& run) {
  const Level& level = *levels.level();
  const Par& par = level.lesson.par;
  if (const std::size_t steps = handler_steps(run.board()); par.steps && steps > *par.steps)
    return say("{1} steps (needs: at most {2})",
               {steps - fixed_steps(level), *par.steps - fixed_steps(level)});
  for (const Goal& goal : par.goals) {
    if (const GoalResult result = judged(goal, run.report()); !result.met)
      return goal_words(result, run.board());
  }
  return levels.found() && !levels.stars()[Star::faults] ? say("the second star comes first")
                                                         : par_words(level);
}

// A star grows a little beyond its size, and settles.
void draw_arriving_star(const StageDrawing& drawing, Star star, ImVec2 middle, float radius) {
  constexpr double kDelay_s = 0.25, kArrival_s = 0.4;
  Ui& ui = drawing.ui;
  drawing.signs.star(middle, radius, false);
  double& won_at = drawing.player.stars_won_at[static_cast<std::size_t>(star)];
  if (!drawing.player.levels.stars()[star]) return void(won_at = ui.seconds);
  won_at = std::max(won_at, drawing.player.act_since + kDelay_s * static_cast<double>(star));
  const auto left = static_cast<float>(
      ui.reduced_motion ? 0 : std::clamp(1 - (ui.seconds - won_at) / kArrival_s, 0.0, 1.0));
  ui.is_animating = ui.is_animating || left > 0;
  if (left < 1) drawing.signs.star(middle, radius * (1 + left * left * (1.7F - 2.7F * left)), true);
  ui.note(std::string("star ").append(name_of(star)), middle, middle);
}

// Returns the height of the row, or of the list on a narrow screen.
float draw_stars(const StageDrawing& drawing, Box box) {
  const LevelPlay& levels = drawing.player.levels;
  const Playback& run = drawing.stage.run().playback;
  const std::array<StarWords, kStars> all{
      {{say("Every goal is met"), ""},
       {say("Survives any one {1}", {fault_kinds_words(levels.level()->lesson.fault_kinds)}),
        faults_star_detail(levels, run.board())},
       {say("Wastes nothing"), par_star_detail(levels, run)}}};
  const Signs& signs = drawing.signs;
  const float pitch = std::min(drawing.px(290), box.width() / kStars), indent = drawing.px(60);
  float bottom = box.from.y;
  for (std::size_t at = 0; at < kStars; ++at) {
    const auto star = static_cast<Star>(at);
    const bool was_won =
        !levels.stars()[star] && drawing.player.progress.progress.stars_of(*levels.level())[star];
    const std::string title = all[at].title + (was_won ? " " + say("(won before)") : "");
    if (drawing.layout.is_stacked) {
      const float top = bottom;
      draw_arriving_star(drawing, star, {box.from.x + drawing.px(24), top + drawing.px(24)}, drawing.px(23));
      bottom += drawing.px(all[at].detail.empty() ? 15 : 5);
      bottom += signs.lines({box.from.x + indent, bottom}, kBodyText, drawing.theme.text, title,
                            box.width() - indent, true);
      bottom += signs.lines({box.from.x + indent, bottom}, kSmallText, drawing.theme.faint, all[at].detail,
                            box.width() - indent);
      bottom = std::max(bottom + drawing.px(6), top + drawing.px(52));
      continue;
    }
    ImVec2 top(box.middle().x + (static_cast<float>(at) - 1) * pitch, box.from.y + drawing.px(98));
    draw_arriving_star(drawing, star, {top.x, box.from.y + drawing.px(46)}, drawing.px(44));
    top.y += signs.centred_lines(top, kLargeText, drawing.theme.text, title, pitch - drawing.px(16), true);
    top.y += signs.centred_lines(top, kBodyText, drawing.theme.faint, all[at].detail, pitch - drawing.px(16));
    bottom = std::max(bottom, top.y);
  }
  return bottom - box.from.y;
}

// Returns where the card ends.
float draw_lesson_card(const StageDrawing& drawing, Box box) {
  const LevelPlay& levels = drawing.player.levels;
  const Lesson& lesson = levels.level()->lesson;
  const Signs& signs = drawing.signs;
  const float inset = drawing.px(drawing.layout.is_stacked ? 16 : 26), left = box.from.x + inset,
              width = box.width() - 2 * inset;
  const std::string term = say(lesson.at_work ? lesson.at_work->term : lesson.title), idea = say(lesson.idea);
  const std::string more =
      levels.has_flaw() ? say("See the code, and what your board misses") : say("See it in real code");
  const float link = signs.size_of(kBodyText, more, true).x;
  const bool is_beside = signs.size_of(kLargeText, term, true).x + link + inset < width;
  const float text = box.from.y + drawing.px(22) + signs.height_of_lines(kLargeText, term, width, true);
  const float end = text + signs.height_of_lines(kBodyText, idea, width);
  box.to.y = end + drawing.px(is_beside ? 16 : 48);
  signs.panel(box.from, box.to, drawing.theme.panel, drawing.theme.outline);
  drawing.ui.note("concept card", box.from, box.to);
  signs.lines({left, box.from.y + drawing.px(16)}, kLargeText, drawing.theme.warning, term, width, true);
  signs.lines({left, text}, kBodyText, drawing.theme.text, idea, width);
  const ImVec2 at =
      is_beside ? ImVec2(box.to.x - inset - link, box.from.y + drawing.px(5)) : ImVec2(left, end);
  const Touched touched =
      touch(drawing.ui, "lesson", {at, {at.x + std::min(link, width), at.y + drawing.px(44)}});
  signs.lines({at.x, at.y + drawing.px(link > width ? 2 : 13)}, kBodyText,
              touched.hovered ? drawing.theme.text : drawing.theme.accent, more, width, true);
  if (touched.pressed) drawing.player.show(Overlay::lesson);
  return box.to.y;
}

}  // namespace

void draw_win(const StageDrawing& drawing) {
  const LevelPlay& levels = drawing.player.levels;
  Box box = drawing.layout.body;
  const float gap = std::clamp((box.height() - drawing.px(370)) / 4, drawing.px(12), drawing.px(40));
  box.from.y += drawing.layout.is_stacked ? 0 : gap / 2;
  box.from.y += draw_faces(drawing.ui, drawing.stage, box, *drawing.stage.last_scene(), true) + gap;
  box.from.y += draw_stars(drawing, box) + gap;
  // The lesson gives the solution away.
  if (levels.stars()[Star::faults] || levels.is_shown_solution()) {
    const float half = std::min(box.width(), drawing.px(800)) / 2;
    box.from.y = draw_lesson_card(drawing, {{box.middle().x - half, box.from.y}, {box.middle().x + half, 0}});
  }
  drawing.layout.reach(box.from.y);
}

}  // namespace ackboard
