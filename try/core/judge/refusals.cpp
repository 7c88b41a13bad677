#include "try/core/judge/refusals.hpp"

#include <algorithm>

#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "try/core/compare/effects.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/compare/standard.hpp"
#include "try/core/compare/undone_changes.hpp"
#include "try/core/guess/evidence.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/guess/refusal_signs.hpp"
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

// The comparison has left out a place only if the fault-free run changes it.
bool is_left_out(const History& history, const StorePlace& place, bool is_shared) {
  const Standard& standard = *history.baseline.standard;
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

// Whether an update has left only times, and numbers that are as before. With `trusts_names`, it may also
// count attempts and describe the refusal.
bool has_no_net_change(const StorePlace& place, const PlaceSum& changes, const PlaceSum& usual,
                       bool trusts_names) {
  return changes.added == 0 && changes.removed == 0 &&
         std::ranges::all_of(changes.columns, [&](const auto& each) {
           const auto& [name, sum] = each;
           if (trusts_names && (may_count_attempts(place, name) || may_describe_refusal(place, name, usual)))
             return true;
           return sum.is_number() ? is_same_number(sum.net(), 0)
                                  : sum.has_time && sum.days == 0 && sum.filled == 0;
         });
}

// Whether the rows have changed by more than the other payments explain.
bool exceeds_other_payments(const StorePlace& place, const PlaceSum& changes, const PlaceSum& step,
                            double others, bool trusts_names) {
  if (others == 0 || (step.columns.empty() && step.added == 0 && step.removed == 0))
    return !has_no_net_change(place, changes, step, trusts_names);
  if (step.removed > 0 && changes.removed / step.removed > others + 0.5) return true;
  if (step.added > 0) return changes.added / step.added > others + 0.5;
  return std::ranges::any_of(step.columns, [&](const auto& each) {
    const auto& [name, usual] = each;
    if (trusts_names && may_count_attempts(place, name)) return false;
    if (std::abs(usual.days) >= 1) return changes.column(name).days / usual.days > others + 0.5;
    return usual.is_number() && usual.net() != 0 && changes.column(name).net() / usual.net() > others &&
           !is_same_number(changes.column(name).net(), usual.net() * others);
  });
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

Deviations changes_of_refused(const History& history, const Job& job) {
  const Run &run = history.runs[job.run], &first = history.fault_free();
  const ChangeSum usual = sum_of_changes(first, {first.jobs.back().id});
  ChangeSum shared;
  for (const auto& [place, sum] : sum_of_changes(first, {0}))
    shared[place].add(sum, 1.0 / static_cast<double>(first.jobs.size()));
  Deviations all;
  for (const JobId owner : Owners{job.id, 0, job.account}) {
    const auto others = static_cast<double>(std::ranges::count_if(run.jobs, [&](const Job& each) {
      return owner != job.id && &each != &job && run.owes(each) && (owner == 0 || each.account == owner);
    }));
    for (const auto& [place, changes] : sum_of_changes(run, {owner})) {
      const PlaceSum& step = sum_at(owner == 0 ? shared : usual, place);
      if (is_left_out(history, place, owner == 0) ||
          (owner == job.id && is_fully_undone(history, job, place, changes)) ||
          !exceeds_other_payments(place, changes, step, others, false))
        continue;
      Deviation& each = all.emplace_back(
          Deviation{Allowance::declined, place, "", Contrast::because("a refused payment changed it")});
      each.is_of_refusal = true;
      each.is_copy = !step.columns.empty() && !says_payment_failed(place, changes, step) &&
                     exceeds_other_payments(place, changes, step, others, true);
      each.owners = {owner};
    }
  }
  return all;
}

std::string effect_of_refused(const History& history, const Job& job) {
  if (std::string sent = send_of_refused(history, job); !sent.empty()) return sent;
  const Run& run = history.runs[job.run];
  for (const Effect& effect : history.baseline.effects) {
    if (effect.kind != Effect::Kind::mail && has_named_effect(history, effect, run, job))
      return effect.kind == Effect::Kind::rows || effect.kind == Effect::Kind::line
                 ? "counted by --effects"
                 : "counted as " + effect.name;
  }
  for (const Deviation& each : changes_of_refused(history, job)) {
    if (is_damage(history, each)) return "written to " + each.place.name;
  }
  const Run& first = history.fault_free();
  const std::string place = place_that_blocks_retry(history, job, sum_of_changes(run, {job.id}),
                                                    sum_of_changes(first, {first.jobs.back().id}));
  return place.empty() ? place : "written to " + place;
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
  const auto refusals =
      static_cast<std::size_t>(std::ranges::count_if(finished_runs(history), [](const Run& run) {
        return std::ranges::count(run.jobs, JobRole::refused, &Job::role) > 0;
      }));
  if (refusals > 0)
    answer.notes.push_back("Under " + counted(refusals, "fault") +
                           ", your consumer refused a payment for good, which --may-refuse allows.");
}

void assume_retries(const History& history, const SourceKind& source, TrialAssumptions& assumptions) {
  for (const Run& run : finished_runs(history)) {
    for (const Job& job : run.jobs) {
      if (!needs_retry_after_4xx(run, job)) continue;
      const std::string status = std::to_string(job.retried.status);
      assumptions.try_emplace("status:" + status,
                              Assumption{"the sender retries after status " + status +
                                             ", as the payment needs under \"" + run.name(source) + '"',
                                         "If your sender does not retry then, add --final-status 4xx."});
    }
  }
}

}  // namespace ackboard::trial
