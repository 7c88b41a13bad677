// Sends the workload of one run through a source, wave by wave.
#pragma once

#include "try/drive/late_rows.hpp"
#include "try/drive/late_work.hpp"

namespace ackboard::trial {

class Driver : private SourceContext {
 public:
  Driver(const SourceContext& context, Source& source, LateWork& late_work, LateRows& late_rows)
      : SourceContext(context), source_(source), late_work_(late_work), late_rows_(late_rows) {}

  // After RunEnd::incomplete, call LateWork::record_missed() when the processes have ended.
  Task<RunEnd> execute(Run& run);
  // Accepts the charges that were declined, and lets a relay make them, so that none is left for the next
  // trial. This changes the history, so the trial must have been judged.
  Task<> finish_declined();

 private:
  Task<RunEnd> send_waves(Run& run);
  Task<> idle(Run& run);
  void begin_wave(Run& run, std::size_t index);
  Task<> send(Run& run, const Wave& wave);
  Task<> stop_when_blocked(Run& run, std::shared_ptr<bool> is_sending);
  Task<> record_wait(Run& run);

  Source& source_;
  LateWork& late_work_;
  LateRows& late_rows_;
};

}  // namespace ackboard::trial
