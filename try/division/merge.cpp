#include "try/division/merge.hpp"

#include "try/core/compare/standard.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/plan/usual_steps.hpp"
#include "try/division/members.hpp"
#include "try/secrets/secrets.hpp"
#include "try/verdict.hpp"

namespace ackboard::trial {
namespace {

constexpr const char* kDifferentPlans =
    "The shards planned different faults. Give each the same consumer and the same data, or remove --shard.";

constexpr const char* kStoppedShards =
    "Give each shard the same --baseline, so that it goes on past a known failure. It also needs the same "
    "consumer and the same data.";

// Knowledge only grows: a flag leaves its initial value, a set gains members, and a duration gets longer.
template <class T>
void add_knowledge(T& known, const T& more, const T& initial = {}) {
  if constexpr (std::is_same_v<T, bool>) {
    if (more != initial) known = more;
  } else if constexpr (requires { typename T::mapped_type; }) {
    for (const auto& [key, value] : more) add_knowledge(known[key], value);
  } else if constexpr (requires { typename T::key_type; }) {
    known.insert(more.begin(), more.end());
  } else if constexpr (requires { known.empty(); }) {
    if (known.empty()) known = more;
  } else if constexpr (std::is_aggregate_v<T>) {
    const auto into = members_of(known);
    const auto from = members_of(more), start = members_of(initial);
    [&]<std::size_t... Index>(std::index_sequence<Index...>) {
      (add_knowledge(std::get<Index>(into), std::get<Index>(from), std::get<Index>(start)), ...);
    }
    (std::make_index_sequence<member_count<T>()>());
  } else {
    known = std::max(known, more);
  }
}

bool depends_on_lease(const Run& run) {
  return run.is_stuck || run.makes(Move::redeliver) || run.makes(Move::send_rival);
}

// A relay that has not committed its work may repeat it.
bool lacks_relay_commit(const History& history, const Run& run) {
  const auto commits = [](const Job& job) {
    return count_of(job.seen, MomentKind::committed) + count_of(job.seen_of_copy, MomentKind::committed);
  };
  return run.is_serial() && std::ranges::any_of(run.jobs, [&](const Job& job) {
           return run.owes(job) && commits(job) < commits(history.fault_free().jobs.back());
         });
}

const Traits& traits_of_shard(const ShardResult& shard, std::size_t stage) {
  return stage < shard.traits_before.size() ? shard.traits_before[stage] : shard.history.traits;
}

constexpr auto kAfterSingles =
    static_cast<std::size_t>(std::ranges::find(kStages, Stage::singles) - kStages.begin()) + 1;

Lessons lessons_before(const ShardResult& shard, const Run& run) {
  return shard.learns_alone ? lessons_of(traits_of_shard(shard, kAfterSingles))
                            : shard.taken.at(key_of(run)).known;
}

class Merger {
 public:
  Merger(const TrialOptions& options, std::span<const ShardResult> shards, std::size_t first_rerun)
      : options_(options), shards_(shards), first_rerun_(first_rerun) {}

  MergedTrial merge() {
    StoreCatalog stores;
    for (std::size_t shard = 0; shard < shards_.size(); ++shard) {
      if (!shards_[shard].history.is_counted) continue;
      add_shard(shard);
      add_knowledge(stores, shards_[shard].history.stores);
    }
    if (!history_.is_counted) return std::move(merged_);
    history_.stores = std::move(stores);
    forget_judgments();
    std::size_t stages_reached = 0;
    for (std::size_t index = 0; index < kStages.size(); ++index) {
      const std::size_t runs = history_.finished.size();
      use_traits_before(index);
      replay(kStages.at(index));
      if (history_.finished.size() > runs) stages_reached = index + 1;
    }
    // Other shards went on after a stage that failed. The undivided trial does not learn what they saw there.
    const bool fails = !options_.keeps_going && has_counted_failure(options_, history_);
    use_traits_before(fails ? stages_reached : kStages.size());
    if (!fails) require_other_plans();
    return std::move(merged_);
  }

 private:
  struct ShardRun {
    std::size_t index = 0;  // in the joined history
    Stage stage = Stage::singles;
    bool fails = false;
    bool is_disputed = false;  // the fault-free runs of its own shard and of the first judge it differently
  };

  void add_shard(std::size_t number) {
    const ShardResult& shard = shards_[number];
    const std::size_t offset = history_.runs.size();
    if (!std::exchange(history_.is_counted, true)) {
      history_.baseline = shard.history.baseline;
      history_.has_contract = shard.history.has_contract;
      history_.baseline.standard = standard_of(options_, shard.history);
      history_.baseline.usual_run = run_with_usual_steps(options_, shard.history);
      history_.fault_free_runs = shard.history.fault_free_runs;
    }
    for (const Run& run : shard.history.runs) renumber(history_.runs.emplace_back(run), offset);
    merged_.shard_of_run.resize(history_.runs.size(), number);
    std::ranges::copy(shard.located_runs, std::back_inserter(merged_.located_runs));
    forget_judgments();
    history_.traits = shard.history.traits;
    history_.stores = shard.history.stores;
    for (const std::size_t run : shard.history.finished) history_.finished.push_back(run + offset);
    for (std::size_t position = 0; const Run& run : finished_runs(history_)) {
      const std::optional<Outcome> own = shard.outcomes.at(position++);
      const TakenSchedule& taken = shard.taken.at(key_of(run));
      const bool fails = own && is_break(*own) &&
                         !(options_.known && row_of(options_, history_, run).value_or(TrialRow()).is_known);
      if (!taken.is_owned && !fails) continue;
      ShardRun& known = runs_[key_of(run)];
      if (known.fails && number < first_rerun_) continue;
      known = {run.index, taken.stage, fails, own != outcome_of_run(options_, history_, run)};
    }
  }

  static void renumber(Run& run, std::size_t offset) {
    run.index += offset;
    if (run.reference != 0) run.reference += offset;
    for (Job& job : run.jobs) job.run = run.index;
    if (run.account) run.account->run = run.index;
  }

  void forget_judgments() {
    history_.finished.clear();
    history_.baseline.standard->judged.clear();
  }

  [[nodiscard]] Traits traits_before(std::size_t stage) const {
    Traits traits;
    for (const ShardResult& shard : shards_) add_knowledge(traits, traits_of_shard(shard, stage));
    return traits;
  }

  // Later knowledge stays if it decides whether a run has failed, so that no stage is left out by mistake.
  void use_traits_before(std::size_t stage) {
    history_.traits = all_traits_;
    const bool fails = has_counted_failure(options_, history_);
    history_.traits = traits_before(stage);
    if (has_counted_failure(options_, history_) != fails) history_.traits = all_traits_;
  }

  void replay(Stage stage) {
    for (const FaultSchedule& schedule : plan_stage(stage, options_, history_).schedules)
      require({stage, schedule});
    history_.traits = all_traits_;
    // A shard may run more than the undivided trial would. A failure there must not end in a pass.
    for (const auto& [key, run] : runs_) {
      if (run.fails && run.stage == stage && !required_.contains(key) &&
          (options_.keeps_going || !has_counted_failure(options_, history_)))
        require({stage, history_.runs[run.index]});
    }
  }

  // The replay knows only the injection points of the first shard.
  void require_other_plans() {
    const std::size_t first = merged_.shard_of_run.front();
    for (const ShardResult& shard : shards_.first(first_rerun_)) {
      for (const auto& [key, planned] : shard.opening) {
        if (!shards_[first].opening.contains(key)) require(planned);
      }
    }
    for (const ShardResult& shard : shards_) {
      if (!shard.learns_alone) continue;  // copies have one consumer and the same data
      compare_openings(shard, shards_[first]);
      compare_openings(shards_[first], shard);
    }
  }

  // A shard that lacks a step has tested another handler. Only a pool's connections and a cache's reads come
  // and go by chance.
  void compare_openings(const ShardResult& one, const ShardResult& other) {
    for (const auto& [key, planned] : one.opening) {
      if (merged_.missing.empty() && !other.opening.contains(key) &&
          !is_unnamed_read(family_of(planned.schedule).second.moment.kind) &&
          family_of(planned.schedule).second.moment.kind != MomentKind::connecting)
        merged_.missing.push_back({planned, "was not planned by every shard", kDifferentPlans});
    }
  }

  // Whether the undivided trial would have waited longer in this run.
  [[nodiscard]] bool was_impatient(const ShardRun& taken) const {
    const Run& run = history_.runs[taken.index];
    const ShardResult& shard = shards_[merged_.shard_of_run[taken.index]];
    if (all_traits_.has_relay && run.gave_up_early) return true;
    if (taken.fails && !run.is_stuck) return false;
    const Millis known = lessons_before(shard, run).lease;
    const auto missed = [&](Millis least) { return lessons_.lease > least && known <= least; };
    if (depends_on_lease(run) &&
        (missed(Timeouts::kShortestLease) || (!shard.learns_alone && missed(Millis(0)))))
      return true;
    // After one such wait has ended too soon, the shard waits for no commit again.
    return lessons_.has_relay && lacks_relay_commit(history_, run) &&
           std::ranges::any_of(finished_runs(shard.history), [&](const Run& each) {
             return !lessons_before(shard, each).has_relay && lacks_relay_commit(history_, each);
           });
  }

  void require(const StagedSchedule& planned) {
    const ScheduleKey key = key_of(planned.schedule);
    if (!required_.insert(key).second) return;
    const auto found = runs_.find(key);
    if (found == runs_.end()) {
      merged_.missing.push_back({planned, "was run by no shard",
                                 options_.known && !options_.keeps_going ? kStoppedShards : kDifferentPlans});
    } else if (found->second.is_disputed) {
      merged_.missing.push_back({planned,
                                 "cannot be judged, because the fault-free runs of the shards differ",
                                 "Give each shard the same consumer and the same data. If a column depends "
                                 "on the machine, add --compare \"not TABLE.COLUMN\"."});
    } else if (was_impatient(found->second)) {
      merged_.missing.push_back(
          {planned, "did not wait for a lease or a background task that another shard discovered",
           "Use --parallel instead of --shard, because its copies share what they discover."});
    } else {
      history_.finished.push_back(found->second.index);
      merged_.stage_of_run[found->second.index] = planned.stage;
    }
  }

  const TrialOptions& options_;
  std::span<const ShardResult> shards_;
  std::size_t first_rerun_;
  Traits all_traits_ = traits_before(kStages.size());
  Lessons lessons_ = lessons_of(traits_before(kAfterSingles));
  MergedTrial merged_;
  History& history_ = merged_.history;
  std::map<ScheduleKey, ShardRun> runs_;
  std::set<ScheduleKey> required_;
};

}  // namespace

MergedTrial merge_shards(const TrialOptions& options, std::span<const ShardResult> shards,
                         std::size_t first_rerun) {
  return Merger(options, shards, first_rerun).merge();
}

TrialAnswer answer_of(const TrialOptions& options, const MergedTrial& merged, const Ending& ending) {
  TrialAnswer answer = check_history(options, merged.history);
  add_untested(options, merged.history, answer);
  static_cast<Ending&>(answer) = ending;
  answer.faults = answer.rows.size() + answer.pairs.size();
  for (const MissingRun& each : merged.missing)
    answer.faults += each.planned.schedule.pace == Pace::serial ? 1U : 0U;
  if (!merged.missing.empty() && ending.end == TrialEnd::tried && first_failure(answer) == nullptr) {
    const auto& [planned, reason, advice] = merged.missing.front();
    const std::string name = planned.schedule.pace == Pace::serial
                                 ? fault_name(planned.schedule.faults, *answer.source)
                                 : kCrowdName;
    answer.doubts['"' + name + "\" " + reason] = advice;
  }
  if (!merged.missing.empty() && answer.comparison) answer.comparison->gone.clear();
  add_places(answer, merged.located_runs);
  hide_secrets(options, answer);
  return answer;
}

}  // namespace ackboard::trial
