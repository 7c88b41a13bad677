// Connects the parts of a trial, and executes what the planner asks for, one run at a time.
#pragma once

#include "try/core/code_place.hpp"
#include "try/live/waiter.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

// Facts that change how a trial runs. A trial that discovers one of them begins again.
struct Foreknowledge {
  std::string privileged_program;  // a program such as sudo cannot work while SQLite is watched
  std::set<std::string> privileged_commands;
  bool has_late_rows = false;
  bool has_timer_work = false;  // a payment has an effect after --watch has ended
  bool may_have_slow_relay = true;
  LeftWorkWait left_work_wait = LeftWorkWait::slow_sweeper;
  bool may_lack_tables = true;
  bool may_have_old_work = true;
  bool may_have_own_timer = true;
  std::optional<OwnTimer> own_timer;
  bool rejects_usual_alone = false;
  bool separates_api_objects = false;
  // A scheduled job may keep working on the payments of earlier attempts. Learning them does not restart the
  // trial.
  std::set<JobId> earlier_payments;

  friend bool operator==(const Foreknowledge&, const Foreknowledge&) = default;
};

struct Attempt {
  TrialAnswer answer;
  Foreknowledge known;
  bool has_learned = false;
  std::string need_for_real_time{};        // why the trial must begin again with new servers and in real time
  std::optional<TrialOptions> last_run{};  // after a denial, these options repeat only the run that had it
};

Attempt run_attempt(const TrialOptions& options, const Foreknowledge& known, History* record);

// Runs the trial only to learn where the consumer connects to that port.
std::optional<CodeLine> line_of_connection(const TrialOptions& options, const Foreknowledge& known,
                                           std::uint16_t port);

}  // namespace ackboard::trial
