// What is seen of a guest, in one order, and the fault that hits there.
#include <signal.h>

#include <algorithm>

#include "try/harness.hpp"

namespace ackboard::trial {

using namespace std::chrono_literals;

bool Schedule::is_next_in_crowd(MomentKind kind) {
  return hits < faults.size() && faults[hits].moment.kind == kind &&
         ++crowd_moments == faults[hits].moment.job;
}

bool Schedule::needs_replica() const {
  return !faults.empty() && faults.front().action == FaultAction::replica;
}

void Schedule::tell(StoryLine line) {
  line.at = std::chrono::duration_cast<std::chrono::microseconds>(LoopClock::now() - start);
  story.push_back(std::move(line));
}

void Schedule::tell(std::string text, StoryLine::Kind kind) {
  tell(StoryLine{.text = std::move(text), .kind = kind});
}

namespace {

Sight sight_of(MomentKind kind, const ProviderRequest* asked, JobId id) {
  Sight sight;
  sight.kind = kind;
  if (asked == nullptr) return sight;
  sight.operation = operation_of(asked->path);
  sight.key = with_ids_named(asked->key, id);
  return sight;
}

StoryLine line_of(const Moment& moment, const Sight& sight, Transport transport) {
  StoryLine line;
  line.kind = StoryLine::Kind::crossing;
  line.text = moment_sentence(moment, transport);
  line.crossing = crossing_of(moment, transport);
  if (sight.kind != MomentKind::requested) return line;
  const std::string where = sight.operation.ends_with("/charges") ? "" : ", at " + sight.operation;
  const std::string detail = where + (sight.key.empty() ? ", without an idempotency key"
                                                        : ", with the idempotency key " + sight.key);
  line.text.insert(line.text.size() - 1, detail);
  line.crossing.what += detail;
  return line;
}

// Of the second copy, while the first is held. From a queue another process takes it.
StoryLine line_of_copy(const Sight& sight, const Job& job, Transport transport) {
  const bool is_elsewhere = transport == Transport::queue || job.schedule->needs_replica();
  StoryLine line = line_of({sight.kind, job.number, 1}, sight, transport);
  line.text = "Second copy: " + line.text;
  for (Party* const party : {&line.crossing.from, &line.crossing.to}) {
    if (*party == Party::guest && is_elsewhere) *party = Party::second;
  }
  return line;
}

std::string error_of(const TrialFault& fault) {
  const MomentKind kind = fault.moment.kind;
  if (fault.action == FaultAction::busy)
    return "The provider responds that the first request is still in progress (409).";
  if (kind == MomentKind::looked_up) return "The provider returns an error (503).";
  if (kind == MomentKind::charged) return "A gateway replaces the provider's response with an error (504).";
  if (kind == MomentKind::connecting) return "The database refuses the connection: too many clients (53300).";
  if (kind == MomentKind::queried) return "The database returns an error: statement timeout (57014).";
  if (kind == MomentKind::committing) return "The database rolls back: serialization failure (40001).";
  return "The provider returns an error (503) and charges nothing.";
}

}  // namespace

// What the guest wrote since the last look, in the story of a single fault.
void Harness::tell_output(Schedule& schedule) {
  if (options_.fault.empty()) return;
  for (std::string line; next_output_line(line);)
    schedule.tell("Your consumer prints: " + line, StoryLine::Kind::output);
}

Job* Harness::job_named_in(std::string_view text) const {
  const auto id = find_id(text, [this](JobId each) { return jobs_.contains(each); });
  return id ? jobs_.at(*id) : nullptr;
}

Task<bool> Harness::at(MomentKind kind, Job* job, GuestPointer guest, LinkPointer link,
                       const ProviderRequest* asked) {
  if (guest->is_dead) co_return false;
  if (job == nullptr) co_return true;
  Schedule& schedule = *job->schedule;
  if (kind == MomentKind::delivered) guest->given = job;
  if (schedule.is_crowd) {
    ++job->seen[kind];
    if ((schedule.is_overtaken && job->number != 1) || !schedule.is_next_in_crowd(kind)) co_return true;
    if (schedule.is_overtaken) co_await let_others_overtake(*job, guest);
    const bool may_pass = co_await hit(schedule.faults[schedule.hits++], *job, guest, link);
    co_return may_pass;
  }
  tell_output(schedule);
  const Sight sight = sight_of(kind, asked, job->id);
  if (schedule.twin_runs) {
    ++job->seen_of_copy[kind];
    if (kind != MomentKind::settled) schedule.tell(line_of_copy(sight, *job, options_.transport));
    co_return true;
  }
  const Moment moment{kind, job->number, ++job->seen[kind]};
  const auto now = LoopClock::now();
  if (&schedule == &schedules_.front() && job->seen.size() > 1)
    longest_pause_ = std::max(longest_pause_,
                              std::chrono::duration_cast<std::chrono::milliseconds>(now - job->last_seen_at));
  job->last_seen_at = now;
  if (&schedule == &schedules_.front() && is_at_work(kind) && is_of_child(*link, *guest))
    further_.works_in_child = true;
  schedule.moments.push_back(moment);
  StoryLine line = line_of(moment, sight, options_.transport);
  job->sights.push_back(sight);
  const bool hits = &schedule == guest->schedule && schedule.hits_at(moment);  // not what is done belatedly
  const auto arrives_with = [](FaultAction action) { return makes_copy(action) || is_error(action); };
  line.arrives = !hits || arrives_with(schedule.faults[schedule.hits].action);
  if (kind != MomentKind::settled) schedule.tell(std::move(line));  // that it was sent is told already
  bell_.ring();
  if (!hits) co_return true;
  schedule.seen_at_hit = schedule.moments.size();
  bool may_pass = true;
  while (may_pass && schedule.hits_at(moment))  // who is held for a twin can meet another fault there
    may_pass = co_await hit(schedule.faults[schedule.hits++], *job, guest, link);
  co_return may_pass;
}

// False: nothing more may pass there.
Task<bool> Harness::hit(const TrialFault& fault, Job& job, GuestPointer guest, LinkPointer link) {
  Schedule& schedule = *job.schedule;
  schedule.troubled = guest;
  switch (fault.action) {
    case FaultAction::kill:
      schedule.tell("Ackboard kills your consumer and restarts it.", StoryLine::Kind::fault);
      kill(*guest);
      co_return false;
    case FaultAction::kill_child:
      schedule.tell(
          "Ackboard kills the child process that is doing this work. The other processes keep running.",
          StoryLine::Kind::fault);
      if (const pid_t child = link->holder(guest->group); child > 0) ::kill(child, SIGKILL);
      link->close();
      co_return false;
    case FaultAction::cut:
      schedule.tell("Ackboard resets this connection.", StoryLine::Kind::fault);
      link->reset();
      co_return false;
    case FaultAction::fail:
    case FaultAction::busy:
      schedule.tell(error_of(fault), StoryLine::Kind::fault);
      link->error = fault.action;
      break;
    case FaultAction::stall:
      co_await stall(schedule, link);
      break;
    case FaultAction::twin:
    case FaultAction::replica:
      co_await hold_for_copy(fault, job, guest);
      co_return true;
  }
  co_return !guest->is_dead;
}

Task<> Harness::stall(Schedule& schedule, LinkPointer link) {
  schedule.tell("The provider delays its response.", StoryLine::Kind::fault);
  schedule.is_stalled = true;
  const auto end = LoopClock::now() + options_.wait;
  while (LoopClock::now() < end && !link->is_left()) co_await pause(20ms);
  schedule.is_stalled = false;
  schedule.tell(link->is_left() ? "Your consumer stops waiting for the response."
                                : "The provider finally responds.");
  bell_.ring();
}

// What jobs share shows when one is slow: a transaction that another commits, an acknowledgment for several.
// A worker has its other jobs already.
Task<> Harness::let_others_overtake(Job& job, GuestPointer guest) {
  const auto missing = std::make_shared<int>(0);
  for (Job& other : job.schedule->jobs) {
    if (options_.transport == Transport::queue || &other == &job) continue;
    ++*missing;
    spawn(post_one(other, guest, missing));
  }
  const std::function<bool()> are_through = [&] {
    const auto is_through = [&](const Job& each) { return &each == &job || each.is_settled; };
    return std::all_of(job.schedule->jobs.begin(), job.schedule->jobs.end(), is_through);
  };
  co_await at_rest(guest, stillness(), 5s, are_through);
}

Task<> Harness::hold_for_copy(const TrialFault& fault, Job& job, GuestPointer guest) {
  Schedule& schedule = *job.schedule;
  const bool is_elsewhere = fault.action == FaultAction::replica;
  const bool has_queue = options_.transport == Transport::queue;
  schedule.tell(std::string("Ackboard pauses the first copy here") +
                    (has_queue ? ", resets the broker connection" : "") + " and delivers the same payment " +
                    (is_elsewhere || has_queue ? "to a second process." : "again."),
                StoryLine::Kind::fault);
  schedule.twin_runs = true;
  if (!has_queue) {
    const GuestPointer other = guest == replica_ ? guest_ : replica_;  // the relay of either may be held
    const GuestPointer receiver = is_elsewhere ? other : guest;
    co_await send_copy(job, receiver);
    if (is_elsewhere && receiver->is_dead && job.seen_of_copy.size() < 2)
      schedule.has_lost_replica = replica_fails_ = true;
  } else {
    co_await hand_to_second(job, guest);
  }
  co_await pause(std::min(kLongestHold, 2 * afterwards_));  // the next look of a relay may be the twin
  schedule.twin_runs = false;
  if (schedule.hits_at(fault.moment)) co_return;
  if (fault.moment.kind == MomentKind::published)
    co_return schedule.tell("The message that the first copy published is lost with its connection.");
  // Many end when their broker is gone. A request that was on its way arrives all the same.
  schedule.tell(guest->is_dead ? "The first process has exited, but its request still arrives."
                               : "The first copy continues.");
}

std::chrono::milliseconds Harness::stillness() const {
  const bool is_known = schedules_.size() > 1;
  return is_known ? std::max<std::chrono::milliseconds>(150ms, 2 * longest_pause_) : 1000ms;
}

bool Harness::may_wait_for_lease(const Job& job) const {
  const auto now = LoopClock::now();
  return job.refused_at && now - *job.refused_at < patience_with_leases_ && !is_out_of_time() &&
         !options_.interrupted() && job.schedule != &schedules_.front();
}

// A first copy is held until its lease has ended and the second takes over. The kill at that moment has shown
// whether there is one; where one fault is asked for, it is enough that the second is refused.
bool Harness::holds_for_lease(LoopClock::time_point since, bool is_refused) const {
  const bool may_have_lease = longest_lease_ > 500ms || (is_refused && !options_.fault.empty());
  return may_have_lease && LoopClock::now() - since < kLongestHold;
}

// One that did not end in that time is not waited for again.
void Harness::learn_of_lease(const Job& job) {
  if (!job.refused_at || job.schedule == &schedules_.front()) return;
  const auto waited =
      std::chrono::duration_cast<std::chrono::milliseconds>(LoopClock::now() - *job.refused_at);
  if (job.is_settled) {
    // Not what was refused only at the fault itself, or for as long as its first copy was held.
    if (job.attempts > 2 && job.seen_of_copy.empty()) longest_lease_ = std::max(longest_lease_, waited);
  } else if (waited >= patience_with_leases_) {
    patience_with_leases_ = 0ms;
  } else if (is_out_of_time()) {
    fail(TrialEnd::budget_ended, "");  // it might have ended yet
  }
}

bool Harness::works_after_answer() const {
  const auto is_late = [](const Job& job) {
    return job.sights.empty() || job.sights.back().kind != MomentKind::settled;
  };
  const std::deque<Job>& usual = schedules_.front().jobs;
  return rows_come_late_ || std::any_of(usual.begin(), usual.end(), is_late);
}

// All that was seen of it without faults was seen again, after its answer too; or of its second copy, where
// the first has ended.
bool Harness::is_seen_through(const Job& job) const {
  const Job& usual = schedules_.front().jobs[job.number - 1];
  // Who works after the answer may do so once more for each copy that it has answered.
  const bool was_repeated = job.attempts > usual.attempts || !job.seen_of_copy.empty();
  if (was_repeated && works_after_answer()) return false;
  const auto has_all = [&](const MomentCounts& seen) {
    return std::all_of(usual.seen.begin(), usual.seen.end(), [&](const auto& pair) {
      const auto found = seen.find(pair.first);
      return found != seen.end() && found->second >= pair.second;
    });
  };
  return has_all(job.seen) || (has_all(job.seen_of_copy) && !has_two_guests());
}

// Where a fault has changed what there is to see, until nothing moves any more: then it is true.
Task<bool> Harness::until_seen_through(const Job& job) {
  const Schedule& quiet = schedules_.front();
  const bool is_quiet = job.schedule == &quiet;
  const auto is_complete = [&] { return !is_quiet && is_seen_through(job); };
  const GuestPointer guest = guest_;
  if (!guest) co_return true;
  // All that there is to count may begin later than the answer.
  const Job& first = quiet.jobs.front();
  const bool may_charge = options_.effects.empty() && (&first == &job || !first.charges.empty());
  const auto late = LoopClock::now() + 10s;
  while (is_quiet && may_charge && job.charges.empty() && !guest->is_dead && LoopClock::now() < late)
    co_await bell_.wait(LoopClock::now() + 100ms);
  if (is_quiet && may_charge && &first == &job && job.charges.empty() && !guest->is_dead) {
    fail_for_want_of_effects();
    co_return true;
  }
  const bool may_write = !options_.effects.empty() && (&first == &job || rows_[first.id] > 0);
  if (is_quiet && may_write) co_await until_counted(*job.schedule);
  // The first one shows how late something may come.
  if (is_quiet && &first != &job) afterwards_ = std::max(afterwards_, first.time_after_answer());
  const std::chrono::milliseconds least = &first == &job ? 250ms : is_quiet ? 100ms : 50ms;
  const auto patient = std::max(least, 2 * afterwards_);
  const auto end = LoopClock::now() + 10s + patient;
  bool is_still = false;
  while (!is_complete() && !is_still && LoopClock::now() < end) {
    const std::size_t before = job.schedule->moments.size();
    co_await at_rest(guest, patient, 5s + patient, is_complete);
    is_still = job.schedule->moments.size() == before;
  }
  co_return is_still;
}

// Between two jobs: what the guest does unseen is done too, or a fault of the next job would hit this one.
// Where the next one meets no fault it is enough that nothing runs.
Task<> Harness::settled_down(const Job& job, const Job& next) {
  const Schedule& schedule = *next.schedule;
  const bool meets_fault = !schedule.has_hit() && schedule.faults[schedule.hits].moment.job <= next.number;
  const GuestPointer guest = guest_;
  const bool is_still = co_await until_seen_through(job);
  if (!is_still && guest) co_await at_rest(guest, meets_fault ? kAtEase : 0ms, 5s);
}

}  // namespace ackboard::trial
