#include "sim/search/run_judge.hpp"

#include <algorithm>

#include "sim/search/job_cycle.hpp"
#include "sim/search/timers.hpp"

namespace ackboard {
namespace {

bool has_long_assumptions(const Assumptions& assumed) {
  return assumed.outage > kLongFault || assumed.pause > kLongFault;
}

}  // namespace

RunJudge::RunJudge(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options,
                   const JobCycle* cycle)
    : board_(board),
      goals_(goals),
      options_(options),
      cycle_(cycle),
      event_limit_(options.event_limit != 0 ? options.event_limit : default_event_limit(board)),
      has_long_faults_(has_long_assumptions(options.assumed(board))),
      may_loop_(board.faults.empty() && board.until == kEndless),
      judges_settled_(std::any_of(goals.begin(), goals.end(),
                                  [](const Goal& goal) { return goal.measure->name == "settled"; })),
      may_skip_(std::all_of(goals.begin(), goals.end(), depends_only_on_outcomes)),
      simulation_(board) {}

RunOptions RunJudge::run_options() const {
  return {.seed = options_.seed, .event_limit = event_limit_, .has_long_faults = has_long_faults_};
}

std::optional<MissedGoals> RunJudge::judge(std::span<const Injection> faults, std::uint64_t most_events) {
  if (faults.size() != 1 || !resume_at_last_job(faults)) {
    simulation_.reset(run_options());
    simulation_.inject(faults);
  }
  if (cycle_ != nullptr && ends_idle(faults)) {
    last_ending_ = Ending::drained;
    return cycle_->missed(cycle_->damage_of(simulation_, cycle_->arrived(simulation_), fault_));
  }
  return judge_up_to(most_events == 0 ? event_limit_ : std::min(most_events, event_limit_));
}

// Skips the earlier jobs if the one fault comes after the last job's arrival. Returns false if it does not.
bool RunJudge::resume_at_last_job(std::span<const Injection> faults) {
  const Injection& fault = faults.front();
  const bool is_moment = fault.point.question == Question::moment;
  if (cycle_ == nullptr || board_.jobs < 2 || (!is_moment && fault.point.job != JobId{board_.jobs - 1}))
    return false;
  RunOptions options = run_options();
  options.has_long_faults = options.has_long_faults || fault.amount > kLongFault;
  std::optional<LastArrival>& last = last_arrivals_.at(options.has_long_faults ? 1 : 0);
  if (!last) {
    simulation_.reset(options);
    while (simulation_.run_to_arrival() && cycle_->arrived(simulation_) + 1 < board_.jobs) simulation_.step();
    last = LastArrival{kNever, {}};
    if (simulation_.is_at_arrival()) last->at = simulation_.state().queue.next_time();
    simulation_.save(last->before);
  }
  if (last->at == kNever || (is_moment && fault.at <= last->at)) return false;
  simulation_.reset(options);
  simulation_.restore(last->before);
  simulation_.inject(faults);
  simulation_.schedule_injected_moments();
  return true;
}

// Runs until the board is idle after the last job that a fault names, unless the run ends or takes long.
bool RunJudge::ends_idle(std::span<const Injection> faults) {
  std::uint32_t named = 0;
  for (const Injection& fault : faults) {
    if (fault.point.job != kNoJob) named = std::max(named, job_number(fault.point.job));
  }
  simulation_.set_event_limit(std::min(usual_run_length(board_), event_limit_));
  while (simulation_.step() && simulation_.run_to_arrival()) {
    if (cycle_->arrived(simulation_) >= named && is_idle(simulation_)) return true;
  }
  return false;
}

std::optional<MissedGoals> RunJudge::judge_rest() { return judge_up_to(event_limit_); }

std::optional<MissedGoals> RunJudge::judge_up_to(std::uint64_t most_events) {
  const bool loops = loops_for_ever(most_events);
  if (stopped_) return std::nullopt;
  if (loops) simulation_.give_up();
  const Tally& tally = simulation_.finish();
  if (!loops && tally.ending == Ending::event_limit && most_events < event_limit_) return std::nullopt;
  report_fault(tally.fault);
  last_ending_ = tally.ending;
  MissedGoals missed = 0;
  if (tally.ending != Ending::drained && !judges_settled_) missed |= kUnsettled;
  if (options_.event_limit == 0 && tally.ending == Ending::event_limit) missed |= kEndlessRun;
  for (std::size_t at = 0; at < goals_.size(); ++at) {
    if (!goals_[at].met_by(goals_[at].measure->value(tally, board_))) missed |= MissedGoals{1} << at;
  }
  return missed;
}

// Returns false if the run ends, or the search is stopped, before it has had that many events.
bool RunJudge::run_to(std::uint64_t events) {
  simulation_.set_event_limit(events);
  do {
    for (std::uint64_t event = 0; event < kEventsBetweenPolls; ++event) {
      if (!simulation_.step()) return simulation_.state().counters.events >= events;
    }
  } while (!ask_to_stop());
  return false;
}

// Runs to the end, unless a loop that never ends shows first. It looks for one when the run is longer than
// most, and again each time it is ten times as long.
bool RunJudge::loops_for_ever(std::uint64_t most_events) {
  std::uint64_t stretch = usual_run_length(board_);
  for (std::uint64_t skipped = 0; may_loop_ && skipped + stretch < most_events; stretch *= 10) {
    if (!run_to(skipped + stretch)) return false;
    simulation_.set_event_limit(event_limit_);
    const std::optional<Loop> loop = find_loop(stretch / 4);
    const std::uint64_t before = simulation_.state().counters.events;
    // A caller that sets an event limit gets the counts at that limit.
    const bool may_stop = loop && (options_.event_limit == 0 || (may_skip_ && !loop->has_effects));
    if (may_stop && outlives_keys(*loop)) return true;
    skipped += simulation_.state().counters.events - before;
  }
  run_to(most_events);
  return false;
}

// Brent's algorithm: keeps one state, and replaces it each time twice as many events have passed.
std::optional<RunJudge::Loop> RunJudge::find_loop(std::uint64_t most_events) {
  constexpr std::size_t kBytesBetweenPolls = std::size_t{16} << 20U;
  const State& state = simulation_.state();
  Simulation::StateHash kept{};
  Counters before;
  Time since{};
  std::uint64_t next_exchange = 0;
  std::size_t first_live = 0, unpolled_bytes = 0;
  // A state that keeps growing cannot recur, and takes long to hash.
  const std::size_t submissions = state.submissions.size();
  std::uint64_t rows = 0;
  for (std::uint64_t event = 0; event < most_events && rows < 64 * most_events; ++event) {
    simulation_.state().queue.drop_cancelled();
    const Simulation::StateHash hash = simulation_.recurrence_hash(first_live);
    rows += state.deliveries.size() - first_live;
    if (event > 0 && hash == kept) {
      if (state.counters.draws != before.draws) return std::nullopt;
      return Loop{state.now - since, state.counters.events - before.events,
                  state.counters.effects != before.effects};
    }
    if (event == next_exchange) {
      kept = hash;
      before = state.counters;
      since = state.now;
      next_exchange = 2 * event + 1;
    }
    unpolled_bytes += state.bytes();
    if (unpolled_bytes >= kBytesBetweenPolls && ask_to_stop()) break;
    unpolled_bytes %= kBytesBetweenPolls;
    if (!simulation_.step() || state.submissions.size() > submissions) break;
  }
  return std::nullopt;
}

// A loop can end when a store forgets a key, such as the one under which a provider replays an error. Returns
// true if that would not happen within the event limit. Otherwise it skips the rounds until shortly before
// then, if it may.
bool RunJudge::outlives_keys(const Loop& loop) {
  State& state = simulation_.state();
  const Time now = later(state.now, state.skipped);
  Time expiry = kNever;
  for (std::size_t part = 0; part < state.parts.size(); ++part) {
    const Duration lifetime = key_lifetime(board_.parts[part]);
    for (std::uint32_t key = state.parts[part].oldest_key; key != kNone; key = state.kept[key].next) {
      const Time end = later(state.kept[key].at, lifetime);
      if (end > now) expiry = std::min(expiry, end);
    }
  }
  for (const StoreRow& row : state.store_rows) {
    if (row.expires > now) expiry = std::min(expiry, row.expires);
  }
  if (expiry == kNever || loop.time == Duration::zero()) return true;
  const std::int64_t rounds = (expiry - now) / loop.time;
  if (static_cast<std::uint64_t>(rounds) > (event_limit_ - state.counters.events) / loop.events) return true;
  if (!may_skip_ || loop.has_effects || rounds < 2 || expiry - kStart >= shortest_time_to_live(board_))
    return false;
  state.skipped += loop.time * (rounds - 1);
  state.counters.events += loop.events * static_cast<std::uint64_t>(rounds - 1);
  return false;
}

}  // namespace ackboard
