#include "sim/search/explorer.hpp"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <algorithm>
#include <array>

#include "sim/search/fault_places.hpp"

namespace ackboard {

Explorer::Explorer(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options,
                   Episodes* episodes)
    : board_(board),
      options_(options),
      episodes_(episodes),
      menu_(board, options, {}),
      questions_(menu_.questions()),
      trunk_(board),
      judge_(board, goals, options),
      branch_(judge_.simulation()) {}

// Up to the event of the last fault nothing is asked of the run but whether its faults hit.
void Explorer::begin(const Task& task) {
  points_.clear();
  faults_ = task.faults.size() + 1;
  menu_.follow(task.faults);
  trunk_.reset(judge_.run_options());
  trunk_.inject(task.faults);
  const std::uint64_t event = std::max(task.event, task.range.event);
  while (!judge_.was_stopped() && trunk_.state().counters.events < event && trunk_.step()) {
    if (trunk_.state().counters.events % RunJudge::kEventsBetweenPolls == 0) judge_.ask_to_stop();
  }
  trunk_.watch(&points_, questions_);
  branch_.reset(judge_.run_options());
}

bool Explorer::judge_child(Child& child, bool goes_on, StateTable& known) {
  ++judged_;
  schedule_.back() = child.fault;
  branch_.restore(before_);
  branch_.inject(schedule_);
  later_points_.clear();
  if (goes_on) branch_.watch(&later_points_, questions_);
  branch_.step();
  child.state = branch_.state_hash();
  child.state.low += judge_.excused_goals(schedule_);
  if (goes_on) {
    add_later_points(child.state);
    branch_.watch(nullptr);
  }
  if (const auto missed = known.find(child.state)) {
    child.missed = *missed;
    return true;
  }
  // What another machine found out counts as run here, so that the sums are those of one search.
  const bool asks_others = options_.given != nullptr && faults_ == options_.most_faults;
  auto judged = asks_others ? options_.given->find(child.state) : std::nullopt;
  if (!judged) judged = judge_.judge_rest(schedule_);
  if (!judged) return false;
  child.missed = *judged;
  events_ += branch_.state().counters.events - child.event;
  known.insert(child.state, child.missed);
  return true;
}

// What is asked after the fault in the same event can be faulted too, and the state behind the event does not
// show it.
void Explorer::add_later_points(StateTable::Hash& state) const {
  for (std::size_t at = branch_.points_at_last_hit(); at < later_points_.size(); ++at) {
    const FaultPoint& point = later_points_[at];
    const std::array<std::uint64_t, 8> words{
        static_cast<std::uint64_t>(point.question),
        point.what,
        std::uint64_t{point.after},
        point.step,
        (board_.has_services ? index(point.route) << 24U | point.queue << 16U : 0U) | point.place,
        static_cast<std::uint64_t>(point.job),
        point.copy,
        point.number};
    state.low = XXH3_64bits_withSeed(words.data(), sizeof(words), state.low);
  }
}

// Asked before each schedule; asks in turn when a good many are judged, or a few long ones.
bool Explorer::stops() { return (judged_ >= 256 || events_ >= 200'000) && stops_now(); }

void Explorer::report_progress() {
  if (options_.progress) options_.progress(judged_);
  judged_ = events_ = 0;
}

bool Explorer::stops_now() {
  report_progress();
  return judge_.ask_to_stop();
}

}  // namespace ackboard
