// A run that wins no star: the marked mistake, the goals, the cause and its diagram.
#include <algorithm>

#include "gui/logic/handler_edit.hpp"
#include "gui/logic/knobs.hpp"
#include "gui/logic/verdict_words.hpp"
#include "gui/views/customer_view.hpp"
#include "gui/views/sequence_view.hpp"
#include "gui/views/stage_drawing.hpp"
#include "io/text/say.hpp"

namespace ackboard {
namespace {

// Draws the result from top to bottom in one column.
class FailureColumn {
 public:
  FailureColumn(const StageDrawing& drawing, Box box)
      : d_(drawing), signs_(drawing.signs), box_(box), at_(box.from) {}

  void draw_board() {
    const Node& document = d_.stage.run().playback.variant().document;
    const std::string worker = d_.player.session.consumer();
    const FailureMarks& marks = d_.player.failure_marks();
    if (d_.player.levels.rule(worker, kHandlerList) != nullptr) {
      const std::vector<Node> steps = handler_steps(handler_in(document, worker));
      for (std::size_t place = 0; place <= steps.size(); ++place) {
        if (marks.gap == place) draw_card(say("missing step"), "gap " + std::to_string(place), true, true);
        if (place == steps.size()) break;
        const std::string title = step_line(steps[place]).title;
        draw_card(title, "card " + title, marks.step == place);
      }
    }
    for (const Knob& knob : knobs_of(*d_.player.levels.level(), d_.player.session)) {
      const bool is_marked = std::count(marks.settings.begin(), marks.settings.end(), knob.rule) > 0;
      draw_card(say("{1}: {2}", {knob.name(), knob.value()}), "setting " + std::string(knob.rule->spec->name),
                is_marked);
    }
    if (at_.x > box_.from.x) at_ = {box_.from.x, at_.y + d_.px(kCard + 14)};
    if (marks.has_empty_transaction)
      paragraph(d_.theme.bad, say("Nothing is between begin and commit."), true);
  }

  void draw_causes() {
    const Playback& run = d_.stage.run().playback;
    const std::vector<Telling>& why = d_.stage.why();
    if (!d_.stage.added_faults().empty())
      paragraph(d_.theme.warning, say("Injected fault: {1}.", {d_.stage.added_faults()}));
    for (std::size_t at = 0; at < why.size(); ++at) {
      paragraph(d_.theme.text, why[at].sentence, true);
      draw_links(at);
    }
    if (is_incorrect(run.report())) {
      paragraph(d_.theme.text, tell_hazard(d_.stage.summary().hazard));
      paragraph(d_.theme.text, tell_reach(why));
    }
    for (const GoalResult& goal : run.report().goals) {
      if (goal.is_shown())
        paragraph(goal.met ? d_.theme.faint : d_.theme.bad,
                  (goal.met ? "✓ " : "✗ ") + goal_words(goal, run.board()));
    }
  }

  void draw_customers() {
    at_.y += d_.px(14);
    at_.y += draw_faces(d_.ui, d_.stage, {at_, box_.to}, *d_.stage.last_scene(), true);
  }

  [[nodiscard]] float bottom() const { return at_.y; }

  std::optional<Duration> watches;  // the moment that the user asked for

 private:
  static constexpr float kCard = 36;

  void draw_card(const std::string& title, const std::string& name, bool is_marked, bool is_gap = false) {
    const std::string words = (is_gap ? "+ " : is_marked ? "✗ " : "") + title;
    const float width = signs_.size_of(kBodyText, words, true).x + d_.px(24);
    if (at_.x > box_.from.x && at_.x + width > box_.to.x) at_ = {box_.from.x, at_.y + d_.px(kCard + 6)};
    const Box card{at_, {at_.x + width, at_.y + d_.px(kCard)}};
    if (is_gap) {
      signs_.dashed_box(card.from, card.to, d_.theme.bad, 2);
    } else {
      signs_.panel(card.from, card.to, is_marked ? faded(d_.theme.bad, 0.14F) : d_.theme.card,
                   is_marked ? d_.theme.bad : d_.theme.outline, 8, is_marked ? 2 : 1);
    }
    signs_.centred(card.middle(), kBodyText, is_marked ? d_.theme.bad : d_.theme.text, words, true);
    d_.ui.note((is_marked ? "blamed " : "") + name, card.from, card.to);
    at_.x += width + d_.px(6);
  }

  void paragraph(ImU32 colour, const std::string& words, bool bold = false) {
    if (!words.empty()) at_.y += signs_.lines(at_, kBodyText, colour, words, box_.width(), bold) + d_.px(4);
  }

  // A cause can have a diagram although no single event decided it.
  void draw_links(std::size_t cause) {
    const Telling& told = d_.stage.why()[cause];
    float left = at_.x;
    const float height = d_.px(d_.layout.is_stacked ? 44 : 28);
    const auto link = [&](const std::string& words, const std::string& name) {
      const Box box{{left, at_.y}, {left + signs_.size_of(kBodyText, words, true).x, at_.y + height}};
      const Touched touched = touch(d_.ui, name, box);
      signs_.beside({left, box.middle().y}, kBodyText, touched.hovered ? d_.theme.text : d_.theme.accent,
                    words, true);
      left = box.to.x + d_.px(24);
      return touched.pressed;
    };
    if (told.moment != kNoEntry &&
        link(say("Watch that moment"), cause == 0 ? "Watch that moment" : "Watch the other moment"))
      watches = d_.stage.film().beat_of(told.moment).from;
    if (!told.diagram.rows.empty() && d_.stage.chosen_diagram != cause &&
        link(say("Diagram"), "diagram " + std::to_string(cause + 1)))
      d_.stage.chosen_diagram = cause;
    at_.y += (left > at_.x ? height : 0) + d_.px(8);
  }

  const StageDrawing& d_;
  Signs signs_;
  Box box_;
  ImVec2 at_;
};

// Returns the event of the row that was clicked, if any. A phone lists the steps of a diagram that is too
// wide.
EntryId draw_failure_diagram(const StageDrawing& drawing, Box box) {
  if (drawing.stage.chosen_diagram >= drawing.stage.why().size()) return kNoEntry;
  const Sequence& diagram = drawing.stage.why()[drawing.stage.chosen_diagram].diagram;
  ImGui::SetCursorScreenPos(box.from);
  EntryId clicked = kNoEntry;
  if (!drawing.layout.is_stacked || sequence_fits(drawing.ui, diagram, box.width())) {
    clicked = draw_sequence(drawing.ui, diagram, true, box.width());
  } else {
    ImGui::BeginGroup();
    for (const std::string& step : numbered_steps(diagram))
      wrapped(drawing.theme.text, drawing.ui.fonts.body, step, box.width());
    ImGui::EndGroup();
  }
  drawing.layout.reach(ImGui::GetCursorScreenPos().y);
  return clicked;
}

}  // namespace

void draw_failure(const StageDrawing& drawing) {
  const Box body = drawing.layout.body;
  const bool is_stacked = drawing.layout.is_stacked;
  const float middle = is_stacked ? body.to.x : body.from.x + body.width() * 0.48F;
  FailureColumn column(drawing, {body.from, {middle, body.to.y}});
  column.draw_board();
  column.draw_causes();
  column.draw_customers();
  drawing.layout.reach(column.bottom());
  const ImVec2 corner = is_stacked ? ImVec2(body.from.x, column.bottom() + drawing.px(16))
                                   : ImVec2(middle + drawing.px(40), body.from.y);
  const EntryId clicked = draw_failure_diagram(drawing, {corner, body.to});
  if (clicked != kNoEntry) column.watches = drawing.stage.film().beat_of(clicked).from;
  if (column.watches) drawing.stage.watch(*column.watches);
}

}  // namespace ackboard
