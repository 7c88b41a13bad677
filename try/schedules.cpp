// What is tried, in which order: a run without faults, which shows the moments, then each fault at each of
// them, then pairs of them, then many jobs at once.
#include <algorithm>

#include "io/text/nearest.hpp"
#include "try/harness.hpp"

namespace ackboard::trial {

using namespace std::chrono_literals;

namespace {

constexpr std::uint32_t kInCrowd = 8;  // jobs have been at a moment before a fault hits there

// Jobs at once: fewer where each takes long, for they may be done one after the other.
std::uint32_t crowd_for(std::chrono::milliseconds one_job) {
  constexpr std::uint32_t kLeast = kInCrowd + 2, kMost = 25;
  const auto many = static_cast<std::uint32_t>(5000ms / std::max(one_job, 1ms));
  return std::clamp(many, kLeast, kMost);
}

// Whether a call that was cut off was repeated without another delivery.
bool has_asked_again(const Schedule& schedule, const Schedule& quiet) {
  const TrialFault& fault = schedule.faults.front();
  if (fault.action != FaultAction::cut || fault.moment.kind != MomentKind::requested || !schedule.has_hit())
    return false;
  const std::size_t job = fault.moment.job - 1;
  return schedule.jobs[job].attempts == 1 &&
         schedule.jobs[job].seen.at(MomentKind::requested) > quiet.jobs[job].seen.at(MomentKind::requested);
}

// After a fault at a charge: the next request of that job for the same, if it has the same key.
std::optional<Moment> repeat_with_key(const Schedule& schedule) {
  const Moment& first = schedule.faults.front().moment;
  std::vector<Sight> requests = schedule.jobs[first.job - 1].sights;
  std::erase_if(requests, [](const Sight& sight) { return sight.kind != MomentKind::requested; });
  for (std::uint32_t next = first.count; next < requests.size(); ++next) {
    const Sight& asked = requests[first.count - 1];
    if (requests[next].operation != asked.operation) continue;
    if (asked.key.empty() || requests[next].key != asked.key) break;
    return Moment{MomentKind::requested, first.job, next + 1};
  }
  return std::nullopt;
}

// The guest has not heard the provider's answer, who may as well still be at it when it is asked again.
std::optional<TrialFault> busy_after(const Schedule& schedule) {
  const TrialFault& fault = schedule.faults.front();
  const bool is_unheard = fault.moment.kind == MomentKind::charged && !makes_copy(fault.action);
  const std::optional<Moment> repeat = is_unheard ? repeat_with_key(schedule) : std::nullopt;
  if (!repeat) return std::nullopt;
  return TrialFault{FaultAction::busy, *repeat};
}

}  // namespace

Task<bool> Harness::try_without_faults() {
  Schedule& schedule = new_schedule({}, options_.jobs);
  co_await run_schedule(schedule);
  while (!guests_.empty()) co_await pause(5ms);
  answer_.quiet_story = schedule.story;
  answer_.sights = schedule.jobs.back().sights;
  answer_.sees_commits = !options_.database.empty();
  for (const Job& job : schedule.jobs) afterwards_ = std::max(afterwards_, job.time_after_answer());
  if (answer_.end != TrialEnd::tried) co_return false;
  if (schedule.is_stuck || schedule.exits > 0) {
    fail(TrialEnd::guest_failed,
         "your consumer fails even without a fault: " + schedule.trouble + "." +
             (wanted_tls_ ? " It requested TLS from the database, and Ackboard cannot proxy TLS. Turn TLS "
                            "off for the trial, in the URL (sslmode=disable) or in the driver's options."
                          : ""));
    answer_.output = last_output();
    co_return false;
  }
  if (!options_.database.empty() && !uses_database_) {
    fail(TrialEnd::guest_failed,
         "your consumer did not connect to the database through Ackboard's proxy, so Ackboard cannot see its "
         "commits. Make it read DATABASE_URL (or PGHOST and PGPORT), or remove --database.");
    answer_.output = last_output();
    co_return false;
  }
  const bool is_counted = co_await count_effects();
  if (!is_counted) co_return false;
  if (const auto fault = fault_of_quiet_run(schedule)) {
    fail(TrialEnd::guest_failed, *fault);
    answer_.output = last_output();
    co_return false;
  }
  answer_.counts_charges = !operations_.empty();
  answer_.counts_rows = counts_rows_;
  if (operations_.empty() && !counts_rows_) fail_for_want_of_effects();
  co_return answer_.end == TrialEnd::tried;
}

void Harness::fail_for_want_of_effects() {
  fail(TrialEnd::guest_failed,
       "there is nothing to count: your consumer sent no charge to PAYMENTS_URL, and there is no --effects "
       "command. Add one that prints a payment ID and a count on each line, such as --effects \"sqlite3 "
       "shop.db 'select order_id, count(*) from payments group by 1'\".");
  answer_.output = last_output();
}

Task<> Harness::try_asked() {
  further_.provider_stalls = options_.wait > 0ms;
  further_.charges_fail_late = !options_.fault.empty();
  const std::vector<TrialFault> all = single_faults(schedules_.front().moments, further_);
  std::vector<std::vector<TrialFault>> singles;
  std::vector<std::string> names;
  // "kill after the charge of job 1, then ...": the first one shows which can follow it.
  const std::string first = options_.fault.substr(0, options_.fault.find(", then "));
  for (const TrialFault& fault : all) {
    names.push_back(fault_name(fault, options_.transport));
    if (first.empty() || first == names.back()) singles.push_back({fault});
  }
  const auto refuse = [&](const std::string& name) {
    const std::vector<std::string_view> views(names.begin(), names.end());
    answer_.nearest = nearest_name(name, views);
    std::string known;
    for (const std::string& each : names) {
      if (each.ends_with(" of job 1") && each.find(", then ") == std::string::npos)
        known += (known.empty() ? "" : ", ") + each.substr(0, each.rfind(" of job 1"));
    }
    fail(TrialEnd::bad_input,
         "there is no fault \"" + name + "\"." +
             (known.empty() ? ""
                            : " Each job has these faults, which `ackboard try --help` explains: " + known));
  };
  if (singles.empty()) co_return refuse(first);
  answer_.faults = singles.size();
  co_await try_schedules(singles);
  const auto errors = late_errors();
  answer_.faults += errors.size();
  co_await try_schedules(errors);
  const bool is_pair = first != options_.fault;
  auto pairs = is_pair || options_.most_faults > 1 ? pairs_to_try() : suspicious_pairs();
  if (is_pair) {
    names.clear();
    for (const auto& pair : pairs) names.push_back(fault_name(pair, options_.transport));
    std::erase_if(pairs,
                  [&](const auto& pair) { return fault_name(pair, options_.transport) != options_.fault; });
    if (pairs.empty()) co_return refuse(options_.fault);
  }
  answer_.faults += pairs.size();
  co_await try_schedules(pairs);
  const bool tries_crowds = options_.tries_many_at_once && options_.fault.empty();
  if (tries_crowds && answer_.end == TrialEnd::tried) co_await try_crowds();
  const bool is_counted = co_await count_effects();
  if (is_counted) judge_all();
}

Task<> Harness::try_schedules(const std::vector<std::vector<TrialFault>>& schedules) {
  for (const std::vector<TrialFault>& faults : schedules) {
    if (answer_.end != TrialEnd::tried) break;
    options_.progress(tried_.size(), answer_.faults);
    if (options_.interrupted()) {
      fail(TrialEnd::interrupted, "");
    } else if (is_out_of_time()) {
      fail(TrialEnd::budget_ended, "");
    } else {
      co_await try_one(new_schedule(faults, options_.jobs));
    }
  }
  co_await try_again_with_patience();
}

Task<> Harness::try_one(Schedule& schedule) {
  co_await run_schedule(schedule);
  if (answer_.end == TrialEnd::tried) tried_.push_back(&schedule);  // else it ended in the middle
}

bool Harness::is_out_of_time() const {
  return options_.budget > 0ms && LoopClock::now() - start_ > options_.budget;
}

// As far as is known: most rows are counted at the end of all.
bool Harness::is_done_wrongly(const Schedule& schedule) const {
  return std::any_of(schedule.jobs.begin(), schedule.jobs.end(), [this](const Job& job) {
    return !job.missed.empty() || !lacks_of(job).empty() ||
           std::any_of(job.charges.begin(), job.charges.end(), [this](const auto& charge) {
             return charge.second > 1 && !is_preparation(charge.first, operations_);
           });
  });
}

bool Harness::has_broken() const {
  return std::any_of(tried_.begin(), tried_.end(),
                     [this](const Schedule* each) { return each->has_hit() && is_done_wrongly(*each); });
}

// Many jobs at once. Events come several times each; of a queue the guest takes what its own prefetch and
// pool allow, and is hit in the middle of it. Only where no single fault broke anything: those are easier to
// understand.
Task<> Harness::try_crowds() {
  if (has_broken()) co_return;
  options_.progress(answer_.faults, answer_.faults);
  const bool has_queue = options_.transport == Transport::queue;
  if (!has_queue || charges_name_jobs_) co_await try_crowd({}, false);
  if (!charges_name_jobs_) co_return;  // nobody could tell whose a charge is
  const auto& seen = schedules_.front().jobs.back().seen;
  const MomentKind slow =
      seen.contains(MomentKind::requested) ? MomentKind::requested : MomentKind::committing;
  const std::vector<TrialFault> overtaken{{FaultAction::kill, {slow, 1, 1}}};
  if (seen.contains(slow) && !works_after_answer()) co_await try_crowd(overtaken, true);
  if (!has_queue) co_return;
  std::vector<TrialFault> faults;
  for (const MomentKind kind : {MomentKind::charged, MomentKind::committed, MomentKind::acknowledged}) {
    if (!seen.contains(kind)) continue;
    for (const FaultAction action : {FaultAction::kill, FaultAction::cut})
      faults.push_back({action, {kind, kInCrowd, 1}});
  }
  for (const TrialFault& fault : faults) {
    const std::vector<TrialFault> alone{fault};
    co_await try_crowd(alone, false);
  }
}

Task<> Harness::try_crowd(std::vector<TrialFault> faults, bool is_overtaken) {
  constexpr std::uint32_t kOvertaken = 3;  // it and two others
  if (answer_.end != TrialEnd::tried) co_return;
  Schedule& crowd = new_schedule(std::move(faults), is_overtaken ? kOvertaken : crowd_for(longest_pause_));
  crowd.is_crowd = true;
  crowd.is_overtaken = is_overtaken;
  co_await try_one(crowd);
}

// An error may come although the charge was made. Where the guest asks again with the same key after an
// error, that is no other case; who takes it for proof that nothing was charged is put to it.
std::vector<std::vector<TrialFault>> Harness::late_errors() const {
  std::vector<std::vector<TrialFault>> errors;
  if (!options_.fault.empty() || has_broken()) return errors;
  for (const Schedule* const early : tried_) {
    const auto [action, moment] = early->faults.front();
    if (action != FaultAction::fail || moment.kind != MomentKind::requested) continue;
    if (!options_.provider.knows_keys || !repeat_with_key(*early))
      errors.push_back({{FaultAction::fail, {MomentKind::charged, moment.job, moment.count}}});
  }
  return errors;
}

// After each fault that broke nothing, each other fault at what was seen after it. Those at one job come
// first.
std::vector<std::vector<TrialFault>> Harness::pairs_to_try() const {
  FurtherFaults further = further_;
  further.has_replica = false;  // it is started before the first fault
  std::vector<std::vector<TrialFault>> pairs;
  for (const Schedule* const first : tried_) {
    if (!first->has_hit() || (is_done_wrongly(*first) && options_.fault.empty())) continue;
    const TrialFault& fault = first->faults.front();
    auto after = first->moments.begin() + static_cast<std::ptrdiff_t>(first->seen_at_hit);
    if (makes_copy(fault.action)) --after;  // it is still held there
    for (const TrialFault& second : single_faults({after, first->moments.end()}, further)) {
      if (second != fault) pairs.push_back({fault, second});
    }
    const std::optional<TrialFault> busy = busy_after(*first);
    if (busy && options_.provider.knows_keys) pairs.push_back({fault, *busy});
  }
  std::stable_partition(pairs.begin(), pairs.end(), [](const std::vector<TrialFault>& pair) {
    return pair.front().moment.job == pair.back().moment.job;
  });
  return pairs;
}

namespace {

// A second copy was settled without the work that the first was about to do, as by "somebody is at it
// already". All depends on the first then.
bool relies_on_first_copy(const Schedule& schedule) {
  const Moment& held = schedule.faults.front().moment;
  const MomentCounts& copy = schedule.jobs[held.job - 1].seen_of_copy;
  const MomentKind work = held.kind == MomentKind::committing ? MomentKind::committed : held.kind;
  const bool is_before_work = held.kind == MomentKind::requested || held.kind == MomentKind::committing ||
                              held.kind == MomentKind::published;
  return is_before_work && copy.contains(MomentKind::acknowledged) && !copy.contains(work);
}

}  // namespace

// Pairs that are one fault in life: a process hangs and is killed for that, or dies while the provider works.
std::vector<std::vector<TrialFault>> Harness::suspicious_pairs() const {
  std::vector<std::vector<TrialFault>> pairs;
  if (!options_.fault.empty() || has_broken()) return pairs;
  for (const Schedule* const first : tried_) {
    const TrialFault& fault = first->faults.front();
    if (relies_on_first_copy(*first)) pairs.push_back({fault, {FaultAction::kill, fault.moment}});
    const std::optional<TrialFault> busy = busy_after(*first);
    if (busy && options_.provider.knows_keys && fault.action == FaultAction::kill && fault.moment.job == 1)
      pairs.push_back({fault, *busy});
  }
  return pairs;
}

TrialRow Harness::row_of(const Schedule& schedule) const {
  TrialRow row;
  row.faults = schedule.faults;
  row.name = fault_name(row.faults, options_.transport);
  row.story = schedule.story;
  row.was_refused = schedule.was_refused;
  row.was_overtaken = schedule.is_overtaken;
  judge(schedule, row);
  return row;
}

void Harness::judge_all() {
  for (const Schedule* const schedule : tried_) {
    TrialRow row = row_of(*schedule);
    if (schedule->is_crowd) {
      // Of events some may not have been sent in time, and a guest that is stuck may only be slow.
      const bool all_were_sent = options_.transport == Transport::queue || schedule->is_overtaken;
      const bool is_lost = row.outcome == Outcome::lost && all_were_sent && !schedule->is_stuck;
      if ((row.outcome == Outcome::twice || is_lost) && !answer_.crowd) answer_.crowd = std::move(row);
    } else if (schedule->faults.size() == 1) {
      answer_.asks_again = answer_.asks_again || has_asked_again(*schedule, schedules_.front());
      answer_.rows.push_back(std::move(row));
    } else {
      answer_.pairs.push_back(std::move(row));
    }
  }
  add_notes();
}

}  // namespace ackboard::trial
