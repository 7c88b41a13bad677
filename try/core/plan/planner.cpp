#include "try/core/plan/planner.hpp"

#include <algorithm>
#include <regex>
#include <sstream>

#include "io/text/nearest.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/kind.hpp"

namespace ackboard::trial {
namespace {

constexpr std::uint32_t kEventsBeforeFault = 8;  // in a concurrent run
constexpr std::uint32_t kMostConcurrentJobs = 25, kOvertakenJobs = 3;
// More than a common pool has connections. A prime, so that the queries of a job do not meet on one by
// chance.
constexpr std::uint32_t kSaturatingJobs = 23;

// After a fault at a charge: the job's next request for the same operation, if it has the same key.
std::optional<Moment> retry_with_same_key(const Run& run) {
  const Moment& first = run.faults.front().moment;
  std::vector<Sight> requests = run.jobs[first.job - 1].sights;
  std::erase_if(requests, [](const Sight& sight) { return sight.kind != MomentKind::requested; });
  for (std::uint32_t next = first.count; next < requests.size(); ++next) {
    const Sight& original = requests[first.count - 1];
    if (requests[next].operation != original.operation) continue;
    if (original.key.empty() || requests[next].key != original.key) break;
    return Moment{MomentKind::requested, first.job, next + 1};
  }
  return std::nullopt;
}

// The duplicate was acknowledged without the work that the paused first copy was about to do.
bool relies_on_first_copy(const Run& run) {
  const Moment& paused = run.faults.front().moment;
  const auto& copy = run.jobs[paused.job - 1].seen_of_copy;
  const MomentKind work = paused.kind == MomentKind::committing ? MomentKind::committed : paused.kind;
  const bool is_before_work = paused.kind == MomentKind::requested || paused.kind == MomentKind::committing ||
                              paused.kind == MomentKind::published;
  return is_before_work && copy.contains(MomentKind::acknowledged) && !copy.contains(work);
}

bool can_have_outage(const Moment& moment) {
  return moment.kind == MomentKind::requested || moment.kind == MomentKind::looked_up ||
         moment.kind == MomentKind::queried || moment.kind == MomentKind::mailing ||
         moment.kind == MomentKind::http_requested;
}

// A pause elsewhere shows nothing new, or blocks the connection that the other payment needs.
bool can_have_race(const InjectionPoint& point) {
  return point.faults >= PointFaults::duplicate || point.kind == MomentKind::queried ||
         point.kind == MomentKind::looked_up;
}

// After a SQLite commit, the signal would make the paused system call fail.
bool can_have_sigterm(const InjectionPoint& point) {
  return can_have_race(point) || (point.faults >= PointFaults::kill && point.kind != MomentKind::written);
}

bool can_have_next_day(const InjectionPoint& point) {
  return point.kind == MomentKind::charged ||
         (point.kind == MomentKind::acknowledged && point.faults >= PointFaults::kill);
}

struct Planner {
  const TrialOptions& options;
  const History& history;
  const SourceKind& source = source_of(options);
  std::vector<FaultSchedule> planned{};

  void add(std::vector<TrialFault> faults) {
    const auto is_left_out = [this](const TrialFault& fault) {
      return fault.moment.job > options.jobs || is_skipped(options, fault_name({fault}, source));
    };
    if (std::ranges::none_of(faults, is_left_out))
      planned.push_back({std::move(faults), options.jobs_per_run()});
  }

  // Adds a fault that stands alone, with as many jobs as it needs.
  void add_alone(const TrialFault& fault, std::uint32_t jobs, bool has_two_processes = false) {
    if (!is_skipped(options, fault_name({fault}, source)))
      planned.push_back({{fault}, jobs, Pace::serial, false, has_two_processes});
  }

  [[nodiscard]] std::vector<Moment> moments_of_first_job(bool (*fits)(const InjectionPoint&)) const {
    std::vector<Moment> moments = history.fault_free().moments;
    std::erase_if(moments,
                  [&](const Moment& each) { return each.job != 1 || !fits(point_of(each.kind, source)); });
    return moments;
  }

  void add_extras() {
    const FurtherFaults& can = history.traits.further;
    for (const TrialFault& fault : extra_faults(source, can)) add({fault});
    if (can.relates) add_alone({FaultAction::related, {MomentKind::settled}}, 2);
  }

  // Adds the fault at the job's first request, unless --skip names the same fault outside a batch.
  void add_in_batch(FaultAction action, FaultAction alone, std::uint32_t job) {
    const std::vector<Moment> requests = moments_of_first_job([](const InjectionPoint& point) {
      return can_have_outage({point.kind}) || point.kind == MomentKind::aws_requested;
    });
    if (requests.empty() || !history.traits.further.batches || !history.traits.charges_name_jobs) return;
    const Moment moment{requests.front().kind, job};
    if (!is_skipped(options, fault_name({{alone, moment}}, source))) add_alone({action, moment}, 4);
  }

  void add_races() {
    const Traits& traits = history.traits;
    if (!traits.further.overtakes || !traits.charges_name_jobs) return;
    const bool has_two =
        (source.has_queue ? options.replicas != 1 : traits.further.has_replica) && !traits.replica_fails;
    const bool relates = std::ranges::any_of(finished_runs(history), [&](const Run& run) {
      return run.starts_with(FaultAction::related) && gap_of(options, history, run).empty();
    });
    for (const Moment& moment : moments_of_first_job(can_have_race)) {
      if (traits.further.races_within) add_alone({FaultAction::race, moment}, 2);
      if (has_two) add_alone({FaultAction::cross_race, moment}, 2, true);
      if (relates || (traits.further.relates && !options.fault.empty()))
        add_alone({FaultAction::related_race, moment}, 2, has_two);
    }
  }

  // These follow the races, because a race would break them too.
  void add_batches() {
    const FurtherFaults& can = history.traits.further;
    if (can.batches && can.republishes && history.traits.charges_name_jobs &&
        !is_skipped(options, "republish"))
      add_alone({FaultAction::batch, {MomentKind::settled}}, 3);
    add_in_batch(FaultAction::batch_fail, FaultAction::fail, 2);
  }

  void add_deployments() {
    if (!history.traits.further.gets_sigterm) return;
    // SIGTERM kills a process that does not handle it, so --skip kill covers it.
    for (const Moment& moment : moments_of_first_job(can_have_sigterm)) {
      if (!is_skipped(options, fault_name({{FaultAction::kill, moment}}, source)))
        add_alone({FaultAction::sigterm, moment}, 2);
    }
    add_in_batch(FaultAction::batch_sigterm, FaultAction::kill, 1);
  }

  void add_next_day() {
    if (!history.traits.further.shifts_clock || !history.traits.further.redelivers) return;
    for (const Moment& moment : moments_of_first_job(can_have_next_day)) {
      if (!is_skipped(options, fault_name({{FaultAction::kill, moment}}, source)))
        add_alone({FaultAction::next_day, moment}, 1);
    }
  }

  void add_saturated() {
    const auto& seen = history.fault_free().jobs.back().seen;
    const bool uses_server = seen.contains(MomentKind::committing) || seen.contains(MomentKind::calling);
    if (uses_server && seen.contains(MomentKind::delivered) && !works_after_ack(history) &&
        !is_skipped(options, std::string(kPoolFault)))
      planned.push_back(
          {{{FaultAction::kill, {MomentKind::settled, 1, 1}}}, kSaturatingJobs, Pace::saturated});
  }

  void add_concurrent(std::vector<TrialFault> faults) {
    const auto jobs = Timeouts::kConcurrentRun / std::max(history.traits.longest_step, Millis(1));
    const auto count =
        std::clamp(static_cast<std::uint32_t>(jobs), kEventsBeforeFault + 2, kMostConcurrentJobs);
    planned.push_back({std::move(faults), count, Pace::concurrent});
  }

  [[nodiscard]] FurtherFaults further() const {
    FurtherFaults faults = history.traits.further;
    faults.provider_stalls = options.wait > Millis(0);
    faults.charges_fail_late = !options.fault.empty();
    return faults;
  }

  // An error can follow a successful charge. That is a new case unless the consumer retries with its key.
  void add_late_errors() {
    for (const Run& run : finished_runs(history)) {
      const auto [action, moment] = run.faults.front();
      if (action != FaultAction::fail || moment.kind != MomentKind::requested) continue;
      if (!options.provider.knows_keys || !retry_with_same_key(run))
        add({{FaultAction::fail, {MomentKind::charged, moment.job, moment.count}}});
    }
  }

  // A retry within the delivery hides what the consumer does with an error, so its retries must fail too.
  void add_outages() {
    const Job& usual = history.fault_free().jobs.front();
    for (const Run& run : finished_runs(history)) {
      const auto [action, moment] = run.faults.front();
      const Job& job = run.jobs.front();
      if (action == FaultAction::fail && moment.job == 1 && can_have_outage(moment) &&
          job.attempts == usual.attempts &&
          count_of(job.seen, moment.kind) > count_of(usual.seen, moment.kind))
        add({{FaultAction::outage, moment}});
    }
  }

  // Any of them can be selected with --fault, where no earlier run shows the retry.
  void add_all_outages() {
    for (const Moment& moment : history.fault_free().moments) {
      if (can_have_outage(moment)) add({{FaultAction::outage, moment}});
    }
  }

  // The consumer missed the provider's response, so its retry may find the first request still in progress.
  void add_busy_after(const Run& run) {
    const TrialFault& fault = run.faults.front();
    if (!options.provider.knows_keys || fault.moment.kind != MomentKind::charged || makes_copy(fault.action))
      return;
    if (const auto retry = retry_with_same_key(run)) add({fault, {FaultAction::busy, *retry}});
  }

  // Follows each harmless fault with each fault at a later event. Pairs within one job come first.
  void add_all_pairs() {
    FurtherFaults second_faults = further();
    second_faults.has_replica = false;  // a replica must start before the first fault
    for (const Run& run : finished_runs(history)) {
      if (!run.has_hit() || (has_wrong_effects(history, run) && options.fault.empty())) continue;
      const TrialFault& fault = run.faults.front();
      if (stands_alone(fault.action)) continue;
      auto later = run.moments.begin() + static_cast<std::ptrdiff_t>(run.moments_at_hit);
      if (makes_copy(fault.action)) --later;  // the first copy is still paused there
      for (const TrialFault& second : single_faults({later, run.moments.end()}, source, second_faults)) {
        if (second != fault) add({fault, second});
      }
      add_busy_after(run);
    }
    std::stable_partition(planned.begin(), planned.end(), [](const FaultSchedule& pair) {
      return pair.faults.front().moment.job == pair.faults.back().moment.job;
    });
  }

  // Pairs with one cause in production: a process hangs and is killed, or dies while the provider works.
  void add_likely_pairs() {
    for (const Run& run : finished_runs(history)) {
      const TrialFault& fault = run.faults.front();
      if (relies_on_first_copy(run)) add({fault, {FaultAction::kill, fault.moment}});
      if (fault.action == FaultAction::kill && fault.moment.job == 1) add_busy_after(run);
    }
  }

  void add_concurrent_faults() {
    const auto& seen = history.fault_free().jobs.back().seen;
    const MomentKind slow =
        seen.contains(MomentKind::requested) ? MomentKind::requested : MomentKind::committing;
    if (seen.contains(slow) && !works_after_ack(history))
      planned.push_back({{{FaultAction::kill, {slow, 1, 1}}}, kOvertakenJobs, Pace::overtaken});
    for (const MomentKind kind : {MomentKind::charged, MomentKind::committed, MomentKind::acknowledged}) {
      if (!source.has_queue || !seen.contains(kind) || point_of(kind, source).faults == PointFaults::none)
        continue;
      for (const FaultAction action : {FaultAction::kill, FaultAction::cut})
        add_concurrent({{action, {kind, kEventsBeforeFault, 1}}});
    }
  }

  // Keeps the schedule with this name, or all of them if the name is empty.
  [[nodiscard]] Plan select(const std::string& given) const {
    const std::string wanted = std::regex_replace(given, std::regex("the response"), "the answer");
    Plan plan;
    std::vector<std::string> names;
    std::string known;
    for (const FaultSchedule& schedule : planned) {
      const std::string& name = names.emplace_back(
          schedule.pace == Pace::saturated ? std::string(kPoolFault) : fault_name(schedule.faults, source));
      // A race of related payments is compared with the same payments in sequence.
      if (name == wanted && schedule.starts_with(FaultAction::related_race))
        plan.schedules.push_back({{{FaultAction::related, {MomentKind::settled}}}, 2});
      if (wanted.empty() || name == wanted) plan.schedules.push_back(schedule);
      if (schedule.faults.size() == 1 && name.ends_with(" of job 1"))
        known += (known.empty() ? "" : ", ") + name.substr(0, name.rfind(" of job 1"));
    }
    if (!plan.schedules.empty() || wanted.empty()) return plan;
    plan.nearest = nearest_name(wanted, std::vector<std::string_view>(names.begin(), names.end()));
    plan.error = "there is no fault \"" + given + "\".";
    if (!known.empty())
      plan.error += " Each job has these faults, which `ackboard try --help` explains: " + known;
    return plan;
  }
};

}  // namespace

bool is_skipped(const TrialOptions& options, const std::string& fault) {
  std::istringstream list(options.setting("skip"));
  for (std::string start; std::getline(list >> std::ws, start, ',');) {
    if (!start.empty() && fault.starts_with(start)) return true;
  }
  return false;
}

Plan plan_stage(Stage stage, const TrialOptions& options, const History& history) {
  Planner planner{options, history};
  const std::string first = options.fault.substr(0, options.fault.find(", then "));
  // A single fault is the easiest to understand, so the trial looks further only while none has failed.
  // The many runs of --faults 2 may still produce a missing row, so rows do not count there.
  const bool has_failed =
      options.most_faults > 1 ? has_failure(history) : has_counted_failure(options, history);
  const bool looks_further = options.fault.empty() && !has_failed;
  const bool can_attribute = history.traits.charges_name_jobs;
  switch (stage) {
    case Stage::singles:
      for (const TrialFault& fault :
           single_faults(history.fault_free().moments, planner.source, planner.further()))
        planner.add({fault});
      if (!options.fault.empty()) {
        planner.add_extras();
        planner.add_all_outages();
        planner.add_races();
        planner.add_batches();
        planner.add_deployments();
        planner.add_next_day();
        if (can_attribute) planner.add_saturated();
      }
      return planner.select(first);
    case Stage::late_errors:
      if (looks_further) planner.add_late_errors();
      if (looks_further) planner.add_outages();
      break;
    case Stage::extras:
      if (looks_further) planner.add_extras();
      break;
    case Stage::races:
      if (looks_further) planner.add_races();
      break;
    case Stage::batches:
      if (looks_further) planner.add_batches();
      break;
    case Stage::deployments:
      if (looks_further) planner.add_deployments();
      break;
    case Stage::next_day:
      if (looks_further) planner.add_next_day();
      break;
    case Stage::pairs:
      if (first != options.fault || options.most_faults > 1) {
        planner.add_all_pairs();
      } else if (looks_further) {
        planner.add_likely_pairs();
      }
      if (first != options.fault) return planner.select(options.fault);
      break;
    case Stage::concurrent:
      if (looks_further && options.tries_many_at_once && (can_attribute || !planner.source.has_queue))
        planner.add_concurrent({});
      break;
    case Stage::concurrent_faults:
      if (!looks_further || !can_attribute || !has_concurrent_run(history)) break;
      planner.add_concurrent_faults();
      std::erase_if(planner.planned, [&](const FaultSchedule& each) {
        return is_skipped(options, fault_name(each.faults, planner.source));
      });
      planner.add_saturated();
  }
  return {planner.planned};
}

}  // namespace ackboard::trial
