#include "try/live/skipper.hpp"

#include <algorithm>
#include <expected>

#include "try/core/judge/lost_clock.hpp"
#include "try/core/known_queues.hpp"
#include "try/core/require.hpp"
#include "try/live/option_values.hpp"
#include "try/process/clock/sleepers.hpp"
#include "try/process/pending_responses.hpp"

namespace ackboard::trial {
namespace {

using std::chrono::microseconds;

// A server ends a long poll only when it runs, so it gets a turn at least this often. The longer step is
// below the usual limits for a heartbeat.
constexpr Millis kLongestSkip{1'000}, kLongestKnownSkip{10'000};
constexpr microseconds kSkipRetry{100};

// The time after which the queue has twice recovered a job. Before it, there is little to see. A queue that
// recovers by chance, on one poll of many, has no such time and gets all its polls.
Elapsed regular_recovery(const History& history) {
  std::vector<Elapsed> times;
  for (const Run& run : history.runs) {
    if (run.end == RunEnd::finished && run.faults.size() == 1 && run.starts_with(FaultAction::kill))
      times.push_back(run.skipped - run.skipped_after_end);
    if (times.size() >= 2 && times.back() > std::chrono::minutes(5)) {
      const auto is_alike = [&](Elapsed each) { return std::chrono::abs(each - times.back()) < each / 50; };
      if (std::ranges::count_if(times, is_alike) >= 2) return times.back();
    }
  }
  return Elapsed(0);
}

// Whether the queue has brought a job back long after the only fault, and holds no payment now. With
// --worker, a payment is settled by the response of its endpoint, which says nothing about the queue.
bool has_recovered_all_jobs(const TrialOptions& options, const Run& run) {
  if (!source_has(options, SourceProperty::hides_deliveries) || run.exits > 0) return false;
  const auto fault = std::ranges::find(run.story, StoryLine::Kind::fault, &StoryLine::kind);
  const auto is_late_step = [&](const StoryLine& line) {
    return line.moment && line.moment->job == run.faults.front().moment.job &&
           !is_unnamed_step(line.moment->kind) && party_at(line.moment->kind) != Party::source &&
           line.at > fault->at + Timeouts::kLease;
  };
  return run.faults.size() == 1 && run.unsettled() == nullptr &&
         std::any_of(fault, run.story.end(), is_late_step);
}

// For how much of a silence the clock may take long steps, which leave out polls. A known library recovers
// its jobs by their times, however often it polls, and a broker needs no poll of a store.
Elapsed time_for_long_steps(const TrialOptions& options, const History& history, const Run& run,
                            bool has_broker) {
  const bool is_finished = run.idle_time > Millis(0) || (run.is_watched && !run.is_baseline());
  if (is_finished || (has_broker && !history.traits.has_relay)) return Elapsed::max();
  const KnownQueue* const library = library_with_jobs(history.stores);
  if (library == nullptr) return regular_recovery(history) * 19 / 20;
  const bool has_lost_worker =
      run.needs_restart() || run.exits > 0 || run.makes(Move::redeliver) || run.awaited_restart;
  return library->recovers_by_chance && has_lost_worker && !has_recovered_all_jobs(options, run)
             ? Elapsed(0)
             : Elapsed::max();
}

// To the consumer, a step past its first deadline is a short pause of its process. Allowing that for a part
// of the silence so far keeps the number of steps low. A long poll that has already lasted minutes, if there
// is any, can likewise end some seconds late.
Elapsed step_to(Elapsed deadline, Elapsed pause) {
  const Elapsed now = trial_now();
  const Elapsed turn_of_servers =
      std::clamp<Elapsed>((now - last_write_at) / 20, kLongestSkip, kLongestKnownSkip);
  return std::max(std::min(deadline - now, turn_of_servers), pause);
}

// The values of the options that name the consumer's servers.
std::vector<std::string> servers_of(const TrialOptions& options) {
  std::vector<std::string> servers{options.setting("database"), options.setting("emulator")};
  for (const auto& proxy : options.pairs("proxy")) servers.push_back(proxy.second);
  std::erase(servers, "");
  return servers;
}

}  // namespace

// The lock of a scheduled job can be a file, and only time shows whether it expires.
bool relies_on_clock(const TrialOptions& options) {
  return !servers_of(options).empty() || source_has(options, SourceProperty::exits_after_work);
}

// What a trial writes has dates in the future, so it must end with the trial.
std::expected<void, std::string> check_time_skipping(const TrialOptions& options) {
  const std::string_view source = source_of(options).selector.name;
  if (source_has(options, SourceProperty::uses_aws_api))
    return std::unexpected("it skips no time with --" + std::string(source));
  if (!options.setting("broker").empty())
    return std::unexpected("it skips time only on a broker of its own (leave out --broker)");
  if (!options.setting("start").empty())
    return std::unexpected("it cannot give its clock to a consumer of --start");
  const std::vector<std::string> servers = servers_of(options);
  if (options.copy && !options.copy->has_own_servers && !servers.empty())
    return std::unexpected("the copies of --parallel share a server");
  if (!relies_on_clock(options) && !options.setting("unprotected").empty())
    return std::unexpected("dates in the future would stay in your files (leave out --unprotected)");
  const auto is_temporary = [](const std::string& server) {
    return server == "temporary" || server.starts_with("temporary:");
  };
  if (std::ranges::all_of(servers, is_temporary)) return {};
  return std::unexpected(
      "it can skip the waits for leases and retries only on servers of its own (--database temporary, "
      "--proxy redis=temporary)");
}

Skipper::Skipper(const TrialContext& context, Supervisor& supervisor)
    : TrialContext(context), supervisor_(supervisor) {
  if (source_has(options, SourceProperty::finds_due_work)) horizon_ = Timeouts::kCronHorizon;
  period_ = period_option(options).time.value_or(Millis(0));
  const TimeOption given = horizon_option(options);
  if (!given.error.empty()) loop.refuse(given.error);
  horizon_ = std::max(given.time.value_or(horizon_), options.wait);
  if (options.means_to_skip) traits.lost_clock = obstacle_;
}

// A consumer with its own timer does real work in each period, so the default covers only so many of them.
Millis Skipper::horizon() const {
  constexpr int kLeastPeriods = 3, kMostTicks = 60;
  const Millis usual = own_timer && !horizon_option(options).time
                           ? std::min(horizon_, std::max(kMostTicks * period_, options.wait))
                           : horizon_;
  return traits.has_recurring_work ? usual : std::max(usual, kLeastPeriods * period_);
}

bool Skipper::is_on() {
  if (clock_ == nullptr) return false;
  if (!traits.other_servers.empty()) {
    use_real_time("your consumer connects to " + *traits.other_servers.begin() + " without a proxy");
  } else if (!traits.unix_server.empty()) {
    use_real_time("your consumer connects to " + traits.unix_server);
  } else if (traits.is_watch_refused || !traits.privileged_program.empty() || !options.watches_sqlite) {
    use_real_time("Ackboard cannot see which servers your consumer uses");
  } else if (clock_->is_full()) {
    use_real_time("the trial has too many timers");
  }
  return clock_ != nullptr;
}

// Nothing can take the servers' time back, and an uncorrected wait would now be late by all that was skipped.
void Skipper::use_real_time(const std::string& reason) {
  if (std::exchange(clock_, nullptr) == nullptr) return;
  obstacle_ = reason;
  if (options.means_to_skip) traits.lost_clock = reason;
  must_restart_ = skipped_time > Elapsed(0) && loop.is_ok();
  if (must_restart_) loop.fail(TrialEnd::interrupted);
}

void Skipper::check_clock_of(const Consumer& consumer) {
  if (!is_on()) return;
  if (const auto checked = Sleepers(*clock_, {consumer.group}).check_clock_use(); !checked)
    use_real_time(checked.error());
}

bool Skipper::is_between_scheduled_runs() const {
  return source_has(options, SourceProperty::exits_after_work) && supervisor_.all().empty();
}

bool Skipper::is_held(const Run& run) const {
  if (is_between_scheduled_runs()) return false;
  const auto is_in_transition = [](const ConsumerPointer& each) {
    return !each->is_dead && (each->is_stopping || each->start.is_loading);
  };
  const ConsumerPointer current = supervisor_.current();
  return holds_ > 0 || supervisor_.is_probing || !current || current->is_dead || current->run != &run ||
         std::ranges::any_of(supervisor_.all(), is_in_transition);
}

// A request is a running thread, bytes that wake one, or an event of this loop. If two looks at the threads
// are equal, and the loop had nothing to do between them, none is under way.
Task<bool> Skipper::until_still(Sleepers& sleepers, const std::function<bool()>& must_stop) {
  for (Elapsed pause = kSkipRetry; !must_stop(); pause = std::min<Elapsed>(2 * pause, Timeouts::kCpuSample)) {
    bool is_idle = sleepers.glance();
    if (is_idle) is_idle = co_await loop.yield();
    if (is_idle && sleepers.are_still()) co_return !must_stop();
    if (sleepers.busy() != 0) busy_process_ = sleepers.busy();
    co_await loop.changed(pause);
  }
  co_return false;
}

// Real time goes on after the last step, so each timer that is not yet due needs its correction too.
Task<> Skipper::wake_all(Sleepers& sleepers, bool spares_consumers) {
  const Elapsed end = loop.now() + Timeouts::kIdleLimit;
  for (Elapsed pause = 2 * kSkipRetry; loop.now() < end;
       pause = std::min<Elapsed>(2 * pause, Timeouts::kPoll)) {
    sleepers.are_still();  // it notices the threads that have ended
    const bool has_server = sleepers.wake(Sleepers::Side::servers, Elapsed::max());
    if ((spares_consumers || !sleepers.wake(Sleepers::Side::consumers, Elapsed::max())) && !has_server)
      co_return;
    co_await loop.changed(pause);
  }
}

bool Skipper::awaits_stateless_server(const std::vector<pid_t>& groups) {
  return std::ranges::any_of(traits.stateless_ports, [&](std::uint32_t port) {
    const std::optional<bool> awaits = awaits_response(static_cast<std::uint16_t>(port), groups);
    if (!awaits) use_real_time("this system does not show when a server of --stateless has responded");
    return awaits.value_or(true);
  });
}

// Each wait gives up after some real time without a step, and so before the horizon.
void Skipper::note_failed_skip(Run& run, Elapsed time) {
  time_without_step_ += time;
  if (time_without_step_ < Timeouts::kLateEffect || !run.lost_clock.empty()) return;
  const std::string name = process_name(busy_process_);
  const std::string reason = (name.empty() ? "your consumer" : name) + " did not become idle";
  if (!options.means_to_skip) return use_real_time(reason);
  run.lost_clock = reason;
}

// A scheduler may drop a tick that comes a second late, so no step passes a deadline that once lay beyond a
// whole step. Any shorter wait is only a poll.
Elapsed Skipper::step_between_ticks(const std::set<Elapsed>& deadlines, Elapsed usual) {
  const Elapsed now = trial_now();
  std::set<Elapsed> kept;
  for (const Elapsed each : deadlines) {
    const bool is_ending = each <= now && now - each < kLongestSkip;  // its thread is about to wake
    if ((each > now || is_ending) && (each - now > usual || last_deadlines_.contains(each)))
      kept.insert(each);
  }
  last_deadlines_ = kept;
  if (kept.empty() || *kept.begin() - now > usual) return usual;
  // A wait that is longer than a runtime's housekeeping may end in a tick, whose own sleeps must not be
  // stretched. Once the time of the ticks is known, an event comes shortly before each.
  const Elapsed housekeeping = std::chrono::seconds(65), first = *kept.begin();
  const Elapsed least = may_have_own_timer ? housekeeping : std::max(housekeeping, Elapsed(period_) / 10);
  if (const Elapsed sleep = first - last_event_at_; sleep > least) {
    if (sleep > longest_sleep_) end_of_longest_sleep = first;
    longest_sleep_ = std::max(longest_sleep_, sleep);
    last_event_at_ = first;
  }
  return first - now;
}

void Skipper::advance(Run& run, Elapsed step) {
  if (clock_ == nullptr) throw std::logic_error("time was skipped after the change to real time");
  if (run.skipped > skipped_time) throw std::logic_error("a run has skipped more time than its trial");
  time_without_step_ = Elapsed(0);
  clock_->advance(step);
  run.skipped += step;
  last_step_at_ = loop.now();
}

Task<> Skipper::pass(Run& run, Millis pause, Elapsed most) {
  if (!is_on() || is_skipping_ || is_held(run)) co_return co_await loop.sleep(pause);
  // A purge may now remove what the commands have counted for earlier runs.
  if (run.skipped > Timeouts::kLateEffect && supervisor_.closed_runs < run.index &&
      !supervisor_.commands().empty()) {
    const bool is_counted = co_await supervisor_.count_effects(true);
    if (is_counted) supervisor_.closed_runs = run.index;
    co_return co_await loop.sleep(is_counted ? Millis(0) : pause);
  }
  if (is_between_scheduled_runs()) {  // no timer of the consumer exists, so one step is enough
    Sleepers servers(*clock_, {});
    advance(run, most);
    co_return co_await wake_all(servers);
  }
  const std::pair event(run.index, run.progress());
  if (std::exchange(last_event_, event) != event) {
    last_event_at_ = trial_now();
    time_without_step_ = Elapsed(0);
  }
  // The caller looks at the stores between two calls, and must not see the end of the work much too late.
  const Elapsed end =
      trial_now() +
      (own_timer ? most : std::min(most, std::max<Elapsed>(pause, (trial_now() - last_event_at_) / 2)));
  const Elapsed real_start = loop.now(), real_end = real_start + 2 * pause, before = skipped_time;
  const std::function<bool()> must_stop = [&] {
    return loop.now() >= real_end || trial_now() >= end || run.progress() != event.second || is_held(run) ||
           !loop.is_ok() || !is_on();
  };
  std::vector<pid_t> groups;
  for (const ConsumerPointer& each : supervisor_.all()) groups.push_back(each->group);
  Sleepers sleepers(*clock_, groups);
  const Elapsed long_steps = time_for_long_steps(options, history, run, on_step != nullptr);
  is_skipping_ = true;
  for (;;) {
    const bool is_still = co_await until_still(sleepers, must_stop);
    if (!is_still) break;
    const Sleepers::Waits waits = sleepers.waits();
    if (!waits.obstacle.empty()) {
      if (sleepers.are_still()) use_real_time(waits.obstacle);  // unless a process has changed meanwhile
      continue;
    }
    const Elapsed silence = trial_now() - last_event_at_;
    const Elapsed longest = silence < long_steps ? kLongestKnownSkip : kLongestSkip;
    const Elapsed overshoot = own_timer   ? std::min(silence, Elapsed(period_) / 10)
                              : is_alone_ ? silence / 5
                                          : std::min(silence / 20, longest);
    Elapsed step = std::min(step_to(waits.first_deadline, overshoot), end - trial_now());
    // A tick may have begun since the look, and its deadline is then missing from the waits.
    if (own_timer && !sleepers.are_still()) continue;
    if (own_timer) step = step_between_ticks(waits.deadlines, step);
    busy_process_ = waits.blocked;
    if (waits.blocked != 0 || step <= Elapsed(0)) {
      co_await loop.changed(Timeouts::kExitPoll);
      continue;
    }
    if (!traits.stateless_ports.empty() && (awaits_stateless_server(groups) || !sleepers.are_still())) {
      co_await loop.changed(Timeouts::kCpuSample);
      continue;
    }
    require(!is_held(run), "time was skipped during a paused request or a restart");
    advance(run, step);
    // What a server has to say must arrive before the client's own timeout.
    if (on_step) on_step();
    if (sleepers.wake(Sleepers::Side::servers, trial_now()) || on_step) {
      const Elapsed limit = loop.now() + pause;
      const std::function<bool()> is_late = [&] { return loop.now() >= limit; };
      co_await until_still(sleepers, is_late);
    }
    sleepers.wake(Sleepers::Side::consumers, trial_now());
    sleepers.wake_go();
  }
  if (skipped_time == before) note_failed_skip(run, loop.now() - real_start);
  if (skipped_time != before) co_await wake_all(sleepers);
  is_skipping_ = false;
  co_await loop.yield();
}

Task<> Skipper::pass_while_frozen(Run& run, Millis time) {
  if (!is_on()) co_return co_await loop.sleep(time);
  std::vector<pid_t> groups;
  for (const ConsumerPointer& each : supervisor_.all()) groups.push_back(each->group);
  Sleepers sleepers(*clock_, groups);
  advance(run, time);
  co_await wake_all(sleepers, true);
}

void Skipper::explain_wait(Millis real_time) {
  if (!obstacle_.empty() && !options.means_to_skip && real_time > Timeouts::kLateEffect)
    traits.notes.insert(real_time_note(obstacle_));
}

void Patience::restart() {
  start_ = context_.loop.now_with_skips();
  real_start_ = context_.loop.now();
  hits_at_start_ = run_.hits;
}

void Patience::restart_after_fault() {
  if (run_.hits != hits_at_start_) restart();
}

void Patience::learn_recovery() const {
  skipper_.longest_recovery = std::max(skipper_.longest_recovery, elapsed());
}

Task<> Patience::step(Millis pause, Millis limit) {
  const TimeBooking booking(reason_);
  if (skips()) {
    co_await skipper_.pass(run_, pause, std::max(limit - elapsed(), pause));
  } else {
    co_await context_.loop.sleep(pause);
  }
  if (!run_.is_baseline()) skipper_.explain_wait(skipper_.unskipped_since(real_start_));
}

Millis Patience::limit(Millis usual) const {
  if (!skips()) return usual;
  const Millis horizon = skipper_.horizon();
  return skipper_.has_verdict ? std::min(horizon, std::max(usual, 2 * skipper_.longest_recovery)) : horizon;
}

bool Patience::has_passed(Millis limit, Millis usual) const {
  if (!skips()) return elapsed() >= std::min(limit, usual);
  return elapsed() >= limit || skipper_.unskipped_since(real_start_) >= std::max(usual, Timeouts::kProgress);
}

}  // namespace ackboard::trial
