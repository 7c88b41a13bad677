// What a long operation needs from its caller. The operations themselves know no console, clock or signal.
#pragma once

#include <cstddef>
#include <cstdint>
#include <functional>

namespace ackboard {

struct AdviceLedger;

// A step is one run of a scenario, or the search of one variant.
struct WorkDone {
  std::uint64_t done = 0,
                all = 0;  // jobs of the current run, runs of a sweep, or fault schedules; all 0: unknown
  std::size_t step = 0;   // the number of finished steps
  const char* stage = nullptr;  // of a search; `done` and `all` start again with each
};

// Each function is optional, and any thread may call it.
struct Context {
  std::function<bool()> interrupt{};                  // whether the user has asked to stop
  std::function<bool(std::int64_t percent)> spent{};  // whether that share of the time budget is over
  std::function<void(const WorkDone&)> on_progress{};
  std::uint32_t threads = 1;
  AdviceLedger* advice = nullptr;  // that the failures of one command share; see fix_for_run()

  [[nodiscard]] bool is_interrupted() const { return interrupt && interrupt(); }
  [[nodiscard]] bool should_stop(std::int64_t percent = 100) const {
    return is_interrupted() || (spent && spent(percent));
  }
  void progress(const WorkDone& work) const {
    if (on_progress) on_progress(work);
  }
};

}  // namespace ackboard
