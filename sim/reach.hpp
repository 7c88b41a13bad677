// What some runs of a board have reached. It only grows, so the order of the runs makes no difference. It is
// no part of a run's state. verdict/search/coverage.hpp turns it into words.
#pragma once

#include <algorithm>
#include <cstdint>
#include <mutex>
#include <vector>

#include "sim/board.hpp"

namespace ackboard {

struct Reach {
  // Bit i is step i of BoardHandler::steps.
  struct OfHandler {
    std::uint32_t begun = 0;
    std::uint32_t diverted = 0;  // a condition skipped its step, or a step found a duplicate
    void add(const OfHandler& more) { *this = {begun | more.begun, diverted | more.diverted}; }
    friend bool operator==(const OfHandler&, const OfHandler&) = default;
  };
  struct OfScheduler {
    bool had_candidate = false;  // a job met the scheduler's conditions
    bool has_selected = false;   // a scan selected a job
    void add(const OfScheduler& more) {
      *this = {had_candidate || more.had_candidate, has_selected || more.has_selected};
    }
    friend bool operator==(const OfScheduler&, const OfScheduler&) = default;
  };

  // Nothing is reached yet.
  static Reach of(const Board& board) {
    return {std::vector<OfHandler>(board.handlers.size()), std::vector<OfScheduler>(board.parts.size())};
  }

  std::vector<OfHandler> handlers{};
  std::vector<OfScheduler> parts{};
  std::uint64_t outcomes = 0;    // bit i: a job ended in Board::outcomes[i]
  bool has_cut_off_job = false;  // `until` ended a run before a job had come to an outcome
  bool hit_work_limit = false;   // the search abandoned a run on its way to a compensation or a scan

  void add(const Reach& more) {
    handlers.resize(std::max(handlers.size(), more.handlers.size()));
    for (std::size_t at = 0; at < more.handlers.size(); ++at) handlers[at].add(more.handlers[at]);
    parts.resize(std::max(parts.size(), more.parts.size()));
    for (std::size_t at = 0; at < more.parts.size(); ++at) parts[at].add(more.parts[at]);
    outcomes |= more.outcomes;
    has_cut_off_job = has_cut_off_job || more.has_cut_off_job;
    hit_work_limit = hit_work_limit || more.hit_work_limit;
  }
  friend bool operator==(const Reach&, const Reach&) = default;
};

// Collects what the threads and stages of one search have reached.
class ReachLog {
 public:
  ReachLog() = default;
  // add() then allocates nothing for runs of that board.
  explicit ReachLog(const Board& board) : sum_(Reach::of(board)) {}

  void add(const Reach& more) {
    const std::scoped_lock lock(mutex_);
    sum_.add(more);
  }
  void note_work_limit() { add({.hit_work_limit = true}); }
  // Precondition: no thread is adding.
  [[nodiscard]] const Reach& sum() const { return sum_; }

 private:
  std::mutex mutex_;
  Reach sum_;
};

}  // namespace ackboard
