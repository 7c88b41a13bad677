#include "verdict/search_verdict.hpp"

#include <utility>

#include "io/counterexample/counterexample.hpp"
#include "verdict/run_doubts.hpp"
#include "verdict/search_doubts.hpp"

namespace ackboard {

Variant variant_to_search(Variant variant, bool keeps_faults) {
  if (!keeps_faults && !variant.board.faults.empty()) remove_faults(variant);
  return for_search(std::move(variant));
}

JudgedSearch judge_search(const Variant& variant, const SearchOptions& options) {
  JudgedSearch judged{search(variant.board, variant.goals, options)};
  if (!judged.result.exhausted || !judged.result.breaks.empty()) return judged;
  const RunReport report = run_and_judge(variant.board, options.seed, variant.goals);
  judged.draws = report.draws;
  judged.doubts = doubts_of(variant, report);
  for (std::string& each : doubts_of_search(variant, options, judged.result))
    judged.doubts.push_back(std::move(each));
  return judged;
}

JudgedSearch judge_search_with_and_without_faults(const Variant& variant, SearchOptions options) {
  JudgedSearch judged = judge_search(variant, options);
  if (variant.board.faults.empty() || conclusion_of(judged) != Conclusion::pass) return judged;
  options.progress = nullptr;
  Variant plain = variant;
  remove_faults(plain);
  const JudgedSearch without = judge_search(plain, options);
  judged.doubts = without.doubts;
  if (conclusion_of(without) != Conclusion::pass && judged.doubts.empty())
    judged.doubts.emplace_back(
        "the search does not pass without the scenario's own faults; remove them to see why");
  return judged;
}

Conclusion conclusion_of(const JudgedSearch& search) {
  const SearchResult& result = search.result;
  if (!result.fault.empty() || result.out_of_memory) return Conclusion::error;
  if (!result.breaks.empty()) return Conclusion::fail;
  if (!search.doubts.empty()) return Conclusion::inconclusive;
  return result.exhausted || result.endless ? Conclusion::pass : Conclusion::incomplete;
}

}  // namespace ackboard
