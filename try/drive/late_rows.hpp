// Finds and awaits the rows that a timer or a relay changes after the acknowledgment, where no event ties the
// change to its payment: a shared row such as the stock, or any row in SQLite.
#pragma once

#include "try/core/guess/change_sum.hpp"
#include "try/live/source.hpp"

namespace ackboard::trial {

struct LateColumn {
  StorePlace place;
  std::string name;  // empty for the number of rows
  bool is_shared = false;

  friend auto operator<=>(const LateColumn&, const LateColumn&) = default;
};

using LateColumns = std::set<LateColumn>;

class LateRows : private SourceContext {
 public:
  // In a paced trial, each payment gets the time for its late work before the next one is sent. The late
  // commits then count for that payment, and become injection points.
  LateRows(const SourceContext& context, bool is_paced) : SourceContext(context), is_paced_(is_paced) {}

  // Call these before a run, after each of its waves, and at the end of the first run.
  void pace(Run& run) const;
  Task<> until_due(Run& run);
  Task<> watch(Run& run);
  // Waits for the late work of a message of --sequence, which the usual message may not have.
  Task<> follow_listed_message(Run& run, Form form);
  // Whether a verdict depends on late rows. Call this after the fault-free runs.
  [[nodiscard]] bool needs_pacing() const;

 private:
  Task<> outlast_timers(Run& run);
  Task<> look_at_own_rows(Run& run);
  Task<> learn_shared_rows(Run& run, const ChangeSum& before, bool began_earlier);
  [[nodiscard]] Millis watch_time() const {
    return std::max(options.has_timer_work ? Timeouts::kSlowRelay : options.watch, options.wait);
  }

  bool is_paced_;
  bool undoes_change_ = false;  // a timer reverts a change, so no fault-free end state shows it
  LateColumns changed_;
  LateColumns periodic_;  // these are ignored only if the fault-free runs show that they change unevenly
  Millis longest_delay_{0}, longest_listed_delay_{0};
  std::set<Form> watched_forms_;
};

}  // namespace ackboard::trial
