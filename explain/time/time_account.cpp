#include "explain/time/time_account.hpp"

#include <algorithm>
#include <cassert>
#include <utility>

#include "explain/time/bottleneck.hpp"
#include "sim/parts/users_run.hpp"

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

// Fills in the path, the shares, the queues and their length. The shares need the path, which is only known
// at the job's end, so the time from its arrival on is simulated twice.
class TimeMeter {
 public:
  TimeMeter(const RunRecipe& recipe, TimeAccount& account)
      : board_(*recipe.board), account_(account), late_(account.late), pass_(recipe, Keep::entries) {
    account_.queue_peaks.resize(kSlices);
  }

  void measure() {
    JobLog log{late_.job, arrival_of(pass_.simulation(), late_.job), late_.to};
    account_.path.legs = {leg_before_arrival(board_, late_)};
    while (!state_.queue.empty() && state_.queue.next_time() < log.arrival && step()) log.follow(pass_);
    for (RunPass ahead = pass_; ahead.step() && ahead.simulation().now() <= late_.to;) log.follow(ahead);
    account_.path = critical_path_of(board_, late_, std::move(log));
    if (account_.path.legs.empty()) return account_.shares.clear();
    pass_.keep_rows();  // the legs refer to the job's messages
    while (state_.now <= late_.last_activity && !state_.queue.empty() && step()) {
    }
    for (const PathLeg& leg : account_.path.legs) {
      if (leg.message == kNoMessage) continue;
      const QueueId queue = state_.messages[index(leg.message)].queue;
      if (std::count(account_.queues.begin(), account_.queues.end(), queue) == 0)
        account_.queues.push_back(queue);
    }
  }

 private:
  static constexpr std::int64_t kSlices = 60;

  bool step() {
    if (const Time next = state_.queue.next_time(); next > state_.now) {
      spend(std::max(state_.now, late_.from), std::min(next, late_.to));
      note_queue_until(next);
    }
    if (!pass_.step()) return false;
    if (state_.now > late_.to) return true;
    probe_.follow();
    for (const Entry& entry : pass_.entries()) account_.refused += std::int64_t{entry.what == What::refused};
    return true;
  }

  // Notes the present length in each slice from now until `next`.
  void note_queue_until(Time next) {
    while (state_.now - kStart - slice_ * slice_now_ >= slice_) ++slice_now_;
    for (std::int64_t at = slice_now_; at < kSlices && slice_ * at < next - kStart; ++at) {
      std::uint64_t& peak = account_.queue_peaks[static_cast<std::size_t>(at)];
      peak = std::max(peak, state_.counters.held);
    }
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
    shares[at].time += time;
  }

  // Zero if the run is small enough to probe after each event.
  [[nodiscard]] Duration choose_grain() const {
    constexpr std::int64_t kMostWorkersProbed = 2'000'000, kLeastProbes = 500;
    const std::int64_t probes = std::max(kLeastProbes, kMostWorkersProbed / (board_.workers + 10));
    return static_cast<std::int64_t>(late_.events) <= probes ? 0ns : late_.span() / probes;
  }

  const Board& board_;
  TimeAccount& account_;
  const LateJob& late_;
  RunPass pass_;
  const State& state_ = pass_.simulation().state();
  BottleneckProbe probe_{pass_};
  Duration grain_ = choose_grain(), slice_ = (late_.last_activity - kStart) / kSlices + 1ns, pooled_{};
  std::size_t leg_ = 0;
  std::int64_t probes_ = 0, slice_now_ = 0;
};

// How long the job's span may be.
Duration allowed_span(const Goal& goal, const LateJob& late) {
  const std::int64_t bound = bound_on_speed(goal).value_or(0);
  if (goal.measure->unit != Unit::rate) return Duration{bound};
  __extension__ using Wide = __int128;
  return Duration{
      static_cast<std::int64_t>(Wide{late.span().count()} * late.value / std::max<std::int64_t>(bound, 1))};
}

}  // namespace

const TimeShare* TimeAccount::share_of(TimeUse use) const {
  const TimeShare* best = nullptr;
  const auto rank = [use](const TimeShare& each) { return std::pair(each.use.part == use.part, each.time); };
  for (const TimeShare& share : shares) {
    if (share.use.on == use.on && (best == nullptr || rank(share) > rank(*best))) best = &share;
  }
  return best;
}

bool limits_speed(const Goal& goal) { return bound_on_speed(goal).has_value(); }

std::int64_t overrun_of(const Goal& goal, std::int64_t value) {
  const std::int64_t above = value - bound_on_speed(goal).value_or(0);
  return goal.measure->unit == Unit::rate ? -above : above;
}

std::optional<TimeAccount> account_for_time(const RunRecipe& recipe, const Goal& goal) {
  if (!limits_speed(goal)) return std::nullopt;
  const std::optional<LateJob> late = find_late_job(recipe, *goal.measure);
  if (!late || goal.met_by(late->value) || overrun_of(goal, late->value) < 0) return std::nullopt;
  TimeAccount account{*late, allowed_span(goal, *late)};
  TimeMeter(recipe, account).measure();
  if (account.shares.empty() || recipe.is_stopped()) return std::nullopt;
  return account;
}

}  // namespace ackboard
