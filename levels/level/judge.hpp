// Judges a player's board on a level: whether only what may be changed was changed, and which stars it wins.
//
//   const ReadAnswer answer = read_answer(level, document);
//   if (answer.variant) show(judge(level, *answer.variant, {}).stars);
#pragma once

#include <array>
#include <cstdint>
#include <functional>
#include <optional>
#include <string>
#include <vector>

#include "levels/level/changes.hpp"
#include "sim/report.hpp"
#include "sim/search/search.hpp"

namespace ackboard {

struct ReadAnswer {
  std::optional<Variant>
      variant;  // there exactly if there are no problems; rebuilt from the level and the changes
  Changes changes;
  std::vector<Problem> problems;  // sorted by place
};

// Reads a board to be judged: a scenario document. What it leaves out of "board", "links", "faults", "goals"
// and "until" is the level's. All that differs from the level and may not be changed, or not so far, is a
// problem with its place. With variants there must be one only, which is taken.
ReadAnswer read_answer(const Level& level, const Node& document);
ReadAnswer read_answer(const Level& level, std::string_view text);

struct JudgeOptions {
  std::uint32_t threads = 1;
  std::function<bool()> stop;                   // as in SearchOptions
  std::function<void(std::uint64_t)> progress;  // as in SearchOptions
  KeepGoing keep_going;                         // as in run_and_judge()
};

struct Stars {
  std::array<bool, kStars> won{};  // by Star

  [[nodiscard]] bool operator[](Star star) const { return won[static_cast<std::size_t>(star)]; }
  bool& operator[](Star star) { return won[static_cast<std::size_t>(star)]; }
  [[nodiscard]] std::size_t count() const;
};

struct Judgement {
  RunReport report;                    // of the run with the level's own seed and faults
  std::optional<SearchResult> search;  // only if the goals are met
  std::int64_t monthly_cost_micro_usd = 0;
  std::size_t steps = 0;            // of all handlers of the board
  std::vector<std::size_t> dodged;  // the level's faults that did not hit this board: it wins no star
  bool at_par = false;
  Stars stars;  // each needs those before it, but see Lesson::is_first_format
};

Judgement judge(const Level& level, const Variant& answer, const JudgeOptions& options);

// Adds what the search for the second star found.
void add_search(Judgement& judgement, SearchResult result);

// The parts of it: a player's program runs every change at once, and searches in the background. Without the
// search, the second star is not won yet.
Judgement judge_without_search(const Level& level, const Variant& answer, const JudgeOptions& options);
// The level's faults that had to hit the board in this run and did not, as indexes into Board::faults.
std::vector<std::size_t> dodged_faults(const Level& level, const Board& board, const RunReport& report);
// "The fault that this level is about did not hit your board (lose: what acknowledgment, job 4), so ..."
std::string dodged_words(const Variant& answer, const std::vector<std::size_t>& dodged);
SearchOptions star_search(const Level& level, const JudgeOptions& options);
bool holds(const SearchResult& result);  // nothing broke, and everything was tried
// Whether a board and its run are what the third star asks for.
bool is_at_par(const Level& level, const Board& board, const RunReport& report);
// A goal of par, judged by a run.
GoalResult judged(const Goal& goal, const RunReport& report);
std::size_t handler_steps(const Board& board);
// Conditions and the steps of `on_giving_up` do not count.
std::size_t handler_steps(const Board& board, const Part& part);
// How many steps belong to handlers that the player cannot change. The counts that a player reads omit them.
std::size_t fixed_steps(const Level& level);

}  // namespace ackboard
