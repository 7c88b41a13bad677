// The whole lesson of a won level: the concept, its code in a real product, and what the stars leave out.
#include "gui/logic/search_words.hpp"
#include "gui/views/imgui_compat.hpp"
#include "gui/views/overlays.hpp"
#include "gui/views/player.hpp"
#include "gui/views/signs.hpp"
#include "io/text/say.hpp"
#include "levels/level/coverage_words.hpp"

namespace ackboard {
namespace {

// On a narrow screen a long line continues on the next one.
void draw_snippet(Ui& ui, const Concept& taught) {
  ImDrawList& list = *ImGui::GetWindowDrawList();
  const ImVec2 from = ImGui::GetCursorScreenPos();
  const float width = ImGui::GetContentRegionAvail().x, inset = ui.px(10);
  const auto columns = static_cast<std::size_t>((width - 2 * inset) /
                                                text_size(ui.fonts.code, font_size(ui.fonts.code), "m").x);
  std::vector<std::string> lines;
  for (const std::string& line : taught.snippet) {
    for (std::size_t at = 0; at == 0 || at < line.size(); at += columns)
      lines.push_back(line.substr(at, columns));
  }
  const float pitch = font_size(ui.fonts.code) * 1.15F,
              height = pitch * static_cast<float>(lines.size()) + 2 * inset;
  Signs(ui).panel(from, {from.x + width, from.y + height}, ui.theme.background, ui.theme.outline, 8);
  for (std::size_t at = 0; at < lines.size(); ++at)
    draw_text(list, ui.fonts.code, font_size(ui.fonts.code),
              {from.x + inset, from.y + inset + pitch * static_cast<float>(at)}, ui.theme.text, lines[at]);
  ImGui::Dummy({width, height});
  wrapped(ui.theme.faint, ui.fonts.small,
          taught.example.empty() ? taught.snippet_for : taught.snippet_for + " · " + taught.example);
}

}  // namespace

void draw_lesson(Player& player) {
  Ui& ui = player.ui;
  const Level* level = player.levels.level();
  if (level == nullptr) return;
  const Lesson& lesson = level->lesson;
  if (lesson.at_work) {
    wrapped(ui.theme.warning, ui.fonts.title, lesson.at_work->term);
    wrapped(ui.theme.text, ui.fonts.body, lesson.at_work->meaning);
    draw_snippet(ui, *lesson.at_work);
  }
  wrapped(ui.theme.text, ui.fonts.body, say("In real systems: {1}", {say(lesson.debrief.where)}));
  if (lesson.at_work && lesson.at_work->has_exercise)
    wrapped(
        ui.theme.text, ui.fonts.body,
        say("Fix a Python or Node webhook with this bug: {1}", {"ackboard levels exercise " + level->name}));
  heading(ui, "Your board");
  for (const Telling& told : player.stage.why()) wrapped(ui.theme.text, ui.fonts.body, told.sentence);
  if (const std::string limit = player.levels.limit(); !limit.empty())
    wrapped(ui.theme.warning, ui.fonts.body, limit);
  if (player.levels.found())
    wrapped(ui.theme.faint, ui.fonts.body, star_summary(player.levels.found()->result));
  wrapped(ui.theme.faint, ui.fonts.body, untried_words(lesson.fault_kinds));
}

}  // namespace ackboard
