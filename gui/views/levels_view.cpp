// All levels in the order of play, with what was achieved in each. What a level teaches is told once it is
// won.
#include <algorithm>
#include <span>
#include <string>

#include "gui/logic/board_edit.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/editor_view.hpp"
#include "gui/views/overlays.hpp"
#include "gui/views/player.hpp"
#include "gui/views/stars.hpp"

namespace ackboard {
namespace {

void draw_level(Player& player, std::size_t place) {
  Ui& ui = player.ui;
  const Level& level = player.levels.all_levels()[place];
  const Stars stars = player.progress.progress.stars_of(level);
  const ImVec2 from = ImGui::GetCursorScreenPos();
  const ImVec2 size(ImGui::GetContentRegionAvail().x, ui.px(level.lesson.at_work ? 68 : 52));
  ImGui::PushID(static_cast<int>(place));
  const bool pressed = invisible_button("level", size);
  ui.note("level " + std::to_string(place + 1));
  const bool open = player.levels.place() == place;
  if (open || (!player.levels.place() && place == 0)) ImGui::SetItemDefaultFocus();
  ImDrawList& list = *ImGui::GetWindowDrawList();
  const ImVec2 to(from.x + size.x, from.y + size.y);
  list.AddRectFilled(from, to, ImGui::IsItemHovered() ? ui.theme.card_hovered : ui.theme.card, ui.px(8));
  list.AddRect(from, to, open ? ui.theme.accent : ui.theme.border, ui.px(8), 0, ui.theme.border_width);
  const float size_of_stars = font_size(ui.fonts.title);
  const std::string won = stars_text(stars);
  const float width = text_size(ui.fonts.title, size_of_stars, won).x;
  const float most = size.x - width - ui.px(80);
  draw_text(list, ui.fonts.title, size_of_stars, {from.x + ui.px(12), from.y + ui.px(14)}, ui.theme.faint,
            level.is_retired ? "–" : std::to_string(place + 1));
  draw_text(list, ui.fonts.bold, font_size(ui.fonts.bold), {from.x + ui.px(48), from.y + ui.px(8)},
            ui.theme.text, say(level.lesson.title), most);
  if (level.lesson.at_work)
    draw_text(list, ui.fonts.body, font_size(ui.fonts.body), {from.x + ui.px(48), from.y + ui.px(26)},
              ui.theme.warning, say(level.lesson.at_work->term), size.x - ui.px(54));
  // As on the stage, the lesson is told from the first star on.
  const bool shows_idea = stars.count() > 0 || level.lesson.is_first_format;  // that format has no task
  draw_text(list, ui.fonts.small, font_size(ui.fonts.small), {from.x + ui.px(48), to.y - ui.px(22)},
            ui.theme.faint, say(shows_idea ? level.lesson.idea : level.lesson.task), size.x - ui.px(54));
  draw_text(list, ui.fonts.title, size_of_stars, {to.x - width - ui.px(14), from.y + ui.px(14)},
            stars.count() > 0 ? ui.theme.accent : ui.theme.faint, won);
  ImGui::PopID();
  if (pressed) player.open_level(place);
}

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
  // Above the list, where no heading of a chapter can seem to label it.
  if (button(player.ui, "Board editor", ButtonLook::accent)) return start_editing(player, kEmptyBoard);
  ImGui::SameLine();
  if (button(player.ui, "Templates", ButtonLook::plain, nullptr, "free play"))
    player.overlay = Overlay::designs;
  thin_separator();
  begin_flat_child("levels");
  for (const Chapter& chapter : chapters()) {
    // A heading that the edge of the list would cut, or part from its first level, waits for more room.
    const bool is_cut =
        ImGui::GetCursorScreenPos().y + player.ui.px(44) > ImGui::GetWindowPos().y + ImGui::GetWindowHeight();
    text(is_cut ? 0 : player.ui.theme.text, player.ui.fonts.bold, chapter.title);
    for (std::size_t place = chapter.first; place <= chapter.last; ++place) draw_level(player, place);
    ImGui::Dummy({0, player.ui.px(4)});
  }
  if (lists_retired) {
    heading(player.ui, say("Retired"));
    for (std::size_t at = 0; at < retired.size(); ++at) draw_level(player, current.size() + at);
  }
  ImGui::EndChild();
}

}  // namespace ackboard
