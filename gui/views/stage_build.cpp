// Building: steps to take, settings, and the worker that is made of them.
#include <algorithm>
#include <cmath>

#include "gui/logic/handler_edit.hpp"
#include "gui/logic/knobs.hpp"
#include "gui/logic/texts.hpp"
#include "gui/views/stage_drawing.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/value_parts.hpp"
#include "io/values/value_text.hpp"

namespace ackboard {
namespace {

class BuildPainter {
 public:
  explicit BuildPainter(const StageDrawing& drawing)
      : d_(drawing),
        theme_(drawing.theme),
        signs_(drawing.signs),
        session_(drawing.player.session),
        level_(*drawing.player.levels.level()),
        part_(session_.consumer()),
        rule_(drawing.player.levels.rule(part_, "handler")),
        handler_(handler_in(session_.seen(), part_)),
        steps_(handler_steps(handler_)),
        queue_(level_.untouched.board.parts[index(broker_of(level_.untouched.board))].queue_kind),
        lines_(stage_lines(session_.seen(), part_, queue_)),
        rows_(rows_of(drawing, std::max<std::size_t>(lines_.size(), 4),
                      drawing.px(drawing.layout.is_stacked ? 4 : 24))) {}

  void draw() {
    can_build_ = rule_ != nullptr && !rule_->steps.empty() && d_.stage.act() == Act::build;
    draw_palette();
    draw_worker();
    // The row of a scheduler shows its current settings.
    const Board& board = session_.board(0).playback.board();
    draw_downstream(d_, board.schedulers.empty() ? level_.untouched.board : board, nullptr);
    draw_dragged();
    if (!d_.layout.is_stacked) draw_last_customers();
  }

 private:
  void change(Node handler, const std::string& name, std::optional<std::size_t> selects) {
    changed_ = std::move(handler);
    change_name_ = name;
    selects_ = selects;
  }

  // ---- steps to take, and settings ----

  void draw_palette() {
    const Box& box = d_.layout.palette;
    const std::vector<Knob> knobs = knobs_of(level_, session_);
    const std::size_t steps = can_build_ ? rule_->steps.size() : 0;
    std::size_t tiles = 0;
    for (const Knob& knob : knobs) tiles += tiles_of(*knob.rule);
    if (steps + tiles == 0) return;
    const PaletteSize size =
        palette_size(d_.ui, d_.layout.is_stacked, {box.width(), box.height()}, steps, tiles);
    const bool has_pages = size.is_split && d_.layout.is_stacked, is_second = d_.stage.shows_second_page;
    Box room = box;
    if (has_pages) {
      draw_page_tab(0, say("Steps ({1})", {steps}));
      draw_page_tab(1, say("Settings ({1})", {knobs.size()}));
      room.from.y += d_.px(18);
    } else {
      draw_title(d_, box, steps > 0 ? say("Steps to take") : say("Settings"));
    }
    if (counts_cost()) draw_cost();
    const auto cell = [&](std::size_t at, std::size_t count, float height) {
      const auto columns = static_cast<float>(size.columns);
      const float width = (room.width() - size.gap * (columns - 1)) / columns;
      const ImVec2 from(room.from.x + (width + size.gap) * static_cast<float>(at % size.columns),
                        room.from.y);
      if ((at + 1) % size.columns == 0 || at + 1 == count) room.from.y += height + size.gap;
      return Box{from, {from.x + width, from.y + height}};
    };
    for (std::size_t at = 0; at < steps && !(has_pages && is_second); ++at)
      draw_offer(rule_->steps[at], cell(at, steps, size.tile));
    const bool is_at_right = size.is_split && !has_pages;
    if (is_at_right)
      draw_title(d_, room = customers_,
                 knobs.size() < tiles && knobs.size() == 1 ? say("Choose one {1}", {knobs[0].name()})
                                                           : say("Settings"));
    std::size_t placed = 0;
    for (const Knob& knob : knobs) {
      for (std::size_t at = 0; at < tiles_of(*knob.rule) && (!has_pages || is_second); ++at) {
        const Box tile = cell(placed++, tiles, size.knob);
        knob.rule->spec->type == ParamType::steps ? draw_choice(knob, at, tile) : draw_knob(knob, tile);
      }
    }
    if (is_at_right) customers_.from.y = room.from.y + d_.px(30);
  }

  void draw_page_tab(int page, const std::string& words) {
    const Box& box = d_.layout.palette;
    const float left = box.from.x + d_.px(page == 0 ? 0 : 116);
    const Box tab{{left, box.from.y - d_.px(25)},
                  {left + d_.px(page == 0 ? 110 : 130), box.from.y + d_.px(12)}};
    const bool is_on = d_.stage.shows_second_page == (page == 1);
    if (touch(d_, page == 0 ? "page steps" : "page settings", tab).pressed)
      d_.stage.shows_second_page = page == 1;
    signs_.panel(tab.from, tab.to, is_on ? theme_.card_hovered : theme_.background,
                 is_on ? theme_.accent : theme_.border, 7);
    signs_.centred(tab.middle(), 14, is_on ? theme_.text : theme_.accent, words, true);
  }

  [[nodiscard]] bool counts_cost() const {
    const auto is_cost = [](const Goal& goal) { return goal.measure->unit == Unit::money; };
    const std::vector<Goal>&goals = level_.untouched.goals, &par = level_.lesson.par.goals;
    return std::any_of(goals.begin(), goals.end(), is_cost) || std::any_of(par.begin(), par.end(), is_cost);
  }

  void draw_cost() {
    const std::string cost =
        rounded_text(Quantity::money, session_.board(0).playback.board().monthly_cost_micro_usd());
    const float y =
        d_.layout.is_stacked ? d_.layout.palette.from.y - d_.px(14) : d_.layout.titles + d_.px(10);
    signs_.right({d_.layout.palette.to.x, y}, 13, theme_.text, say("{1} a month", {cost}));
  }

  void draw_offer(const HandlerStep& step, Box tile) {
    const Node node = value_from_text(handler_step_text(step));
    const bool is_used = std::any_of(steps_.begin(), steps_.end(),
                                     [&](const Node& each) { return step_words(each) == step_words(node); });
    const StepLine line = step_line(node, queue_);
    const Touched touched = touch(d_, "add " + step_words(node), tile);
    signs_.panel(tile.from, tile.to, touched.hovered ? theme_.card_hovered : theme_.panel, theme_.border, 7);
    const float inset = d_.px(d_.layout.is_stacked ? 6 : 10);
    draw_step_words(
        d_, line,
        {{tile.from.x + inset, tile.from.y + d_.px(1)}, {tile.to.x - inset / 2, tile.to.y - d_.px(1)}},
        is_used ? theme_.faint : theme_.text, theme_.faint);
    if (touched.held && ImGui::IsMouseDragging(ImGuiMouseButton_Left, d_.px(6)) && !d_.player.dragged_step)
      d_.player.dragged_step = Player::DraggedStep{{}, node};
    if (!touched.pressed || d_.player.dragged_step) return;
    const std::size_t place = step_replaced_by(node).value_or(place_of_click());
    change(with_card(node, place), "with " + line.name, place);
  }

  // A card replaces the step of its kind that has the same effect. A handler may have several transactions.
  [[nodiscard]] std::optional<std::size_t> step_replaced_by(const Node& card) const {
    for (std::size_t at = 0; at < steps_.size(); ++at) {
      const auto has_same = [&](const char* member) {
        return node_at(steps_[at], member).text == node_at(card, member).text;
      };
      const bool may_repeat = lines_[at].role == StepRole::opens || lines_[at].role == StepRole::closes;
      if (!may_repeat && lines_[at].name == step_name(card) && has_same("name") && has_same("undoes") &&
          has_same("becomes"))
        return at;
    }
    return std::nullopt;
  }

  [[nodiscard]] Node with_card(const Node& card, std::size_t before) const {
    const std::optional<std::size_t> old = step_replaced_by(card);
    if (!old) return with_step(handler_, before, card);
    return with_step(without_step(handler_, *old), before > *old ? before - 1 : before, card);
  }

  // A click adds a step after the chosen one, or else last, but never after the acknowledgment.
  [[nodiscard]] std::size_t place_of_click() const {
    std::size_t ack = 0;
    while (ack < steps_.size() && lines_[ack].role != StepRole::acknowledges) ++ack;
    return d_.player.selected_step ? std::min(*d_.player.selected_step + 1, ack) : ack;
  }

  void draw_choice(const Knob& knob, std::size_t at, Box tile) {
    const Node steps = value_node(*knob.rule->spec, knob.values[at]);
    StepLine line = steps.items.empty() ? StepLine{{}, say("no {1}", {knob.name()}), {}, {}}
                                        : step_line(steps.items.front(), queue_);
    line.term = steps.items.size() > 1 ? say("and {1} more", {steps.items.size() - 1}) : "";
    const std::string name =
        knob.rule->part + " " + std::string(knob.rule->spec->name) + " " + std::to_string(at + 1);
    const Touched touched = d_.stage.act() == Act::build ? touch(d_, name, tile) : Touched{};
    const bool is_on = at == knob.now;
    signs_.panel(tile.from, tile.to, is_on || touched.hovered ? theme_.card_hovered : theme_.panel,
                 is_on ? theme_.accent : theme_.border, 7, is_on ? 2 : 1);
    draw_step_words(d_, line, {{tile.from.x + d_.px(8), tile.from.y}, {tile.to.x - d_.px(4), tile.to.y}},
                    theme_.text, theme_.faint);
    if (touched.pressed && !is_on) turned_ = std::pair(knob, at);
  }

  void draw_knob(const Knob& knob, Box box) {
    signs_.panel(box.from, box.to, theme_.panel, theme_.border, 7);
    const std::string name = knob.rule->part + " " + std::string(knob.rule->spec->name);
    const bool is_wide = box.width() >= d_.px(kWideKnob);
    const float side = d_.px(30), middle = is_wide ? box.middle().y : box.to.y - d_.px(19);
    const float value = is_wide ? d_.px(64) : box.width() - 2 * side - d_.px(12);
    const float plus = box.to.x - d_.px(6) - side, minus = plus - value - side;
    const std::string means = knob.means();
    const float left = box.from.x + d_.px(8), room = (is_wide ? minus : box.to.x) - left - d_.px(4);
    signs_.beside({left, box.from.y + d_.px(12)}, 14, theme_.text, knob.name(), true, room);
    if (is_wide) {
      signs_.remark({left, box.from.y + d_.px(37)}, 12, theme_.faint, means, room);
    } else {
      signs_.beside({left, box.from.y + d_.px(27)}, 12, theme_.faint, means, false, room);
    }
    const float half = signs_.size_of(14, knob.value(), true).x / 2;
    const bool is_beside = is_wide && d_.stage.act() != Act::build;  // there are no buttons
    const ImVec2 shown(is_beside ? box.to.x - d_.px(14) - half : (minus + side + plus) / 2, middle);
    const float most = value - d_.px(4);
    signs_.beside({shown.x - std::min(most, signs_.size_of(14, knob.value(), true).x) / 2, middle}, 14,
                  theme_.text, knob.value(), true, most);
    const auto arrow = [&](float from, const char* sign, const char* what, bool can, std::size_t to) {
      if (d_.stage.act() != Act::build) return;  // who guesses may look, and change it later
      if (!can) return signs_.centred({from + side / 2, middle}, 18, theme_.border, sign, true);
      const Touched touched =
          touch(d_, name + " " + what, {{from, middle - side / 2}, {from + side, middle + side / 2}});
      signs_.panel({from, middle - side / 2}, {from + side, middle + side / 2},
                   touched.hovered ? theme_.card_hovered : theme_.card, theme_.border, 5);
      signs_.centred({from + side / 2, middle}, 18, theme_.text, sign, true);
      if (touched.pressed) turned_ = std::pair(knob, to);
    };
    arrow(minus, "−", "less", knob.now > 0, knob.now - 1);
    arrow(plus, "+", "more", knob.now + 1 < knob.values.size(), knob.now + 1);
  }

  // ---- the worker ----

  void draw_worker() {
    const Box& box = d_.layout.worker;
    draw_title(d_, box, worker_title(session_.board(0).playback.board()));
    signs_.panel(box.from, box.to, theme_.panel, theme_.border);
    draw_steps_frame(d_, rows_, lines_);
    for (std::size_t at = 0; at < steps_.size(); ++at) draw_row(at);
    for (std::size_t at = steps_.size(); at < lines_.size(); ++at) {
      const float y = rows_.y(static_cast<int>(at)), half = rows_.between / 2;
      draw_step_words(d_, lines_[at], {{rows_.name, y - half}, {box.to.x - d_.px(8), y + half}}, theme_.text,
                      theme_.faint);
    }
    if (d_.player.dragged_step && is_over_worker()) draw_gap(place_under_pointer());
    if (lines_.empty()) signs_.centred(box.middle(), 15, theme_.faint, say("It does nothing yet."));
  }

  // A press chooses the step, a drag moves it.
  void hold_row(std::size_t at, const std::string& name, const Box& box) {
    const Touched touched = touch(d_, name, box);
    if (touched.held && ImGui::IsMouseDragging(ImGuiMouseButton_Left, d_.px(6)) && !d_.player.dragged_step)
      d_.player.dragged_step = Player::DraggedStep{at, steps_[at]};
    if (touched.pressed && !d_.player.dragged_step) chosen_ = d_.player.selected_step == at ? SIZE_MAX : at;
  }

  void draw_row(std::size_t at) {
    const float y = rows_.y(static_cast<int>(at)), half = std::min(rows_.between * 0.46F, d_.px(30));
    const bool is_chosen = can_build_ && d_.player.selected_step == at;
    const bool is_dragged = d_.player.dragged_step && d_.player.dragged_step->from == at;
    const float right = d_.layout.worker.to.x - d_.px(8), tool = d_.px(40), grip = d_.px(34);
    const Box row{{rows_.dot - d_.px(22), y - half}, {right, y + half}};
    const StepLine& line = lines_[at];
    const ImU32 colour = is_dragged ? faded(theme_.faint, 0.4F) : theme_.text;
    if (is_chosen) {
      d_.list.AddRectFilled(row.from, row.to, theme_.card_hovered, d_.px(4));
      d_.list.AddRect(row.from, row.to, theme_.accent, d_.px(4), 0, d_.px(1.5F));
    }
    const float end = right - (can_build_ ? grip : 0) - (is_chosen ? 3 * tool : 0);
    if (can_build_) {
      hold_row(at, "step " + std::to_string(at + 1) + " " + line.name,
               {row.from, {is_chosen ? end : right, row.to.y}});
      if (is_chosen) hold_row(at, "grip " + std::to_string(at + 1), {{right - grip, row.from.y}, row.to});
    }
    d_.list.AddCircleFilled({rows_.dot, y}, d_.px(5.5F), theme_.panel, 20);
    d_.list.AddCircle({rows_.dot, y}, d_.px(5.5F), theme_.faint, 20, d_.px(2));
    draw_step_words(d_, line, {{rows_.name, y - rows_.between / 2}, {end, y + rows_.between / 2}}, colour,
                    is_dragged ? colour : theme_.faint);
    if (!can_build_) return;
    if (is_chosen) draw_tools(at, {end, y}, {tool, 2 * half});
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
          touch(d_, name + " " + place, {{left, from.y - size.y / 2}, {left + side, from.y + size.y / 2}});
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
    Signs signs(d_.ui, over);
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
    if (!dragged.from) return change(with_card(dragged.step, place), "with " + name, std::nullopt);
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

 public:
  // The board is changed once all is drawn.
  void act() {
    if (chosen_) d_.player.selected_step = *chosen_ == SIZE_MAX ? std::nullopt : chosen_;
    if (turned_) turn(session_, turned_->first, turned_->second);
    if (!changed_) return;
    session_.set_value({"board", part_, "handler"}, std::move(*changed_), change_name_);
    d_.player.selected_step = selects_;
  }

 private:
  const StageDrawing& d_;
  const Theme& theme_;
  Signs signs_;
  Session& session_;
  const Level& level_;
  std::string part_;
  const ChangeRule* rule_;
  Node handler_;
  std::vector<Node> steps_;
  const QueueKind* queue_;
  std::vector<StepLine> lines_;

  Rows rows_;
  Box customers_ = d_.layout.customers;  // what the settings leave of their column
  bool can_build_ = false;
  std::optional<Node> changed_;
  std::string change_name_;
  std::optional<std::size_t> selects_, chosen_;
  std::optional<std::pair<Knob, std::size_t>> turned_;
};

}  // namespace

float palette_height(const Player& player, float width) {
  const Level* level = player.levels.level();
  const Act act = player.stage.act();
  if (level == nullptr || (act != Act::build && act != Act::guess)) return 0;
  std::size_t steps = 0, knobs = 0;
  for (const ChangeRule& rule : level->lesson.may_change) {
    steps += rule.steps.size();
    knobs += tiles_of(rule);
  }
  if (act == Act::guess) steps = 0;
  if (steps + knobs == 0) return 0;
  return palette_size(player.ui, true, {width, 0}, steps, knobs).height;
}

void draw_build(const StageDrawing& drawing) {
  BuildPainter painter(drawing);
  painter.draw();
  painter.act();
}

}  // namespace ackboard
