#include "gui/views/time_view.hpp"

#include <algorithm>
#include <cstdio>

#include "gui/logic/texts.hpp"
#include "gui/views/message_menu.hpp"
#include "gui/views/player.hpp"
#include "gui/views/screen_frame.hpp"
#include "gui/views/signs.hpp"
#include "io/text/layout.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

constexpr float kMarkRow = 10;  // before the scale: marks that are stacked

std::string clock_text(Time time) {
  const double seconds = static_cast<double>((time - kStart).count()) / 1e9;
  char digits[48];
  std::snprintf(digits, sizeof(digits), "%.*f s", seconds < 100 ? 4 : seconds < 10'000 ? 2 : 0, seconds);
  return digits;
}

// "watch" or "2x".
std::string speed_text(const Player& player) {
  const std::optional<double> speed = player.session.cursor().clock().speed();
  if (!speed) return say("watch");
  char digits[32];
  std::snprintf(digits, sizeof(digits), "%gx", *speed);
  return digits;
}

// From the right end of the row.
void draw_time_buttons(Player& player, Box& row) {
  Ui& ui = player.ui;
  Cursor& cursor = player.session.cursor();
  const auto add = [&](const std::string& label, const char* name, const char* hint) {
    return bar_button(ui, row, BarEnd::right, label, name, ButtonLook::quiet, ui.is_narrow ? 44 : 32, hint);
  };
  if (add("+", "faster", later("Faster (=)"))) cursor.clock().faster();
  row.to.x -= ui.px(46);
  Signs(ui).centred({row.to.x + ui.px(23), row.middle().y}, kSmallText, ui.theme.text, speed_text(player));
  if (add("−", "slower", later("Slower (-). Slower than 0.1x time waits for each message.")))
    cursor.clock().slower();
  if (add("▶", "step", later("One event on (.)"))) cursor.step_forwards();
  if (add("◀", "step back", later("One event back (,)"))) cursor.step_backwards();
  if (add("⇤", "restart", later("From the start (R)"))) cursor.restart();
}

void draw_play_button(Player& player, ImVec2 center) {
  Ui& ui = player.ui;
  const Signs signs(ui);
  const Touched touched =
      touch(ui, "play", Box{center, center}.grown(ui.px(24)), later("Play or pause (Space)"));
  ImGui::GetWindowDrawList()->AddCircleFilled(center, ui.px(24),
                                              faded(ui.theme.accent, touched.hovered ? 0.85F : 1), 48);
  if (player.session.cursor().clock().is_playing()) {
    for (const float x : {center.x - ui.px(5), center.x + ui.px(5)})
      signs.line({x, center.y - ui.px(9)}, {x, center.y + ui.px(9)}, ui.theme.on_accent, 5);
  } else {
    signs.play_sign({center.x + ui.px(1), center.y}, ui.px(10), ui.theme.on_accent);
  }
  if (touched.pressed) player.play_or_pause();
}

// A fault is a cross, a duplicate a triangle, a lost write a square, a message set aside a diamond, and an
// overwritten version a disc.
void draw_mark(const Ui& ui, MarkKind kind, ImVec2 at, float size) {
  ImDrawList& list = *ImGui::GetWindowDrawList();
  const ImU32 colour =
      kind == MarkKind::fault || kind == MarkKind::set_aside ? ui.theme.warning : ui.theme.bad;
  switch (kind) {
    case MarkKind::fault:
      return Signs(ui).cross(at, size, colour, 2.25F);
    case MarkKind::duplicate:
      return list.AddTriangleFilled({at.x, at.y - size * 1.2F}, {at.x + size * 1.2F, at.y + size},
                                    {at.x - size * 1.2F, at.y + size}, colour);
    case MarkKind::lost_write:
      return list.AddRectFilled({at.x - size, at.y - size}, {at.x + size, at.y + size}, colour);
    case MarkKind::set_aside:
      return list.AddNgonFilled(at, size * 1.3F, colour, 4);
    case MarkKind::overwrite:
      return list.AddCircleFilled(at, size * 1.1F, colour, 12);
  }
}

struct Bar {
  ImVec2 from, to;
  Duration all;
  [[nodiscard]] float x_of(Time time) const {
    if (all <= Duration::zero()) return from.x;
    return from.x + (to.x - from.x) * static_cast<float>(static_cast<double>((time - kStart).count()) /
                                                         static_cast<double>(all.count()));
  }
  [[nodiscard]] Time time_at(float x) const {
    const double share =
        std::clamp(static_cast<double>((x - from.x) / std::max(1.0F, to.x - from.x)), 0.0, 1.0);
    return kStart + Duration{static_cast<std::int64_t>(share * static_cast<double>(all.count()))};
  }
};

// Returns the one under the pointer.
const Mark* draw_marks(Player& player, const std::vector<PlacedMark>& marks, float y) {
  const ImVec2 mouse = ImGui::GetIO().MousePos;
  const float size = player.ui.px(4.5F);
  const Mark* under_pointer = nullptr;
  for (const PlacedMark& placed : marks) {
    const MarkKind kind = placed.mark->kind;
    const ImVec2 at(placed.x, y - static_cast<float>(placed.row) * player.ui.px(kMarkRow));
    draw_mark(player.ui, kind, at, size);
    player.ui.note(std::string("mark ") + name_of(kind), {at.x - size, at.y - size},
                   {at.x + size, at.y + size});
    if (std::abs(mouse.x - at.x) <= size * 1.4F && std::abs(mouse.y - at.y) <= size * 1.2F)
      under_pointer = placed.mark;
  }
  return under_pointer;
}

void tell_of(Player& player, std::size_t board, const Mark& mark) {
  std::string words = say("{1} at {2}", {say(name_of(mark.kind)), exact_text(mark.at - kStart)});
  if (mark.job != kNoJob) words = say("{1}, job {2}", {words, job_number(mark.job)});
  tooltip(player.ui, words);
  if (!ImGui::IsMouseClicked(ImGuiMouseButton_Left)) return;
  player.session.go_to_entry(board, mark.entry);
  if (mark.job != kNoJob) show_story(player, board, mark.job);
}

// The queue's length as an area, over a tint where a part is down. Returns the largest length.
std::uint32_t draw_queue_chart(Player& player, const Bar& bar) {
  ImDrawList& list = *ImGui::GetWindowDrawList();
  const Theme& theme = player.ui.theme;
  const std::vector<QueueSample>& samples = player.queue_samples(player.front_board());
  std::uint32_t most = 0;
  for (const QueueSample& sample : samples) most = std::max(most, sample.messages);
  const float unit = (bar.to.y - bar.from.y) / static_cast<float>(std::max(most, 2U));
  for (std::size_t at = 0; at < samples.size(); ++at) {
    const ImVec2 point(std::round(bar.x_of(samples[at].at)),
                       bar.to.y - unit * static_cast<float>(samples[at].messages));
    const float next = at + 1 < samples.size() ? std::round(bar.x_of(samples[at + 1].at)) : point.x;
    if (samples[at].has_outage)
      list.AddRectFilled({point.x, bar.from.y}, {next, bar.to.y}, faded(theme.warning, 0.16F));
    list.AddRectFilled(point, {next, bar.to.y}, faded(theme.accent, 0.2F));
    // Only the corners make a line, which saves vertices.
    if (at > 0 && samples[at].messages != samples[at - 1].messages)
      list.PathLineTo({point.x - 1, bar.to.y - unit * static_cast<float>(samples[at - 1].messages)});
    if (at == 0 || at + 1 == samples.size() || samples[at].messages != samples[at - 1].messages)
      list.PathLineTo(point);
  }
  list.PathStroke(theme.accent, 0, player.ui.px(1.5F));
  return most;
}

// The chart, with the marks below it. A drag on the chart moves the clock.
std::uint32_t draw_timeline(Player& player, Box box) {
  Ui& ui = player.ui;
  Cursor& cursor = player.session.cursor();
  const Bar bar{box.from, {box.to.x, box.to.y - ui.px(22)}, cursor.end() - kStart};
  const Touched touched = touch(ui, "timeline", box);
  const bool is_on_chart = ImGui::GetIO().MousePos.y <= bar.to.y;
  if (ImGui::IsItemActivated()) player.scrubs = is_on_chart && ImGui::IsMouseDown(ImGuiMouseButton_Left);
  if (touched.held && player.scrubs) {
    cursor.clock().pause();
    cursor.go_to(bar.time_at(ImGui::GetIO().MousePos.x));
  }
  const std::uint32_t most = draw_queue_chart(player, bar);
  const std::vector<PlacedMark> marks = place_marks(
      player.session.board(player.front_board()).marks, [&bar](Time time) { return bar.x_of(time); },
      ui.px(2), ui.px(9));
  const Mark* mark = draw_marks(player, marks, box.to.y - ui.px(7));
  if (mark != nullptr && touched.hovered) tell_of(player, player.front_board(), *mark);
  const float now = bar.x_of(cursor.now());
  Signs(ui).line({now, bar.from.y - ui.px(3)}, {now, bar.to.y + ui.px(3)}, ui.theme.text, 2);
  return most;
}

}  // namespace

bool go_to_mark(Player& player, bool forwards) {
  const BoardRun& run = player.session.board(0);
  const std::size_t position = player.session.cursor().position(0);
  std::optional<std::size_t> to;
  for (const Mark& mark : run.marks) {
    const std::size_t at = run.playback.position_of(mark.entry);
    if (forwards ? at > position && !to : at < position) to = at;
  }
  if (to) player.session.cursor().go_to_position(0, *to);
  return to.has_value();
}

void draw_search_buttons(Player& player, Box box) {
  Ui& ui = player.ui;
  const bool can_fix = player.levels.level() == nullptr;
  const ImVec2 size(box.width(), ui.px(44));
  ImGui::SetCursorScreenPos({box.from.x, can_fix ? box.from.y : box.middle().y - size.y / 2});
  if (button(ui, "Try every fault", ButtonLook::accent, later("One after the other, in the background (F)"),
             {}, size))
    player.after_frame([](Player& each) { each.try_every_fault(); });
  ImGui::SetCursorScreenPos({box.from.x, box.to.y - size.y});
  if (can_fix && button(ui, "Suggest a fix", ButtonLook::outlined, nullptr, "search and fix", size))
    player.after_frame([](Player& each) {
      each.is_search_current() ? each.open_drawer(Drawer::search) : each.try_every_fault();
      each.editor.wants_fix = true;
    });
}

void draw_time(Player& player, Box box) {
  Ui& ui = player.ui;
  begin_fixed_pane("Time", box);
  const Signs signs(ui);
  signs.panel(box.from, box.to, ui.theme.panel, ui.theme.outline, ui.is_narrow ? 0 : 12);
  const float inset = ui.px(16), right = box.to.x - (ui.is_narrow ? inset : ui.px(216));
  const ImVec2 play(box.from.x + ui.px(ui.is_narrow ? 40 : 52), box.from.y + ui.px(ui.is_narrow ? 30 : 50));
  draw_play_button(player, play);
  const float left = box.from.x + ui.px(ui.is_narrow ? 88 : 104);
  Box row{{left, box.from.y + ui.px(6)}, {right + ui.px(8), box.from.y + ui.px(ui.is_narrow ? 50 : 36)}};
  draw_time_buttons(player, row);
  const std::uint32_t most =
      draw_timeline(player, {{left, row.to.y + ui.px(4)}, {right, box.to.y - ui.px(6)}});
  const Cursor& cursor = player.session.cursor();
  const ImVec2 clock(play.x, play.y + ui.px(44));
  signs.centred(clock, kSmallText, ui.theme.text, clock_text(cursor.now()), true);
  if (ImGui::IsWindowHovered() && Box{clock, clock}.grown(ui.px(20)).contains(ImGui::GetIO().MousePos))
    tooltip(ui, say("event {1} of {2}",
                    {number_text(cursor.position(0)), number_text(player.session.board(0).playback.size())}));
  if (!ui.is_narrow) {
    const std::string title = say("Queue length, up to {1}", {number_text(most)});
    if (signs.size_of(kSmallText, title).x < row.width())
      signs.beside({left, row.middle().y}, kSmallText, ui.theme.faint, title);
    draw_search_buttons(player,
                        {{right + ui.px(24), box.from.y + inset}, {box.to.x - inset, box.to.y - inset}});
  }
  ImGui::End();
}

}  // namespace ackboard
