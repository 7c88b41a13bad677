#include "explain/time/time_account.hpp"

#include <algorithm>
#include <cassert>
#include <map>
#include <numeric>
#include <utility>

#include "explain/time/bottleneck.hpp"

namespace ackboard {
namespace {

// The bound that a slow run violates; nothing if the goal has none.
std::optional<std::int64_t> bound_on_speed(const Goal& goal) {
  const MeasureKind& measure = *goal.measure;
  if (measure.unit == Unit::rate) return goal.least;
  const bool is_of_one_job = measure.told_by == ToldBy::last_applied || measure.told_by == ToldBy::slowest ||
                             measure.told_by == ToldBy::drained;
  return measure.unit == Unit::duration && is_of_one_job ? goal.most : std::nullopt;
}

// Negative if the value is better than the bound.
std::int64_t overrun_of(const Goal& goal, std::int64_t value) {
  const std::int64_t above = value - bound_on_speed(goal).value_or(0);
  return goal.measure->unit == Unit::rate ? -above : above;
}

// A changed board may loop forever.
std::uint64_t event_limit_of_change(const Board& board, std::uint64_t events) {
  return 200'000 + std::uint64_t{board.jobs} * 100 + 2 * events;
}

// Prefers the faults of a search, then the one fault of the board that matters most, then all of them.
std::optional<FaultBlame> find_blame(const RunRecipe& recipe, const Goal& goal, const LateJob& late) {
  constexpr std::uint64_t kMostEvents = 100'000'000;  // for the runs without single faults
  std::optional<FaultBlame> best;
  const auto remove = [&](const std::vector<std::size_t>& faults) {
    Board board = *recipe.board;
    for (std::size_t at = faults.size(); at-- > 0;)
      board.faults.erase(board.faults.begin() + static_cast<std::ptrdiff_t>(faults[at]));
    const RunRecipe changed{&board, recipe.seed,
                            faults.empty() ? std::span<const Injection>() : recipe.injected, recipe.stop,
                            event_limit_of_change(board, late.events)};
    const std::optional<std::int64_t> value =
        goal.measure->value(RunPass(changed, Keep::tally).finish(), board);
    const std::int64_t to_beat =
        best ? overrun_of(goal, best->value_without) : overrun_of(goal, late.value) / 2;
    if (value && overrun_of(goal, *value) < to_beat) best = {faults, *value};
  };
  if (!recipe.injected.empty()) remove({});
  if (best) return best;
  std::vector<std::size_t> all(recipe.board->faults.size());
  std::iota(all.begin(), all.end(), std::size_t{0});
  for (std::size_t at = 0; at < all.size() && at * late.events < kMostEvents; ++at) remove({at});
  if (!best && all.size() > 1) remove(all);
  return best;
}

// Fills in the shares, the loads and the queue's length, in one pass.
class TimeMeter {
 public:
  TimeMeter(const RunRecipe& recipe, TimeAccount& account)
      : board_(*recipe.board), account_(account), late_(account.late), pass_(recipe, Keep::trace) {
    account_.loads.resize(board_.queues.size());
    for (const Link& link : board_.links) {
      if (link.talk == Talk::consuming)
        account_.loads[index(link.queue)].workers += board_.parts[index(link.client)].workers;
    }
    is_handled_.resize(board_.jobs * board_.queues.size());
    account_.queue_peaks.resize(kSlices);
  }

  void measure() {
    for (Time next = kStart; next <= late_.last_activity && !state_.queue.empty();) {
      next = state_.queue.next_time();
      if (next > state_.now) {
        spend(std::max(state_.now, late_.from), std::min(next, late_.to));
        note_queue_until(next);
      }
      if (!pass_.step()) break;
      if (state_.now > late_.to) continue;
      probe_.follow();
      for (const Entry& entry : pass_.entries()) note_load(entry);
    }
  }

 private:
  static constexpr std::int64_t kSlices = 60;

  void note_queue_until(Time next) {
    const std::int64_t last = std::min<std::int64_t>((next - 1ns - kStart) / slice_, kSlices - 1);
    for (std::int64_t at = (state_.now - kStart) / slice_; at <= last; ++at) {
      std::uint64_t& peak = account_.queue_peaks[static_cast<std::size_t>(at)];
      peak = std::max(peak, state_.counters.held);
    }
  }

  void note_arrival(QueueId queue) {
    QueueLoad& load = account_.loads[index(queue)];
    if (load.arrivals++ == 0) load.first_arrival = state_.now;
    load.last_arrival = state_.now;
  }

  void note_load(const Entry& entry) {
    if (entry.what == What::refused) {
      ++account_.refused;
      for (const QueueId queue : board_.parts[index(entry.part)].queues) note_arrival(queue);
    }
    if (entry.what == What::attempt_started) started_[{entry.message, entry.delivery}] = entry.at;
    if (entry.message == kNoMessage) return;
    const MessageRow& message = state_.messages[index(entry.message)];
    QueueLoad& load = account_.loads[index(message.queue)];
    if (entry.what == What::stored) return message.copy == 1 ? note_arrival(message.queue) : void();
    if (entry.what == What::lease_ended && entry.detail == 0) ++load.expired_leases;
    if (entry.what == What::received)
      ++(entry.delivery > 1 ? load.redeliveries : load.first_deliveries[entry.part]);
    if (entry.what != What::attempt_ended) return;
    const auto attempt = started_.extract({entry.message, entry.delivery});
    assert(!attempt.empty());
    load.work = sum_of(load.work, entry.at - attempt.mapped());
    const std::size_t place = index(entry.job) * board_.queues.size() + index(message.queue);
    if (!is_handled_[place]) ++load.handled;
    is_handled_[place] = true;
  }

  // Legs begin at events, so the time between two events belongs to one leg. Probing looks at every worker,
  // so short intervals are pooled. The size of a pool varies, to keep out of step with periodic traffic.
  void spend(Time from, Time to) {
    if (from >= to) return;
    const std::vector<PathLeg>& legs = account_.path.legs;
    while (leg_ + 1 < legs.size() && legs[leg_ + 1].from <= from) ++leg_;
    to - from >= grain_ ? charge(to - from) : void(pooled_ += to - from);
    const bool ends_leg = to >= (leg_ + 1 < legs.size() ? legs[leg_ + 1].from : late_.to);
    if (pooled_ > 0ns && (ends_leg || pooled_ >= grain_ + grain_ / 89 * (probes_ * 55 % 89)))
      charge(std::exchange(pooled_, 0ns));
  }

  void charge(Duration time) {
    ++probes_;
    const BottleneckProbe::Weights weights = probe_.uses_of(account_.path.legs[leg_]);
    std::int64_t left = 0;
    for (const auto& each : weights) left += each.second;
    assert(left > 0);
    for (const auto& [use, weight] : weights) {
      if (weight == 0) continue;
      const Duration part = weight == left ? time : time / left * weight;
      add(use, part);
      time -= part;
      left -= weight;
    }
  }

  void add(TimeUse use, Duration time) {
    if (use.part != kNoPart) use.part = PartId{board_.parts[index(use.part)].first_replica};
    std::vector<TimeShare>& shares = account_.shares;
    std::size_t at = 0;
    while (at < shares.size() && shares[at].use != use) ++at;
    if (at == shares.size()) shares.push_back({use});
    last_legs_.resize(shares.size(), SIZE_MAX);
    shares[at].time += time;
    if (const MessageId message = account_.path.legs[leg_].message; message != kNoMessage)
      shares[at].queue = state_.messages[index(message)].queue;
    if (std::exchange(last_legs_[at], leg_) != leg_) ++shares[at].legs;
  }

  // Zero if the run is small enough to probe after each event.
  [[nodiscard]] Duration choose_grain() const {
    constexpr std::int64_t kMostWorkersProbed = 2'000'000, kLeastProbes = 500;
    const std::int64_t probes = std::max(kLeastProbes, kMostWorkersProbed / (board_.workers + 10));
    return static_cast<std::int64_t>(late_.events) <= probes ? 0ns : (late_.to - late_.from) / probes;
  }

  const Board& board_;
  TimeAccount& account_;
  const LateJob& late_;
  RunPass pass_;
  const State& state_ = pass_.simulation().state();
  BottleneckProbe probe_{pass_};
  Duration grain_ = choose_grain(), slice_ = (late_.last_activity - kStart) / kSlices + 1ns, pooled_{};
  std::size_t leg_ = 0;
  std::int64_t probes_ = 0;
  std::vector<std::size_t> last_legs_;                           // by share
  std::map<std::pair<MessageId, std::uint32_t>, Time> started_;  // by running delivery
  std::vector<bool> is_handled_;                                 // by job and queue
};

// How long the job's span may be.
Duration allowed_span(const Goal& goal, const LateJob& late) {
  const std::int64_t bound = bound_on_speed(goal).value_or(0);
  if (goal.measure->unit != Unit::rate) return Duration{bound};
  __extension__ using Wide = __int128;
  return Duration{static_cast<std::int64_t>(Wide{(late.to - late.from).count()} * late.value /
                                            std::max<std::int64_t>(bound, 1))};
}

bool is_backlog(const TimeShare& share) {
  return share.use.on >= Spent::worker && share.use.on <= Spent::rate_limit;
}

// Coming earlier to a backlog would only lengthen the wait in it. So a backlog in a later queue outranks an
// earlier one, and the arrival is the cause only if it violates the goal and no long wait follows.
std::size_t main_share(const TimeAccount& account) {
  const std::vector<TimeShare>& shares = account.shares;
  const Duration notable = (account.late.to - account.late.from) / 10;
  std::size_t main = shares.front().use.on == Spent::arrival && shares.size() > 1 ? 1 : 0;
  for (std::size_t at = main; at < shares.size(); ++at) {
    if (shares[at].time > shares[main].time) main = at;
  }
  const bool is_long_wait = shares[main].use.on > Spent::dependency && shares[main].time > notable;
  if (account.arrives_too_late && !is_long_wait && shares.front().time >= shares[main].time) return 0;
  for (std::size_t at = main; at < shares.size() && is_backlog(shares[main]); ++at) {
    const Duration to_beat = shares[at].queue == shares[main].queue ? shares[main].time : notable;
    if (is_backlog(shares[at]) && shares[at].time > to_beat) main = at;
  }
  return main;
}

std::optional<TimeAccount> account_without_until(RunRecipe recipe, const Goal& goal) {
  if (recipe.board->until == kEndless) return std::nullopt;
  Board board = *recipe.board;
  board.until = kEndless;
  recipe.board = &board;
  recipe.event_limit = event_limit_of_change(board, 0);
  std::optional<TimeAccount> account = account_for_time(recipe, goal);
  if (account) account->ignores_until = true;
  return account;
}

}  // namespace

Duration TimeAccount::time_of(TimeUse use) const {
  const auto found =
      std::find_if(shares.begin(), shares.end(), [use](const TimeShare& each) { return each.use == use; });
  return found == shares.end() ? 0ns : found->time;
}

std::optional<TimeAccount> account_for_time(const RunRecipe& recipe, const Goal& goal) {
  if (!bound_on_speed(goal)) return std::nullopt;
  const std::optional<LateJob> late = find_late_job(recipe, *goal.measure);
  if (!late) return account_without_until(recipe, goal);
  if (goal.met_by(late->value) || overrun_of(goal, late->value) < 0) return std::nullopt;
  TimeAccount account{.late = *late,
                      .blame = late->unfinished > 0 ? std::nullopt : find_blame(recipe, goal, *late)};
  account.path = critical_path_of(recipe, *late, account.blame.value_or(FaultBlame{}).faults);
  if (account.path.legs.empty()) return std::nullopt;
  TimeMeter(recipe, account).measure();
  if (account.shares.empty() || recipe.is_stopped()) return std::nullopt;
  const TimeShare& first = account.shares.front();
  account.arrives_too_late = first.use.on == Spent::arrival && first.time >= allowed_span(goal, *late);
  account.main = main_share(account);
  constexpr std::int64_t kMostSpeedPercent = 100'000;
  const std::int64_t speed_percent = std::min<std::int64_t>(
      (late->to - late->from) / (allowed_span(goal, *late) / 100 + 1ns), kMostSpeedPercent);
  account.tied = tied_limits(*recipe.board, account.shares[account.main].use,
                             account.shares[account.main].queue, late->last_activity - kStart, speed_percent);
  return account;
}

}  // namespace ackboard
