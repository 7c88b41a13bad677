// The card of a won level: what its subject is called at work, and how it looks in a real product.
#include <algorithm>
#include <cmath>

#include "gui/views/stage_drawing.hpp"

namespace ackboard {
namespace {

// Draws the card's text from `top`, with all sizes times `zoom`, and returns its height. A phone has two
// pages: the meaning with the snippet, and the lesson with where it occurs.
float draw_concept_page(const StageDrawing& drawing, const Box& box, float top, float zoom, bool is_second) {
  const Lesson& lesson = drawing.player.levels.level()->lesson;
  const Theme& theme = drawing.theme;
  Signs signs = drawing.signs;
  const bool is_stacked = drawing.layout.is_stacked;
  const float inset = drawing.px(is_stacked ? 12 : 18), left = box.from.x + inset,
              width = box.width() - 2 * inset;
  float y = top + drawing.px(10);
  const auto add = [&](float size, ImU32 colour, const std::string& words, bool bold = false) {
    y += signs.lines({left, y}, size * zoom, colour, words, width, bold) + drawing.px(3);
  };
  if (lesson.at_work) {
    if (is_stacked) add(13, theme.faint, say("At work this is called"));
    add(is_stacked ? 19 : 22, theme.warning, say(lesson.at_work->term), true);
  }
  if (lesson.at_work && !is_second) {
    const Concept& taught = *lesson.at_work;
    add(15, theme.text, say(taught.meaning));
    ImFont* const code = drawing.ui.fonts.code;
    float size = 15 * zoom;
    for (const std::string& line : taught.snippet)
      size = std::min(size, 15 * (width - drawing.px(16)) / text_size(code, drawing.px(15), line).x);
    const float row = drawing.px(size * 1.2F);
    const float end = y + row * static_cast<float>(taught.snippet.size() + 1) + drawing.px(12);
    signs.panel({left, y}, {left + width, end}, theme.background, theme.border, 5);
    y += drawing.px(6);
    signs.words({left + drawing.px(8), y}, 12 * zoom, theme.faint,
                taught.example.empty() || is_stacked ? taught.snippet_for
                                                     : taught.snippet_for + " · " + taught.example);
    for (const std::string& line : taught.snippet)
      draw_text(drawing.list, code, drawing.px(size),
                {std::round(left + drawing.px(8)), std::round(y += row)}, theme.text, line);
    y = end + drawing.px(8);
  }
  const bool shows_rest = is_second || !lesson.at_work;
  if (is_stacked && shows_rest) add(15, theme.text, say(lesson.idea), true);
  if (!is_stacked || shows_rest)
    add(14, theme.text, say("In real systems: {1}", {say(lesson.debrief.where)}));
  if (lesson.at_work && lesson.at_work->has_exercise && !is_second)
    add(14, theme.accent,
        say("Fix a Python or Node webhook with this bug: {1}",
            {"ackboard levels exercise " + drawing.player.levels.number_words()}));
  if (const std::string limit = drawing.player.levels.limit(); !limit.empty() && (!is_stacked || shows_rest))
    add(14, theme.warning, limit);
  return y + drawing.px(4) - top;
}

}  // namespace

Box draw_concept(const StageDrawing& drawing, Box room) {
  const bool is_stacked = drawing.layout.is_stacked;
  const bool has_pages = is_stacked && drawing.player.levels.level()->lesson.at_work;
  const float most = room.height() * (is_stacked ? 0.46F : 1);
  // Nothing is left out: text that does not fit is drawn smaller.
  float zoom = (is_stacked ? 1 : kProjectorZoom) + 0.05F, height = 0;
  do {
    zoom -= 0.05F;
    height = draw_concept_page(drawing, room, kOffScreen, zoom, false);
    if (has_pages) height = std::max(height, draw_concept_page(drawing, room, kOffScreen, zoom, true));
  } while (height > most && zoom > 0.5F);
  is_stacked ? room.from.y = room.to.y - height : room.to.y = room.from.y + height;
  Signs signs = drawing.signs;
  if (!is_stacked) draw_title(drawing, room, say("At work this is called"));
  signs.panel(room.from, room.to, drawing.theme.panel, drawing.theme.border);
  drawing.ui.note("concept card", room.from, room.to);
  bool& is_second = drawing.stage.shows_second_page;
  // The page that says what breaks the learner's own board comes first.
  draw_concept_page(drawing, room, room.from.y, zoom,
                    has_pages && is_second != drawing.player.levels.has_flaw());
  if (!has_pages) return room;
  signs.right({room.to.x - drawing.px(12), room.from.y + drawing.px(16)}, 14, drawing.theme.accent,
              is_second ? say("← Back") : say("More →"), true);
  if (touch(drawing, "more",
            {{room.to.x - drawing.px(110), room.from.y}, {room.to.x, room.from.y + drawing.px(44)}})
          .pressed)
    is_second = !is_second;
  return room;
}

}  // namespace ackboard
