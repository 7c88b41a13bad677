#include "gui/views/stage_view.hpp"

#include <imgui_internal.h>

#include <algorithm>
#include <cmath>
#include <utility>

#include "gui/logic/texts.hpp"
#include "gui/logic/verdict_words.hpp"
#include "gui/views/stage_actions.hpp"
#include "gui/views/stage_drawing.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"
#include "levels/level/lesson.hpp"
#include "sim/parts/consumer.hpp"

namespace ackboard {

Touched touch(const StageDrawing& drawing, const std::string& name, Box box, const char* hint) {
  ImGui::SetCursorScreenPos(box.from);
  Touched touched;
  touched.pressed =
      invisible_button(name.c_str(), {std::max(1.0F, box.width()), std::max(1.0F, box.height())});
  touched.hovered = ImGui::IsItemHovered();
  touched.held = ImGui::IsItemActive();
  drawing.ui.note(name);
  if (ImGui::IsItemFocused() && ImGui::GetIO().NavVisible) {
    const float beside = drawing.px(3);
    drawing.list.AddRect({box.from.x - beside, box.from.y - beside}, {box.to.x + beside, box.to.y + beside},
                         drawing.theme.accent, drawing.px(8), 0, drawing.px(2));
  }
  // Who has pressed something wants to see what came of it.
  const ImGuiIO& io = ImGui::GetIO();
  ImVec2& pressed = drawing.ui.pressed_last;
  if (ImGui::IsMouseDown(ImGuiMouseButton_Left) || ImGui::IsMouseReleased(ImGuiMouseButton_Left))
    pressed = io.MousePos;
  const bool has_moved =
      std::abs(io.MousePos.x - pressed.x) + std::abs(io.MousePos.y - pressed.y) > drawing.px(6);
  if (hint != nullptr && touched.hovered && has_moved) tooltip(drawing.ui, hint);
  return touched;
}

void draw_title(const StageDrawing& drawing, const Box& column, const std::string& words) {
  Signs signs = drawing.signs;
  const bool is_small = drawing.layout.is_stacked || column.from.y > drawing.layout.titles + drawing.px(40);
  signs.beside({column.from.x, column.from.y - drawing.px(is_small ? 14 : 22)}, is_small ? 14 : 16,
               drawing.theme.text, words, true, column.width());
}

std::string worker_title(const Board& board) {
  const auto& worker = board.params<ConsumerParams>(worker_of(board));
  if (worker.workers == 1)
    return worker.replicas == 1 ? say("Worker") : say("Worker: {1} replicas", {worker.replicas});
  return worker.replicas == 1 ? say("Worker: {1} threads", {worker.workers})
                              : say("Worker: {1} replicas of {2} threads", {worker.replicas, worker.workers});
}

void draw_step_words(const StageDrawing& drawing, const StepLine& line, Box area, ImU32 colour, ImU32 faint) {
  Signs signs = drawing.signs;
  const float width = area.width(), left = area.from.x;
  const bool is_roomy = area.height() >= drawing.px(40) && width >= drawing.px(240);
  const float size = is_roomy ? 16 : 14, small = is_roomy ? 14 : 12;
  const float title = signs.size_of(size, line.title, true).x + drawing.px(8), row = drawing.px(size);
  const bool is_beside = title + signs.size_of(12, line.term).x <= width || area.height() < 2 * row;
  const float head = is_beside ? row : row + drawing.px(13);
  const bool is_one_line = signs.size_of(12, line.does).x <= width;
  const float wrapped_gloss = signs.height_of_lines(12, line.does, width);
  const bool wraps = !is_one_line && head + wrapped_gloss <= area.height();
  const float gloss = wraps                                    ? wrapped_gloss
                      : head + drawing.px(12) <= area.height() ? drawing.px(small + 2)
                                                               : 0;
  const float top = area.middle().y - (head + gloss) / 2;
  signs.beside({left, top + row / 2}, size, colour, line.title, true, width);
  signs.beside(is_beside ? ImVec2(left + title, top + row / 2) : ImVec2(left, top + row + drawing.px(6.5F)),
               small, colour, line.term, false, std::max(1.0F, is_beside ? width - title : width));
  if (wraps) {
    signs.lines({left, top + head + drawing.px(2)}, 12, faint, line.does, width);
  } else if (gloss > 0) {
    signs.beside({left, top + head + gloss / 2 + drawing.px(1)}, small, faint, line.does, false, width);
  }
}

Rows rows_of(const StageDrawing& drawing, std::size_t steps, float reserved_below, std::size_t lanes) {
  const Box& box = drawing.layout.worker;
  const bool is_stacked = drawing.layout.is_stacked;
  const float most = drawing.px(is_stacked ? 52 : 66), above = drawing.px(lanes > 1 ? 22 : 8);
  const float room = box.height() - reserved_below - above - drawing.px(4);
  Rows rows;
  rows.between = std::min(most, room / static_cast<float>(std::max<std::size_t>(steps, 1)));
  rows.first = box.from.y + above + rows.between / 2;
  rows.dot = box.from.x + drawing.px(is_stacked || lanes > 1 ? 44 : 52);
  rows.lanes = lanes;
  rows.lane = drawing.px(std::min(42.0F, 150 / static_cast<float>(lanes)));
  rows.name = rows.x(lanes - 1) + std::min(drawing.px(28), rows.lane * 0.7F);
  return rows;
}

void draw_steps_frame(const StageDrawing& drawing, const Rows& rows, const std::vector<StepLine>& steps) {
  Signs signs = drawing.signs;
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
  if (!player.session.problems().empty())
    return {say("This cannot run yet."), player.session.problems().front().message};
  return {say(level.lesson.task), say(level.lesson.story)};
}

Saying verdict_saying(const StageDrawing& drawing);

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

// Returns how high it is.
float draw_voice(const StageDrawing& drawing) {
  const Saying saying = saying_now(drawing);
  Signs signs = drawing.signs;
  const float width = ImGui::GetIO().DisplaySize.x - 2 * drawing.layout.margin;
  const float size = drawing.layout.is_stacked ? 21 : 26;
  float height =
      signs.lines(drawing.layout.headline, size, drawing.theme.text, saying.headline, width, true) +
      drawing.px(2);
  const auto add = [&](float size_of_it, const std::string& words) {
    if (!words.empty())
      height += signs.lines({drawing.layout.headline.x, drawing.layout.headline.y + height}, size_of_it,
                            drawing.theme.faint, words, width);
  };
  add(drawing.layout.is_stacked ? 14 : 16, saying.sentence);
  if (drawing.stage.act() == Act::build && drawing.player.levels.place() == std::size_t{0})
    height += signs.lines(
        {drawing.layout.headline.x, drawing.layout.headline.y + height}, 14, drawing.theme.accent,
        drawing.layout.is_stacked ? say("Tap a step to add it, and drag it into place.")
                                  : say("Click a step to add it to the worker, and drag it into place."),
        width);
  // Elsewhere it stands beside "Run".
  if (drawing.layout.is_stacked && drawing.stage.act() == Act::build)
    add(13, say("{1}: {2}", {say("The third star needs"), par_words(*drawing.player.levels.level())}));
  return height;
}

// Dan speaks, over empty ground.
void draw_speech(const StageDrawing& drawing) {
  if (!drawing.stage.has_seen_harm()) return;
  const Box& customers = drawing.layout.customers;
  const Theme& theme = drawing.theme;
  Signs signs = drawing.signs;
  const std::string words = say("“Hey! Twenty dollars, twice?”");
  const ImVec2 room = signs.size_of(15, words, true);
  const ImVec2 half(room.x / 2 + drawing.px(18), drawing.px(24));
  ImVec2 tip(customers.from.x - drawing.px(4), customers.from.y + drawing.px(46) * 3.45F);
  ImVec2 middle(customers.from.x - half.x - drawing.px(20), tip.y + drawing.px(70));
  if (drawing.layout.is_stacked) {
    middle = {customers.to.x - half.x, customers.from.y - drawing.px(56)};
    tip = {customers.from.x + customers.width() * 0.7F, customers.from.y - drawing.px(6)};
  }
  drawing.list.AddRectFilled({middle.x - half.x, middle.y - half.y}, {middle.x + half.x, middle.y + half.y},
                             theme.text, drawing.px(8));
  if (drawing.layout.is_stacked) {
    drawing.list.AddTriangleFilled(tip, {tip.x - drawing.px(12), middle.y + half.y - 1},
                                   {tip.x + drawing.px(12), middle.y + half.y - 1}, theme.text);
  } else {
    drawing.list.AddTriangleFilled(tip, {middle.x + half.x - drawing.px(44), middle.y - half.y + 1},
                                   {middle.x + half.x - drawing.px(20), middle.y - half.y + 1}, theme.text);
  }
  signs.centred(middle, 15, theme.background, words, true);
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
  if (levels.is_shown_solution() && run.playback.report().met)
    return {outcome.headline,
            say("This board was shown to you, so its stars do not count. Restart the level to win them.")};
  if (drawing.stage.answers_guess()) return guess_saying(drawing);
  if (const std::string fault = costly_fault(drawing.player); !fault.empty())
    return {say("This run passed, but one {1} can break your board.", {fault}), {}};
  return outcome;
}

}  // namespace

void draw_stage(Player& player, ImVec2 room) {
  Ui& ui = player.ui;
  ImGui::PushStyleColor(ImGuiCol_WindowBg, ui.theme.background);
  ImGui::PushStyleVar(ImGuiStyleVar_WindowPadding, ImVec2(0, 0));
  begin_pane("Stage", {0, 0}, room,
             kBackPaneFlags | ImGuiWindowFlags_NoScrollbar | ImGuiWindowFlags_NoScrollWithMouse);
  ImGui::PopStyleVar();
  ImGui::PopStyleColor();
  // So that the arrows find their way at once, also after a dialog and where what had the focus is gone.
  const bool is_new_act = player.shown_act != player.stage.act();
  const bool has_focus = ImGui::GetCurrentContext()->NavWindow != nullptr;
  if (player.overlay == Overlay::none && (is_new_act || !has_focus)) {
    ImGui::FocusWindow(ImGui::GetCurrentWindow());
    ImGui::NavInitWindow(ImGui::GetCurrentWindow(), true);
    player.shown_act = player.stage.act();
  }
  ImDrawList& list = *ImGui::GetWindowDrawList();
  StageLayout layout = lay_out_stage(ui, room, player.stage.act(), 0, 0, false);
  const StageDrawing drawing{player, ui, ui.theme, player.stage, layout, list, Signs(ui, list)};
  const Board& board = player.levels.level()->untouched.board;
  layout = lay_out_stage(ui, room, player.stage.act(), draw_voice(drawing),
                         palette_height(player, layout.palette.width()),
                         relay_of(board) != kNoPart || !board.schedulers.empty());
  player.beside_handler =
      layout.is_stacked ? ImVec2(0, layout.worker.to.y) : ImVec2(layout.worker.to.x, layout.titles);
  switch (player.stage.act()) {
    case Act::arrival:
    case Act::run:
      draw_run(drawing);
      break;
    case Act::guess:
    case Act::build:
      draw_build(drawing);
      break;
    case Act::verdict:
      draw_verdict(drawing);
      break;
  }
  draw_speech(drawing);
  draw_top_bar(drawing);
  draw_menu(drawing);
  draw_bottom_bar(drawing);
  ImGui::End();
}

}  // namespace ackboard
