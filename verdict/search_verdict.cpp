#include "verdict/search_verdict.hpp"

#include <utility>

#include "io/counterexample/counterexample.hpp"
#include "io/scenario/open_values.hpp"
#include "verdict/enough_jobs.hpp"
#include "verdict/run_doubts.hpp"
#include "verdict/search_doubts.hpp"

namespace ackboard {

Variant variant_to_search(Variant variant, bool keeps_faults) {
  if (!keeps_faults && !variant.board.faults.empty()) remove_faults(variant);
  return for_search(std::move(variant));
}

SearchOptions options_for(const Variant& variant, SearchOptions options) {
  options.assume = variant.assume;
  options.timings = Timings::all;
  return options;
}

namespace {

struct WideResult {
  SearchResult result;
  bool covers_duplicates = false;
};

// Saves a second search for uncovered duplicates by adding their goals to the first. A failure is searched
// again, since its counts must be those of the variant's own goals.
WideResult search_with_duplicates(const Variant& variant, const SearchOptions& options) {
  std::vector<Goal> goals = goals_on_uncovered_duplicates(variant);
  const bool is_whole = options.learned == nullptr && options.given == nullptr && options.parts == 1;
  if (goals.empty() || !is_whole || goals.size() + variant.goals.size() > kMostSearchedGoals)
    return {search(variant.board, variant.goals, options)};
  const MissedGoals added = ((MissedGoals{1} << goals.size()) - 1) << variant.goals.size();
  goals.insert(goals.begin(), variant.goals.begin(), variant.goals.end());
  const auto is_stopped = [&options](const SearchResult& result) {
    return !result.exhausted && options.stop && options.stop();
  };
  // Most failures show with a plain single fault.
  SearchOptions singles = options;
  singles.most_faults = std::min(options.most_faults, 1U);
  singles.timings = Timings::none;
  singles.progress = nullptr;
  SearchResult wide = search(variant.board, goals, singles);
  if (wide.breaks.empty() && !is_stopped(wide)) wide = search(variant.board, goals, options);
  if (wide.breaks.empty()) return {std::move(wide), true};
  std::erase_if(wide.breaks, [added](const Break& found) { return (found.bit & added) != 0; });
  wide.exhausted = false;
  if (options.ends_at_violation && !wide.breaks.empty()) return {std::move(wide)};
  SearchResult own = search(variant.board, variant.goals, options);
  if (!own.breaks.empty() || !is_stopped(own)) return {std::move(own)};
  // A stop must not lose a counterexample.
  return {wide.breaks.empty() ? std::move(own) : std::move(wide)};
}

JudgedSearch judge_as_it_is(const Variant& variant, const SearchOptions& options) {
  auto [result, covers_duplicates] = search_with_duplicates(variant, options);
  JudgedSearch judged{std::move(result)};
  if (judged.result.endless && judged.result.breaks.empty())
    judged.doubts.emplace_back(
        "one run never finishes, so not all of its injection points were tried; add \"until\"");
  if (!judged.result.exhausted || !judged.result.breaks.empty() || options.parts > 1) return judged;
  const RunReport report = run_and_judge(variant.board, options.seed, variant.goals);
  judged.draws = report.draws;
  judged.doubts = doubts_of(variant, report);
  for (std::string& each : doubts_of_search(variant, options, judged.result))
    judged.doubts.push_back(std::move(each));
  if (covers_duplicates) return judged;
  for (std::string& each : doubts_about_duplicates(variant, options))
    judged.doubts.push_back(std::move(each));
  // A stop may have cut short the search for duplicates that no goal covers.
  if (judged.doubts.empty() && options.stop && options.stop()) judged.result.exhausted = false;
  return judged;
}

// No fault is worth trying on a board whose values are only stand-ins.
JudgedSearch judge_open(const Variant& variant, SearchOptions options) {
  options.most_faults = 0;
  options.timings = Timings::none;
  JudgedSearch judged{search(variant.board, variant.goals, options)};
  judged.result.breaks.clear();
  judged.doubts = variant.doubts;
  return judged;
}

// Pairs of faults are costly in a burst, so they are only tried in a small one whose single faults pass.
JudgedSearch judge_burst(const Variant& burst, SearchOptions options) {
  constexpr std::uint32_t kMostJobsWithPairs = 16;
  options.given = nullptr;
  options.learned = nullptr;
  SearchOptions singles = options;
  singles.most_faults = std::min(options.most_faults, 1U);
  JudgedSearch judged = judge_as_it_is(burst, singles);
  if (options.most_faults < 2 || burst.board.jobs > kMostJobsWithPairs ||
      conclusion_of(judged) != Conclusion::pass)
    return judged;
  return judge_as_it_is(burst, options);
}

}  // namespace

JudgedSearch judge_search(const Variant& variant, const SearchOptions& given) {
  const SearchOptions options = options_for(variant, given);
  if (has_open_values(variant)) return judge_open(variant, options);
  JudgedSearch judged = judge_as_it_is(variant, options);
  if (conclusion_of(judged) != Conclusion::pass || options.parts > 1) return judged;
  if (std::optional<Variant> burst = with_enough_jobs(variant, options.seed)) {
    JudgedSearch again = judge_burst(*burst, options);
    const bool passes = conclusion_of(again) == Conclusion::pass;
    if (!passes) judged = std::move(again);
    judged.with_more_jobs = std::make_shared<const Variant>(std::move(*burst));
    if (!passes) return judged;
  }
  const std::optional<std::vector<Margin>> margins = find_margins(variant.board, variant.goals, options);
  judged.result.exhausted = margins.has_value();
  for (const Margin& margin : margins.value_or(std::vector<Margin>()))
    judged.margins.push_back(explain_margin(variant, options.seed, margin));
  return judged;
}

const Variant& searched_variant(const JudgedSearch& search, const Variant& variant) {
  return search.with_more_jobs != nullptr && conclusion_of(search) != Conclusion::pass
             ? *search.with_more_jobs
             : variant;  // NOLINT(bugprone-return-const-ref-from-parameter): the caller keeps it alive
}

Conclusion conclusion_of(const JudgedSearch& search) {
  const SearchResult& result = search.result;
  if (!result.fault.empty() || result.out_of_memory) return Conclusion::error;
  if (!result.breaks.empty()) return Conclusion::fail;
  if (!search.doubts.empty()) return Conclusion::inconclusive;
  return result.exhausted ? Conclusion::pass : Conclusion::incomplete;
}

}  // namespace ackboard
