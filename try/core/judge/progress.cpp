#include "try/core/judge/progress.hpp"

#include <cmath>
#include <regex>

#include "try/core/compare/account.hpp"
#include "try/core/guess/change_sum.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/leases.hpp"

namespace ackboard::trial {
namespace {

void leave_open(TrialRow& row, Doubt doubt, std::string found) {
  row.outcome = Outcome::inconclusive;
  row.doubt = doubt;
  row.found = std::move(found);
}

std::string wait_text(const Run& run) {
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
    return job.is_settled || waits(job) || source.has_queue;  // a queue keeps later messages behind it
  };
  return std::ranges::any_of(run.jobs, waits) && std::ranges::all_of(run.jobs, is_excused);
}

// A consumer that sheds load, or is still at work, may finish a burst later. One that is silent will not.
bool may_be_overloaded(const Run& run) {
  const auto is_rejected = [](const Job& job) { return !job.is_settled && job.first_rejected_at; };
  return !run.is_serial() && (run.is_busy || run.exits > 0 || std::ranges::any_of(run.jobs, is_rejected));
}

void judge_stuck_run(const History& history, const Run& run, const SourceKind& source, TrialRow& row) {
  const Job* const unsettled = run.unsettled();
  // A long pause before the next attempt looks like a hang, and keeps the fresh payment waiting too.
  const auto is_settled = [&](std::uint32_t number) { return run.jobs.at(number - 1).is_settled; };
  if (unsettled != nullptr && unsettled->role == JobRole::declined && row.outcome == Outcome::lost &&
      !row.harms.contains(Harm::unpaid_effect) && std::ranges::none_of(row.broken_jobs, is_settled)) {
    row.outcome = Outcome::holds;
    row.harms.clear();
    row.broken_jobs.clear();
  }
  if (is_break(row.outcome)) {
    row.found += " (your consumer did not recover: " + run.trouble + ")";
    row.harms.insert(Harm::no_recovery);
  } else if (unsettled != nullptr && run.owes(*unsettled)) {
    row.outcome = Outcome::lost;
    row.broken_jobs.push_back(unsettled->number);
    row.harms.insert(Harm::never_accepted);
    row.found =
        unsettled->name() + " done, but never " + std::string(source.accepted) + " (" + run.trouble + ")";
  } else {
    return leave_open(row, Doubt::still_waits, run.trouble + "; " + wait_text(run));
  }
  if (row.outcome != Outcome::lost) return;
  if (awaits_leases(history, run, source)) {
    leave_open(row, Doubt::put_off,
               row.found + "; " + wait_text(run) +
                   ", so either a lease has not expired yet, or your consumer will never accept the retry");
  } else if (may_be_overloaded(run)) {
    leave_open(row, Doubt::still_waits,
               row.found + "; " + wait_text(run) + ", and your consumer may only be slow");
  }
}

void judge_retries(const Run& run, const Traits& traits, TrialRow& row) {
  const auto job = std::ranges::find_if(run.jobs, [&](const Job& each) {
    return run.owes(each) && (!each.put_aside.empty() || (each.is_retry && !each.is_settled));
  });
  if (job == run.jobs.end() || row.outcome == Outcome::twice) return;
  if (run.awaits_retry) {
    leave_open(row, Doubt::still_waits, job->name() + " still waits for its retry; " + wait_text(run));
  } else if (row.outcome == Outcome::lost && !run.is_stuck && !job->put_aside.empty()) {
    const std::string& place = job->put_aside.back();
    if (place != kRejected) row.found += " (its message went to " + place + " and was not redelivered)";
    if (place == kRejected && traits.has_dead_letters)
      row.found += " (its message was dead-lettered and not redelivered)";
  }
}

// Waiting can bring an effect that is missing, but cannot take back one that is wrong.
void judge_delayed_work(const Run& run, TrialRow& row) {
  const auto is_delayed = [&](std::uint32_t number) { return !run.jobs.at(number - 1).delay.empty(); };
  const auto is_final = [](Harm harm) {
    return harm == Harm::wrong_charge || harm == Harm::unpaid_effect || harm == Harm::reversed_charge;
  };
  const auto delayed = std::ranges::find_if(run.jobs, is_delayed, &Job::number);
  if (row.outcome != Outcome::lost || run.is_stuck || run.reused_key || delayed == run.jobs.end() ||
      !std::ranges::all_of(row.broken_jobs, is_delayed) || std::ranges::any_of(row.harms, is_final))
    return;
  leave_open(row, Doubt::put_off, row.found + "; " + wait_text(run) + ", and " + delayed->delay);
}

std::string gap_in_reference(const TrialOptions& options, const History& history, const Run& run,
                             const TrialRow& row) {
  if (!run.account)
    return row.outcome == Outcome::inconclusive && row.doubt == Doubt::other_call
               ? "races with an older event (it has provider requests of its own when it comes first)"
               : "";
  // A checkout also names a user of yours, and two users may be unable to share a customer.
  const bool may_be_invalid =
      run.is_stuck && !run.reused_key && run.jobs.at(1).is_answered &&
      (options.setting("event") + options.setting("payload")).find("checkout") != std::string::npos;
  return may_be_invalid || !accepts_account(history, run)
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

bool lacks_row(const History& history, const Run& run, const TrialRow& row) {
  const auto is_absent = [&](const Effect& each) {
    return each.kind == Effect::Kind::state && !run.jobs.front().states.contains(each.name);
  };
  return row.harms.contains(Harm::missing_effect) || std::ranges::any_of(history.baseline.effects, is_absent);
}

bool may_work_later(const History& history, const Run& run) {
  return run.is_stuck || history.traits.has_relay || history.traits.looks_up_work || works_after_ack(history);
}

// Long numbers are dates only if all are days of the calendar, or if two are Unix times that lie whole hours
// apart.
bool differs_in_date(const std::string& text, std::int64_t now_s) {
  constexpr double kHour = 3'600;
  if (std::regex_search(text, std::regex(R"(\d{4}[-/]\d\d|\d\d?[-/.]\d{4})"))) return true;
  const std::string year = R"(20\d\d)", month = "(0[1-9]|1[0-2])", day = R"((0[1-9]|[12]\d|3[01]))";
  const std::regex date("^(" + year + month + day + "|" + day + month + year + "|" + month + day + year +
                        ")");
  const std::regex long_number(R"(\d{8,20})");
  const std::vector<std::string> numbers(std::sregex_token_iterator(text.begin(), text.end(), long_number),
                                         {});
  const auto is_date = [&](const std::string& number) { return std::regex_search(number, date); };
  const auto are_hours_apart = [now_s](const std::string& one, const std::string& other) {
    const std::optional<double> first = time_in(one, now_s), second = time_in(other, now_s);
    return first && second && first != second && std::fmod(*first - *second, kHour) == 0;
  };
  return (!numbers.empty() && std::ranges::all_of(numbers, is_date)) ||
         std::ranges::adjacent_find(numbers, are_hours_apart) != numbers.end();
}

// Servers keep the real time, so work that the consumer schedules there waits for a day. A row may rightly
// contain the date.
std::string gap_on_next_day(const History& history, const Run& run, const TrialRow& row) {
  const bool may_come = may_work_later(history, run);
  if (run.reused_key || row.outcome == Outcome::twice || row.harms.contains(Harm::wrong_charge) ||
      row.harms.contains(Harm::reversed_charge))
    return "";
  const bool has_wrong_state =
      row.harms.contains(Harm::wrong_state) && !differs_in_date(row.found, run.stores.unix_time_s);
  const bool lacks_request = row.harms.contains(Harm::missing_charge) ||
                             row.harms.contains(Harm::missing_message) ||
                             row.harms.contains(Harm::missing_mail);
  if (!may_come && (lacks_request || has_wrong_state || lacks_row(history, run, row))) return "";
  if (row.outcome == Outcome::inconclusive && row.doubt == Doubt::other_call) return "";
  if (!may_come) return "the end state on the next day (it differs in a date)";
  return "a redelivery on the next day (with the shifted clock, your consumer did not finish the payment)";
}

// A row that the consumer wrote before the crash may rightly have expired since.
void doubt_expired_row(const History& history, const Run& run, TrialRow& row) {
  const bool lacks_only_rows = std::ranges::all_of(
      row.harms, [](Harm harm) { return harm == Harm::missing_effect || harm == Harm::wrong_state; });
  const bool only_hit_first =
      std::ranges::all_of(row.broken_jobs, [](std::uint32_t job) { return job == 1; });
  if (row.outcome == Outcome::lost && lacks_row(history, run, row) && lacks_only_rows && only_hit_first &&
      !run.reused_key && !may_work_later(history, run) && !omits_write(history, run.jobs.front()))
    leave_open(row, Doubt::may_have_expired, row.found + ", which may be due to an expiry");
}

// A queue worker's step that names no payment may be a rare heartbeat, which fell into a payment by chance.
bool may_be_heartbeat(const TrialOptions& options, const Moment& moment) {
  constexpr std::array kUnnamed{MomentKind::unnamed_query, MomentKind::unnamed_calling,
                                MomentKind::unnamed_called, MomentKind::writing, MomentKind::written};
  return !options.setting("enqueue").empty() && std::ranges::count(kUnnamed, moment.kind) > 0;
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
  if (run.hits == 0 && may_be_heartbeat(options, run.faults.front().moment))
    return "some steps that name no payment (your worker did not take them again)";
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

}  // namespace

void judge_progress(const History& history, const Run& run, const SourceKind& source, TrialRow& row) {
  if (run.is_stuck) judge_stuck_run(history, run, source, row);
  judge_retries(run, history.traits, row);
  judge_delayed_work(run, row);
  if (run.is_next_day) doubt_expired_row(history, run, row);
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

const Job* blocked_job(const Run& run) {
  const auto job = std::ranges::find_if(
      run.jobs, [](const Job& each) { return each.can_succeed() && !each.is_withheld && !each.is_settled; });
  return run.is_blocked && run.target_role == JobRole::unreadable && job != run.jobs.end() ? &*job : nullptr;
}

std::string gap_in(const TrialOptions& options, const History& history, const Run& run, const TrialRow& row) {
  if (run.is_reference()) return gap_in_reference(options, history, run, row);
  if (run.target_role == JobRole::declined && !run.has_hit() && !run.is_stuck)
    return "a declined charge (your consumer did not request the charge in time)";
  if (row.outcome != Outcome::holds) return run.is_next_day ? gap_on_next_day(history, run, row) : "";
  return run.has_hit() ? run.gap : gap_of_missed_point(options, run);
}

std::optional<TrialRow> reported_row(const TrialOptions& options, const History& history, const Run& run,
                                     TrialRow row) {
  if (const std::string gap = gap_in(options, history, run, row); !gap.empty()) {
    if (options.fault.empty()) return std::nullopt;
    leave_open(row, Doubt::not_hit, "not tested: " + gap);
  } else if (!run.has_hit() && !run.has_batch() && (run.hits == 0 || run.has_lost_replica)) {
    leave_open(row, Doubt::not_hit, "your consumer did not reach this injection point again");
    row.evidence.push_back(reason_for_miss(history, run, source_of(options)));
  }
  const Job* const blocked = blocked_job(run);
  if (blocked != nullptr && !is_break(row.outcome) && !options.setting("strict").empty()) {
    row.outcome = Outcome::lost;
    row.harms = {Harm::never_accepted};
    row.broken_jobs = {blocked->number};
    row.found = blocked->name() + " is held up by the unreadable message";
  }
  if (!options.fault.empty()) {
    const std::string start = row.name.substr(0, row.name.find(" the "));
    return run.is_reference() && !options.fault.starts_with(start) ? std::nullopt : std::optional(row);
  }
  // In a burst, a charge that names no payment may have been counted for another one.
  const bool is_miscounted = row.outcome != Outcome::twice && !run.is_stuck && !run.awaits_retry &&
                             !history.traits.charges_name_jobs;
  if (!run.is_serial() && (row.outcome == Outcome::holds || is_miscounted)) return std::nullopt;
  return row;
}

}  // namespace ackboard::trial
