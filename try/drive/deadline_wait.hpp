// Where time is skipped, keeps a finished run going until the work that its fault left behind has been due.
#pragma once

#include "try/core/judge/deadlines.hpp"
#include "try/live/source.hpp"

namespace ackboard::trial {

class DeadlineWait : private SourceContext {
 public:
  DeadlineWait(const SourceContext& context, Source& source, Run& run)
      : SourceContext(context), source_(source), run_(run) {}

  Task<> outlast();

 private:
  // Returns the work that needs the longest wait. Its `due_in` is the end of that wait, from the start.
  LeftWork latest_work();
  Millis time_for_sweeper(const LeftWork& work);
  // Returns false if the run has ended, or if the consumer has kept the clock from skipping.
  Task<bool> skip_to(const LeftWork& work);
  Task<> wait_in_real_time(const LeftWork& latest);
  void leave_untested(const LeftWork& work, const std::string& reason);

  Source& source_;
  Run& run_;
  const bool exits_after_work_ = source_has(options, SourceProperty::exits_after_work);
  Patience wait_ = waiter.patience(run_, TimeSink::timer);
  const std::size_t moments_at_end_ = run_.moments.size();
};

}  // namespace ackboard::trial
