// One thread's part of a search: runs a schedule, and forks it at each of its points.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "sim/search/episodes.hpp"
#include "sim/search/fault_menu.hpp"
#include "sim/search/fault_places.hpp"
#include "sim/search/run_judge.hpp"
#include "sim/search/search.hpp"
#include "sim/search/state_table.hpp"
#include "sim/simulation.hpp"

namespace ackboard {

// Some of the children of a schedule, by their ordinals. The run gets to them without a copy of its state:
// `event` and `first` are Child::event of child `from`, and the first child of that event.
struct ChildRange {
  std::uint32_t from = 0, to = UINT32_MAX;
  std::uint64_t event = 0;
  std::uint32_t first = 0;
};

class Explorer {
 public:
  // `episodes` may be null.
  Explorer(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options,
           Episodes* episodes = nullptr);

  // A schedule and one fault more.
  struct Child {
    Injection fault{};
    std::uint8_t telling = 0;   // of that fault
    std::uint32_t ordinal = 0;  // among the children, in the order of the points
    std::uint64_t event = 0;    // how many events had been handled before the one of the point
    StateTable::Hash state{};
    MissedGoals missed = 0;
    PlaceCode place = 0;
  };

  // Which schedule, and which of its children.
  struct Task {
    const std::vector<Injection>& faults;
    std::uint64_t event = 0;  // Child::event of the last fault
    bool is_endless = false;  // then only the children of a first stretch of the run are judged
    ChildRange range{};
  };

  // Judges the schedules that add one fault to those of the task, in the order of the points, and gives each
  // to `visit`. With `goes_on` the states will be forked again, so what else is asked in the same event is
  // part of them. False if the search was stopped on the way.
  template <class Visit>
  bool for_each_child(const Task& task, bool goes_on, StateTable& known, Visit visit) {
    schedule_ = task.faults;
    schedule_.push_back({});
    if (episodes_ != nullptr && look_up_children(task, visit)) return !judge_.was_stopped();
    bool goes = true;
    for_each_fault(task, true, [&](const Injection& fault, std::uint8_t telling, std::uint32_t ordinal) {
      if (ordinal < task.range.from) return true;
      if (ordinal >= task.range.to) return false;
      if (stops()) return goes = false;
      Child child{fault, telling, ordinal, event_, {}, 0, code_of(board_, fault.point)};
      if (!judge_child(child, goes_on, known)) return goes = false;
      visit(child);
      return true;
    });
    return goes && !judge_.was_stopped();
  }

  // Child::event of each child; some are missing if the search was stopped.
  std::vector<std::uint64_t> events_of_children(const Task& task) {
    std::vector<std::uint64_t> events;
    for_each_fault(task, false, [&](const Injection&, std::uint8_t, std::uint32_t) {
      events.push_back(event_);
      return true;
    });
    return events;
  }

  std::uint64_t count_children(const Task& task, Episodes* listed = nullptr) {
    std::uint64_t children = 0;
    const auto count = [&children](const Episodes::Found&) { return ++children > 0; };
    if (listed != nullptr && listed->for_each_fault(task.faults, task.event, judge_, count)) return children;
    for_each_fault(task, false,
                   [&](const Injection&, std::uint8_t, std::uint32_t) { return ++children > 0; });
    return children;
  }
  void report_progress();

  // Nothing if the search was stopped within a long run.
  std::optional<MissedGoals> judge(const std::vector<Injection>& faults) { return judge_.judge(faults); }
  [[nodiscard]] bool was_stopped() const { return judge_.was_stopped(); }

  // A broken invariant of the engine that a run showed; empty: none.
  [[nodiscard]] const std::string& fault() const { return judge_.fault(); }

 private:
  void begin(const Task& task);

  // for_each_child() from the tables of episodes. Returns false, before any visit, if they cannot answer.
  template <class Visit>
  bool look_up_children(const Task& task, Visit& visit) {
    std::uint32_t next = 0;
    return episodes_->for_each_fault(task.faults, task.event, judge_, [&](const Episodes::Found& found) {
      const std::uint32_t ordinal = next++;
      if (ordinal < task.range.from) return true;
      if (ordinal >= task.range.to) return false;
      std::optional<MissedGoals> missed = found.missed;
      if (!missed) {
        schedule_.back() = found.fault;
        missed = judge_.judge(schedule_);
      }
      if (!missed || ((++judged_ >= 4096 || !found.missed) && stops_now())) return false;
      visit(Child{found.fault,
                  found.telling,
                  ordinal,
                  found.event,
                  {ordinal, ordinal},
                  *missed,
                  code_of(board_, found.fault.point)});
      return true;
    });
  }

  // Runs the schedule and gives each fault that can hit after its last one to `visit`, until that returns
  // false. If asked to, keeps the state before the event of the point.
  template <class Visit>
  void for_each_fault(const Task& task, bool keeps_state, Visit visit) {
    begin(task);
    std::uint32_t ordinal = task.range.first;
    std::uint64_t last_event = UINT64_MAX;
    while (!judge_.was_stopped()) {
      if (keeps_state) keep_state();
      event_ = trunk_.state().counters.events;
      points_.clear();
      const bool was_hit = trunk_.injections_hit() >= task.faults.size();
      if (trunk_.state().counters.events >= last_event || !trunk_.step()) return;
      if (trunk_.state().counters.events % RunJudge::kEventsBetweenPolls == 0) judge_.ask_to_stop();
      if (trunk_.injections_hit() < task.faults.size()) continue;
      if (task.is_endless)
        last_event = std::min(last_event, trunk_.state().counters.events + usual_run_length(board_));
      for (std::size_t at = was_hit ? 0 : trunk_.points_at_last_hit(); at < points_.size(); ++at) {
        const FaultPoint point = points_[at];
        const FaultKind* kind = menu_.kind_at(point);
        if (kind == nullptr) continue;
        for (const Duration amount : menu_.amounts_at(point)) {
          if (!visit(Injection{point, amount}, kind->telling(point), ordinal++)) return;
        }
      }
    }
  }

  // Copies of a large state take long.
  void keep_state() {
    trunk_.save(before_);
    copied_bytes_ += trunk_.state().bytes();
    if (copied_bytes_ < kBytesUnasked) return;
    copied_bytes_ = 0;
    judge_.ask_to_stop();
  }

  // False if the search was stopped meanwhile.
  bool judge_child(Child& child, bool goes_on, StateTable& known);
  void add_later_points(StateTable::Hash& state) const;
  bool stops();
  bool stops_now();
  static constexpr std::size_t kBytesUnasked = std::size_t{256} << 20U;

  const Board& board_;
  const SearchOptions& options_;
  Episodes* episodes_;
  FaultMenu menu_;
  Questions questions_;                   // at whose points it tries any fault
  std::size_t faults_ = 1;                // of the schedules that it judges
  Simulation trunk_;                      // runs the schedule that is forked
  RunJudge judge_;                        // runs the forks
  Simulation& branch_;                    // the judge's
  Simulation::Snapshot before_;           // the trunk before the event that it has just handled
  std::uint64_t event_ = 0;               // how many events it had handled before that
  std::size_t copied_bytes_ = 0;          // since it asked whether to stop
  std::vector<FaultPoint> points_;        // that the trunk came to
  std::vector<FaultPoint> later_points_;  // that the branch came to in the event of its last fault
  std::vector<Injection> schedule_;
  std::uint64_t judged_ = 0,
                events_ = 0;  // schedules, and the events of their runs, since it asked whether to stop
};

}  // namespace ackboard
