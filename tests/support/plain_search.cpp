#include "tests/support/plain_search.hpp"

#include <algorithm>
#include <set>
#include <tuple>
#include <utility>

#include "sim/catalog.hpp"
#include "sim/queues/queue_kind.hpp"
#include "sim/search/run_judge.hpp"
#include "sim/simulation.hpp"

namespace ackboard {
namespace {

using Points = std::vector<FaultPoint>;
using Faults = std::vector<Injection>;

auto parts_of(const FaultPoint& point) {
  return std::tuple(point.question, point.what, point.after, point.step, point.place, point.job, point.copy,
                    point.number, point.request, point.queue, point.route);
}

auto parts_of(const Injection& fault) { return std::tuple(parts_of(fault.point), fault.amount); }

constexpr auto kIsBefore = [](const auto& left, const auto& right) {
  return parts_of(left) < parts_of(right);
};

struct FaultsBefore {
  bool operator()(const Faults& left, const Faults& right) const {
    return std::lexicographical_compare(left.begin(), left.end(), right.begin(), right.end(), kIsBefore);
  }
};

template <class List>
List sorted(List list) {
  std::sort(list.begin(), list.end(), kIsBefore);
  return list;
}

class PlainSearch {
 public:
  PlainSearch(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options)
      : board_(board),
        goals_(goals),
        options_(options),
        run_options_(RunJudge(board, goals, options).run_options()),
        breaks_(goals.size() + 1),
        telling_(goals.size() + 1) {}

  PlainResult run() {
    std::vector<Faults> schedules{{}};
    for (std::size_t faults = 0; faults <= options_.most_faults; ++faults) {
      result_.depths.emplace_back();
      std::vector<Faults> next;
      for (const Faults& schedule : schedules) try_schedule(schedule, next);
      schedules = std::move(next);
    }
    for (auto& found : breaks_) {
      if (!found.also_broken.empty()) result_.breaks.push_back(std::move(found));
    }
    return std::move(result_);
  }

 private:
  // Runs it, and appends the schedules that have one fault more.
  void try_schedule(const Faults& schedule, std::vector<Faults>& next) {
    Simulation simulation(board_);
    Points asked;
    simulation.reset(run_options_);
    simulation.inject(schedule);
    simulation.watch(&asked);
    while (simulation.step()) {
    }
    judge(schedule, simulation.finish());
    note_points(schedule, asked);
    auto from = asked.begin();
    if (!schedule.empty()) from = std::find(asked.begin(), asked.end(), schedule.back().point) + 1;
    for (; from != asked.end(); ++from) {
      if (!may_hit(*from, schedule)) continue;
      for (const Duration amount : searched_amounts(board_, from->question, options_.assumed(board_))) {
        next.push_back(schedule);
        next.back().push_back({*from, amount});
      }
    }
  }

  // Several faults are all of the kinds that are tried together, or they are one `slow` and one such `crash`.
  [[nodiscard]] bool may_hit(const FaultPoint& point, Faults schedule) const {
    if (point.question == Question::pausing) return false;  // only the timings pause a handler
    schedule.push_back({point});
    const auto count_of = [&](const std::vector<const FaultKind*>& kinds) {
      return static_cast<std::size_t>(std::count_if(
          schedule.begin(), schedule.end(),
          [&](const Injection& fault) { return kind_that_hits(board_, kinds, fault.point) != nullptr; }));
    };
    if (count_of(options_.kinds) < schedule.size()) return false;
    if (schedule.size() == 1 || options_.kinds_together.empty()) return true;
    const std::size_t together = count_of(options_.kinds_together);
    return together == schedule.size() ||
           (schedule.size() == 2 && together == 1 && count_of({find_fault_kind("slow")}) == 1 &&
            count_of({find_fault_kind("crash")}) == 1);
  }

  [[nodiscard]] bool is_offset_commit(const FaultPoint& point) const {
    if (is_of_link(point.question))
      return Crossing{point.what} == Crossing::acknowledgment && board_.links[point.place].has_positions;
    return point.question == Question::event_handled && Handled{point.what} == Handled::acknowledgment &&
           board_.parts[point.place].queue_kind->has_positions;
  }

  void note_points(const Faults& schedule, const Points& asked) {
    const Points all = sorted(asked);
    for (std::size_t at = 1; at < all.size(); ++at) {
      if (all[at] != all[at - 1]) continue;
      if (is_offset_commit(all[at])) {
        result_.repeats_a_commit = true;
      } else {
        result_.each_point_once = false;
      }
    }
    if (!tried_.insert(sorted(schedule)).second) result_.each_set_once = false;
  }

  // A goal says whether a run must settle.
  [[nodiscard]] bool judges_settled() const {
    return std::any_of(goals_.begin(), goals_.end(),
                       [](const Goal& goal) { return goal.measure->name == "settled"; });
  }

  void judge(const Faults& schedule, const Tally& tally) {
    bool broken = false;
    for (std::size_t bit = 0; bit <= goals_.size(); ++bit) {
      const bool misses = bit < goals_.size() ? !goals_[bit].met_by(goals_[bit].measure->value(tally, board_))
                                              : tally.ending != Ending::drained && !judges_settled();
      if (misses) note_break(schedule, bit);
      broken = broken || misses;
    }
    PlainResult::Depth& depth = result_.depths.back();
    ++depth.schedules;
    if (broken) ++depth.broken;
    if (schedule.empty()) return;
    std::vector<FaultPlace> places;
    for (const Injection& fault : schedule) places.push_back(place_of(board_, fault.point));
    std::sort(places.begin(), places.end());
    ++(broken ? depth.places[places].broken : depth.places[places].safe);
  }

  // The least telling of its faults first.
  [[nodiscard]] std::vector<int> telling_of(const Faults& schedule) const {
    std::vector<int> telling;
    for (const Injection& fault : schedule) {
      const FaultPoint& point = fault.point;
      const auto kind = std::find_if(options_.kinds.begin(), options_.kinds.end(),
                                     [&](const FaultKind* one) { return one->can_hit(board_, point); });
      telling.push_back((*kind)->telling(point));
    }
    std::sort(telling.rbegin(), telling.rend());
    return telling;
  }

  // Schedules come in their order, so an equally telling one that comes later is not the one to report.
  void note_break(const Faults& schedule, std::size_t bit) {
    Break& found = breaks_[bit];
    const bool is_first = found.also_broken.empty();
    found.also_broken.resize(std::max(found.also_broken.size(), schedule.size() + 1), 0);
    if (!is_first) ++found.also_broken[schedule.size()];
    const bool is_better = schedule.size() == found.faults.size() && telling_of(schedule) < telling_[bit];
    if (!is_first && !is_better) return;
    found.bit = bit < goals_.size() ? std::uint64_t{1} << bit : kUnsettled;
    found.faults = schedule;
    telling_[bit] = telling_of(schedule);
  }

  const Board& board_;
  const std::vector<Goal>& goals_;
  const SearchOptions& options_;
  RunOptions run_options_;
  std::vector<Break> breaks_;              // by bit
  std::vector<std::vector<int>> telling_;  // of the faults of each
  std::set<Faults, FaultsBefore> tried_;
  PlainResult result_;
};

}  // namespace

PlainResult search_plainly(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options) {
  return PlainSearch(board, goals, options).run();
}

}  // namespace ackboard
