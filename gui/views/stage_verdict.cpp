// The verdict: what the board won, and why.
#include <algorithm>
#include <bit>
#include <cmath>
#include <utility>

#include "explain/diagram/figure.hpp"
#include "gui/logic/handler_edit.hpp"
#include "gui/logic/search_words.hpp"
#include "gui/logic/texts.hpp"
#include "gui/logic/verdict_words.hpp"
#include "gui/views/fields.hpp"
#include "gui/views/sequence_view.hpp"
#include "gui/views/stage_actions.hpp"
#include "gui/views/stage_drawing.hpp"
#include "io/values/goal_text.hpp"
#include "levels/level/coverage_words.hpp"
#include "levels/level/judge.hpp"
#include "levels/level/lesson.hpp"

namespace ackboard {
namespace {

bool shows_stars(const StageDrawing& drawing) {
  return drawing.player.levels.stars()[Star::goals] && !drawing.stage.is_disturbed();
}

// The lesson and its code give the solution away.
bool shows_lesson(const StageDrawing& drawing) {
  const LevelPlay& levels = drawing.player.levels;
  return shows_stars(drawing) && (levels.stars()[Star::faults] || levels.is_shown_solution());
}

bool has_room_for_diagram(const StageDrawing& drawing) {
  const Box panel{drawing.layout.queue.from, drawing.layout.worker.to};
  return !drawing.layout.is_stacked && panel.width() * panel.height() >= drawing.px(700) * drawing.px(420);
}

// The cause whose diagram is on the screen. A small screen shows one only on request.
std::optional<std::size_t> shown_diagram(const StageDrawing& drawing) {
  const Stage& stage = drawing.stage;
  if (stage.chosen_diagram || !has_room_for_diagram(drawing)) return stage.chosen_diagram;
  if (stage.why().empty() || stage.why().front().diagram.rows.empty()) return std::nullopt;
  return 0;
}

// Enlarges a diagram for a projector, unless it would then have to scroll.
float zoom_that_fits(const StageDrawing& drawing, const Sequence& diagram) {
  constexpr float kZoom = 1.2F;
  if (drawing.layout.is_stacked || !diagram.chart.bars.empty()) return 1;
  const ImVec2 room = ImGui::GetContentRegionAvail();
  const Figure figure =
      sequence_figure(diagram, static_cast<int>(ImGui::GetWindowWidth() / drawing.px(kZoom)));
  return drawing.px(kZoom) * static_cast<float>(figure.height) < room.y ? kZoom : 1;
}

// A diagram that replaces the result also has its headline, and a way back.
void draw_diagram_panel(const StageDrawing& drawing, Box box, std::size_t cause, bool replaces_result) {
  const Sequence& diagram = drawing.stage.why()[cause].diagram;
  Signs(drawing.signs).panel(box.from, box.to, drawing.theme.panel, drawing.theme.border);
  drawing.ui.note("diagram", box.from, box.to);
  const float margin = drawing.px(6);
  ImGui::SetCursorScreenPos({box.from.x + margin, box.from.y + margin});
  begin_flat_child(cause == 0 ? "first diagram" : "other diagram",
                   {box.width() - 2 * margin, box.height() - 2 * margin});
  if (replaces_result &&
      button(drawing.ui, "← Result", ButtonLook::plain, nullptr, "close diagram", {0, drawing.px(36)}))
    drawing.stage.chosen_diagram.reset();
  if (replaces_result) wrapped(drawing.theme.text, drawing.ui.fonts.bold, diagram.headline);
  const EntryId clicked = draw_sequence(drawing.ui, diagram, true, zoom_that_fits(drawing, diagram));
  scroll_by_dragging();
  ImGui::EndChild();
  if (clicked != kNoEntry) drawing.stage.watch(drawing.stage.film().beat_of(clicked).from);
}

// Draws the handler that ran as cards at the top of the box, and marks the step that this cause blames.
// Returns the height at which the box goes on.
float draw_handler_cards(const StageDrawing& drawing, Box box, std::size_t cause) {
  const Variant& variant = drawing.stage.run().playback.variant();
  const std::string& worker = drawing.player.session.consumer();
  const std::vector<Telling>& why = drawing.stage.why();
  const std::optional<StepSource> blamed = cause < why.size() ? why[cause].blamed : std::nullopt;
  const Theme& theme = drawing.theme;
  Signs signs = drawing.signs;
  const float size = drawing.layout.is_stacked ? 14 : shows_lesson(drawing) ? 16 : 20;
  const float height = drawing.px(size * 1.7F), gap = drawing.px(5);
  ImVec2 at = box.from;
  for (const std::string_view list : {kHandlerList, kGivingUpList}) {
    const std::vector<Node> steps = handler_steps(steps_in(variant.document, worker, list));
    for (std::size_t place = 0; place < steps.size(); ++place) {
      const bool is_blamed =
          blamed && blamed->part == worker && blamed->list == list && blamed->position == place;
      const std::string title = step_line(steps[place]).title;
      const std::string words =
          (is_blamed ? "✗ " : "") +
          (list == kHandlerList ? title : say("{1}: {2}", {say("after an error"), title}));
      const float width = signs.size_of(size, words, true).x + drawing.px(size);
      if (at.x > box.from.x && at.x + width > box.to.x) at = {box.from.x, at.y + height + gap};
      const Box card{at, {at.x + width, at.y + height}};
      signs.panel(card.from, card.to, is_blamed ? faded(theme.bad, 0.14F) : theme.card,
                  is_blamed ? theme.bad : theme.border, 6, is_blamed ? 2 : 1);
      signs.centred(card.middle(), size, is_blamed ? theme.bad : theme.text, words, true);
      drawing.ui.note((is_blamed ? "blamed card " : "card ") + title, card.from, card.to);
      at.x += width + gap;
    }
  }
  return at.x > box.from.x ? at.y + height + drawing.px(8) : at.y;
}

class VerdictPainter {
 public:
  VerdictPainter(const StageDrawing& drawing, Box box)
      : d_(drawing),
        theme_(drawing.theme),
        signs_(drawing.signs),
        levels_(drawing.player.levels),
        run_(drawing.stage.run()),
        box_(box),
        left_(box.from.x + drawing.px(drawing.layout.is_stacked ? 50 : 76)) {}

  // A wide screen starts with text for a projector. Where room is short, the squares take fewer rows and that
  // text shrinks to its usual size. Then the asides go, then the goals that a failed run met, then the steps,
  // which the diagram has too, and only then does the text shrink further.
  void draw() {
    signs_.panel(box_.from, box_.to, theme_.panel, theme_.border);
    while (draw_from(kOffScreen) > box_.height() && zoom_ > 0.5F) {
      if (square_rows_ > 1) {
        --square_rows_;
      } else if (zoom_ > 1 || (!std::exchange(has_extras_, false) && !std::exchange(has_met_goals_, false) &&
                               !std::exchange(has_steps_, false))) {
        zoom_ -= 0.04F;
      }
    }
    d_.ui.note("result", box_.from, {box_.to.x, box_.from.y + draw_from(box_.from.y)});
  }

 private:
  // Returns the height that all takes.
  float draw_from(float top) {
    y_ = top + d_.px(12);
    if (shows_stars(d_)) {
      draw_goals_star();
      separate();
      draw_faults_star();
      separate();
      draw_par_star();
    } else {
      draw_missed();
    }
    draw_why();
    return y_ + d_.px(4) - top;
  }

  [[nodiscard]] bool is_measuring() const { return y_ >= kOffScreen; }

  void paragraph(float left, float size, ImU32 colour, const std::string& words, bool bold = false) {
    if (!words.empty())
      y_ += signs_.lines({left, y_}, size * zoom_, colour, words, box_.to.x - left - d_.px(10), bold) +
            d_.px(2);
  }

  void separate() {
    const float space = d_.px(square_rows_ > 3 ? 8 : 4);
    signs_.line({left_, y_ + space - d_.px(2)}, {box_.to.x - d_.px(24), y_ + space - d_.px(2)},
                theme_.border);
    y_ += 2 * space;
  }

  // A star that another board has won before stays won.
  void heading(const std::string& words, Star star) {
    const bool now = levels_.stars()[star];
    const bool before = !now && d_.player.progress.progress.stars_of(*levels_.level())[star];
    const float radius = d_.px(d_.layout.is_stacked ? 16 : 22);
    signs_.star({(box_.from.x + left_) / 2 - d_.px(2), y_ + radius * 0.9F}, radius, now || before);
    paragraph(left_, d_.layout.is_stacked ? 15 : 17, before ? theme_.faint : theme_.text,
              before ? words + " " + say("(won before)") : words, true);
  }

  // Short remarks, one beside the other as long as there is room.
  void remarks(const std::vector<std::pair<bool, std::string>>& all) {
    float x = left_, height = 0;
    for (const auto& [is_good, words] : all) {
      const float width = d_.px(18) + signs_.size_of(14 * zoom_, words).x;
      if (x > left_ && x + width > box_.to.x - d_.px(10)) x = left_, y_ += height;
      const ImVec2 sign(x + d_.px(6), y_ + d_.px(7 * zoom_));
      if (is_good) {
        signs_.tick(sign, d_.px(5), theme_.good);
      } else {
        signs_.cross(sign, d_.px(5), theme_.bad);
      }
      height = signs_.lines({x + d_.px(18), y_}, 14 * zoom_, theme_.faint, words, box_.to.x - x - d_.px(24));
      x += width + d_.px(16);
    }
    y_ += height;
  }

  void draw_goals_star() {
    heading(say("Every goal is met"), Star::goals);
    std::vector<std::pair<bool, std::string>> all;
    for (const GoalResult& goal : run_.playback.report().goals) {
      if (goal.is_shown())
        all.emplace_back(goal.met, say("{1}: {2}", {measure_words(*goal.goal.measure, run_.playback.board()),
                                                    measure_text(goal.goal, goal.value)}));
    }
    remarks(all);
  }

  void draw_faults_star() {
    const std::vector<const FaultKind*>& kinds = levels_.level()->lesson.fault_kinds;
    heading(say("Survives any one {1}", {fault_kinds_words(kinds)}), Star::faults);
    const std::optional<FinishedSearch>& found = levels_.found();
    std::uint64_t tried = tried_, all = std::max(all_, tried), broken = 0;
    if (found && found->result.depths.size() > 1) {
      all = tried = found->result.depths[1].schedules;
      broken = fails_only_by_timing(found->result) ? 1 : found->result.depths[1].broken;
    }
    const std::uint64_t each = mishaps_each(all);
    std::string words =
        found ? star_summary(found->result) : say("{1} of {2} faults tried, no harm so far", {tried, all});
    if (!found && is_past_single_faults_)
      words = say("Races and other timings: {1} of {2} tried", {tried, all});
    if (found) words += risk_of(*found);
    if (each > 1) words += " " + say("(each square is {1})", {each});
    paragraph(left_, 14, theme_.faint, words);
    draw_squares(tried, all, broken);
    if (has_extras_ || !d_.layout.is_stacked) return paragraph(left_, 13, theme_.faint, untried_words(kinds));
    paragraph(left_, 13, theme_.faint, say("Not covered: other faults, and pairs."));
  }

  // This describes the failure that the blue button plays.
  [[nodiscard]] std::string risk_of(const FinishedSearch& found) const {
    if (found.result.breaks.empty()) return {};
    const std::vector<Goal>& goals = found.variant.goals;
    const auto at = static_cast<std::size_t>(std::countr_zero(found.result.breaks.front().bit));
    return at < goals.size() ? " " + risk_words(*goals[at].measure, run_.playback.board()) : "";
  }

  [[nodiscard]] std::size_t square_columns() const {
    return static_cast<std::size_t>(std::max(1.0F, (box_.to.x - left_ - d_.px(16)) / d_.px(15)));
  }

  // How many mishaps a square stands for: fewer squares are larger ones, for a finger.
  [[nodiscard]] std::uint64_t mishaps_each(std::uint64_t all) const {
    const std::uint64_t most = square_columns() * square_rows_;
    return std::max<std::uint64_t>(1, (all + most - 1) / most);
  }

  // The red ones come first.
  void draw_squares(std::uint64_t tried, std::uint64_t all, std::uint64_t broken) {
    if (all == 0) return;
    const std::uint64_t each = mishaps_each(all);
    const auto squares = static_cast<std::size_t>((all + each - 1) / each);
    const float step = d_.px(15);
    const std::size_t columns = square_columns();
    const auto red = static_cast<std::size_t>((broken + each - 1) / each),
               green = static_cast<std::size_t>(tried / each);
    const std::size_t breaks = levels_.found() ? levels_.found()->result.breaks.size() : 0;
    y_ += d_.px(4);
    for (std::size_t at = 0; at < squares; ++at) {
      const ImVec2 from(left_ + step * static_cast<float>(at % columns),
                        y_ + step * static_cast<float>(at / columns));
      const ImVec2 to(from.x + step * 0.74F, from.y + step * 0.74F);
      const bool is_red = at < red;
      if (is_red || at < green || levels_.found()) {
        d_.list.AddRectFilled(from, to, is_red ? theme_.bad : theme_.good, d_.px(2));
      } else {
        d_.list.AddRect(from, to, theme_.border, d_.px(2));
      }
    }
    if (red > 0 && breaks > 0 && !is_measuring()) {
      const std::size_t rows = (red + columns - 1) / columns;
      const Box reds{
          {left_, y_},
          {left_ + step * static_cast<float>(std::min(red, columns)), y_ + step * static_cast<float>(rows)}};
      const float least = d_.px(44);
      const Touched touched =
          touch(d_, "show a mishap",
                {reds.from,
                 {std::max(reds.to.x, reds.from.x + least), std::max(reds.to.y, reds.from.y + d_.px(20))}});
      if (touched.hovered)
        d_.list.AddRect({reds.from.x - 3, reds.from.y - 3}, reds.to, theme_.text, d_.px(3));
      if (touched.pressed) plays_break_ = true;
    }
    y_ += step * static_cast<float>((squares + columns - 1) / columns);
  }

  void draw_par_star() {
    const Level& level = *levels_.level();
    heading(say("Wastes nothing"), Star::par);
    const Board& board = run_.playback.board();
    const Par& par = level.lesson.par;
    std::vector<std::pair<bool, std::string>> all;
    if (par.steps) {
      const std::size_t steps = handler_steps(board);
      const std::size_t fixed = fixed_steps(level);
      all.emplace_back(steps <= *par.steps,
                       say("{1} steps (needs: at most {2})", {steps - fixed, *par.steps - fixed}));
    }
    for (const Goal& goal : par.goals) {
      const std::optional<std::int64_t> value = value_in(run_.playback.report(), *goal.measure);
      all.emplace_back(goal.met_by(value), goal_words({goal, value, goal.met_by(value)}, board));
    }
    const bool is_at_par = std::all_of(all.begin(), all.end(), [](const auto& each) { return each.first; });
    if (is_at_par && levels_.found() && !levels_.stars()[Star::faults])
      all.emplace_back(false, say("the second star comes first"));
    remarks(all);
  }

  // Without the first star: what was wanted, and what it came to.
  void draw_missed() {
    const float x = box_.from.x + d_.px(d_.layout.is_stacked ? 16 : 24), size = 15;
    for (const GoalResult& goal : run_.playback.report().goals) {
      if (!goal.is_shown() || (goal.met && !has_met_goals_ && !run_.playback.report().met)) continue;
      y_ += d_.px(6 * zoom_);
      const ImVec2 sign(x + d_.px(8), y_ + d_.px(size * zoom_ / 2));
      goal.met ? signs_.tick(sign, d_.px(7), theme_.good) : signs_.cross(sign, d_.px(6), theme_.bad);
      paragraph(x + d_.px(26), size, goal.met ? theme_.faint : theme_.text,
                goal_words(goal, run_.playback.board()), !goal.met);
    }
  }

  void draw_why() {
    const std::vector<Telling>& why = d_.stage.why();
    const bool is_small = d_.layout.is_stacked, is_won = shows_stars(d_),
               has_idea = shows_lesson(d_) && !is_small;
    const std::string reach = is_incorrect(run_.playback.report()) ? tell_reach(why) : "";
    if (why.empty() && reach.empty() && !has_idea) return;
    y_ += d_.px(6);
    signs_.line({box_.from.x, y_}, {box_.to.x, y_}, theme_.border);
    y_ += d_.px(is_won ? 8 : 16);
    const float left = box_.from.x + d_.px(is_small ? 12 : 24);
    if (has_idea) paragraph(left, 15, theme_.text, say(levels_.level()->lesson.idea), true);
    for (std::size_t at = 0; at < why.size(); ++at) {
      paragraph(left, is_won ? 14 : 15, theme_.text, why[at].sentence, !why[at].diagram.steps.empty());
      if (has_steps_ && at == 0 && !shown_diagram(d_)) {
        for (const std::string& step : numbered_steps(why[at].diagram))
          paragraph(left, 14, theme_.text, step);
      }
      draw_links(left, at);
      if (!is_won) y_ += d_.px(6 * zoom_);
    }
    if (is_incorrect(run_.playback.report()))
      paragraph(left, 14, theme_.warning, tell_hazard(d_.stage.summary().hazard));
    if (!has_extras_ && !is_won) return;
    paragraph(left, 14, theme_.faint, reach);
    if (const auto& topic = levels_.level()->lesson.at_work;
        topic && !is_small && !run_.playback.report().met)
      paragraph(left, 14, theme_.warning, say("This level teaches: {1}", {say(topic->term)}));
  }

  // A cause can have a diagram although no single event decided it.
  void draw_links(float left, std::size_t place) {
    const Telling& told = d_.stage.why()[place];
    const float top = y_;
    const auto link = [&](const std::string& words, const std::string& name) {
      y_ = top + d_.px(22);
      const Box box{{left, top}, {left + signs_.size_of(15, words, true).x, y_}};
      const Touched touched = is_measuring() ? Touched{} : touch(d_, name, box);
      signs_.words(box.from, 15, touched.hovered ? theme_.text : theme_.accent, words, true);
      left = box.to.x + d_.px(20);
      return touched.pressed;
    };
    const char* name = place == 0 ? "Watch that moment" : "Watch the other moment";
    if (told.moment != kNoEntry && link(say("Watch that moment"), name))
      watches_ = d_.stage.film().beat_of(told.moment).from;
    if (!told.diagram.rows.empty() && shown_diagram(d_) != place &&
        link(say("Diagram"), "diagram " + std::to_string(place + 1)))
      d_.stage.chosen_diagram = place;
  }

 public:
  bool plays_break_ = false;
  std::optional<Duration> watches_;

 private:
  const StageDrawing& d_;
  const Theme& theme_;
  Signs signs_;
  const LevelPlay& levels_;
  const BoardRun& run_;
  // The search runs on another thread, and the text that is drawn must be the text that was measured.
  std::uint64_t tried_ = levels_.search().judged(), all_ = levels_.search().all();
  bool is_past_single_faults_ = levels_.search().stage() > 1;
  Box box_;
  float left_ = 0, y_ = 0, zoom_ = d_.layout.is_stacked ? 1 : kProjectorZoom;
  std::size_t square_rows_ = 4;
  bool has_extras_ = true, has_met_goals_ = true, has_steps_ = true;
};

}  // namespace

void draw_verdict(const StageDrawing& drawing) {
  const StageLayout& layout = drawing.layout;
  Box stars = layout.is_stacked ? layout.worker : Box{layout.queue.from, layout.worker.to};
  Box customers = layout.customers;
  if (shows_lesson(drawing) && layout.is_stacked) {
    stars.to.y = draw_concept(drawing, {stars.from, customers.to}).from.y - drawing.px(8);
    customers = {};
  } else if (shows_lesson(drawing)) {
    stars.to.x = std::round(stars.from.x + (customers.to.x - stars.from.x) * 0.52F);
    customers.from.x = stars.to.x + drawing.px(16);
    customers.from.y = draw_concept(drawing, customers).to.y + drawing.px(32);
  }
  const std::optional<std::size_t> cause = shown_diagram(drawing);
  if (!layout.is_stacked)
    draw_title(drawing, stars, shows_stars(drawing) ? say("Your stars") : say("What happened"));
  // On a phone, the lesson needs the room.
  if (!layout.is_stacked || !shows_lesson(drawing))
    stars.from.y = draw_handler_cards(drawing, stars, cause.value_or(0));
  if (cause && !has_room_for_diagram(drawing))
    return draw_diagram_panel(drawing, {stars.from, customers.to}, *cause, true);
  if (cause) stars.to.x = std::round(stars.from.x + stars.width() * 0.5F);
  VerdictPainter painter(drawing, stars);
  painter.draw();
  if (customers.height() >= drawing.px(54))
    draw_customers(drawing, customers, *drawing.stage.last_scene(), Customers::verdict);
  if (cause)
    draw_diagram_panel(
        drawing,
        {{stars.to.x + drawing.px(8), stars.from.y}, {customers.from.x - drawing.px(12), stars.to.y}}, *cause,
        false);
  if (painter.plays_break_) return play_break(drawing.player, 0);
  if (painter.watches_) drawing.stage.watch(*painter.watches_);
}

}  // namespace ackboard
