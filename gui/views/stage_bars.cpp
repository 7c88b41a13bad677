// The bars of the stage: the level at the top, and what comes next at the bottom.
#include <algorithm>
#include <array>

#include "gui/logic/verdict_words.hpp"
#include "gui/views/screen_frame.hpp"
#include "gui/views/stage_actions.hpp"
#include "gui/views/stage_drawing.hpp"
#include "gui/views/stars.hpp"
#include "io/text/say.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"
#include "levels/level/path.hpp"

namespace ackboard {
namespace {

std::string onward_label(const Player& player) {
  const std::optional<std::size_t> next = level_after(*player.levels.place());
  if (!next) return say("Real code");
  return player.ui.is_narrow ? say("Next level")
                             : say("Next: {1}", {say(player.levels.levels()[*next].lesson.title)});
}

std::string next_label(const StageDrawing& drawing) {
  const Player& player = drawing.player;
  switch (drawing.stage.act()) {
    case Act::arrival:
      return drawing.stage.has_seen_harm() ? say("Fix it") : std::string();
    case Act::guess:
      return {};
    case Act::build:
      return say("Run");
    case Act::run:
      return drawing.stage.is_playing() ? say("Pause") : say("Go on");
    case Act::verdict:
      break;
  }
  if (is_harmless_mishap(drawing.stage)) return say("Run again");
  if (drawing.stage.is_disturbed() || !player.levels.stars()[Star::goals]) return say("Fix it");
  if (!costly_fault(player).empty()) return say("Watch it fail");
  return lacks_a_star(player) ? say("Improve it") : onward_label(player);
}

void draw_timeline_of(const StageDrawing& drawing, Box box) {
  Stage& stage = drawing.stage;
  const float y = box.middle().y;
  const auto x_of = [&](Duration at) {
    return box.from.x + box.width() * static_cast<float>(static_cast<double>(at.count()) /
                                                         static_cast<double>(std::max<std::int64_t>(
                                                             1, stage.film().lasts().count())));
  };
  const Touched touched =
      touch(drawing.ui, "timeline", {{box.from.x, y - drawing.px(22)}, {box.to.x, y + drawing.px(22)}});
  drawing.list.AddRectFilled({box.from.x, y - drawing.px(2)}, {box.to.x, y + drawing.px(2)},
                             drawing.theme.border);
  const float now = x_of(stage.now());
  drawing.list.AddRectFilled({box.from.x, y - drawing.px(2)}, {now, y + drawing.px(2)}, drawing.theme.accent);
  drawing.list.AddCircleFilled({now, y}, drawing.px(8), drawing.theme.accent, 24);
  drawing.signs.right({box.to.x, y - drawing.px(17)}, 12, drawing.theme.faint,
                      rounded_text(stage.simulated() - kStart));
  float last = -1e9F;
  for (const Mark& mark : stage.run().marks) {
    const float x = x_of(stage.film().beat_of(mark.entry).from);
    // What is still to come is not given away.
    if (mark.kind != MarkKind::fault || x > now || x - last < drawing.px(12)) continue;
    drawing.signs.cross({x, y - drawing.px(17)}, drawing.px(4.5F), drawing.theme.warning);
    last = x;
  }
  if (!touched.held) return;
  stage.set_playing(false);
  const double share =
      std::clamp(static_cast<double>((ImGui::GetIO().MousePos.x - box.from.x) / box.width()), 0.0, 1.0);
  stage.go_to(Duration{static_cast<std::int64_t>(share * static_cast<double>(stage.film().lasts().count()))});
}

void draw_tempo(const StageDrawing& drawing, Box box) {
  const float width = box.width() / 3;
  static constexpr std::array kTempos{later("Slow"), later("Normal"), later("Fast")};
  for (std::size_t at = 0; at < kTempos.size(); ++at) {
    const Box part{{box.from.x + width * static_cast<float>(at), box.from.y},
                   {box.from.x + width * static_cast<float>(at + 1), box.to.y}};
    const bool is_on = static_cast<std::size_t>(drawing.stage.tempo) == at;
    const Touched touched = touch(drawing.ui, kTempos[at], part);
    if (is_on || touched.hovered)
      drawing.list.AddRectFilled(part.from, part.to, drawing.theme.card, drawing.px(8));
    drawing.signs.centred(part.middle(), 13, is_on ? drawing.theme.text : drawing.theme.faint,
                          say(kTempos[at]), is_on);
    if (touched.pressed) drawing.stage.tempo = static_cast<Tempo>(at);
  }
}

void draw_run_bar(const StageDrawing& drawing, Box& row) {
  Ui& ui = drawing.ui;
  Stage& stage = drawing.stage;
  if (ui.is_narrow) {
    const bool skips = stage.is_playing();
    if (bar_button(ui, row, BarEnd::left, skips ? say("Skip") : say("Step"), skips ? "Skip" : "Step",
                   ButtonLook::outlined, 96))
      skips ? skip_ahead(drawing.player) : stage.step(true);
    return;
  }
  if (bar_button(ui, row, BarEnd::left, "⇤", "restart", ButtonLook::quiet))
    stage.go_to({}), stage.set_playing(true);
  if (bar_button(ui, row, BarEnd::left, "◀", "step back", ButtonLook::quiet)) stage.step(false);
  if (bar_button(ui, row, BarEnd::left, "▶", "step", ButtonLook::quiet)) stage.step(true);
  Box rest{row.from, {row.to.x - ui.px(188), row.to.y}};
  const bool skips = bar_button(ui, rest, BarEnd::right, say("Skip"), "Skip");
  const float tempo = rest.to.x - ui.px(204);
  draw_timeline_of(drawing, {{rest.from.x + ui.px(16), rest.from.y}, {tempo - ui.px(24), rest.to.y}});
  draw_tempo(drawing, {{tempo, rest.from.y}, {rest.to.x - ui.px(8), rest.to.y}});
  if (skips) skip_ahead(drawing.player);
}

void draw_build_bar(const StageDrawing& drawing, Box& row) {
  Ui& ui = drawing.ui;
  Session& session = drawing.player.session;
  if (session.edits().can_undo() && bar_button(ui, row, BarEnd::left, say("Undo"), "Undo")) session.undo();
  if (ui.is_narrow) return;  // there the third star stands below the story
  if (session.edits().can_redo() && bar_button(ui, row, BarEnd::left, say("Redo"), "Redo")) session.redo();
  const float x = std::max(drawing.layout.worker.from.x, row.from.x + ui.px(8));
  drawing.signs.words({x, row.from.y + ui.px(2)}, kSmallText, ui.theme.text, say("The third star needs"),
                      true);
  drawing.signs.lines({x, row.from.y + ui.px(21)}, kSmallText, ui.theme.faint,
                      par_words(*drawing.player.levels.level()), row.to.x - ui.px(196) - x);
}

void draw_verdict_bar(const StageDrawing& drawing, Box& row) {
  Ui& ui = drawing.ui;
  Player& player = drawing.player;
  const bool is_harmless = is_harmless_mishap(drawing.stage);  // then running again is the main action
  const bool is_won = !drawing.stage.is_disturbed() && player.levels.stars()[Star::goals];
  if (!is_harmless && !(is_won && ui.is_narrow) &&
      bar_button(ui, row, BarEnd::left, say("Run again"), "Run again"))
    return drawing.stage.play(player.session.shared_run());
  if (is_won && lacks_a_star(player)) {
    if (bar_button(ui, row, BarEnd::left, ui.is_narrow ? say("Go on") : onward_label(player), "onward"))
      player.after_frame(go_onward);
  } else if ((is_won || is_harmless) &&
             bar_button(ui, row, BarEnd::left, ui.is_narrow ? say("Change") : say("Change the board"),
                        "Change the steps")) {
    drawing.stage.build();
  }
}

void draw_guesses(const StageDrawing& drawing, Box row) {
  Ui& ui = drawing.ui;
  const Prediction& prediction = *drawing.player.levels.level()->lesson.prediction;
  const auto choose = [&](std::optional<std::int64_t> value) {
    drawing.player.after_frame([value](Player& player) { guess(player, value); });
  };
  for (const std::int64_t choice : prediction.choices) {
    const std::string label = rounded_text(prediction.measure->unit, choice);
    if (bar_button(ui, row, BarEnd::left, label, "guess " + label, ButtonLook::accent,
                   ui.is_narrow ? 44 : 120))
      choose(choice);
  }
  if (bar_button(ui, row, BarEnd::left, say("No idea"), "No idea")) choose(std::nullopt);
}

// The first click has changed what the button does.
bool is_rest_of_double_click(const Player& player) {
  return ImGui::IsMouseReleased(ImGuiMouseButton_Left) && ImGui::GetIO().MouseClickedLastCount[0] > 1 &&
         player.ui.seconds - player.act_since < 0.5;
}

}  // namespace

void draw_level_top_bar(Player& player) {
  const Level& level = *player.levels.level();
  const std::string title = say(level.lesson.title);
  const Box room = draw_top_bar(player, level.is_retired ? say("{1}: {2}", {say("Retired"), title}) : title);
  const Stars stars = player.progress.progress.stars_of(level);
  if (stars.count() == 0 || room.width() < player.ui.px(56)) return;
  draw_small_stars(player.ui, {room.from.x + player.ui.px(24), room.middle().y}, stars);
  player.ui.note("best stars " + std::to_string(stars.count()), room.from, room.from);
}

void draw_bottom_bar(const StageDrawing& drawing) {
  Box row = bottom_box(drawing.ui);
  const std::string label = next_label(drawing);
  const Act act = drawing.stage.act();
  if (act == Act::guess) return draw_guesses(drawing, row);
  if (drawing.stage.to_lose() != nullptr)
    drawing.signs.beside({row.from.x, row.middle().y}, kBodyText, drawing.theme.faint,
                         say("The clock waits for you."));
  if (act == Act::run) draw_run_bar(drawing, row);
  if (act == Act::build) draw_build_bar(drawing, row);
  if (act == Act::verdict) draw_verdict_bar(drawing, row);
  if (!label.empty() && main_button(drawing.ui, row, label, "next") &&
      !is_rest_of_double_click(drawing.player))
    drawing.player.after_frame(press_next);
}

}  // namespace ackboard
