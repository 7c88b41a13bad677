#include "try/core/judge/findings.hpp"

#include <algorithm>

#include "io/text/quoted_text.hpp"
#include "try/core/compare/account.hpp"
#include "try/core/compare/effects.hpp"
#include "try/core/compare/run_comparison.hpp"
#include "try/core/compare/sibling_events.hpp"
#include "try/core/compare/standard.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/guess/rating.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/damaged_places.hpp"
#include "try/core/judge/dates.hpp"
#include "try/core/judge/end_state.hpp"
#include "try/core/judge/lost_notifications.hpp"
#include "try/core/judge/refusals.hpp"
#include "try/core/judge/sequence_state.hpp"
#include "try/core/judge/sibling_state.hpp"

namespace ackboard::trial {
namespace {

// "payment 1", "payments 1 and 3", "payments 1 to 3".
std::string payments_text(const std::vector<std::uint32_t>& numbers) {
  const std::string first = std::to_string(numbers.front());
  if (numbers.size() == 1) return "payment " + first;
  if (numbers.size() > 2 && numbers.back() - numbers.front() + 1 == numbers.size())
    return "payments " + first + " to " + std::to_string(numbers.back());
  std::string text = "payments " + first;
  for (std::size_t i = 1; i < numbers.size(); ++i)
    text += (i + 1 == numbers.size() ? " and " : ", ") + std::to_string(numbers[i]);
  return text;
}

Damage damage_of(const Effect& effect, std::uint32_t count, const Run& run, const Job& job) {
  const Harm harm = count > 1 ? Harm::duplicate_effect : Harm::missing_effect;
  switch (effect.kind) {
    case Effect::Kind::rows:
      return {harm, "counted", count};
    case Effect::Kind::line:
      return {harm, "counted as " + effect.name.substr(0, effect.name.find_last_not_of(" \t|,;") + 1), count};
    case Effect::Kind::count:
      return {harm, "counted as " + effect.name, count};
    case Effect::Kind::state:
      return {Harm::wrong_state,
              "left with the wrong " + effect.name,
              count,
              {},
              state_text(effect.name, job) + " instead of \"" + effect.value + '"'};
    case Effect::Kind::mail:
    case Effect::Kind::total:
      break;
  }
  const double change = run.totals.contains(effect.name) ? run.totals.at(effect.name) : 0;
  return {harm,
          "the " + effect.name + " changed too " + (count > 1 ? "much" : "little"),
          count,
          {},
          "by " + number_text(change) + " instead of " + number_text(expected_total(effect, run))};
}

// Returns whether the effect of --effect or --state is wrong.
bool judge_named_effect(const History& history, const Effect& effect, const Job& job, Damages& damages) {
  const Run& run = history.runs[job.run];
  if (run.has_other_types() && !is_repeated_by_siblings(history, effect, job)) return false;
  const std::uint32_t count = job.missed.contains(effect.key()) ? 0 : judged_times(history, effect, run, job);
  const bool is_total = effect.kind == Effect::Kind::total;
  if (effect.kind == Effect::Kind::mail || count == 1 || (count == 0 && !is_total && !run.owes(job)))
    return false;
  if (run.account && job.account != 0 && effect.kind == Effect::Kind::state && !run.is_reference() &&
      run.account->states.contains(effect.name) && number_in(effect.value)) {
    const std::string values = state_text(effect.name, *run.account) +
                               (run.has_race() ? ", unlike without the race" : ", unlike without the fault");
    add_damage(damages,
               Damage{Harm::wrong_state, "the customer's " + effect.name + " is wrong", count, {}, values}.at(
                   effect.title()),
               nullptr);
  } else {
    add_damage(damages, damage_of(effect, count, run, job).at(effect.title()), is_total ? nullptr : &job);
  }
  return true;
}

Damage unpaid_damage(const Effect& effect) {
  const bool has_name = effect.kind != Effect::Kind::rows && effect.kind != Effect::Kind::line;
  return {Harm::unpaid_effect,
          has_name ? "declined, but left with the " + effect.name + " of a success" : "declined, but counted",
          1};
}

std::string damage_text(const Damage& damage) {
  if (!damage.sentence.empty()) return damage.sentence;
  if (!damage.values.empty()) return damage.verb + " (" + damage.values + ")";
  if (damage.is_duplicate()) return damage.verb + " " + times_text(damage.count);
  return (damage.harm == Harm::reversed_charge || damage.harm == Harm::unpaid_effect ? "" : "never ") +
         damage.verb;
}

// Writes "payments 1 and 3 charged twice, payment 2 never counted", and the same as data. Money comes first.
RunFinding finding_of(Damages damages, bool is_serial) {
  std::ranges::stable_partition(
      damages, [](const Damage& each) { return each.is_in_store && !each.sentence.empty(); });
  std::ranges::stable_partition(damages, [](const Damage& each) {
    return each.harm == Harm::duplicate_charge || each.harm == Harm::missing_charge ||
           each.harm == Harm::wrong_charge || each.harm == Harm::reversed_charge;
  });
  RunFinding finding;
  std::set<std::uint32_t> jobs;
  std::set<std::string> further;
  for (std::size_t i = 0; i < damages.size(); ++i) {
    const bool has_same_jobs = i > 0 && damages[i - 1].jobs == damages[i].jobs;
    const std::string subject = damages[i].jobs.empty() ? "" : payments_text(damages[i].jobs) + " ";
    finding.found += has_same_jobs ? " and " : (i > 0 ? ", " : "") + subject;
    constexpr std::string_view kDeclined = "declined, but ";
    const std::string text = damage_text(damages[i]);
    const bool repeats_start =
        has_same_jobs && text.starts_with(kDeclined) && damages[i - 1].verb.starts_with(kDeclined);
    finding.found += text.substr(repeats_start ? kDeclined.size() : 0);
    finding.harms.insert(damages[i].harm);
    jobs.insert(damages[i].jobs.begin(), damages[i].jobs.end());
    further.insert(damages[i].further_places.begin(), damages[i].further_places.end());
  }
  if (further.size() == 1) finding.found += "; " + *further.begin() + " differs too";
  if (further.size() > 1)
    finding.found += "; " + std::to_string(further.size()) + " more tables or keys differ";
  finding.jobs.assign(jobs.begin(), jobs.end());
  const Damage& worst = *std::ranges::max_element(damages, {}, &Damage::is_duplicate);
  finding.outcome = worst.is_duplicate() ? Outcome::twice : Outcome::lost;
  if (is_serial) return finding;
  // Chance decides which payments a concurrent run hits, and how often. Omitting both keeps it reproducible.
  finding.found =
      "payments are " + (worst.is_duplicate() ? worst.verb + " more than once" : damage_text(worst));
  if (!worst.values.empty()) finding.found = (worst.jobs.empty() ? "" : "payments are ") + worst.verb;
  finding.harms = {worst.harm};
  return finding;
}

bool are_only_dates(const Damages& damages, const Run& run) {
  return std::ranges::all_of(damages, [&](const Damage& each) {
    return each.harm != Harm::wrong_state || differs_in_date(each.values, run.stores.unix_time_s);
  });
}

// Returns the effects of --effect and --state that the declined job has, and must not have.
std::vector<const Effect*> named_effects_of_decline(const History& history, const Run& run, const Job& job) {
  if (run.has_other_types() || run.has_sequence()) return {};
  const bool may_record_failure = std::ranges::any_of(deviations_of(history, job), [](const Deviation& each) {
    return !is_sent(each.place) && !each.is_copy;
  });
  return unpaid_effects(history, run, job, may_record_failure);
}

// Returns whether an effect of --effect or --state is wrong.
bool judge_outside_stores(const History& history, const Run& run, const Deviations& damaging,
                          Damages& damages) {
  bool has_named_damage = false;
  for (const Job& job : run.jobs) {
    if (job.role == JobRole::declined && run.has_hit()) {
      add_sent_damage(history, damaging, job, damages);
      for (const Effect* const effect : named_effects_of_decline(history, run, job)) {
        add_damage(damages, unpaid_damage(*effect).at(effect->title()), &job);
        has_named_damage = true;
      }
    }
    if (const std::string late = job.role == JobRole::refused ? effect_of_refused(history, job) : "";
        !late.empty())
      add_damage(damages, Damage{Harm::unpaid_effect, "refused, but " + late, 1}.at("refused payment"), &job);
    if (!run.has_sent(job) || !job.can_succeed()) continue;
    add_sent_damage(history, damaging, job, damages);
    if (run.has_sequence()) return judge_commands_in_sequence(history, run, damages);
    for (const Effect& effect : history.baseline.effects)
      has_named_damage = judge_named_effect(history, effect, job, damages) || has_named_damage;
  }
  return has_named_damage;
}

// A column that was not written at all is a loss. A lock that a fault has leaked can cause that in each later
// run too.
bool is_wrong_value(const Difference& difference, const Run& run) {
  if (difference.column.empty() || difference.kind == Difference::Kind::unpaid) return false;
  return difference.kind != Difference::Kind::missing ||
         std::ranges::any_of(run.stores.rows, [&](const RowChange& row) {
           const auto cell = row.after.find(difference.column);
           return row.place == difference.place && difference.owners.contains(row.owner) &&
                  cell != row.after.end() && std::ranges::count(row.before, *cell) == 0;
         });
}

// Whether both payments can have changed one row of this owner. Two new rows in a table are one for each.
bool has_common_row(const Run& related, JobId owner) {
  std::map<StorePlace, int> added;
  for (const RowChange& row : related.stores.rows) {
    if (row.owner != owner) continue;
    if (!row.before.empty()) return true;
    ++added[row.place];
  }
  return std::ranges::any_of(added, [](const auto& each) { return each.second == 1; });
}

}  // namespace

std::string state_text(const std::string& name, const Job& job) {
  return job.states.contains(name) ? '"' + job.states.at(name) + '"' : "nothing";
}

EndState judge_end_state(const History& history, const Run& run, const std::set<DamagedPlace>& known) {
  const Deviations damaging = damaging_deviations(history, run);
  Damages damages, unsaid;  // the user's own names describe the damage best
  const bool has_named_damage = judge_outside_stores(history, run, damaging, damages);
  const bool has_lost_notification = judge_notifications(history, run, damages);
  EndState state{store_differences(history, run, damaging)};
  // The comparison itself has already allowed for dates.
  const bool has_only_dates =
      run.is_next_day && has_named_damage && state.differences.empty() && are_only_dates(damages, run);
  add_store_damage(has_named_damage ? unsaid : damages, state.differences, run);
  add_prevented_effects(history, run, has_named_damage ? unsaid : damages);
  if (!known.empty()) leave_out_damage(history, run, known, damages, state.differences);
  if (damages.empty()) return state;
  state.finding = finding_of(damages, run.is_serial());
  state.damage = damaged_places(history, run, damages, state.differences);
  state.damage.merge(damaged_places(history, run, unsaid, {}));
  state.extents = extents_of(history, run, damages, state.differences);
  state.lacks_only_messages = std::ranges::all_of(damages, [](const Damage& each) {
    return each.harm == Harm::missing_message || each.harm == Harm::missing_mail ||
           each.harm == Harm::duplicate_mail;
  });
  state.is_acceptable = !has_named_damage && !run.is_stuck && !has_lost_notification;
  const auto is_harmless_surplus = [&](const Deviation& each) {
    return each.kind != Allowance::missing && may_be_harmless(history, each);
  };
  state.looks_harmless = state.is_acceptable && std::ranges::all_of(damages, &Damage::is_in_store) &&
                         !damaging.empty() && std::ranges::all_of(damaging, is_harmless_surplus);
  state.differs_only_in_dates = has_only_dates && state.finding.harms.contains(Harm::wrong_state);
  return state;
}

std::set<std::string> only_wrong_values(const History& history, const Run& run) {
  if (run.is_stuck || run.is_blocked) return {};
  const Deviations damaging = damaging_deviations(history, run);
  Damages damages;
  judge_outside_stores(history, run, damaging, damages);
  judge_notifications(history, run, damages);
  std::set<std::string> names;
  for (const Damage& each : damages) {
    if (each.harm != Harm::wrong_state && each.harm != Harm::wrong_charge) return {};
    names.insert(each.verb);
  }
  for (const Difference& each : store_differences(history, run, damaging)) {
    if (!is_wrong_value(each, run)) return {};
    names.insert(each.name());
  }
  return names;
}

const Run* control_of(const History& history, const Run& run) {
  const Run* control = nullptr;
  for (const Run& each : history.runs) {
    if (each.is_control && each.end != RunEnd::undecided &&
        (control == nullptr || control->index < run.index))
      control = &each;
  }
  return control;
}

std::optional<Excuse> excuse_of_control(const History& history, const Run& run, const RunFinding& finding) {
  const Run* const control =
      is_break(finding.outcome) && !run.has_sequence() ? control_of(history, run) : nullptr;
  if (control == nullptr) return std::nullopt;
  const std::set<std::string> drifting = only_wrong_values(history, *control);
  const std::set<std::string> wrong = drifting.empty() ? drifting : only_wrong_values(history, run);
  if (wrong.empty() || !std::ranges::includes(drifting, wrong)) return std::nullopt;
  return Excuse{Doubt::drift, finding.found + ", as in a later run without faults"};
}

RunFinding check_second_payment(const History& history, const Run& run) {
  if (!run.account || !run.is_reference() || !ignores_second_payment(history, run)) return {};
  return doubted({}, Excuse{Doubt::ignored, "payment 2 changed nothing for its customer"});
}

// A sibling may rightly change what the first event wrote. The first job also stands for the shared rows.
MissedEffects missing_effects(const History& history, const Job& job) {
  const Run& run = history.runs[job.run];
  if (!run.owes(job)) return {};
  const bool knows_rows = has_late_rows(history, run);
  const bool has_sibling = run.has_other_types() && job.number == 1 && run.has_hit() &&
                           !(knows_rows && lacks_shared_change(history, run));
  MissedEffects missing = has_sibling ? MissedEffects() : awaited_changes(history, job, knows_rows);
  if (run.has_sequence()) return missing;
  missing.merge(awaited_notifications(history, job));
  for (const Effect& effect : history.baseline.effects) {
    if (run.has_other_types() && run.has_hit() && job.number == 1 && effect.kind != Effect::Kind::total)
      continue;
    if (knows_rows && effect.kind != Effect::Kind::mail && judged_times(history, effect, run, job) == 0)
      missing.insert(effect.key());
  }
  return missing;
}

bool has_wrong_effects(const History& history, const Run& run) {
  const auto lacks_effect = [&](const Job& job) {
    return !job.missed.empty() || !missing_effects(history, job).empty();
  };
  const auto is_wrong_request = [&](const Deviation& each) {
    return each.place.store == kRequestStore ? each.kind != Allowance::declined
                                             : run.has_other_types() && is_sent(each.place);
  };
  return !history.is_review && (std::ranges::any_of(run.jobs, lacks_effect) ||
                                std::ranges::any_of(damaging_deviations(history, run), is_wrong_request));
}

bool accepts_account(const History& history, const Run& related) {
  const Standard& standard = *history.baseline.standard;
  const Owners owners{0, related.jobs.front().id, related.jobs.front().account};
  return accepts_account(history, related,
                         std::ranges::any_of(related.stores.rows, [&](const RowChange& row) {
                           return owners.contains(row.owner) &&
                                  (row.owner == 0 ? standard.shared : standard.own).contains(row.place);
                         }));
}

void note_unshared_account(const History& history, TrialAnswer& answer) {
  for (const Run& run : finished_runs(history)) {
    if (!run.account || !run.is_reference() || run.stores.rows.empty() ||
        has_common_row(run, run.account->id))
      continue;
    answer.not_tested.emplace_back(
        std::string("races on a customer's row (the related payments shared no row") +
        (has_common_row(run, 0) ? " that names their customer" : "") +
        "; seed one in --setup, as in \"insert into accounts values ('{customer_id}') on conflict do "
        "nothing\", and refer to it in each payment's row)");
    return;
  }
}

}  // namespace ackboard::trial
