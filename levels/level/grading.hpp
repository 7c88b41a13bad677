// Grades a board on a level: its run, its stars, and why it misses what it misses.
#pragma once

#include <string>
#include <vector>

#include "explain/counts/main_causes.hpp"
#include "levels/level/judge.hpp"
#include "verdict/search/scenario_search.hpp"

namespace ackboard {

struct AnswerResult {
  const Level* level = nullptr;
  ReadAnswer answer;
  Judgement judgement;             // its search is in `search`
  std::vector<BrokenGoal> missed;  // goals that the board misses without any further fault, with the causes
  std::vector<MainCause> causes;   // of those, as the player chooses them; empty if the run is too large
  bool is_interrupted = false;
  ScenarioSearch search;  // of the one variant; empty if a goal is missed
  std::string limit;      // see debrief_limit(); empty without the second star

  [[nodiscard]] const VariantSearch* faults() const {
    return search.variants.empty() ? nullptr : &search.variants.front();
  }
};

// Runs the board, and plans the search for the second star. Precondition: the answer has a variant.
AnswerResult start_grading(const Level& level, ReadAnswer answer, const Context& context);

// Runs that search, if there is one.
void finish_grading(AnswerResult& result, const Context& context);

// Looks for the graded board's own flaw, which can take as long as the grading.
void add_debrief_limit(AnswerResult& result, const Context& context);

ExitStatus status_of(const AnswerResult& result);

}  // namespace ackboard
