// The map of the game: the path from top to bottom, and the side trips that branch off it.
#include <algorithm>
#include <span>
#include <string>

#include "gui/logic/board_edit.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/editor_view.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/overlays.hpp"
#include "gui/views/player.hpp"
#include "gui/views/stars.hpp"
#include "levels/level/path.hpp"

namespace ackboard {
namespace {

// Draws the map from the cursor down. A wide map has the side trips beside the path, a narrow one below.
class LevelMap {
 public:
  explicit LevelMap(Player& player) : player_(player), ui_(player.ui) {}

  void draw_path() {
    draw_label(ui_.fonts.bold, {left_, y_}, ui_.theme.text, say("The path"), width_);
    if (is_wide_) draw_label(ui_.fonts.bold, {trips_, y_}, ui_.theme.faint, say("Side trips"), width_);
    y_ += ui_.px(22);
    const float x = left_ + ui_.px(20);
    if (card("mini board", {left_, y_}, {width_, height_}, false)) player_.open_mini_board();
    draw_stop_words("⇄", say("ID check on and off"), say("Watch one lost acknowledgment"));
    list_.AddLine({x, y_ - gap_}, {x, y_}, ui_.theme.accent, ui_.px(4));
    for (const std::size_t place : path_levels()) {
      const float top = y_;
      draw_stop(place);
      draw_side_trips(place + 1, top);
      list_.AddLine({x, top + height_}, {x, y_}, ui_.theme.accent, ui_.px(4));
    }
    if (card("real code", {left_, y_}, {width_, height_}, false)) player_.overlay = Overlay::ending;
    draw_stop_words("→", say("Real code"), say("Fix a webhook in Python or Node"));
  }

  void draw_retired() {
    draw_label(ui_.fonts.bold, {left_, y_}, ui_.theme.text, say("Retired"), width_);
    y_ += ui_.px(22);
    for (std::size_t place = player_.levels.levels().size(); place < player_.levels.all_levels().size();
         ++place)
      draw_stop(place);
  }

 private:
  void draw_label(ImFont* font, ImVec2 at, ImU32 colour, const std::string& words, float most) {
    draw_text(list_, font, font_size(font), at, colour, words, most);
  }

  // Returns whether it was pressed.
  bool card(const std::string& name, ImVec2 from, ImVec2 size, bool is_open) {
    ImGui::SetCursorScreenPos(from);
    const bool pressed = invisible_button(name.c_str(), size);
    ui_.note(name);
    const ImVec2 to(from.x + size.x, from.y + size.y);
    list_.AddRectFilled(from, to, ImGui::IsItemHovered() ? ui_.theme.card_hovered : ui_.theme.card,
                        ui_.px(8));
    list_.AddRect(from, to, is_open ? ui_.theme.accent : ui_.theme.border, ui_.px(8), 0,
                  ui_.theme.border_width);
    return pressed;
  }

  void draw_level_card(std::size_t place, ImVec2 from, ImVec2 size, ImFont* font, float top_of_stars) {
    const Level& level = player_.levels.all_levels()[place];
    const Stars stars = player_.progress.progress.stars_of(level);
    if (card("level " + std::to_string(place + 1), from, size, player_.levels.place() == place))
      player_.open_level(place);
    if (player_.levels.place().value_or(0) == place) ImGui::SetItemDefaultFocus();
    // As on the stage, the lesson is told from the second star on. The first format has no task.
    if (ImGui::IsItemHovered() && is_wide_)
      tooltip(ui_, say(stars[Star::faults] || level.lesson.is_first_format ? level.lesson.idea
                                                                           : level.lesson.task));
    const std::string won = stars_text(stars);
    draw_label(font,
               {from.x + size.x - text_size(font, font_size(font), won).x - ui_.px(8), from.y + top_of_stars},
               stars.count() > 0 ? ui_.theme.accent : ui_.theme.faint, won, 0);
  }

  void draw_stop_words(const std::string& number, const std::string& title, const std::string& term) {
    const float x = left_ + ui_.px(42);
    draw_label(ui_.fonts.title, {left_ + ui_.px(10), y_ + ui_.px(10)}, ui_.theme.accent, number, 0);
    draw_label(ui_.fonts.bold, {x, y_ + ui_.px(4)}, ui_.theme.text, title, width_ - ui_.px(90));
    draw_label(ui_.fonts.body, {x, y_ + ui_.px(21)}, ui_.theme.warning, term, width_ - ui_.px(46));
    y_ += height_ + gap_;
  }

  void draw_stop(std::size_t place) {
    const Level& level = player_.levels.all_levels()[place];
    draw_level_card(place, {left_, y_}, {width_, height_}, ui_.fonts.body, ui_.px(4));
    draw_stop_words(level.is_retired ? "–" : std::to_string(place + 1), say(level.lesson.title),
                    level.lesson.at_work ? say(level.lesson.at_work->term) : "");
  }

  // Draws the levels from `first` up to the next one on the path. They branch off the stop at `top`.
  void draw_side_trips(std::size_t first, float top) {
    ImFont* const font = ui_.fonts.small;
    const float height = ui_.px(is_wide_ ? 20 : 36), inset = (height - font_size(font)) / 2,
                space = ui_.px(3);
    ImVec2 at(trips_, is_wide_ ? top : y_);
    for (std::size_t place = first; place < player_.levels.levels().size() && !is_on_path(place); ++place) {
      const Lesson& lesson = player_.levels.levels()[place].lesson;
      const std::string words =
          std::to_string(place + 1) + "  " + say(lesson.at_work ? lesson.at_work->term : lesson.title);
      const float width = is_wide_ ? text_size(font, font_size(font), words).x + ui_.px(56) : right_ - trips_;
      if (at.x > trips_ && at.x + width > right_) at = {trips_, at.y + height + space};
      if (place == first || !is_wide_)
        list_.AddLine({at.x - ui_.px(24), at.y + height / 2}, {at.x, at.y + height / 2}, ui_.theme.faint);
      draw_level_card(place, at, {width, height}, font, inset);
      draw_label(font, {at.x + ui_.px(8), at.y + inset}, ui_.theme.text, words, width - ui_.px(50));
      at.x += width + space;
      y_ = std::max(y_, at.y + height + gap_);
    }
  }

  Player& player_;
  Ui& ui_;
  ImDrawList& list_ = *ImGui::GetWindowDrawList();
  float left_ = ImGui::GetCursorScreenPos().x, y_ = ImGui::GetCursorScreenPos().y;
  float right_ = left_ + ImGui::GetContentRegionAvail().x;
  bool is_wide_ = right_ - left_ >= ui_.px(640);
  float width_ = is_wide_ ? ui_.px(280) : right_ - left_, height_ = ui_.px(40),
        gap_ = ui_.px(is_wide_ ? 3 : 6);                                 // of a stop
  float trips_ = left_ + (is_wide_ ? width_ + ui_.px(24) : ui_.px(44));  // where the side trips begin
};

}  // namespace

void draw_levels(Player& player) {
  const Progress& progress = player.progress.progress;
  const std::span<const Level> current = player.levels.levels();
  const std::span<const Level> retired = player.levels.all_levels().subspan(current.size());
  // Retired levels are listed only for players who have used one.
  const bool lists_retired = std::any_of(retired.begin(), retired.end(), [&](const Level& level) {
    return progress.levels.contains(level.name) || &level == player.levels.level();
  });
  std::string total = say("{1} of {2} stars.", {progress.stars_won_on(current), kStars * current.size()});
  if (lists_retired)
    total += " " +
             say("On retired levels: {1} of {2}.", {progress.stars_won_on(retired), kStars * retired.size()});
  wrapped(player.ui.theme.faint, player.ui.fonts.body, total);
  if (button(player.ui, "Board editor")) return start_editing(player, kEmptyBoard);
  ImGui::SameLine();
  if (button(player.ui, "Templates", ButtonLook::plain, nullptr, "free play"))
    player.overlay = Overlay::designs;
  thin_separator();
  begin_flat_child("levels");
  LevelMap map(player);
  map.draw_path();
  if (lists_retired) map.draw_retired();
  scroll_by_dragging();
  ImGui::EndChild();
}

}  // namespace ackboard
