// The bars of the stage: what is open, at the top; what comes next, at the bottom.
#include <algorithm>
#include <array>

#include "gui/logic/texts.hpp"
#include "gui/logic/verdict_words.hpp"
#include "gui/views/stage_actions.hpp"
#include "gui/views/stage_drawing.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"
#include "levels/level/path.hpp"

namespace ackboard {
namespace {

// Who asks for a hint gets one; further ones are asked for beside it.
void show_hints(Player& player) {
  if (player.levels.hints() == 0) return player.next_hint();
  player.show(Overlay::hint);
}

}  // namespace

void draw_top_bar(const StageDrawing& drawing) {
  Player& player = drawing.player;
  const Box& bar = drawing.layout.top;
  drawing.list.AddRectFilled(bar.from, bar.to, drawing.theme.panel);
  Signs signs = drawing.signs;
  const std::string number = player.levels.number_words();
  const float y = bar.middle().y;
  signs.beside({drawing.layout.margin, y}, 16, drawing.theme.faint, number);
  const float title = drawing.layout.margin + signs.size_of(16, number).x + drawing.px(10);
  float right = bar.to.x - drawing.layout.margin;
  const auto add = [&](const std::string& label, const char* name) {
    const float width = signs.size_of(14, label).x + drawing.px(24), height = drawing.px(30);
    right -= width;
    ImGui::SetCursorScreenPos({right, bar.middle().y - height / 2});
    const bool pressed = button(drawing.ui, label.c_str(), ButtonLook::plain, nullptr, name, {width, height});
    right -= drawing.px(8);
    return pressed;
  };
  if (add(say("Menu"), "Menu")) ImGui::OpenPopup("stage menu");
  if (drawing.stage.act() != Act::arrival && !drawing.layout.is_stacked) {
    if (add(say("Levels"), "Levels")) player.show(Overlay::levels);
    if (add(say("Hint"), "Hint")) show_hints(player);
  }
  signs.beside({title, y}, 16, drawing.theme.text, say(player.levels.level()->lesson.title), true,
               right - title);
}

void draw_menu(const StageDrawing& drawing) {
  // High enough for a finger.
  ImGui::PushStyleVar(ImGuiStyleVar_ItemSpacing,
                      ImVec2(drawing.px(8), drawing.px(drawing.layout.is_stacked ? 26 : 12)));
  ImGui::SetNextWindowPos({drawing.layout.top.to.x - drawing.px(8), drawing.layout.top.to.y},
                          ImGuiCond_Always, {1, 0});
  if (!ImGui::BeginPopup("stage menu")) return ImGui::PopStyleVar();
  struct MenuLine {
    const char* label;
    void (*act)(Player&);
  };
  static constexpr MenuLine kLines[] = {
      {later("Hint"), show_hints},
      {later("Levels"), [](Player& p) { p.show(Overlay::levels); }},
      {later("Free play"), [](Player& p) { p.show(Overlay::designs); }},
      {later("Why"), [](Player& p) { open_workbench(p), p.show("story"); }},
      {later("Log"), [](Player& p) { open_workbench(p), p.show("log"); }},
      {later("Compare two boards"), [](Player& p) { open_workbench(p), p.compare(true); }},
      {later("Faults"), [](Player& p) { open_workbench(p), p.show("faults"); }},
      {later("Workbench: all parameters"), [](Player& p) { open_workbench(p); }},
      {later("Restart this level"), [](Player& p) { p.session.undo_all(), p.stage.build(); }},
      {later("Copy this board’s code"), [](Player& p) { p.copy_code(); }},
      {later("Paste a code"), [](Player& p) { p.paste_code(); }},
      {later("Settings"), [](Player& p) { p.show(Overlay::settings); }},
      {later("Keys"), [](Player& p) { p.show(Overlay::keys); }},
  };
  for (const MenuLine& line : kLines) {
    if (ImGui::Selectable(say(line.label).c_str())) line.act(drawing.player);
    drawing.ui.note(line.label);
  }
  ImGui::EndPopup();
  ImGui::PopStyleVar();
}

namespace {

std::string onward_label(const Player& player) {
  return level_after(*player.levels.place()) ? say("Next level") : say("Real code");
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

// A button of the bar at the bottom; returns whether it was pressed.
bool bar_button(const StageDrawing& drawing, Box box, const std::string& label, const char* name,
                ButtonLook look = ButtonLook::plain) {
  ImGui::SetCursorScreenPos(box.from);
  ImGui::PushFont(look == ButtonLook::accent ? drawing.ui.fonts.bold_for(drawing.px(17))
                                             : drawing.ui.fonts.body);
  const bool pressed =
      button(drawing.ui, (label + "##" + name).c_str(), look, nullptr, name, {box.width(), box.height()});
  ImGui::PopFont();
  return pressed;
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
      touch(drawing, "timeline", {{box.from.x, y - drawing.px(22)}, {box.to.x, y + drawing.px(22)}});
  drawing.list.AddRectFilled({box.from.x, y - drawing.px(2)}, {box.to.x, y + drawing.px(2)},
                             drawing.theme.border);
  const float now = x_of(stage.now());
  drawing.list.AddRectFilled({box.from.x, y - drawing.px(2)}, {now, y + drawing.px(2)}, drawing.theme.accent);
  drawing.list.AddCircleFilled({now, y}, drawing.px(8), drawing.theme.accent, 24);
  Signs signs = drawing.signs;
  signs.right({box.to.x, y - drawing.px(17)}, 12, drawing.theme.faint,
              rounded_text(stage.simulated() - kStart));
  float last = -1e9F;
  for (const Mark& mark : stage.run().marks) {
    const float x = x_of(stage.film().beat_of(mark.entry).from);
    // What is still to come is not given away.
    if (mark.kind != MarkKind::fault || x > now || x - last < drawing.px(12)) continue;
    signs.cross({x, y - drawing.px(17)}, drawing.px(4.5F), drawing.theme.bad);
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
    const Touched touched = touch(drawing, kTempos[at], part);
    if (is_on || touched.hovered)
      drawing.list.AddRectFilled(part.from, part.to, drawing.theme.card_hovered, drawing.px(5));
    if (is_on)
      drawing.list.AddRect(part.from, part.to, drawing.theme.accent, drawing.px(5), 0, drawing.px(2));
    Signs signs = drawing.signs;
    signs.centred(part.middle(), 13, is_on ? drawing.theme.text : drawing.theme.faint, say(kTempos[at]),
                  is_on);
    if (touched.pressed) drawing.stage.tempo = static_cast<Tempo>(at);
  }
  drawing.list.AddRect(box.from, box.to, drawing.theme.border, drawing.px(6));
}

// Step, back, from the start; the timeline; how fast; and to the end.
void draw_run_bar(const StageDrawing& drawing, float right) {
  const Box& bar = drawing.layout.bottom;
  const float top = bar.from.y + drawing.px(14), side = drawing.px(44);
  float left = drawing.layout.margin;
  const auto add = [&](const char* label, const char* name, float width) {
    const Box box{{left, top}, {left + width, top + side}};
    left += width + drawing.px(8);
    return bar_button(drawing, box, label, name);
  };
  Stage& stage = drawing.stage;
  if (drawing.layout.is_stacked) {
    const bool is_playing = stage.is_playing();
    const char* name = is_playing ? "Skip" : "Step";
    if (add((is_playing ? say("Skip") : say("Step")).c_str(), name, drawing.px(96))) {
      if (is_playing) return skip_ahead(drawing.player);
      stage.step(true);
    }
    return;
  }
  if (add("⇤", "restart", side)) stage.go_to({}), stage.set_playing(true);
  if (add("◀", "step back", side)) stage.step(false);
  if (add("▶", "step", side)) stage.step(true);
  const float skip = drawing.px(64), tempo = drawing.px(168), gap = drawing.px(16);
  const float tempo_from = right - gap - skip - drawing.px(8) - tempo;
  draw_timeline_of(drawing, {{left + drawing.px(16), top}, {tempo_from - drawing.px(28), top + side}});
  draw_tempo(drawing, {{tempo_from, top}, {tempo_from + tempo, top + side}});
  if (bar_button(drawing, {{right - gap - skip, top}, {right - gap, top + side}}, say("Skip"), "Skip"))
    skip_ahead(drawing.player);
}

void draw_build_bar(const StageDrawing& drawing, float right) {
  const float top = drawing.layout.bottom.from.y + drawing.px(14), side = drawing.px(44),
              width = drawing.px(84);
  const float left = drawing.layout.margin;
  const Edits& edits = drawing.player.session.edits();
  if (edits.can_undo() && bar_button(drawing, {{left, top}, {left + width, top + side}}, say("Undo"), "Undo"))
    drawing.player.session.undo();
  const float next = left + width + drawing.px(8);
  if (edits.can_redo() && !drawing.layout.is_stacked &&
      bar_button(drawing, {{next, top}, {next + width, top + side}}, say("Redo"), "Redo"))
    drawing.player.session.redo();
  if (drawing.layout.is_stacked) return;  // there it stands below the story
  // What cannot be told from the task.
  Signs signs = drawing.signs;
  const float x = std::max(drawing.layout.worker.from.x, next + width + drawing.px(16)),
              room = right - drawing.px(16) - x;
  const float middle = drawing.layout.bottom.middle().y;
  signs.beside({x, middle - drawing.px(10)}, 13, drawing.theme.text, say("The third star needs"), true, room);
  signs.beside({x, middle + drawing.px(10)}, 13, drawing.theme.faint,
               par_words(*drawing.player.levels.level()), false, room);
}

void draw_verdict_bar(const StageDrawing& drawing) {
  const bool is_small = drawing.layout.is_stacked;
  const float top = drawing.layout.bottom.from.y + drawing.px(14), side = drawing.px(44);
  const float left = drawing.layout.margin, width = drawing.px(is_small ? 68 : 128);
  const bool is_harmless = is_harmless_mishap(drawing.stage);  // then it is what comes next
  if (!is_harmless && bar_button(drawing, {{left, top}, {left + width, top + side}},
                                 is_small ? say("Again") : say("Run again"), "Run again"))
    return drawing.stage.play(drawing.player.session.shared_run());
  // Where a star is missing, or just to try.
  const bool is_won = !drawing.stage.is_disturbed() && drawing.player.levels.stars()[Star::goals];
  const float next = is_harmless ? left : left + width + drawing.px(8),
              wide = drawing.px(is_small ? 76 : 168);
  if (is_won && lacks_a_star(drawing.player)) {
    if (bar_button(drawing, {{next, top}, {next + wide, top + side}},
                   is_small ? say("Go on") : onward_label(drawing.player), "onward"))
      go_onward(drawing.player);
    return;
  }
  if ((is_won || is_harmless) &&
      bar_button(drawing, {{next, top}, {next + wide, top + side}},
                 is_small ? say("Change") : say("Change the board"), "Change the steps"))
    drawing.stage.build();
}

void draw_guesses(const StageDrawing& drawing) {
  const Prediction& prediction = *drawing.player.levels.level()->lesson.prediction;
  const float top = drawing.layout.bottom.from.y + drawing.px(14), side = drawing.px(44);
  const std::size_t count = prediction.choices.size() + 1;
  const float room = drawing.layout.bottom.width() - 2 * drawing.layout.margin, gap = drawing.px(8);
  const float width =
      std::min(drawing.px(150), (room - gap * static_cast<float>(count - 1)) / static_cast<float>(count));
  float left = drawing.layout.margin;
  std::optional<std::optional<std::int64_t>> chosen;
  for (const std::int64_t choice : prediction.choices) {
    const std::string label = rounded_text(prediction.measure->unit, choice);
    if (bar_button(drawing, {{left, top}, {left + width, top + side}}, label, ("guess " + label).c_str(),
                   ButtonLook::accent))
      chosen.emplace(choice);
    left += width + gap;
  }
  if (bar_button(drawing, {{left, top}, {left + width, top + side}}, say("No idea"), "No idea"))
    chosen.emplace(std::nullopt);
  if (chosen) guess(drawing.player, *chosen);
}

}  // namespace

void draw_bottom_bar(const StageDrawing& drawing) {
  const Box& bar = drawing.layout.bottom;
  drawing.list.AddRectFilled(bar.from, bar.to, drawing.theme.panel);
  const std::string label = next_label(drawing);
  const float right = bar.to.x - drawing.layout.margin, top = bar.from.y + drawing.px(14);
  const float width = drawing.layout.is_stacked
                          ? bar.width() - 2 * drawing.layout.margin -
                                drawing.px(drawing.stage.act() == Act::verdict ? 164 : 104)
                          : drawing.px(168);
  const float left = right - width;
  const Act act = drawing.stage.act();
  if (act == Act::guess) return draw_guesses(drawing);
  if (act == Act::arrival && label.empty()) {
    const bool waits = drawing.stage.to_lose() != nullptr;
    Signs signs = drawing.signs;
    if (waits)
      signs.beside({drawing.layout.margin, bar.middle().y}, 14, drawing.theme.faint,
                   say("The clock waits for you."));
    return;
  }
  if (act == Act::run) draw_run_bar(drawing, left);
  if (act == Act::build) draw_build_bar(drawing, left);
  if (act == Act::verdict) draw_verdict_bar(drawing);
  if (drawing.stage.act() == act &&
      bar_button(drawing, {{left, top}, {right, top + drawing.px(44)}}, label, "next", ButtonLook::accent))
    press_next(drawing.player);
}

}  // namespace ackboard
