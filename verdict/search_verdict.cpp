#include "verdict/search_verdict.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <utility>

#include "io/counterexample/counterexample.hpp"
#include "io/scenario/open_values.hpp"
#include "sim/search/timed_pairs.hpp"
#include "verdict/enough_jobs.hpp"
#include "verdict/run_doubts.hpp"
#include "verdict/search/chosen_jobs.hpp"
#include "verdict/search/coverage_doubts.hpp"
#include "verdict/search/disruptions.hpp"
#include "verdict/search/expiring_loops.hpp"
#include "verdict/search/phases.hpp"
#include "verdict/search/recovery.hpp"
#include "verdict/search/rival_scopes.hpp"
#include "verdict/search_doubts.hpp"

namespace ackboard {

Variant variant_to_search(Variant variant, bool keeps_faults) {
  if (!keeps_faults && !variant.board.faults.empty()) remove_faults(variant);
  return for_search(std::move(variant));
}

SearchOptions options_for(const Variant& variant, SearchOptions options) {
  options.assume = variant.assume;
  // The default pause is chosen to outlast the board's timers, and says nothing about its speed.
  options.excuses_pauses = !variant.assume.pause;
  options.timings = Timings::all;
  return options;
}

namespace {

// The limits on the work of timed pairs, in simulated events.
constexpr std::uint64_t kEventsOfOneJob = 8'000'000, kEventsOfTwoJobs = 2'000'000, kEventsOfPhase = 2'000'000;
constexpr std::uint64_t kFaultsOfOneService = 60;  // single faults of one job
constexpr std::uint64_t kEventsOfStormAtOneJob = 300'000, kEventsOfStorm = 9'000'000;
constexpr std::uint64_t kSchedulesOfFirstJobs = 60'000;

using Searcher = std::function<SearchResult(const Board&, const std::vector<Goal>&, const SearchOptions&)>;

// Also looks for duplicates that no goal covers, by adding their goals. If there are any, it searches again,
// since the counts must be those of the variant's own goals.
JudgedSearch search_with_duplicates(const Variant& variant, const SearchOptions& options,
                                    const Searcher& searcher) {
  std::vector<Goal> goals = goals_on_uncovered_duplicates(variant);
  if (goals.empty() || options.parts > 1) return {searcher(variant.board, variant.goals, options)};
  const bool is_joint =
      options.learned == nullptr && goals.size() + variant.goals.size() <= kMostSearchedGoals;
  if (is_joint) goals.insert(goals.begin(), variant.goals.begin(), variant.goals.end());
  SearchOptions to_first = options;
  to_first.given = nullptr;
  to_first.learned = nullptr;
  to_first.ends_at_violation = true;
  SearchResult wide = searcher(variant.board, goals, to_first);
  if (is_joint && wide.breaks.empty()) return {std::move(wide)};
  JudgedSearch own{searcher(variant.board, variant.goals, options)};
  if (!own.result.breaks.empty()) return own;
  if (own.result.exhausted) {
    own.doubts = doubts_about_duplicates(variant, goals, wide);
    own.result.exhausted = wide.exhausted || !own.doubts.empty();
    return own;
  }
  // A stop must not lose a counterexample.
  std::erase_if(wide.breaks, [&](const Break& found) {
    return found.bit != kUnsettled && (!is_joint || found.bit >> variant.goals.size() != 0);
  });
  wide.exhausted = false;
  return wide.breaks.empty() ? std::move(own) : JudgedSearch{std::move(wide)};
}

SearchOptions with_faults_up_to(std::uint32_t faults, SearchOptions options) {
  options.most_faults = std::min(options.most_faults, faults);
  return options;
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

// A limit that comes from the traffic can be a little lower at a job that was not tried.
Duration with_reserve(const Margin& margin, const Assumptions& assumed) {
  const Duration safe = margin.safe_up_to, least = (assumed.*margin.assumption).value_or(0s);
  if (margin.limit.faults.empty()) return safe;
  const Duration less = safe - safe / 10;
  return std::max(less - less % resolution_at(less), safe >= least ? least : 0s);
}

// Margins try no races, so they miss the job of the same entity that takes over an expired lock. Beyond that
// expiry, only the assumed pause is known to be safe.
void limit_pauses_to_locks(const Board& board, Duration assumed_pause,
                           std::vector<ExplainedMargin>& margins) {
  Duration expiry = kEndless;
  for (const Part& part : board.parts) {
    for (const BoardStep& step : part.steps) {
      if (step.key == KeyOf::entity) expiry = std::min(expiry, step.hold);
    }
  }
  for (ExplainedMargin& margin : margins) {
    if (margin.assumption != &Assumptions::pause || margin.safe_up_to < std::max(expiry, assumed_pause))
      continue;
    margin = ExplainedMargin{Margin{margin.assumption, margin.where, assumed_pause}};
  }
}

class StagedSearch {
 public:
  StagedSearch(const Variant& variant, SearchOptions options)
      : file_(variant), options_(std::move(options)), size_(size_of_search(variant, options_)) {
    if (!options_.tries_all_jobs) options_.most_pairs = kMostSchedulesInFull;
    // A run whose scans never end has failed already, and each further scan multiplies its pairs.
    if (!options_.tries_all_jobs && size_.is_endless && !variant.board.schedulers.empty())
      options_.most_pairs = 0;
    options_.always_counts_work |= size_.chooses_jobs;
    if (options_.reached == nullptr) options_.reached = &reached_;
    judged_.result.exhausted = true;
  }

  JudgedSearch run_first_stage() { return has_retry_storm() ? std::move(judged_) : JudgedSearch{}; }

  JudgedSearch run() {
    if (has_retry_storm()) return std::move(judged_);
    // Small boards only speed up the first counterexample of a search that tries every job anyway.
    size_.chooses_jobs || (size_.is_large && !options_.needs_every_goal) ? search_large_file()
                                                                         : search_file();
    if (options_.parts > 1) return std::move(judged_);  // the merge runs the other stages
    options_.given = nullptr;
    options_.learned = nullptr;
    if (passes() && coverage_.first_jobs > 0) search_pairs_on_traffic();
    if (passes()) add_doubts(file_);
    if (passes()) search_rivals();
    if (passes()) search_burst();
    if (passes() && options_.most_faults >= 1 && has_recovery(file_)) search_recoveries();
    if (passes() && options_.most_faults >= 1) search_phases();
    if (passes() && options_.most_faults >= 2) search_pairs_in_time();
    if (passes()) add_coverage();
    if (passes()) add_margins();
    judged_.coverage = coverage_;
    return std::move(judged_);
  }

 private:
  // A board to search. `variant` is null if the scope is of no use.
  struct Stage {
    Scope scope;
    std::shared_ptr<const Variant> variant;
  };

  [[nodiscard]] bool passes() const { return conclusion_of(judged_) == Conclusion::pass; }
  [[nodiscard]] bool goes_on() const {
    const SearchResult& result = judged_.result;
    return result.exhausted && result.fault.empty() && (result.breaks.empty() || options_.needs_every_goal);
  }
  [[nodiscard]] Stage file() const { return {{}, {std::shared_ptr<void>(), &file_}}; }

  // Fewer jobs may fail without any fault, as when a batch never fills. That says nothing about the file.
  [[nodiscard]] Stage small(Scope scope) const {
    std::optional<Variant> variant = variant_in(file_, scope);
    if (!variant || judge_schedule(variant->board, variant->goals, options_, {}) != 0 ||
        size_of_search(*variant, options_).chooses_jobs)
      return {};
    return {scope, std::make_shared<const Variant>(std::move(*variant))};
  }

  // The first stage that does not pass decides the result, but a counterexample outweighs a doubt.
  SearchResult judge(const Stage& stage, const SearchOptions& options, const Searcher& searcher = search) {
    JudgedSearch found = search_with_duplicates(*stage.variant, options, searcher);
    judge_expiring_loops(*stage.variant, options, found.result, found.doubts);
    doubt_cut_off_runs(*stage.variant, options, found.result, found.doubts);
    SearchResult result = found.result;
    if (result.endless && result.breaks.empty() && found.doubts.empty())
      found.doubts.emplace_back(
          "one run never finishes, so not all of its injection points were tried; add \"until\"");
    if (conclusion_of(found) == Conclusion::pass) return result;
    found.scope = stage.scope;
    if (!stage.scope.is_file()) found.in_scope = stage.variant;
    found.draws = judged_.draws;
    if (passes() || (judged_.result.breaks.empty() && !result.breaks.empty())) {
      judged_ = std::move(found);
    } else {
      judged_.result.exhausted = result.exhausted || result.endless;
      judged_.result.fault = result.fault;
      judged_.result.out_of_memory = result.out_of_memory;
      judged_.later_failures.push_back(std::move(found));
    }
    return result;
  }

  // A board's races and other timings are the same for any number of faults, so they are searched once.
  SearchResult judge_first_jobs(const Stage& stage, SearchOptions options) {
    const auto known = passed_timings_.find(stage.variant->board.jobs);
    if (known != passed_timings_.end()) options.timings = Timings::none;
    SearchResult result = judge(stage, options);
    if (known != passed_timings_.end()) result.timings = known->second;
    if (passes() && options.most_faults >= 1)
      passed_timings_.emplace(stage.variant->board.jobs, result.timings);
    return result;
  }

  // Each redelivery has injection points, so a storm of them has millions of pairs and slow runs. Such a
  // board only gets the single faults of its first job.
  bool has_retry_storm() {
    const bool has_long_pairs = options_.most_faults >= 2 && file_.assume.outage > kUsualRestart;
    if (options_.tries_all_jobs || size_.is_endless || !(size_.chooses_jobs || has_long_pairs)) return false;
    const Stage one = small(scope_of_first(file_.board, 1));
    std::optional<std::string> doubt;
    if (one.variant != nullptr)
      doubt = doubt_about_retry_storm(one.variant->board, options_, kEventsOfStormAtOneJob);
    if (!doubt) doubt = doubt_about_retry_storm(file_.board, options_, kEventsOfStorm + size_.events);
    if (!doubt) return false;
    SearchOptions singles = with_faults_up_to(1, options_);
    singles.timings = Timings::none;
    SearchResult result = judge(file(), with_faults_up_to(0, options_));
    if (passes() && one.variant != nullptr) judge(one, singles);
    if (passes()) judged_.result = std::move(result);
    judged_.coverage.stopped_early = !judged_.result.breaks.empty();
    if (!judged_.coverage.stopped_early) judged_.doubts.push_back(std::move(*doubt));
    return true;
  }

  void search_file() {
    SearchResult whole = judge(file(), options_);
    if (whole.skipped_pairs && goes_on()) add_sets(whole, search_first_jobs());
    coverage_.stopped_early = whole.skipped_pairs && !goes_on();
    if (passes()) judged_.result = std::move(whole);
  }

  // The smallest boards go first, so that a counterexample comes early and has few jobs.
  void search_large_file() {
    judge(file(), with_faults_up_to(0, options_));
    const auto try_first = [this](std::uint32_t jobs, std::uint32_t faults) {
      const Stage stage = passes() ? small(scope_of_first(file_.board, jobs)) : Stage{};
      return stage.variant != nullptr ? judge_first_jobs(stage, with_faults_up_to(faults, options_))
                                      : SearchResult{};
    };
    const SearchResult singles = try_first(1, 1);
    if (passes() && singles.depths.size() > 1 && has_recovery(file_)) try_first_recoveries(singles);
    if (options_.most_faults >= 2) {
      try_first(2, 1);
      try_first(1, 2);
    }
    const SearchResult first = goes_on() ? search_first_jobs() : SearchResult{};
    SearchResult whole = goes_on() ? search_traffic(file(), size_, options_) : SearchResult{};
    coverage_.stopped_early = !goes_on() && (size_.chooses_jobs || whole.depths.empty());
    if (!passes()) return;
    if (size_.chooses_jobs) whole.timings += first.timings;
    if (size_.chooses_jobs || whole.skipped_pairs) add_sets(whole, first);
    judged_.result = std::move(whole);
  }

  // A faulty compensation shows at one job, so it need not wait for the stages with the file's traffic. A
  // pass counts these schedules in search_recoveries().
  void try_first_recoveries(const SearchResult& singles) {
    SearchResult before = std::exchange(judged_.result, singles);
    add_recoveries(smallest(), 1);
    if (passes()) judged_.result = std::move(before);
  }

  // Two jobs show how many pairs to expect of more: a tight retry loop has many injection points.
  SearchResult search_first_jobs() {
    SearchResult result;
    const auto search_first = [&](std::uint32_t jobs) {
      Stage stage = small(scope_of_first(file_.board, jobs));
      if (stage.variant == nullptr) return;
      first_ = std::move(stage);
      coverage_.first_jobs = first_.variant->board.jobs;
      result = judge_first_jobs(first_, options_);
    };
    search_first(2);
    std::uint32_t jobs = size_.first.is_file() ? file_.board.jobs : size_.first.jobs;
    while (jobs > 2 && result.schedules() * jobs * jobs / 4 > kSchedulesOfFirstJobs) --jobs;
    if (jobs > 2 && goes_on() && !result.skipped_pairs) search_first(jobs);
    return result;
  }

  // The first jobs have no backlog and no goals on time, so pairs also meet the file's traffic.
  void search_pairs_on_traffic() {
    const SearchResult before = judged_.result;
    if (options_.most_faults < 2 || (before.depths.size() > 2 && before.depths[2].total)) return;
    coverage_.has_pairs_at_last_job = true;
    judge(file(), options_,
          [&](const Board& board, const std::vector<Goal>& goals, const SearchOptions& with) {
            SearchResult result = search_pairs_at_last_job(board, goals, with);
            result.depths.insert(result.depths.begin(), {before.depths.at(0), before.depths.at(1)});
            return result;
          });
  }

  // The pairs and larger sets of the first jobs stand for those of the file.
  void add_sets(SearchResult& whole, const SearchResult& first) {
    if (first_.variant == nullptr && passes())
      judged_.doubts.emplace_back(
          "the traffic is too long to search in full, and its first jobs cannot stand for it; use fewer jobs "
          "or --all-jobs");
    whole.skipped_pairs = options_.most_faults >= 2 && first.depths.size() <= 2;
    for (std::size_t faults = 2; faults < first.depths.size(); ++faults)
      whole.depths.emplace_back(first.depths[faults]).total.reset();
    if (judged_.result.depths.empty()) judged_.result = whole;
  }

  SearchResult search_traffic(const Stage& stage, const SearchSize& size, const SearchOptions& options) {
    if (!size.chooses_jobs) return judge(stage, options);
    const std::vector<JobId> jobs = choose_jobs(stage.variant->board, options, size);
    if (stage.scope.is_file()) coverage_.chosen_jobs = static_cast<std::uint32_t>(jobs.size());
    return judge(stage, options,
                 [&](const Board& board, const std::vector<Goal>& goals, const SearchOptions& with) {
                   SearchResult result = search_at_jobs(board, goals, with, jobs);
                   if (result.depths.size() > 1) result.depths[1].total = size.single_faults;
                   return result;
                 });
  }

  void add_doubts(const Variant& variant) {
    const RunReport report = run_and_judge(variant.board, options_.seed, variant.goals);
    judged_.draws += report.draws;
    judged_.doubts = doubts_of(variant, report);
    for (std::string& each : doubts_of_search(variant, options_, judged_.result))
      judged_.doubts.push_back(std::move(each));
  }

  void search_rivals() {
    for (const auto& [scope, most_faults] : rival_scopes(file_, options_.seed)) {
      std::optional<Variant> variant = passes() ? variant_in(file_, scope) : std::nullopt;
      if (!variant) continue;
      const Stage stage{scope, std::make_shared<const Variant>(std::move(*variant))};
      const SearchOptions options = with_faults_up_to(most_faults, options_);
      judge(stage, options);
      if (passes() && options.most_faults >= 2) time_pairs(stage, kEventsOfTwoJobs);
    }
  }

  // Pairs of faults are costly in a burst, so they are only tried in a small one whose single faults pass.
  void search_burst() {
    constexpr std::uint32_t kMostJobsWithPairs = 16;
    const std::optional<Scope> scope =
        scope_with_enough_jobs(first_.variant != nullptr ? *first_.variant : file_, options_.seed);
    std::optional<Variant> variant = scope ? variant_in(file_, *scope) : std::nullopt;
    if (!variant) return;
    const Stage burst{*scope, std::make_shared<const Variant>(std::move(*variant))};
    coverage_.jobs_at_once = burst.variant->board.jobs;
    const SearchOptions singles = with_faults_up_to(1, options_);
    search_traffic(burst, size_of_search(*burst.variant, singles), singles);
    SearchOptions pairs = options_;
    pairs.timings = Timings::none;
    if (passes() && options_.most_faults >= 2 && coverage_.jobs_at_once <= kMostJobsWithPairs)
      judge(burst, pairs);
    if (passes()) add_doubts(*burst.variant);
  }

  [[nodiscard]] Stage smallest() const {
    const Stage one = small(scope_of_first(file_.board, 1));
    return one.variant != nullptr ? one : first_.variant != nullptr ? first_ : file();
  }

  void add_recoveries(const Stage& stage, std::uint32_t faults) {
    add_timed_pairs(
        stage, [&](const Board& board, const std::vector<Goal>& goals, const SearchOptions& with) {
          return search_recovery(board, goals, with_faults_up_to(faults, with), failing_steps_of(file_));
        });
  }

  void search_recoveries() {
    add_recoveries(smallest(), 2);
    const Stage rivals = passes() && file_.board.total_rows > 0
                             ? small({Scope::Traffic::at_once, jobs_of_one_entity(file_.board)})
                             : Stage{};
    // Only this stage has a job without enough, whose branch may have a compensation of its own.
    if (rivals.variant != nullptr)
      add_recoveries(rivals, file_.board.has_minimum && file_.board.has_undos ? 2 : 1);
  }

  // Unlike fewer jobs, another phase that fails without any fault is a counterexample.
  void search_phases() {
    const Stage one = small(scope_of_first(file_.board, 1));
    if (one.variant == nullptr) return;
    for (const Phase& phase : phases_of(one.variant->board, options_)) {
      const Scope scope{.traffic = Scope::Traffic::first_jobs, .jobs = 1, .arrival = phase.arrival};
      std::optional<Variant> variant = variant_in(file_, scope);
      if (!variant || !passes()) continue;
      const Stage stage{scope, std::make_shared<const Variant>(std::move(*variant))};
      if (phase.is_early) early_phases_.push_back(stage);
      if (phase.arrival == first_arrival(file_.board)) continue;
      judge(stage, with_faults_up_to(2, options_));
      // Without an assumed pause, forced faults last until the scan in every phase.
      if (passes() && has_recovery(file_))
        add_recoveries(stage, phase.is_early && file_.assume.pause ? 2 : 1);
      if (passes() && phase.is_near && options_.most_faults >= 2) time_pairs(stage, kEventsOfPhase);
    }
  }

  void search_pairs_in_time() {
    const Stage one = smallest();
    // A job that passes more services has more first faults, more second ones and longer runs.
    const std::uint64_t faults =
        std::clamp<std::uint64_t>(size_.single_faults / std::max(file_.board.jobs, 1U), kFaultsOfOneService,
                                  (options_.times_pairs_briefly ? 1 : 3) * kFaultsOfOneService);
    time_pairs(one, kEventsOfOneJob / kFaultsOfOneService * faults / kFaultsOfOneService * faults /
                        kFaultsOfOneService * faults);
    if (passes() && file_.board.jobs > 2) add_timed_pairs(file(), search_back_to_back);
    const std::optional<Scope> scope = passes() ? scope_of_two_jobs(file_) : std::nullopt;
    const Stage two = scope ? small(*scope) : Stage{};
    if (two.variant == nullptr) return;
    // One fault harms more of these jobs than of the file's, so a bound above zero does not apply.
    Variant burst = *two.variant;
    for (Goal& goal : burst.goals) {
      if (counts_harm(*goal.measure) && goal.met_by(1)) goal.most.reset();
    }
    time_pairs({two.scope, std::make_shared<const Variant>(std::move(burst))}, kEventsOfTwoJobs);
  }

  void time_pairs(const Stage& stage, std::uint64_t most_events) {
    coverage_.timed_jobs = stage.variant->board.jobs;
    add_timed_pairs(
        stage, [most_events](const Board& board, const std::vector<Goal>& goals, const SearchOptions& with) {
          return search_timed_pairs(board, goals, with, with.tries_all_timings ? UINT64_MAX : most_events);
        });
  }

  void add_timed_pairs(const Stage& stage, const Searcher& searcher) {
    const SearchResult before = judged_.result;
    judged_.result = judge(
        stage, options_, [&](const Board& board, const std::vector<Goal>& goals, const SearchOptions& with) {
          SearchResult result = searcher(board, goals, with);
          result.depths = before.depths;
          result.timings += before.timings;
          result.timed_pairs += before.timed_pairs;
          result.has_more_timed_pairs |= before.has_more_timed_pairs;
          result.skipped_pairs = before.skipped_pairs;
          return result;
        });
  }

  // Margins go beyond the assumptions, so what they reach does not count.
  void add_coverage() {
    const Reach& reach = std::exchange(options_.reached, nullptr)->sum();
    coverage_.hit_work_limit = reach.hit_work_limit;
    judged_.points = coverage_points(file_.board, reach);
    judged_.doubts = doubts_about_coverage(file_, options_, reach);
  }

  // Each round can only lower the margins of the round before it.
  void add_margins() {
    const bool starts_small = size_.is_large && first_.variant != nullptr;
    const Stage start = starts_small ? first_ : file();
    std::vector<Margin> known = lower_margins(start, margin_plan(start.variant->board, options_));
    if (passes() && has_periodic_work(file_.board)) {
      for (const Stage& stage : early_phases_.empty() ? std::vector{smallest()} : early_phases_) {
        if (passes())
          known = lower_margins(stage, margin_plan_at_timers(stage.variant->board, options_, known));
      }
    }
    if (passes() && starts_small)
      known = lower_margins(file(), margin_plan_of_traffic(file_.board, options_, known));
    if (passes() && file_.board.jobs > 2)
      lower_margins(file(), margin_plan_over_time(file_.board, options_, known));
    if (!passes()) judged_.margins.clear();
    limit_pauses_to_locks(file_.board, options_.assumed(file_.board).pause.value_or(0s), judged_.margins);
    std::stable_sort(
        judged_.margins.begin(), judged_.margins.end(),
        [](const Margin& one, const Margin& other) { return one.safe_up_to < other.safe_up_to; });
  }

  std::vector<Margin> lower_margins(const Stage& stage, const MarginPlan& plan) {
    const Variant& variant = *stage.variant;
    const std::optional<std::vector<Margin>> margins =
        find_margins(variant.board, variant.goals, options_, plan);
    const std::size_t known = judged_.margins.size();
    judged_.result.exhausted = margins.has_value();
    if (!margins) return {};
    judged_.margins.resize(margins->size());
    for (std::size_t at = 0; at < margins->size(); ++at) {
      const Margin& margin = (*margins)[at];
      ExplainedMargin& explained = judged_.margins[at];
      explained.safe_up_to = std::min(explained.safe_up_to, margin.safe_up_to);
      if (at < known && margin.limit.faults == explained.limit.faults) continue;
      explained = explain_margin(variant, options_.seed, margin);
      if (known > 0 && plan.meetings.empty())
        explained.safe_up_to = with_reserve(margin, options_.assumed(variant.board));
      explained.arrival = stage.scope.arrival;
      if (!stage.scope.is_file()) explained.in_scope = stage.variant;
      // Margins try faults that the other stages do not. One that fails within the assumptions is a
      // counterexample.
      const Schedule& faults = margin.limit.faults;
      if (faults.empty() || faults.back().amount > options_.assumed(variant.board).*margin.assumption ||
          (judge_schedule(variant.board, variant.goals, options_, faults) & margin.limit.bit) == 0)
        continue;
      judged_.result.add(margin.limit);
      ++judged_.result.timings.broken;
      judged_.scope = stage.scope;
      judged_.in_scope = explained.in_scope;
    }
    return *margins;
  }

  const Variant& file_;
  SearchOptions options_;
  SearchSize size_;
  ReachLog reached_{file_.board.parts.size()};  // unless the caller has one
  Stage first_;                                 // set once the first jobs have been searched
  std::vector<Stage> early_phases_;
  std::map<std::uint32_t, SafeAndBroken> passed_timings_;  // by the number of first jobs
  Coverage coverage_;
  JudgedSearch judged_;
};

}  // namespace

JudgedSearch judge_search(const Variant& variant, const SearchOptions& given) {
  const SearchOptions options = options_for(variant, given);
  return has_open_values(variant) ? judge_open(variant, options) : StagedSearch(variant, options).run();
}

JudgedSearch judge_retry_storm(const Variant& variant, const SearchOptions& options) {
  if (!(variant.assume.outage > kUsualRestart)) return {};
  return StagedSearch(variant, options_for(variant, options)).run_first_stage();
}

const Variant& searched_variant(const JudgedSearch& search, const Variant& variant) {
  // NOLINTNEXTLINE(bugprone-return-const-ref-from-parameter): the caller keeps it alive
  return search.in_scope != nullptr ? *search.in_scope : variant;
}

FaultCounts single_faults_by_place(const JudgedSearch& search) {
  FaultCounts sum = search.result.depths.size() > 1 ? search.result.depths[1].places : FaultCounts{};
  for (const JudgedSearch& stage : search.later_failures) {
    for (const auto& [places, counts] : single_faults_by_place(stage)) sum[places] += counts;
  }
  return sum;
}

Conclusion conclusion_of(const JudgedSearch& search) {
  const SearchResult& result = search.result;
  if (!result.fault.empty() || result.out_of_memory) return Conclusion::error;
  if (!result.breaks.empty()) return Conclusion::fail;
  if (!search.doubts.empty()) return Conclusion::inconclusive;
  return result.exhausted ? Conclusion::pass : Conclusion::incomplete;
}

}  // namespace ackboard
