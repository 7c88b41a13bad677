// Building: the worker, whose steps are selected, moved and removed.
#include <algorithm>
#include <cmath>

#include "gui/logic/card_placement.hpp"
#include "gui/logic/handler_edit.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/stage_actions.hpp"
#include "gui/views/stage_drawing.hpp"

namespace ackboard {
namespace {

class BuildPainter {
 public:
  explicit BuildPainter(const StageDrawing& drawing)
      : d_(drawing),
        theme_(drawing.theme),
        signs_(drawing.signs),
        session_(drawing.player.session),
        part_(session_.consumer()),
        rule_(drawing.player.levels.rule(part_, "handler")),
        handler_(handler_in(session_.seen(), part_)),
        steps_(handler_steps(handler_)),
        lines_(stage_lines(session_.seen(), part_, queue_on_stage(drawing.player))),
        can_build_(rule_ != nullptr && !rule_->steps.empty() && drawing.stage.act() == Act::build),
        rows_(rows_of(drawing, lines_, {drawing.px(8 + kGrip), drawing.px(8)})) {}

  void draw() {
    customers_ = draw_palette(d_);
    draw_worker();
    // The row of a scheduler shows its current settings.
    const Board& board = session_.board(0).playback.board();
    draw_downstream(d_, board.schedulers.empty() ? d_.player.levels.level()->untouched.board : board,
                    nullptr);
    draw_dragged();
    if (!d_.layout.is_stacked) draw_last_customers();
  }

 private:
  static constexpr float kGrip = 34;

  void change(Node handler, const std::string& name, std::optional<std::size_t> selects) {
    change_handler(d_.player, std::move(handler), name, selects);
  }

  // ---- the worker ----

  void draw_worker() {
    const Box& box = d_.layout.worker;
    draw_title(d_, box, worker_title(session_.board(0).playback.board()));
    signs_.panel(box.from, box.to, theme_.panel, theme_.outline);
    draw_steps_frame(d_, rows_, lines_);
    for (std::size_t at = 0; at < steps_.size(); ++at) draw_row(at);
    for (std::size_t at = steps_.size(); at < lines_.size(); ++at) {
      const float y = rows_.y(static_cast<int>(at)), half = rows_.between / 2;
      draw_step_words(d_, lines_[at], {{rows_.name, y - half}, {box.to.x - d_.px(8 + kGrip), y + half}},
                      theme_.text, theme_.faint);
    }
    if (d_.player.dragged_step && is_over_worker()) draw_gap(place_under_pointer());
    if (lines_.empty()) signs_.centred(box.middle(), 15, theme_.faint, say("It does nothing yet."));
  }

  // A press chooses the step, a drag moves it.
  void hold_row(std::size_t at, const std::string& name, const Box& box) {
    const Touched touched = touch(d_.ui, name, box);
    // Where the stage scrolls, only the grip drags.
    const bool drags = ImGui::GetScrollMaxY() <= 0 ||
                       ImGui::GetIO().MouseClickedPos[0].x > d_.layout.worker.to.x - d_.px(52);
    if (touched.held && drags && ImGui::IsMouseDragging(ImGuiMouseButton_Left, d_.px(6)) &&
        !d_.player.dragged_step)
      d_.player.dragged_step = Player::DraggedStep{at, steps_[at]};
    if (touched.pressed && !d_.player.dragged_step)
      d_.player.after_frame([at](Player& player) {
        player.selected_step = player.selected_step == at ? std::nullopt : std::optional(at);
      });
  }

  void draw_row(std::size_t at) {
    const float y = rows_.y(static_cast<int>(at)), half = rows_.between / 2 - d_.px(2);
    const bool is_chosen = can_build_ && d_.player.selected_step == at;
    const bool is_dragged = d_.player.dragged_step && d_.player.dragged_step->from == at;
    const float right = d_.layout.worker.to.x - d_.px(8), tool = d_.px(d_.layout.is_stacked ? 44 : 36),
                grip = d_.px(kGrip);
    const Box row{{rows_.dot - d_.px(22), y - half}, {right, y + half}};
    StepLine line = lines_[at];
    const ImU32 colour = is_dragged ? faded(theme_.faint, 0.4F) : theme_.text;
    if (is_chosen) signs_.panel(row.from, row.to, theme_.card, theme_.accent, 8, 1.5F);
    const float end = right - (is_chosen ? 3 * tool : grip);
    if (can_build_)
      hold_row(at, "step " + std::to_string(at + 1) + " " + line.name,
               {row.from, {is_chosen ? end : right, row.to.y}});
    if (height_of_step_words(d_, line, end - rows_.name) > row.height()) line.term = line.does = "";
    d_.list.AddCircleFilled({rows_.dot, y}, d_.px(5.5F), theme_.panel, 20);
    d_.list.AddCircle({rows_.dot, y}, d_.px(5.5F), theme_.faint, 20, d_.px(2));
    draw_step_words(d_, line, {{rows_.name, y - rows_.between / 2}, {end, y + rows_.between / 2}}, colour,
                    is_dragged ? colour : theme_.faint);
    if (!can_build_) return;
    if (is_chosen) return draw_tools(at, {end, y}, {tool, 2 * half});
    for (int dot = 0; dot < 6; ++dot)
      d_.list.AddCircleFilled({right - d_.px(22) + d_.px(9) * static_cast<float>(dot % 2),
                               y + d_.px(7) * (static_cast<float>(dot / 2) - 1)},
                              d_.px(1.8F), theme_.faint, 8);
  }

  // For who does not drag: up, down, out.
  void draw_tools(std::size_t at, ImVec2 from, ImVec2 size) {
    const std::string place = std::to_string(at + 1);
    const auto tool = [&](int number, const char* sign, const std::string& name, bool can) {
      const float left = from.x + size.x * static_cast<float>(number), side = size.x;
      if (!can) return signs_.centred({left + side / 2, from.y}, 16, theme_.border, sign, true), false;
      const Touched touched =
          touch(d_.ui, name + " " + place, {{left, from.y - size.y / 2}, {left + side, from.y + size.y / 2}});
      signs_.centred({left + side / 2, from.y}, 16, touched.hovered ? theme_.text : theme_.accent, sign,
                     true);
      return touched.pressed;
    };
    if (tool(0, "↑", "earlier", at > 0))
      change(with_step_moved(handler_, at, at - 1), "a step earlier", at - 1);
    if (tool(1, "↓", "later", at + 1 < steps_.size()))
      change(with_step_moved(handler_, at, at + 1), "a step later", at + 1);
    if (tool(2, "✗", "remove", true)) change(without_step(handler_, at), "without a step", std::nullopt);
  }

  // ---- dragging ----

  [[nodiscard]] bool is_over_worker() const {
    const ImVec2 mouse = ImGui::GetIO().MousePos;
    const Box& box = d_.layout.worker;
    return mouse.x >= box.from.x && mouse.x <= box.to.x && mouse.y >= box.from.y - d_.px(20) &&
           mouse.y <= box.to.y + d_.px(20);
  }

  [[nodiscard]] std::size_t place_under_pointer() const {
    const float row = (ImGui::GetIO().MousePos.y - rows_.first) / rows_.between + 0.5F;
    return static_cast<std::size_t>(std::clamp(std::round(row), 0.0F, static_cast<float>(steps_.size())));
  }

  void draw_gap(std::size_t place) {
    const float y = rows_.y(static_cast<int>(place)) - rows_.between / 2;
    signs_.line({rows_.dot - d_.px(20), y}, {d_.layout.worker.to.x - d_.px(10), y}, theme_.accent, 3);
  }

  void draw_dragged() {
    if (!d_.player.dragged_step) return;
    const Player::DraggedStep dragged = *d_.player.dragged_step;
    const ImVec2 mouse = ImGui::GetIO().MousePos;
    const std::string name = step_line(dragged.step).name;
    const ImVec2 room = signs_.size_of(17, name, true);
    ImDrawList& over = *ImGui::GetForegroundDrawList();
    const Signs signs(d_.ui, over);
    over.AddRectFilled({mouse.x - room.x / 2 - d_.px(20), mouse.y - d_.px(21)},
                       {mouse.x + room.x / 2 + d_.px(20), mouse.y + d_.px(21)}, theme_.accent, d_.px(5));
    signs.centred(mouse, 17, theme_.on_accent, name, true);
    if (ImGui::IsMouseDown(ImGuiMouseButton_Left)) return;
    d_.player.dragged_step.reset();
    const std::size_t place = place_under_pointer();
    if (!is_over_worker()) {
      if (dragged.from) change(without_step(handler_, *dragged.from), "without a step", std::nullopt);
      return;
    }
    if (!dragged.from)
      return change(with_card_dropped(handler_, dragged.step, place).handler, "with " + name, std::nullopt);
    const std::size_t to = place > *dragged.from ? place - 1 : place;
    if (to != *dragged.from)
      change(with_step_moved(handler_, *dragged.from, to), "move a step", std::nullopt);
  }

  void draw_last_customers() {
    if (d_.stage.last_scene())
      return draw_customers(d_, customers_, *d_.stage.last_scene(), Customers::last_time);
    // Nobody has paid yet.
    if (!d_.stage.has_film()) d_.stage.rest(d_.player.session.shared_run());
    draw_customers(d_, customers_, d_.stage.scene(), Customers::now);
  }

  const StageDrawing& d_;
  const Theme& theme_;
  Signs signs_;
  Session& session_;
  std::string part_;
  const ChangeRule* rule_;
  Node handler_;
  std::vector<Node> steps_;
  std::vector<StepLine> lines_;
  bool can_build_;
  Rows rows_;
  Box customers_;  // what the settings leave of their column
};

}  // namespace

void change_handler(Player& player, Node handler, std::string name, std::optional<std::size_t> selects) {
  player.after_frame([handler = std::move(handler), name = std::move(name), selects](Player& each) {
    each.change_steps(each.session.consumer(), kHandlerList, handler, name);
    each.selected_step = selects;
  });
}

void draw_build(const StageDrawing& drawing) { BuildPainter(drawing).draw(); }

}  // namespace ackboard
