// The verdict: what the board won, and why.
#include <algorithm>
#include <cmath>
#include <map>
#include <utility>

#include "gui/logic/search_words.hpp"
#include "gui/logic/texts.hpp"
#include "gui/logic/verdict_words.hpp"
#include "gui/views/stage_actions.hpp"
#include "gui/views/stage_drawing.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"
#include "levels/level/census.hpp"
#include "levels/level/judge.hpp"
#include "levels/level/lesson.hpp"

namespace ackboard {
namespace {

class VerdictPainter {
 public:
  explicit VerdictPainter(const StageDrawing& drawing)
      : d_(drawing),
        theme_(drawing.theme),
        signs_(drawing.signs),
        levels_(drawing.player.levels),
        run_(drawing.stage.run()) {
    const StageLayout& layout = drawing.layout;
    box_ = layout.is_stacked ? layout.worker : Box{layout.queue.from, layout.worker.to};
    left_ = box_.from.x + d_.px(layout.is_stacked ? 62 : 96);
    y_ = box_.from.y + d_.px(16);
  }

  void draw() {
    if (!d_.layout.is_stacked)
      draw_title(d_, box_, won() && !d_.stage.is_disturbed() ? say("Your stars") : say("What happened"));
    signs_.panel(box_.from, box_.to, theme_.panel, theme_.border);
    if (won() && !d_.stage.is_disturbed()) {
      draw_goals_star();
      separate();
      draw_faults_star();
      separate();
      draw_par_star();
    } else {
      draw_missed();
    }
    draw_why();
  }

 private:
  [[nodiscard]] bool won() const { return levels_.stars()[Star::goals]; }

  void separate() {
    y_ += d_.px(12);
    signs_.line({left_, y_}, {box_.to.x - d_.px(24), y_}, theme_.border);
    y_ += d_.px(14);
  }

  // A star that another board has won before stays won.
  void heading(const std::string& words, Star star) {
    const bool now = levels_.stars()[star];
    const bool before = !now && d_.player.progress.progress.stars_of(*levels_.level())[star];
    const float radius = d_.px(d_.layout.is_stacked ? 18 : 25);
    signs_.star({(box_.from.x + left_) / 2 - d_.px(2), y_ + radius * 0.9F}, radius, now || before);
    const float room = box_.to.x - left_ - d_.px(12);
    const std::string all = before ? words + " " + say("(won before)") : words;
    y_ += signs_.lines({left_, y_}, d_.layout.is_stacked ? 15 : 17, before ? theme_.faint : theme_.text, all,
                       room, true);
    y_ += d_.px(4);
  }

  // Short remarks, one beside the other as long as there is room.
  void remarks(const std::vector<std::pair<bool, std::string>>& all) {
    float x = left_;
    for (const auto& [is_good, words] : all) {
      const float width = d_.px(20) + signs_.size_of(14, words).x;
      if (x > left_ && x + width > box_.to.x - d_.px(10)) x = left_, y_ += d_.px(22);
      const ImVec2 sign(x + d_.px(6), y_ + d_.px(9));
      if (is_good) {
        signs_.tick(sign, d_.px(6), theme_.good);
      } else {
        signs_.cross(sign, d_.px(5), theme_.bad);
      }
      signs_.words({x + d_.px(20), y_}, 14, theme_.faint, words, false, box_.to.x - x - d_.px(26));
      x += width + d_.px(24);
    }
    y_ += d_.px(22);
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
    const bool has_crashes =
        std::any_of(kinds.begin(), kinds.end(), [](const FaultKind* kind) { return kind->is_crash; });
    heading(has_crashes ? say("Holds, whatever single thing goes wrong")
                        : say("Holds, whatever single message gets lost"),
            Star::faults);
    const std::optional<FinishedSearch>& found = levels_.found();
    std::uint64_t tried = levels_.search().judged(),
                  all = std::max<std::uint64_t>(levels_.search().all(), tried), broken = 0;
    if (found && found->result.depths.size() > 1) {
      all = tried = found->result.depths[1].schedules;
      broken = fails_only_by_timing(found->result) ? 1 : found->result.depths[1].broken;
    }
    const std::uint64_t each = mishaps_each(all);
    std::string words =
        found ? star_summary(found->result) : say("{1} of {2} mishaps tried, no harm so far", {tried, all});
    // A phone has no room for a second line.
    if (found && d_.layout.is_stacked && holds(found->result))
      words = say("{1} mishaps tried, no harm", {all});
    if (each > 1) words += " " + say("(each square is {1})", {each});
    y_ += signs_.lines({left_, y_}, 14, theme_.faint, words, box_.to.x - left_ - d_.px(12));
    draw_squares(tried, all, broken);
  }

  // How many mishaps a square stands for: fewer squares are larger ones, for a finger.
  [[nodiscard]] std::uint64_t mishaps_each(std::uint64_t all) const {
    const std::uint64_t most = d_.layout.is_stacked ? 88 : 200;
    return std::max<std::uint64_t>(1, (all + most - 1) / most);
  }

  // The red ones come first.
  void draw_squares(std::uint64_t tried, std::uint64_t all, std::uint64_t broken) {
    if (all == 0) return;
    const std::uint64_t each = mishaps_each(all);
    const auto squares = static_cast<std::size_t>((all + each - 1) / each);
    const float room = box_.to.x - left_ - d_.px(20);
    const float step = std::max(d_.px(13), std::min(d_.px(18), room / 38));
    const auto columns = static_cast<std::size_t>(std::max(1.0F, std::floor(room / step)));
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
    if (red > 0 && breaks > 0) {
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
    heading(say("Holds, and wastes nothing"), Star::par);
    const Board& board = run_.playback.board();
    const Par& par = level.lesson.par;
    std::vector<std::pair<bool, std::string>> all;
    if (par.steps) {
      const std::size_t steps = handler_steps(board);
      all.emplace_back(steps <= *par.steps, say("{1} steps, at most {2}", {steps, *par.steps}));
    }
    for (const Goal& goal : par.goals) {
      const std::optional<std::int64_t> value = value_in(run_.playback.report(), *goal.measure);
      all.emplace_back(goal.met_by(value),
                       say("{1}: {2}, {3}", {measure_words(*goal.measure, board), measure_text(goal, value),
                                             goal_phrase(goal)}));
    }
    const bool is_at_par = std::all_of(all.begin(), all.end(), [](const auto& each) { return each.first; });
    if (is_at_par && levels_.found() && !levels_.stars()[Star::faults])
      all.emplace_back(false, say("the second star comes first"));
    remarks(all);
    draw_census();
  }

  // From one bar to the next: there is to be room for what stands below.
  [[nodiscard]] float step_of(Quantity quantity) const {
    return d_.px(quantity == Quantity::money ? 42 : d_.layout.is_stacked ? 18 : 22);
  }

  // How many boards of this level hold, by one thing that they differ in; one's own bar is bright. Returns
  // where it ends.
  float draw_bars(const std::map<std::int64_t, std::uint64_t>& boards, std::int64_t own, Quantity quantity,
                  ImVec2 at) {
    const float step = step_of(quantity), height = d_.px(d_.layout.is_stacked ? 16 : 24);
    std::uint64_t most = 1;
    for (const auto& [value, count] : boards) most = std::max(most, count);
    for (const auto& [value, count] : boards) {
      // Of 3 and 3,000 boards both are to be seen.
      const double share = std::log1p(static_cast<double>(count)) / std::log1p(static_cast<double>(most));
      const float top = at.y + height - std::max(d_.px(3), height * static_cast<float>(share));
      const ImU32 colour = value == own ? theme_.accent : theme_.border;
      d_.list.AddRectFilled({at.x, top}, {at.x + step - d_.px(4), at.y + height}, colour, d_.px(1));
      signs_.centred({at.x + step / 2 - d_.px(2), at.y + height + d_.px(8)}, 11,
                     value == own ? theme_.text : theme_.faint, rounded_text(quantity, value));
      at.x += step;
    }
    return at.x;
  }

  void draw_census() {
    const Census* census = census_of(levels_.level()->name);
    const bool is_known = census != nullptr && !census->counts.empty() && levels_.stars()[Star::faults];
    if (!is_known || y_ + d_.px(150) > box_.to.y) return;
    std::map<std::int64_t, std::uint64_t> by_steps, by_cost;
    std::uint64_t all = 0;
    for (const CensusCount& each : census->counts) {
      by_steps[static_cast<std::int64_t>(each.steps)] += each.boards;
      by_cost[each.monthly_cost_micro_usd] += each.boards;
      all += each.boards;
    }
    const Board& board = run_.playback.board();
    // A board that was not among those counted would stand nowhere.
    const auto own_steps = static_cast<std::int64_t>(handler_steps(board));
    const bool compares_steps = by_steps.size() > 1, compares_cost = by_cost.size() > 1;
    const bool is_counted =
        by_steps.count(own_steps) > 0 && by_cost.count(board.monthly_cost_micro_usd()) > 0;
    if (!is_counted || (!compares_steps && !compares_cost)) return;
    const auto tell = [&](float x, const std::string& words) {
      signs_.beside({x, y_ + d_.px(d_.layout.is_stacked ? 11 : 16)}, 13, theme_.faint, words);
      return x + signs_.size_of(13, words).x + d_.px(10);
    };
    float x = tell(left_, say_count(all, "{1} board holds here.", "{1} boards hold here."));
    if (compares_steps) {
      x = tell(x, say("Steps:"));
      x = draw_bars(by_steps, own_steps, Quantity::count, {x, y_}) + d_.px(16);
    }
    const float for_cost = signs_.size_of(13, say("Cost:")).x + d_.px(10) +
                           step_of(Quantity::money) * static_cast<float>(by_cost.size());
    if (compares_cost && x + for_cost <= box_.to.x) {
      x = tell(x, say("Cost:"));
      draw_bars(by_cost, board.monthly_cost_micro_usd(), Quantity::money, {x, y_});
    }
    y_ += d_.px(d_.layout.is_stacked ? 32 : 40);
  }

  // Without the first star: what was wanted, and what it came to.
  void draw_missed() {
    signs_.right({box_.to.x - d_.px(16), y_}, 12, theme_.faint, say("wanted"));
    y_ += d_.px(10);
    for (const GoalResult& goal : run_.playback.report().goals) {
      if (!goal.is_shown()) continue;
      const float x = box_.from.x + d_.px(24);
      const ImVec2 sign(x + d_.px(8), y_ + d_.px(12));
      if (goal.met) {
        signs_.tick(sign, d_.px(7), theme_.good);
      } else {
        signs_.cross(sign, d_.px(6), theme_.bad);
      }
      const float size = d_.layout.is_stacked ? 14 : 16, middle = y_ + d_.px(12);
      const std::string value = measure_text(goal.goal, goal.value), wanted = goal_phrase(goal.goal);
      const float right = box_.to.x - d_.px(16);
      signs_.right({right, middle}, 13, theme_.faint, wanted);
      const float end = std::min(right - signs_.size_of(13, wanted).x - d_.px(12), x + d_.px(330));
      signs_.right({end, middle}, size, goal.met ? theme_.faint : theme_.bad, value, !goal.met);
      signs_.beside({x + d_.px(26), middle}, size, goal.met ? theme_.faint : theme_.text,
                    measure_words(*goal.goal.measure, run_.playback.board()), !goal.met,
                    end - signs_.size_of(size, value, true).x - x - d_.px(32));
      y_ += d_.px(d_.layout.is_stacked ? 30 : 36);
    }
    y_ += d_.px(8);
  }

  struct Paragraph {
    float size;
    ImU32 colour;
    std::string words;
    bool bold = false;
  };

  // From what matters most to what can be left out.
  [[nodiscard]] std::vector<Paragraph> reasons() const {
    const bool won_all = levels_.stars().count() == kStars && !levels_.is_shown_solution(),
               is_small = d_.layout.is_stacked;
    // What the level teaches is told to who has won all of it; before, it would give the rest away.
    if (won_all)
      return {{is_small ? 14.0F : 15.0F, theme_.text, say(levels_.level()->lesson.idea), true},
              {14, theme_.text, d_.stage.why().sentence},
              {12, theme_.faint, say(levels_.level()->lesson.debrief.where)}};
    return {{is_small ? 14.0F : 16.0F, theme_.text, d_.stage.why().sentence},
            {13, theme_.faint, tell_reach(run_.playback.board())}};
  }

  void draw_why() {
    const Telling& why = d_.stage.why();
    const float left = won() && !d_.layout.is_stacked ? left_
                                                      : box_.from.x + d_.px(d_.layout.is_stacked ? 16 : 24),
                width = box_.to.x - left - d_.px(16);
    std::string watch = why.moment == kNoEntry ? std::string() : say("Watch that moment");
    float for_watch = watch.empty() ? 0 : d_.px(26);
    // As many as there is room for, at the bottom.
    float room = box_.to.y - y_ - d_.px(14) - for_watch, height = 0;
    std::vector<Paragraph> told;
    for (Paragraph& each : reasons()) {
      if (each.words.empty()) continue;
      const float lines = signs_.height_of_lines(each.size, each.words, width, each.bold) + d_.px(3);
      if (!told.empty() && height + lines > room) break;
      if (height + lines > room) watch.clear(), room += std::exchange(for_watch, 0.0F);
      if (height + lines > room) return;
      height += lines;
      told.push_back(std::move(each));
    }
    if (told.empty()) return;
    const float top = std::max(y_ + d_.px(4), box_.to.y - height - for_watch - d_.px(18));
    signs_.line({box_.from.x, top}, {box_.to.x, top}, theme_.border);
    float y = top + d_.px(8);
    for (const Paragraph& each : told)
      y += signs_.lines({left, y}, each.size, each.colour, each.words, width, each.bold) + d_.px(3);
    if (!watch.empty()) draw_watch({left, y}, watch);
  }

  void draw_watch(ImVec2 at, const std::string& words) {
    const ImVec2 room = signs_.size_of(15, words, true);
    const Touched touched = touch(d_, "Watch that moment", {at, {at.x + room.x, at.y + room.y + d_.px(4)}});
    signs_.words(at, 15, touched.hovered ? theme_.text : theme_.accent, words, true);
    if (touched.pressed) watches_ = d_.stage.film().beat_of(d_.stage.why().moment).from;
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
  Box box_;
  float left_ = 0, y_ = 0;
};

}  // namespace

void draw_verdict(const StageDrawing& drawing) {
  VerdictPainter painter(drawing);
  painter.draw();
  draw_customers(drawing, *drawing.stage.last_scene(), Customers::verdict);
  if (painter.plays_break_) return play_break(drawing.player, 0);
  if (painter.watches_) drawing.stage.watch(*painter.watches_);
}

}  // namespace ackboard
