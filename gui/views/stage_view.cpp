#include <imgui_internal.h>

#include <algorithm>

#include "gui/logic/texts.hpp"
#include "gui/logic/verdict_words.hpp"
#include "gui/views/screen_frame.hpp"
#include "gui/views/screens.hpp"
#include "gui/views/stage_actions.hpp"
#include "gui/views/stage_drawing.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"
#include "levels/level/lesson.hpp"
#include "sim/parts/consumer.hpp"

namespace ackboard {

void draw_title(const StageDrawing& drawing, const Box& column, const std::string& words) {
  drawing.signs.beside({column.from.x, column.from.y - drawing.px(16)}, kBodyText, drawing.theme.faint, words,
                       true);
}

std::string worker_title(const Board& board) {
  const auto& worker = board.params<ConsumerParams>(worker_of(board));
  if (worker.workers == 1)
    return worker.replicas == 1 ? say("Worker") : say("Worker: {1} replicas", {worker.replicas});
  return worker.replicas == 1 ? say("Worker: {1} threads", {worker.workers})
                              : say("Worker: {1} replicas of {2} threads", {worker.replicas, worker.workers});
}

namespace {

bool has_term_beside(const StageDrawing& drawing, const StepLine& line, float width) {
  return drawing.signs.size_of(kBodyText, line.title, true).x + drawing.px(8) +
             drawing.signs.size_of(kSmallText, line.term).x <=
         width;
}

}  // namespace

float height_of_step_words(const StageDrawing& drawing, const StepLine& line, float width) {
  const Signs& signs = drawing.signs;
  return signs.height_of_lines(kBodyText, line.title, width, true) +
         signs.height_of_lines(kSmallText, line.does, width) +
         (has_term_beside(drawing, line, width) ? 0 : signs.height_of_lines(kSmallText, line.term, width));
}

void draw_step_words(const StageDrawing& drawing, const StepLine& line, Box area, ImU32 colour, ImU32 faint) {
  const Signs& signs = drawing.signs;
  ImVec2 at(area.from.x,
            area.middle().y - height_of_step_words(drawing, line, area.width()) / 2 + drawing.px(1));
  const ImVec2 beside(at.x + signs.size_of(kBodyText, line.title, true).x + drawing.px(8),
                      at.y + drawing.px(2));
  at.y += signs.lines(at, kBodyText, colour, line.title, area.width(), true);
  if (has_term_beside(drawing, line, area.width())) {
    signs.words(beside, kSmallText, colour, line.term);
  } else {
    at.y += signs.lines(at, kSmallText, colour, line.term, area.width());
  }
  signs.lines(at, kSmallText, faint, line.does, area.width());
}

Rows rows_of(const StageDrawing& drawing, const std::vector<StepLine>& steps, ImVec2 reserved,
             std::size_t lanes) {
  const Box& box = drawing.layout.worker;
  Rows rows;
  rows.dot = box.from.x + drawing.px(drawing.layout.is_stacked || lanes > 1 ? 44 : 52);
  rows.lanes = lanes;
  rows.lane = drawing.px(std::min(42.0F, 150 / static_cast<float>(lanes)));
  rows.name = rows.x(lanes - 1) + std::min(drawing.px(28), rows.lane * 0.7F);
  float least = drawing.px(48);
  for (const StepLine& step : steps)
    least = std::max(least,
                     height_of_step_words(drawing, step, box.to.x - reserved.x - rows.name) + drawing.px(8));
  const float above = drawing.px(lanes > 1 ? 24 : 8),
              count = static_cast<float>(std::max<std::size_t>(steps.size(), 1));
  drawing.layout.give_worker(above + least * count + reserved.y);
  rows.between = std::max(least, std::min(drawing.px(66), (box.height() - above - reserved.y) / count));
  rows.first = box.from.y + above + rows.between / 2;
  return rows;
}

void draw_steps_frame(const StageDrawing& drawing, const Rows& rows, const std::vector<StepLine>& steps) {
  const Signs& signs = drawing.signs;
  const auto own = static_cast<int>(
      std::count_if(steps.begin(), steps.end(), [](const StepLine& step) { return !step.compensates; }));
  if (own < std::ssize(steps)) {
    const Box& box = drawing.layout.worker;
    const float y = rows.y(own) - rows.between / 2;
    signs.dashed({box.from.x, y}, {box.to.x, y}, drawing.theme.warning);
  }
  for (std::size_t lane = 0; lane < rows.lanes && own > 1; ++lane)
    signs.line({rows.x(lane), rows.y(0)}, {rows.x(lane), rows.y(own - 1)}, drawing.theme.border, 2);
  int open = -1;
  const float x = rows.dot - drawing.px(34);
  for (std::size_t at = 0; at < steps.size(); ++at) {
    if (steps[at].role == StepRole::opens && open < 0) open = static_cast<int>(at);
    if (steps[at].role != StepRole::closes || open < 0) continue;
    const ImU32 colour = faded(drawing.theme.pencil, 0.55F);
    const float from = rows.y(open), to = rows.y(static_cast<int>(at));
    signs.line({x, from}, {x, to}, colour);
    signs.line({x, from}, {x + drawing.px(11), from}, colour);
    signs.line({x, to}, {x + drawing.px(11), to}, colour);
    open = -1;
  }
}

namespace {

// ---- the voice: all that the game says ----

Saying build_saying(const Player& player, const Level& level) {
  if (!player.session.problems().empty()) return {say("This cannot run yet."), why_it_cannot_run(player)};
  return {say(level.lesson.task), say(level.lesson.story)};
}

Saying arrival_saying(const StageDrawing& drawing) {
  const bool is_touched = drawing.layout.is_stacked;
  if (drawing.stage.to_lose() != nullptr)
    return {is_touched ? say("Tap the green triangle. Lose it.") : say("Click the green triangle. Lose it."),
            say("It is the acknowledgment, or ack, which tells the queue: “payment 4 is done”.")};
  return drawing.stage.saying({say("Ten people pay."), say("Watch one payment after the other.")});
}

std::optional<std::int64_t> guessed_in(const StageDrawing& drawing) {
  const auto& kept = drawing.player.progress.progress.levels;
  const auto known = kept.find(drawing.player.levels.level()->name);
  return known == kept.end() ? std::nullopt : known->second.predicted;
}

Saying run_saying(const StageDrawing& drawing) {
  const Level& level = *drawing.player.levels.level();
  const bool is_to_break = drawing.stage.is_challenge() && !drawing.stage.is_disturbed();
  if (!drawing.stage.is_playing() && !drawing.stage.is_watching()) {
    return {is_to_break ? say(level.lesson.break_first) : say("Paused. Break something!"),
            drawing.layout.is_stacked
                ? say("Tap a message to lose it, or a cross in the worker to crash there.")
                : say("Click a message to lose it, or a cross in the worker to crash there.")};
  }
  if (is_to_break)
    return {say(level.lesson.break_first),
            say("Pause as a payment enters the worker, then choose a red cross to crash there.")};
  // The task would read like the answer to what was guessed.
  if (!drawing.stage.answers_guess()) return drawing.stage.saying({say(level.lesson.task), {}});
  const std::optional<std::int64_t> guessed = guessed_in(drawing);
  return drawing.stage.saying({guessed ? say("You said {1}. Let us see.",
                                             {rounded_text(level.lesson.prediction->measure->unit, *guessed)})
                                       : say("Let us see."),
                               {}});
}

// The headline answers the level's question. The guess and the reason follow.
Saying guess_saying(const StageDrawing& drawing) {
  const Playback& playback = drawing.stage.run().playback;
  Prediction prediction = *drawing.player.levels.level()->lesson.prediction;
  prediction.because = say(prediction.because);
  const MeasureKind& measure = *prediction.measure;
  const std::optional<std::int64_t> guessed = guessed_in(drawing),
                                    answer = value_in(playback.report(), measure);
  Saying saying{capitalized(say("{1}: {2}",
                                {measure_words(measure, playback.board()), measure_text(measure, answer)})) +
                    ".",
                because_words(prediction, playback.report())};
  if (guessed)
    saying.sentence +=
        " " + say(guessed == answer ? later("You said {1}, and you were right.") : later("You said {1}."),
                  {rounded_text(measure.unit, *guessed)});
  return saying;
}

Saying verdict_saying(const StageDrawing& drawing) {
  const BoardRun& run = drawing.stage.run();
  const Saying& outcome = drawing.stage.outcome();
  const LevelPlay& levels = drawing.player.levels;
  if (drawing.stage.is_challenge() && run.playback.report().met)
    return {say("The design passed."), say("One fault does break it. Run it again and try another place.")};
  if (drawing.stage.is_disturbed()) {
    if (is_incorrect(run.playback.report()))
      return {outcome.headline, say("One fault did it. Build a board that survives it.")};
    if (!run.playback.report().met)
      return {outcome.headline,
              outcome.sentence + " " +
                  say("The fault caused no duplicate or loss, but the board has too little margin.")};
    return {say("The fault you made did no harm."), say("Run it again without, to win stars.")};
  }
  if (run.playback.report().met && !levels.stars()[Star::goals] && !levels.not_judged().empty())
    return {say("No fault was exercised."), levels.not_judged()};
  if ((levels.is_shown_solution() || levels.is_as_received()) && run.playback.report().met)
    return {outcome.headline,
            say("This board was shown to you, so its stars do not count. Restart the level to win them.")};
  if (drawing.stage.answers_guess()) return guess_saying(drawing);
  if (const std::string fault = costly_fault(drawing.player); !fault.empty())
    return {say("This run passed, but one {1} can break your board.", {fault}), {}};
  return outcome;
}

Saying saying_now(const StageDrawing& drawing) {
  const Level& level = *drawing.player.levels.level();
  switch (drawing.stage.act()) {
    case Act::arrival:
      return arrival_saying(drawing);
    case Act::guess:
      return {say(level.lesson.prediction->question), say(level.lesson.story)};
    case Act::build:
      return build_saying(drawing.player, level);
    case Act::run:
      return run_saying(drawing);
    case Act::verdict:
      break;
  }
  return verdict_saying(drawing);
}

bool is_won(const StageDrawing& drawing) {
  return drawing.stage.act() == Act::verdict && drawing.player.levels.stars()[Star::goals] &&
         !drawing.stage.is_disturbed();
}

// Returns its height. The text of a run changes all the time, so it always gets the same room.
float draw_voice(const StageDrawing& drawing, Box box) {
  const Saying saying = saying_now(drawing);
  const bool is_narrow = drawing.ui.is_narrow, is_centered = is_won(drawing) && !is_narrow;
  const Act act = drawing.stage.act();
  const Signs& signs = drawing.signs;
  float height = 0;
  const auto add = [&](float size, ImU32 colour, const std::string& words, bool bold = false) {
    height += is_centered
                  ? signs.centred_lines({box.middle().x, box.from.y + height}, size, colour, words,
                                        box.width(), bold)
                  : signs.lines({box.from.x, box.from.y + height}, size, colour, words, box.width(), bold);
  };
  const bool is_hero =
      act == Act::verdict && signs.size_of(kHeroText, saying.headline, true).x <= box.width();
  add(is_narrow ? (act == Act::verdict ? kTitleText : kLargeText)
      : is_hero ? kHeroText
                : kTitleText,
      drawing.theme.text, saying.headline, true);
  add(is_hero && !is_narrow ? kLargeText : kBodyText, drawing.theme.faint, saying.sentence);
  if (act == Act::build && drawing.player.levels.place() == std::size_t{0})
    add(kBodyText, drawing.theme.accent,
        is_narrow ? say("Tap a step to add it, and drag it into place.")
                  : say("Click a step to add it to the worker, and drag it into place."));
  // Elsewhere it stands beside "Run".
  if (is_narrow && act == Act::build)
    add(kSmallText, drawing.theme.faint,
        say("{1}: {2}", {say("The third star needs"), par_words(*drawing.player.levels.level())}));
  const float least = act == Act::run || act == Act::arrival ? (is_narrow ? 92.0F : 56.0F) : 0;
  return std::max(height, drawing.px(least)) + drawing.px(act == Act::verdict ? 20 : 10);
}

// Dan speaks, over empty ground.
void draw_speech(const StageDrawing& drawing) {
  if (!drawing.stage.has_seen_harm() || drawing.layout.is_stacked) return;
  const Box& customers = drawing.layout.customers;
  const Signs& signs = drawing.signs;
  const std::string words = say("“Hey! Twenty dollars, twice?”");
  const ImVec2 half(signs.size_of(kBodyText, words, true).x / 2 + drawing.px(18), drawing.px(24));
  const ImVec2 tip(customers.from.x - drawing.px(4),
                   customers.from.y + std::min(customers.height() / 10, drawing.px(51)) * 3.45F);
  const ImVec2 middle(customers.from.x - half.x - drawing.px(20), tip.y + drawing.px(70));
  signs.panel({middle.x - half.x, middle.y - half.y}, {middle.x + half.x, middle.y + half.y},
              drawing.theme.text, 0);
  drawing.list.AddTriangleFilled(tip, {middle.x + half.x - drawing.px(20), middle.y - half.y + 1},
                                 {middle.x + half.x - drawing.px(44), middle.y - half.y + 1},
                                 drawing.theme.text);
  signs.centred(middle, kBodyText, drawing.theme.background, words, true);
}

}  // namespace

void draw_stage(Player& player) {
  Ui& ui = player.ui;
  begin_screen(player, "Stage");
  draw_level_top_bar(player);
  Box body = begin_body(ui, body_box(ui));
  if (player.is_new_act) ImGui::SetScrollY(0);
  StageLayout layout;
  layout.is_stacked = ui.is_narrow;
  const StageDrawing drawing{player,   ui, ui.theme, player.stage, layout, *ImGui::GetWindowDrawList(),
                             Signs(ui)};
  const Board& board = player.levels.level()->untouched.board;
  const Act act = player.stage.act();
  body.from.y += draw_voice(drawing, body);
  layout = lay_out_stage(ui, body, act,
                         act != Act::verdict && (relay_of(board) != kNoPart || !board.schedulers.empty()));
  if (act == Act::verdict) {
    layout.body = body;
    is_won(drawing) ? draw_win(drawing) : draw_failure(drawing);
  } else {
    act == Act::build || act == Act::guess ? draw_build(drawing) : draw_run(drawing);
  }
  draw_speech(drawing);
  if (layout.is_stacked && player.overlay == Overlay::hint)  // the hint covers the lower part of the screen
    ImGui::SetScrollY(ImGui::GetScrollY() + layout.worker.from.y - ImGui::GetWindowPos().y - ui.px(4));
  player.beside_handler =
      layout.is_stacked ? ImVec2(0, layout.worker.to.y) : ImVec2(layout.worker.to.x, layout.titles);
  end_body(ui, layout.body.to.y, !player.dragged_step);
  draw_bottom_bar({player, ui, ui.theme, player.stage, layout, *ImGui::GetWindowDrawList(), Signs(ui)});
  ImGui::End();
}

}  // namespace ackboard
