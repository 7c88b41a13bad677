#include "try/core/judge/refusals.hpp"

#include <algorithm>

#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "try/core/compare/effects.hpp"
#include "try/core/compare/undone_changes.hpp"
#include "try/core/guess/evidence.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/guess/refusal_records.hpp"
#include "try/core/judge/acceptance.hpp"

namespace ackboard::trial {
namespace {

// A request is undone by one refund or cancellation of the same amount, or of all.
std::string send_of_refused(const History& history, const Job& job) {
  const std::vector<std::string>& usual = history.baseline.operations;
  std::vector<std::pair<std::string, Values>> reversals;
  const auto is_reversal = [&](const std::string& operation) {
    return reverses_charge(operation) && std::ranges::count(usual, operation) == 0;
  };
  for (const auto& [operation, executions] : job.charges) {
    if (!is_reversal(operation)) continue;
    for (const Values& terms : executions) reversals.emplace_back(operation, terms);
  }
  for (const auto& [operation, executions] : job.charges) {
    const bool is_effect = std::ranges::count(usual, operation) > 0 || is_payment_operation(operation);
    if (!is_effect || is_reversal(operation) || is_preparation(operation, usual)) continue;
    for (const Values& terms : executions) {
      const auto reversal = std::ranges::find_if(reversals, [&](const auto& each) {
        return !each.second.contains("amount") || std::ranges::count(terms, *each.second.find("amount")) > 0;
      });
      if (reversal == reversals.end()) return charge_verb(history, operation);
      reversals.erase(reversal);
    }
  }
  // A cancellation that is left over moves no money, but a refund does.
  for (const auto& [operation, terms] : reversals) {
    if (operation.find("cancel") == operation.npos && operation.find("void") == operation.npos)
      return "refunded";
  }
  for (const std::string& destination : history.baseline.destinations) {
    if (count_of(job.messages, destination) > 0) return "published to " + destination;
  }
  for (const AcceptedMail& mail : history.fault_free().jobs.back().accepted_mails) {
    if (std::ranges::count(job.accepted_mails, mail.form, &AcceptedMail::form) > 0) return "mailed";
  }
  return "";
}

bool is_record_of_refusal(const History& history, const StorePlace& place, const PlaceSum& changes,
                          bool is_shared) {
  if (!history.has_contract || !history.baseline.standard)
    return only_records_refusal(history, place, changes, is_shared);
  const Standard& standard = *history.baseline.standard;
  if (is_accepted(history, {Allowance::declined, place})) return true;
  // The contract has left out a place only if the fault-free run changes it.
  return !(is_shared ? standard.shared : standard.own).contains(place) &&
         std::ranges::count(history.fault_free().stores.rows, place, &RowChange::place) > 0;
}

bool is_fully_undone(const History& history, const Job& job, const StorePlace& place,
                     const PlaceSum& changes) {
  return undone_change(history, job, place) && std::ranges::all_of(changes.columns, [&](const auto& each) {
           return !each.second.is_number() || is_same_number(each.second.net(), 0) ||
                  !may_be_booked_amount(place, each.first);
         });
}

// A place with a new row that an earlier delivery may have left, so that the last one was refused as a
// duplicate. A reversal shows that the consumer gave the payment up on purpose.
std::string place_that_blocks_retry(const History& history, const Job& job, const ChangeSum& own,
                                    const ChangeSum& usual) {
  const auto is_undone = [&](const auto& each) {
    return undone_change(history, job, each.first).has_value();
  };
  if ((job.attempts <= 1 && job.seen_of_copy.empty()) || std::ranges::any_of(own, is_undone)) return "";
  for (const auto& [place, changes] : own) {
    const PlaceSum& success = sum_at(usual, place);
    if (changes.added > 0 && success.added > 0 && !says_payment_failed(place, changes, success))
      return place.name;
  }
  return "";
}

// Whether an update has left only times, and numbers that are as before or count attempts.
bool has_no_net_change(const History& history, const StorePlace& place, const PlaceSum& changes,
                       const PlaceSum& usual) {
  return changes.added == 0 && changes.removed == 0 &&
         std::ranges::all_of(changes.columns, [&](const auto& each) {
           const auto& [name, sum] = each;
           if (!history.has_contract &&
               (may_count_attempts(place, name) || may_describe_refusal(place, name, usual)))
             return true;
           return sum.is_number() ? is_same_number(sum.net(), 0)
                                  : sum.has_time && sum.days == 0 && sum.filled == 0;
         });
}

// Whether shared rows have changed by more than the other payments explain.
bool exceeds_other_payments(const History& history, const StorePlace& place, const PlaceSum& changes,
                            const PlaceSum& step, double others) {
  if (others == 0 || (step.columns.empty() && step.added == 0 && step.removed == 0))
    return !has_no_net_change(history, place, changes, step);
  if (step.removed > 0 && changes.removed / step.removed > others + 0.5) return true;
  if (step.added > 0) return changes.added / step.added > others + 0.5;
  return std::ranges::any_of(step.columns, [&](const auto& each) {
    const auto& [name, usual] = each;
    if (!history.has_contract && may_count_attempts(place, name)) return false;
    if (std::abs(usual.days) >= 1) return changes.column(name).days / usual.days > others + 0.5;
    return usual.is_number() && usual.net() != 0 && changes.column(name).net() / usual.net() > others &&
           !is_same_number(changes.column(name).net(), usual.net() * others);
  });
}

std::string change_of_refused(const History& history, const Job& job) {
  const Run &run = history.runs[job.run], &first = history.fault_free();
  const ChangeSum usual = sum_of_changes(first, {first.jobs.back().id});
  const ChangeSum own = sum_of_changes(run, {job.id});
  for (const auto& [place, changes] : own) {
    if (!is_record_of_refusal(history, place, changes, false) &&
        !is_fully_undone(history, job, place, changes) &&
        !has_no_net_change(history, place, changes, sum_at(usual, place)))
      return "written to " + place.name;
  }
  if (const std::string place = place_that_blocks_retry(history, job, own, usual); !place.empty())
    return "written to " + place;
  const auto others = [&](bool of_account) {
    return static_cast<double>(std::ranges::count_if(run.jobs, [&](const Job& each) {
      return &each != &job && run.owes(each) && (!of_account || each.account == job.account);
    }));
  };
  const ChangeSum shared = sum_of_changes(first, {0});
  for (const auto& [place, changes] : sum_of_changes(run, {0})) {
    PlaceSum step;
    step.add(sum_at(shared, place), 1.0 / static_cast<double>(first.jobs.size()));
    if (!is_record_of_refusal(history, place, changes, true) &&
        exceeds_other_payments(history, place, changes, step, others(false)))
      return "written to " + place.name;
  }
  for (const auto& [place, changes] : job.account == 0 ? ChangeSum() : sum_of_changes(run, {job.account})) {
    if (!is_record_of_refusal(history, place, changes, false) &&
        exceeds_other_payments(history, place, changes, sum_at(usual, place), others(true)))
      return "written to " + place.name;
  }
  return "";
}

// A workload alone is no reason to refuse a payment. In a burst, chance decides which payments meet.
bool has_reason_to_refuse(const Run& run, const Job& job) {
  if (!run.is_serial())
    return std::ranges::any_of(run.jobs,
                               [](const Job& each) { return each.is_settled && each.refused_with == 0; });
  return std::ranges::any_of(
      std::span(run.faults).first(std::min(run.hits, run.faults.size())), [&](const TrialFault& each) {
        const FaultKind& kind = kind_of(each.action);
        return kind.has_moves() && (each.moment.job == job.number ||
                                    (kind.fails_two_of_batch() && each.moment.job + 1 == job.number));
      });
}

bool needs_retry_after_4xx(const Run& run, const Job& job) {
  constexpr std::array kEffects{MomentKind::charged, MomentKind::committed, MomentKind::written,
                                MomentKind::called,  MomentKind::mailed,    MomentKind::published};
  return job.retried.status != 0 && run.owes(job) &&
         std::ranges::any_of(std::span(run.moments).subspan(job.retried.moments_before),
                             [&](const Moment& each) {
                               return each.job == job.number && std::ranges::count(kEffects, each.kind) > 0 &&
                                      sight_at(run, each).durability != Durability::read;
                             });
}

}  // namespace

std::string effect_of_refused(const History& history, const Job& job) {
  if (std::string sent = send_of_refused(history, job); !sent.empty()) return sent;
  const Run& run = history.runs[job.run];
  for (const Effect& effect : history.baseline.effects) {
    if (effect.kind != Effect::Kind::mail && has_named_effect(history, effect, run, job))
      return effect.kind == Effect::Kind::rows || effect.kind == Effect::Kind::line
                 ? "counted by --effects"
                 : "counted as " + effect.name;
  }
  return change_of_refused(history, job);
}

bool may_stay_refused(const TrialOptions& options, const Run& run, const Job& job) {
  return job.refused_with != 0 && job.role == JobRole::usual && !run.is_fresh(job) && !run.has_sequence() &&
         has_reason_to_refuse(run, job) && !options.setting("may-refuse").empty();
}

void add_refusal_clues(const TrialOptions& options, const History& history, const Run& run, TrialRow& row) {
  const auto job = std::ranges::find_if(run.jobs, [&](const Job& each) {
    return each.refused_with != 0 && each.role != JobRole::declined &&
           (row.broken_jobs.empty() || std::ranges::count(row.broken_jobs, each.number) > 0);
  });
  if (job == run.jobs.end() || !is_break(row.outcome)) return;
  row.clues[Clue::final_status] = std::to_string(job->refused_with);
  if (std::string left = effect_of_refused(history, *job); !left.empty())
    row.clues[Clue::effect_of_refused] = std::move(left);
  if (!options.setting("may-refuse").empty()) row.clues[Clue::may_refuse];
}

void note_refusals(const History& history, TrialAnswer& answer) {
  std::set<std::string> statuses;
  std::string first;
  std::size_t refusals = 0;
  for (const Run& run : finished_runs(history)) {
    if (std::ranges::count(run.jobs, JobRole::refused, &Job::role) > 0) ++refusals;
    for (const Job& job : run.jobs) {
      if (!needs_retry_after_4xx(run, job)) continue;
      statuses.insert(std::to_string(job.retried.status));
      if (first.empty()) first = run.name(*answer.source);
    }
  }
  if (refusals > 0)
    answer.notes.push_back("Under " + counted(refusals, "fault") +
                           ", your consumer refused a payment for good, which --may-refuse allows.");
  if (statuses.empty() ||
      std::ranges::any_of(runs_of(answer), [](const TrialRow* row) { return is_new_failure(*row); }))
    return;
  const std::string status = alternatives(std::vector<std::string>(statuses.begin(), statuses.end()));
  answer.assumptions.push_back("the sender retries after status " + status);
  answer.notes.push_back("Under \"" + first +
                         "\", only a retry after a 4xx finished the payment. If your sender "
                         "does not retry then, add --final-status 4xx.");
}

}  // namespace ackboard::trial
