#include "try/core/judge/progress.hpp"

#include <algorithm>

#include "try/core/compare/account.hpp"
#include "try/core/compare/expiring_keys.hpp"
#include "try/core/compare/sequence.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/leases.hpp"
#include "try/core/judge/lost_clock.hpp"
#include "try/core/judge/recovery.hpp"
#include "try/core/judge/sibling_state.hpp"

namespace ackboard::trial {
namespace {

// Waiting can bring an effect that is missing, but cannot take back one that is wrong.
bool is_irreversible(const RunFinding& finding) {
  return finding.outcome == Outcome::twice || finding.harms.contains(Harm::wrong_charge) ||
         finding.harms.contains(Harm::unpaid_effect) || finding.harms.contains(Harm::reversed_charge);
}

std::string wait_text(const Run& run) {
  if (run.horizon > Millis(0)) return "Ackboard waited " + recovery_text(run.horizon) + " (--horizon)";
  return "Ackboard waited " + std::to_string(std::chrono::ceil<std::chrono::seconds>(run.waited).count()) +
         " s";
}

bool has_written(const Job& job) {
  return job.seen.contains(MomentKind::committed) || job.seen.contains(MomentKind::written) ||
         job.seen.contains(MomentKind::called);
}

// Whether the consumer may be right to put the job off: a fault interrupted it after it could take a lease.
bool may_await_lease(const History& history, const Run& run, const Job& job) {
  if (leaves_expiring_state(history, run) == false) return false;
  if (job.is_wanted_later) return true;
  if (run.hits == 0 || run.reused_key || job.attempts < 2 || job.seen.contains(MomentKind::acknowledged))
    return false;
  // A lease keeps back only the payments that were in flight.
  if (job.role == JobRole::fresh || (!run.has_batch() && job.number != run.faults[run.hits - 1].moment.job))
    return false;
  return has_written(job) || (!has_written(history.fault_free().jobs.back()) && run.makes(Move::kill));
}

bool awaits_leases(const History& history, const Run& run, const SourceKind& source) {
  const auto waits = [&](const Job& job) { return !job.is_settled && may_await_lease(history, run, job); };
  const auto is_excused = [&](const Job& job) {
    if (!run.has_sent(job)) return true;
    // A queue keeps later messages behind it.
    return job.is_settled || waits(job) || source_has(source, SourceProperty::pulls_work);
  };
  return std::ranges::any_of(run.jobs, waits) && std::ranges::all_of(run.jobs, is_excused);
}

// A consumer that sheds load, or is still at work, may finish a burst later. One that is silent will not.
bool may_be_overloaded(const Run& run) {
  const auto is_rejected = [](const Job& job) { return !job.is_settled && job.first_rejected_at; };
  return !run.is_serial() && (run.is_busy || run.exits > 0 || std::ranges::any_of(run.jobs, is_rejected));
}

const Job* job_in_retry(const Run& run) {
  const auto job = std::ranges::find_if(run.jobs, [&](const Job& each) {
    return run.owes(each) && (!each.put_aside.empty() || (each.is_retry && !each.is_settled));
  });
  return job == run.jobs.end() ? nullptr : &*job;
}

// Adds to a wrong end state what became of the consumer, or of the lost message.
RunFinding check_effects(const Run& run, const Traits& traits, RunFinding effects) {
  const Job* const job = job_in_retry(run);
  if (is_break(effects.outcome) && run.is_stuck) {
    effects.found += " (your consumer did not recover: " + run.trouble + ")";
    effects.harms.insert(Harm::no_recovery);
  } else if (effects.outcome == Outcome::lost && !run.awaits_retry && job != nullptr &&
             !job->put_aside.empty()) {
    const std::string& place = job->put_aside.back();
    if (place != kRejected) effects.found += " (its message went to " + place + " and was not redelivered)";
    if (place == kRejected && traits.has_dead_letters)
      effects.found += " (its message was dead-lettered and not redelivered)";
  }
  return effects;
}

RunFinding check_settlement(const Run& run, const SourceKind& source) {
  const Job* const job = run.unsettled();
  if (!run.is_stuck || job == nullptr || !run.owes(*job)) return {};
  return {Outcome::lost,
          job->name() + " done, but never " + std::string(source.accepted) + " (" + run.trouble + ")",
          {Harm::never_accepted},
          {job->number}};
}

std::optional<Excuse> pending_work(const Run& run) {
  if (run.end == RunEnd::start_deadline) return Excuse{Doubt::slow_start, run.trouble};
  const Job* const job = job_in_retry(run);
  if (job == nullptr || !run.awaits_retry) return std::nullopt;
  return Excuse{Doubt::still_waits, job->name() + " still waits for its retry; " + wait_text(run)};
}

RunFinding check_ending(const Run& run) {
  if (!run.is_stuck) return doubted({}, pending_work(run));
  return doubted({},
                 pending_work(run).value_or(Excuse{Doubt::still_waits, run.trouble + "; " + wait_text(run)}));
}

// A long pause before the next attempt looks like a hang, and keeps the fresh payment waiting too.
bool waits_behind_decline(const Run& run, const RunFinding& loss) {
  const auto is_settled = [&](std::uint32_t number) { return run.jobs.at(number - 1).is_settled; };
  return run.is_stuck && run.unsettled() != nullptr && run.unsettled()->role == JobRole::declined &&
         std::ranges::none_of(loss.jobs, is_settled);
}

// Returns an empty string unless a relay may be right to delay each of the lost payments.
std::string delay_of_loss(const Run& run, const RunFinding& loss) {
  const auto is_delayed = [&](std::uint32_t number) { return !run.jobs.at(number - 1).delay.empty(); };
  const auto delayed = std::ranges::find_if(run.jobs, is_delayed, &Job::number);
  return run.is_stuck || run.reused_key || delayed == run.jobs.end() ||
                 !std::ranges::all_of(loss.jobs, is_delayed)
             ? ""
             : delayed->delay;
}

std::string gap_in_reference(const History& history, const Run& run, const TrialRow& row) {
  if (!run.account) return "";
  const FurtherFaults& event = history.traits.further;
  const bool is_rejected = event.may_reject_related && run.is_stuck && run.jobs.at(1).is_answered;
  const bool is_ignored =
      event.may_ignore_related && row.outcome != Outcome::holds && !is_irreversible(finding_in(row));
  return ((is_rejected || is_ignored) && !run.reused_key) || !accepts_account(history, run)
             ? "two payments of one customer (your consumer rejected them, or no counted effect showed them)"
             : "";
}

// Whether the job wrote less often than without faults, so that no expiry is needed to explain a missing row.
bool omits_write(const History& history, const Job& job) {
  constexpr std::array kWrites{MomentKind::committed, MomentKind::written, MomentKind::called};
  return std::ranges::any_of(kWrites, [&](MomentKind write) {
    return count_of(job.seen, write) < count_of(history.fault_free().jobs.back().seen, write);
  });
}

bool lacks_named_state(const History& history, const Run& run) {
  return std::ranges::any_of(history.baseline.effects, [&](const Effect& each) {
    return each.kind == Effect::Kind::state && !run.jobs.front().states.contains(each.name);
  });
}

bool lacks_row(const History& history, const Run& run, const std::set<Harm>& harms) {
  return harms.contains(Harm::missing_effect) || lacks_named_state(history, run);
}

bool may_work_later(const History& history, const Run& run) {
  return run.is_stuck || may_have_relay(history);
}

// Servers keep the real time, so work that the consumer schedules there waits for a day. A row may rightly
// contain the date.
std::string gap_on_next_day(const History& history, const Run& run, const TrialRow& row) {
  const bool may_come = may_work_later(history, run);
  if (run.reused_key || is_irreversible(finding_in(row))) return "";
  const bool has_wrong_state = row.harms.contains(Harm::wrong_state) && !row.differs_only_in_dates;
  const bool lacks_request = row.harms.contains(Harm::missing_charge) ||
                             row.harms.contains(Harm::missing_message) ||
                             row.harms.contains(Harm::missing_mail);
  const bool lacks_work = lacks_request || lacks_row(history, run, row.harms);
  if (!may_come && (lacks_work || has_wrong_state)) return "";
  if (!lacks_work && !run.is_stuck && !row.differs_only_in_dates) return "";
  if (!may_come) return "the end state on the next day (it differs in a date)";
  return "a redelivery on the next day (with the shifted clock, your consumer did not finish the payment)";
}

// A row that the consumer wrote before the crash may rightly have expired since.
bool may_have_expired(const History& history, const Run& run, const RunFinding& loss) {
  const bool allows_wrong_state = lacks_named_state(history, run);
  const bool lacks_only_rows = std::ranges::all_of(loss.harms, [&](Harm harm) {
    return harm == Harm::missing_effect || (harm == Harm::wrong_state && allows_wrong_state);
  });
  const bool only_hit_first = std::ranges::all_of(loss.jobs, [](std::uint32_t job) { return job == 1; });
  return run.is_next_day && lacks_row(history, run, loss.harms) && lacks_only_rows && only_hit_first &&
         !run.reused_key && !may_work_later(history, run) && !omits_write(history, run.jobs.front());
}

// No lease excuses a process that does not come as far as a delivery.
bool never_starts(const Run& run) {
  return (run.end == RunEnd::never_ready && std::ranges::none_of(run.jobs, &Job::is_wanted_later)) ||
         (run.end == RunEnd::exit_limit && run.is_serial() &&
          std::ranges::none_of(std::span(run.moments).subspan(run.moments_at_hit),
                               [](const Moment& each) { return each.kind == MomentKind::delivered; }));
}

std::optional<Excuse> excuse_of_clock(const History& history, const Run& run, const RunFinding& loss,
                                      const std::string& agent = "a timer of your consumer") {
  if (run.reused_key || !lacks_skipped_wait(history, run)) return std::nullopt;
  return Excuse{Doubt::put_off, loss.found + ", but " + agent + " may still finish the work"};
}

std::optional<Excuse> excuse_for(const History& history, const Run& run, const SourceKind& source,
                                 const RunFinding& loss) {
  if (!is_break(loss.outcome) || is_irreversible(loss)) return std::nullopt;
  if (std::optional<Excuse> pending = pending_work(run)) return pending;
  if (never_starts(run)) return std::nullopt;
  if (waits_behind_decline(run, loss)) return Excuse{Doubt::still_waits, run.trouble + "; " + wait_text(run)};
  const std::string waited = loss.found + "; " + wait_text(run);
  // A queue retries a message that came too early, and its predecessor is sent only afterwards.
  if (run.has_sequence() && !is_interrupted_sequence(run) && !run.starts_with(FaultAction::sequence_only) &&
      run.is_stuck && (source_has(source, SourceProperty::pulls_work) || run.horizon > Millis(0)))
    return Excuse{Doubt::still_waits, waited + ", and the message may be waiting for an earlier one"};
  const bool has_exited = source_has(source, SourceProperty::exits_after_work);
  if (run.horizon > Millis(0) || has_exited) {
    const std::string later = has_exited ? run.jobs.front().delay : work_due_later(history, run);
    return later.empty() ? excuse_of_clock(history, run, loss, "a later run")
                         : std::optional(Excuse{Doubt::put_off, waited + ", and " + later});
  }
  if (run.is_stuck && awaits_leases(history, run, source))
    return Excuse{
        Doubt::put_off,
        waited + ", so either a lease has not expired yet, or your consumer will never accept the retry"};
  if (run.is_stuck && may_be_overloaded(run))
    return Excuse{Doubt::still_waits, waited + ", and your consumer may only be slow"};
  if (const std::string delay = delay_of_loss(run, loss); !delay.empty())
    return Excuse{Doubt::put_off, waited + ", and " + delay};
  if (may_have_expired(history, run, loss))
    return Excuse{Doubt::may_have_expired, loss.found + ", which may be due to an expiry"};
  return excuse_of_clock(history, run, loss);
}

// A queue worker's step that names no payment may be a rare heartbeat, which fell into a payment by chance.
bool may_be_heartbeat(const TrialOptions& options, const Moment& moment) {
  if (moment.kind == MomentKind::writing && !options.setting("worker").empty()) return true;
  if (moment.kind == MomentKind::writing || moment.kind == MomentKind::written)
    return source_has(options, SourceProperty::hides_deliveries);
  return is_unnamed_step(moment.kind);
}

// The points of the fault-free run must come again. Others can depend on timing and on the size of a batch.
std::string gap_of_missed_point(const TrialOptions& options, const Run& run) {
  if (!run.is_serial())
    return "some faults among many payments at once (your consumer did not reach their points)";
  if (run.hits == 1 && run.faults.back().action == FaultAction::busy)
    return "a 409 for the retry after a crash (your consumer retries only after the run has ended)";
  if (run.has_batch())
    return "a fault at one message of a batch (your consumer sends no request for that message alone)";
  if (run.faults.size() > 1)
    return "some pairs of faults (your consumer did not reach the second point again)";
  if (run.makes(Move::send_rival))
    return "some races between two messages for one payment (your consumer did not reach their points)";
  if (run.has_sequence() && run.faults.front().moment.kind != MomentKind::connecting)
    return "some faults within the sequence (your consumer did not reach their points again)";
  if (run.faults.front().moment.kind == MomentKind::connecting)
    return "some refused database connections (your consumer's pool did not need them again)";
  if (is_unnamed_read(run.faults.front().moment.kind))
    return "some reads that name no payment (your consumer did not send them again)";
  if (run.hits == 0 && may_be_heartbeat(options, run.faults.front().moment)) return kUnnamedStepMissed;
  return "";
}

std::string reason_for_miss(const History& history, const Run& run, const SourceKind& source) {
  if (run.has_lost_replica) return "The second process exited, or never received the payment.";
  const Moment& wanted = run.faults.front().moment;
  if (!run.is_serial()) return "The payments of the burst finished before the fault was due.";
  const Job& job = run.jobs.at(wanted.job - 1);
  const auto last = std::find_if(run.moments.rbegin(), run.moments.rend(), [&](const Moment& each) {
    return each.job == job.number && party_at(each.kind) != Party::source;
  });
  const std::uint32_t usual = count_of(fault_free_job(history, job.number).seen, wanted.kind);
  return "Events at \"" + std::string(point_of(wanted.kind, source).name) + "\" for " + job.name() + ": " +
         std::to_string(count_of(job.seen, wanted.kind)) + " instead of " + std::to_string(usual) + ". " +
         (job.attempts == 0            ? "The payment was never delivered."
          : last == run.moments.rend() ? "Ackboard saw no request for the payment."
                                       : "Its last step: " + moment_sentence(*last, source));
}

// Whether a run that could not test its fault still prevents a pass.
bool outweighs_gap(const Run& run, const TrialRow& row) {
  if (row.differs_only_in_dates && row.harms.size() == 1) return false;
  if (run.is_next_day && (run.is_stuck || run.awaits_retry)) return false;  // doubt_unjudged_run() reports it
  if (run.starts_with(FaultAction::expired_later)) return false;  // assume_retry_window() asks about it
  if (run.starts_with(FaultAction::backlog)) return true;  // only the user can tell a digest from a loss
  return !row.harms.empty();
}

RunFinding check_missed_fault(RunFinding result) {
  const std::string miss = "your consumer did not reach this injection point again";
  if (!is_irreversible(result)) return doubted(result, Excuse{Doubt::not_hit, miss});
  result.found += " (although " + miss + ")";
  return result;
}

RunFinding check_blocking(const Run& run) {
  const auto job = std::ranges::find_if(
      run.jobs, [](const Job& each) { return each.can_succeed() && !each.is_withheld && !each.is_settled; });
  if (!run.is_blocked || run.target_role != JobRole::unreadable || job == run.jobs.end()) return {};
  return {Outcome::lost,
          job->name() + " is held up by the unreadable message",
          {Harm::never_accepted},
          {job->number}};
}

// Whether the run is only the reference of the one that --fault selects.
bool prepares_selected_fault(const TrialOptions& options, const Run& run) {
  return run.faults.size() == 1 && prepares(run.faults.front(), options.fault);
}

// In a burst, a charge that names no payment may have been counted for another one, and late work is not
// awaited.
bool may_be_miscounted(const History& history, const Run& run, const TrialRow& row) {
  if (history.traits.charges_name_jobs || row.outcome == Outcome::twice || run.is_stuck || run.awaits_retry)
    return false;
  const bool has_wrong_rows =
      row.harms.contains(Harm::missing_effect) || row.harms.contains(Harm::wrong_state);
  return !has_wrong_rows || may_work_later(history, run);
}

}  // namespace

RunFinding judge_progress(const History& history, const Run& run, const SourceKind& source,
                          const RunFinding& effects) {
  const auto weighed = [&](const RunFinding& each) {
    return doubted(each, excuse_for(history, run, source, each));
  };
  return worst_of({weighed(check_effects(run, history.traits, effects)),
                   weighed(check_settlement(run, source)), check_ending(run)});
}

void doubt_unjudged_run(const Run& run, TrialAnswer& answer) {
  if (!run.is_stuck && !run.awaits_retry) return;
  const auto is_silent = [](const Job& job) {
    return job.attempts > 0 && !job.is_settled && !job.is_answered && !job.first_rejected_at &&
           job.seeks == 0;
  };
  if (run.is_next_day) {
    answer.doubts["on the next day, your consumer did not finish a payment"] =
        wait_text(run) + (run.trouble.empty() ? "" : " (" + run.trouble + ")") +
        ". Check how your consumer handles a message that is a day old. If only the shifted clock stops it, "
        "add --skip \"next day\".";
  } else if (run.account && run.is_stuck && run.exits == 0 && std::ranges::any_of(run.jobs, is_silent)) {
    answer.doubts["with two payments of one customer, your consumer did not respond"] =
        wait_text(run) +
        ". Look for a lock that is not released. If such payments are invalid, add --skip related.";
  }
}

std::string gap_in(const TrialOptions& options, const History& history, const Run& run, const TrialRow& row) {
  if (run.end == RunEnd::start_deadline && !run.is_next_day) return "";
  if (run.has_other_types()) return gap_in_other_types(history, run, row);
  if (run.starts_with(FaultAction::backlog) && row.outcome == Outcome::lost && !run.is_stuck &&
      (row.lacks_only_messages || row.broken_jobs.empty()))
    return "two payments in one run (one mail or change for both is a loss, unless it is a digest)";
  if (const std::string keys = keys_beyond_known_retries(history, run);
      !keys.empty() && row.outcome == Outcome::twice)
    return "whether your sender still retries after " + keys + " has expired";
  if (run.is_reference()) return gap_in_reference(history, run, row);
  if (run.target_role == JobRole::declined && !run.has_hit() && !run.is_stuck)
    return "a declined charge (your consumer did not request the charge in time)";
  if (row.outcome != Outcome::holds) return run.is_next_day ? gap_on_next_day(history, run, row) : "";
  return run.has_hit() ? run.gap : gap_of_missed_point(options, run);
}

std::optional<TrialRow> reported_row(const TrialOptions& options, const History& history, const Run& run,
                                     TrialRow row) {
  if (run.target_role == JobRole::unrelated && options.fault.empty() && row.outcome == Outcome::holds)
    return std::nullopt;
  RunFinding result = finding_in(row);
  if (const std::string gap = gap_in(options, history, run, row); !gap.empty()) {
    const bool has_failed = !run.has_other_types() && outweighs_gap(run, row);
    if (!has_failed && (options.fault.empty() || options.fault == kCrowdName)) return std::nullopt;
    result =
        doubted(result, Excuse{Doubt::not_hit, (has_failed ? row.found + "; " : "") + "not tested: " + gap});
  } else if (run.end == RunEnd::start_deadline) {
    if (run.hits == 0) row.miss = Miss::point_not_reached;
  } else if (!run.has_hit() && !run.has_batch() && (run.hits == 0 || run.has_lost_replica)) {
    result = check_missed_fault(result);
    row.miss = run.has_lost_replica ? Miss::no_second_process : Miss::point_not_reached;
    row.evidence.push_back(reason_for_miss(history, run, source_of(options)));
  }
  if (options.fault == kCrowdName && is_break(result.outcome) && may_be_miscounted(history, run, row))
    result = doubted(
        result,
        Excuse{Doubt::not_hit,
               row.found + ", but a request that names no payment may have been counted for another one"});
  report_finding(worst_of({result, check_blocking(run)}), row);
  const bool is_omitted =
      options.fault.empty()
          ? !run.is_serial() && (row.outcome == Outcome::holds || may_be_miscounted(history, run, row))
          : prepares_selected_fault(options, run) && !is_break(row.outcome);
  if (is_omitted) return std::nullopt;
  return row;
}

}  // namespace ackboard::trial
