// What a scheduled job has left undone. Nothing acknowledges its work, so only the effects show that.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// The lines of a story that show a scheduler inside the consumer, a tick of its second instance, and a missed
// one.
inline constexpr const char *kOwnTimerLine =
                                "Your consumer keeps running, and its own timer starts each run.",
                            *kSecondInstanceLine = "A second instance of your consumer has the same timer.",
                            *kMissedTickLine = "Ackboard stops your consumer, so that it misses one tick.";
// Ends the request of a SQLite commit that counts for the due payment, but has changed only other ones.
inline constexpr const char* kOfEarlierPayment = ", in the rows of an earlier payment";

// Whether the first payment becomes due in a period in which the job does not run.
inline bool misses_a_run(const Run& run) { return run.starts_with(FaultAction::missed_run); }
// Whether the job runs in further periods after it has finished the first payment.
inline bool has_more_runs(const Run& run) { return run.starts_with(FaultAction::more_runs); }

// Whether a request or mail that names no payment is for a row from before the trial, which a skipped period
// has made due.
bool is_for_old_row(const History& history, const Run& run);
// Whether a row, a request or a mail names the payment.
bool has_own_effect(const History& history, const Job& job);
// Whether the payment has no such effect, although the trial's first one has.
bool is_passed_over(const History& history, const Job& job);
// Names the shared tables and keys that only this run has left changed, because one may be the lock.
std::string lockout_text(const History& history, const Run& run);
// The number of missing effects. `counts_any_row` adds differences that are no failure: a claim that looks
// like bookkeeping can still expire, and cause a duplicate.
std::size_t unfinished_work(const History& history, const Run& run, bool counts_any_row);

}  // namespace ackboard::trial
