// What some runs of a board have reached. It only grows, so the order of the runs makes no difference. It is
// no part of a run's state. verdict/search/coverage.hpp turns it into words.
#pragma once

#include <algorithm>
#include <cstdint>
#include <mutex>
#include <vector>

namespace ackboard {

struct Reach {
  // In `begun` and `diverted`, bit i is step i of Part::steps.
  struct OfPart {
    std::uint32_t begun = 0;
    std::uint32_t diverted = 0;  // a condition skipped its step, or a step found a duplicate
    bool had_candidate = false;  // a job met the scheduler's conditions
    bool has_selected = false;   // a scan selected a job

    void add(const OfPart& more) {
      *this = {begun | more.begun, diverted | more.diverted, had_candidate || more.had_candidate,
               has_selected || more.has_selected};
    }
    friend bool operator==(const OfPart&, const OfPart&) = default;
  };

  std::vector<OfPart> parts;
  std::uint64_t outcomes = 0;    // bit i: a job ended in Board::outcomes[i]
  bool has_cut_off_job = false;  // `until` ended a run before a job had come to an outcome
  bool hit_work_limit = false;   // the search abandoned a run on its way to a compensation or a scan

  void add(const Reach& more) {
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
  // add() allocates nothing for a board with that many parts.
  explicit ReachLog(std::size_t parts) { sum_.parts.resize(parts); }

  void add(const Reach& more) {
    const std::scoped_lock lock(mutex_);
    sum_.add(more);
  }
  void note_work_limit() { add({.parts = {}, .hit_work_limit = true}); }
  // Precondition: no thread is adding.
  [[nodiscard]] const Reach& sum() const { return sum_; }

 private:
  std::mutex mutex_;
  Reach sum_;
};

}  // namespace ackboard
