// The map: a line of stops from the ID check to real code. The side trips are folded into a pill at their
// stop.
#include <algorithm>
#include <numbers>

#include "gui/views/fields.hpp"
#include "gui/views/player.hpp"
#include "gui/views/screen_frame.hpp"
#include "gui/views/screens.hpp"
#include "gui/views/signs.hpp"
#include "gui/views/stars.hpp"
#include "io/text/say.hpp"
#include "levels/level/path.hpp"

namespace ackboard {
namespace {

constexpr float kStopRadius = 24, kLine = 10;

struct MapStop {
  std::string widget, title, term;
  std::optional<std::size_t> level{};
  Stars stars{};
  bool is_done = false;
  std::vector<std::size_t> side_trips{};
};

std::string level_widget(std::size_t place) { return "level " + std::to_string(place + 1); }

std::vector<MapStop> stops_of(const Player& player) {
  const Progress& progress = player.progress.progress;
  const std::span<const Level> levels = player.levels.levels();
  std::vector<MapStop> stops{{"first stop", say("The ID check"), say("Start here")}};
  stops.front().is_done =
      !progress.levels.empty() || player.screen != Screen::first_stop || player.is_id_check_on();
  for (std::size_t place = 0; place < levels.size(); ++place) {
    const Lesson& lesson = levels[place].lesson;
    const Stars stars = progress.stars_of(levels[place]);
    if (!is_on_path(place)) {
      stops.back().side_trips.push_back(place);
      continue;
    }
    stops.push_back({level_widget(place), say(lesson.title), lesson.at_work ? say(lesson.at_work->term) : "",
                     place, stars, stars.count() > 0});
  }
  stops.push_back({"real code", say("Real code"), say("Python or Node")});
  return stops;
}

void open_stop(Player& player, const MapStop& stop) {
  if (stop.level) return player.open_level(*stop.level);
  stop.widget == "first stop" ? player.open_first_stop() : player.show(Overlay::ending);
}

// A pill that opens a list of levels. `left` is the middle of its left end, unless it is centered there.
void draw_level_pill(Player& player, const std::string& name, const std::string& words,
                     const std::vector<std::size_t>& places, ImVec2 left, bool is_centered) {
  Ui& ui = player.ui;
  const Signs signs(ui);
  const float width = signs.size_of(kSmallText, words, true).x + ui.px(36);
  if (is_centered) left.x -= width / 2;
  const Touched touched =
      touch(ui, name, {{left.x, left.y - ui.px(22)}, {left.x + width, left.y + ui.px(22)}});
  signs.panel({left.x, left.y - ui.px(15)}, {left.x + width, left.y + ui.px(15)},
              touched.hovered ? ui.theme.card_hovered : ui.theme.panel, ui.theme.pencil, 15, 1.5F);
  signs.centred({left.x + width / 2, left.y}, kSmallText, ui.theme.pencil, words, true);
  if (touched.pressed) ImGui::OpenPopup((name + " list").c_str());
  const ImVec2 screen = ImGui::GetIO().DisplaySize;
  const float list_width = std::min(ui.px(380), screen.x - ui.px(16));
  ImGui::SetNextWindowSizeConstraints({list_width, 0}, {list_width, screen.y - ui.px(16)});
  if (!ImGui::BeginPopup((name + " list").c_str())) return;
  for (const std::size_t place : places) {
    const Level& level = player.levels.all_levels()[place];
    const ImVec2 at = ImGui::GetCursorScreenPos();
    if (ImGui::Selectable(("##" + level.name).c_str(), false, 0, {0, ui.px(40)}))
      player.after_frame([place](Player& each) { each.open_level(place); });
    ui.note(level_widget(place));
    const Signs row(ui);
    row.words(at, kBodyText, ui.theme.text, say(level.lesson.title), true);
    if (level.lesson.at_work)
      row.words({at.x, at.y + ui.px(21)}, kSmallText, ui.theme.faint, say(level.lesson.at_work->term));
    row.right({at.x + ImGui::GetContentRegionAvail().x, at.y + ui.px(10)}, kBodyText, ui.theme.warning,
              stars_text(player.progress.progress.stars_of(level)));
  }
  scroll_by_dragging();
  ImGui::EndPopup();
}

class MapDrawing {
 public:
  MapDrawing(Player& player, const std::vector<MapStop>& stops, std::size_t next, Box box)
      : player_(player), ui_(player.ui), signs_(ui_), stops_(stops), next_(next), box_(box) {}

  // Returns where the map ends.
  float draw() {
    std::vector<ImVec2> centers;
    centers.reserve(stops_.size());
    for (std::size_t at = 0; at < stops_.size(); ++at)
      centers.push_back(ui_.is_narrow ? in_column(at, centers) : in_rows(at));
    for (std::size_t at = 1; at < stops_.size(); ++at)
      draw_line(centers[at - 1], centers[at], at <= next_ ? ui_.theme.good : ui_.theme.ink);
    for (std::size_t at = 0; at < stops_.size(); ++at) draw_stop(at, centers[at]);
    return centers.back().y + ui_.px(ui_.is_narrow ? 44 : 124);
  }

 private:
  [[nodiscard]] std::size_t columns() const { return (stops_.size() + 1) / 2; }
  [[nodiscard]] float pitch() const { return (box_.width() - ui_.px(48)) / static_cast<float>(columns()); }

  // The line turns back after the first row.
  [[nodiscard]] ImVec2 in_rows(std::size_t at) const {
    const bool is_back = at >= columns();
    const auto column = static_cast<float>(is_back ? 2 * columns() - 1 - at : at);
    const float between = std::clamp(box_.height() - ui_.px(250), ui_.px(230), ui_.px(280));
    const float top = std::max(ui_.px(104), (box_.height() - between) / 2 - ui_.px(14));
    return {box_.from.x + pitch() * (column + 0.5F), box_.from.y + top + (is_back ? between : 0)};
  }

  [[nodiscard]] ImVec2 in_column(std::size_t at, const std::vector<ImVec2>& above) const {
    const float x = box_.from.x + ui_.px(kStopRadius + 8);
    if (at == 0) return {x, box_.from.y + ui_.px(40)};
    return {x, above.back().y + ui_.px(stops_[at - 1].side_trips.empty() ? 76 : 116)};
  }

  void draw_line(ImVec2 from, ImVec2 to, ImU32 colour) {
    ImDrawList& list = *ImGui::GetWindowDrawList();
    list.PathLineTo(from);
    if (!ui_.is_narrow && from.y != to.y) {
      constexpr float kQuarter = std::numbers::pi_v<float> / 2;
      const float radius = ui_.px(48), x = box_.to.x - ui_.px(kLine) - radius;
      list.PathArcTo({x, from.y + radius}, radius, -kQuarter, 0, 16);
      list.PathArcTo({x, to.y - radius}, radius, 0, kQuarter, 16);
    }
    list.PathLineTo(to);
    list.PathStroke(colour, 0, ui_.px(kLine));
  }

  void draw_disc(std::size_t at, ImVec2 center, bool is_hovered) {
    const Theme& theme = ui_.theme;
    ImDrawList& list = *ImGui::GetWindowDrawList();
    const float radius = ui_.px(kStopRadius + 3 * eased(ui_, stops_[at].widget, is_hovered ? 1 : 0));
    if (at == next_) {
      list.AddCircleFilled(center, radius + ui_.px(9), faded(theme.accent, 0.22F), 48);
      list.AddCircleFilled(center, radius, theme.accent, 48);
      return signs_.play_sign(center, ui_.px(9), theme.on_accent);
    }
    list.AddCircleFilled(center, radius, stops_[at].is_done ? theme.good : theme.ink, 48);
    if (stops_[at].is_done) return signs_.tick(center, ui_.px(7), theme.on_accent);
    list.AddCircleFilled(center, radius - ui_.px(5), theme.background, 48);
    if (at + 1 == stops_.size()) signs_.centred(center, kBodyText, theme.faint, "{ }", true);
  }

  void draw_stop(std::size_t at, ImVec2 center) {
    const MapStop& stop = stops_[at];
    const bool is_narrow = ui_.is_narrow;
    const float half = pitch() / 2 - ui_.px(5), left = center.x + ui_.px(46), reach = ui_.px(kStopRadius + 4);
    if (!stop.side_trips.empty()) draw_side_trips(stop, center, left);
    const Touched touched = touch(
        ui_, stop.widget,
        is_narrow ? Box{{center.x - reach, center.y - reach}, {box_.to.x, center.y + ui_.px(22)}}
                  : Box{{center.x - half, center.y - reach}, {center.x + half, center.y + ui_.px(116)}});
    if (at == next_) ImGui::SetItemDefaultFocus();
    if (touched.pressed) player_.after_frame([stop](Player& player) { open_stop(player, stop); });
    draw_disc(at, center, touched.hovered);
    const ImU32 colour = stop.is_done || at == next_ || touched.hovered ? ui_.theme.text : ui_.theme.faint;
    ImVec2 stars(box_.to.x - ui_.px(32), center.y - ui_.px(10));
    if (is_narrow) {
      signs_.beside({left, center.y - ui_.px(10)}, kBodyText, colour, stop.title, true);
      signs_.beside({left, center.y + ui_.px(11)}, kSmallText, ui_.theme.faint, stop.term);
    } else {
      stars = {center.x, center.y + ui_.px(42)};
      stars.y += signs_.centred_lines(stars, kBodyText, colour, stop.title, 2 * half, true) + ui_.px(2);
      stars.y += signs_.centred_lines(stars, kSmallText, ui_.theme.faint, stop.term, 2 * half) + ui_.px(15);
    }
    if (stop.stars.count() > 0) draw_small_stars(ui_, stars, stop.stars);
  }

  void draw_side_trips(const MapStop& stop, ImVec2 center, float left) {
    const ImVec2 pill =
        ui_.is_narrow ? ImVec2(left, center.y + ui_.px(46)) : ImVec2(center.x, center.y - ui_.px(78));
    const ImVec2 branch = ui_.is_narrow ? ImVec2(center.x + ui_.px(kLine / 2), pill.y) : center;
    signs_.line(branch, pill, faded(ui_.theme.pencil, 0.7F), 3);
    draw_level_pill(player_, "side trips of " + stop.widget,
                    say_count(stop.side_trips.size(), "{1} side trip", "{1} side trips"), stop.side_trips,
                    pill, !ui_.is_narrow);
  }

  Player& player_;
  Ui& ui_;
  Signs signs_;
  const std::vector<MapStop>& stops_;
  std::size_t next_;
  Box box_;
};

// Returns the heading's height.
float draw_map_heading(Player& player, Box box) {
  const Ui& ui = player.ui;
  const Signs signs(ui);
  const std::span<const Level> levels = player.levels.levels();
  const std::string total =
      say("{1} of {2}", {player.progress.progress.stars_won_on(levels), kStars * levels.size()});
  const float width = signs.size_of(kLargeText, total, true).x,
              y = box.from.y + ui.px(ui.is_narrow ? 14 : 26);
  signs.right({box.to.x, y}, kLargeText, ui.theme.text, total, true);
  signs.star({box.to.x - width - ui.px(22), y}, ui.px(13), true);
  return ui.px(4) + signs.lines({box.from.x, box.from.y + ui.px(4)}, ui.is_narrow ? kLargeText : kHeroText,
                                ui.theme.text, say("From a lost ack to a complete consumer"),
                                box.width() - width - ui.px(50), true);
}

// Only a player who has used a retired level sees them. Returns where the pill ends.
float draw_retired_levels(Player& player, ImVec2 at) {
  const Progress& progress = player.progress.progress;
  const std::span<const Level> retired = player.levels.all_levels().subspan(player.levels.levels().size());
  std::vector<std::size_t> places;
  bool is_used = false;
  for (const Level& level : retired) {
    places.push_back(player.levels.levels().size() + places.size());
    is_used = is_used || progress.levels.contains(level.name) || &level == player.levels.level();
  }
  if (!is_used) return at.y;
  draw_level_pill(
      player, "retired levels",
      say("On retired levels: {1} of {2}.", {progress.stars_won_on(retired), kStars * retired.size()}),
      places, {at.x, at.y + player.ui.px(22)}, false);
  return at.y + player.ui.px(44);
}

}  // namespace

void draw_small_stars(const Ui& ui, ImVec2 middle, const Stars& stars) {
  for (std::size_t at = 0; at < kStars; ++at)
    Signs(ui).star({middle.x + ui.px(22) * (static_cast<float>(at) - 1), middle.y}, ui.px(9.5F),
                   stars.won[at]);
}

void draw_map(Player& player) {
  Ui& ui = player.ui;
  const std::vector<MapStop> stops = stops_of(player);
  const auto next =
      std::find_if(stops.begin(), stops.end(), [](const MapStop& stop) { return !stop.is_done; });
  begin_screen(player, "Map");
  draw_top_bar(player, "Ackboard");
  Box body = begin_body(ui, body_box(ui));
  body.from.y += draw_map_heading(player, body);
  const float bottom = MapDrawing(player, stops, static_cast<std::size_t>(next - stops.begin()), body).draw();
  end_body(ui, draw_retired_levels(player, {body.from.x, bottom}));
  Box row = bottom_box(ui);
  if (main_button(ui, row, say("Continue: {1}", {next->title}), "continue"))
    player.after_frame([stop = *next](Player& each) { open_stop(each, stop); });
  ImGui::End();
}

}  // namespace ackboard
