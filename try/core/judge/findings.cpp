#include "try/core/judge/findings.hpp"

#include <algorithm>

#include "io/text/quoted_text.hpp"
#include "try/core/compare/account.hpp"
#include "try/core/compare/effects.hpp"
#include "try/core/compare/sibling_events.hpp"
#include "try/core/guess/guessed_state.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/judge/contract_state.hpp"
#include "try/core/judge/damaged_places.hpp"
#include "try/core/judge/dates.hpp"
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

std::unique_ptr<EndState> end_state_of(const History& history, const Run& run) {
  if (run.has_sequence()) return sequence_state(history, run);
  auto state = history.has_contract && history.baseline.standard ? contract_state(history, run)
                                                                 : guessed_state(history, run);
  return run.has_other_types() ? sibling_state(history, run, std::move(state)) : std::move(state);
}

std::string damage_text(const Damage& damage) {
  if (!damage.values.empty()) return damage.verb + " (" + damage.values + ")";
  if (damage.is_duplicate()) return damage.verb + " " + times_text(damage.count);
  return (damage.harm == Harm::reversed_charge || damage.harm == Harm::unpaid_effect ? "" : "never ") +
         damage.verb;
}

// Writes "payments 1 and 3 charged twice, payment 2 never counted", and the same as data.
void describe(const std::vector<Damage>& damages, bool is_serial, TrialRow& row) {
  std::set<std::uint32_t> jobs;
  std::set<std::string> further;
  for (std::size_t i = 0; i < damages.size(); ++i) {
    const bool has_same_jobs = i > 0 && damages[i - 1].jobs == damages[i].jobs;
    const std::string subject = damages[i].jobs.empty() ? "" : payments_text(damages[i].jobs) + " ";
    row.found += has_same_jobs ? " and " : (i > 0 ? ", " : "") + subject;
    constexpr std::string_view kDeclined = "declined, but ";
    const std::string text = damage_text(damages[i]);
    const bool repeats_start =
        has_same_jobs && text.starts_with(kDeclined) && damages[i - 1].verb.starts_with(kDeclined);
    row.found += text.substr(repeats_start ? kDeclined.size() : 0);
    row.harms.insert(damages[i].harm);
    jobs.insert(damages[i].jobs.begin(), damages[i].jobs.end());
    further.insert(damages[i].further_places.begin(), damages[i].further_places.end());
  }
  if (further.size() == 1) row.found += "; " + *further.begin() + " differs too";
  if (further.size() > 1) row.found += "; " + std::to_string(further.size()) + " more tables or keys differ";
  row.broken_jobs.assign(jobs.begin(), jobs.end());
  row.lacks_only_messages = std::ranges::all_of(row.harms, [](Harm harm) {
    return harm == Harm::missing_message || harm == Harm::missing_mail || harm == Harm::duplicate_mail;
  });
  const Damage& worst = *std::ranges::max_element(damages, {}, &Damage::is_duplicate);
  row.outcome = worst.is_duplicate() ? Outcome::twice : Outcome::lost;
  if (is_serial) return;
  // Chance decides which payments a concurrent run hits, and how often. Omitting both keeps it reproducible.
  row.found = "payments are " + (worst.is_duplicate() ? worst.verb + " more than once" : damage_text(worst));
  if (!worst.values.empty()) row.found = (worst.jobs.empty() ? "" : "payments are ") + worst.verb;
  row.harms = {worst.harm};
}

void mark_inconclusive(TrialRow& row, Doubt doubt, std::string found) {
  row.outcome = Outcome::inconclusive;
  row.doubt = doubt;
  row.found = std::move(found);
}

bool are_only_dates(const Damages& damages, const Differences& differences, const Run& run) {
  const auto is_date = [&](const auto& each) { return differs_in_date(each.values, run.stores.unix_time_s); };
  return std::ranges::all_of(
             damages, [&](const Damage& each) { return each.harm != Harm::wrong_state || is_date(each); }) &&
         std::ranges::all_of(differences,
                             [&](const Difference& each) { return !each.is_clear || is_date(each); });
}

// Returns whether an effect of --effect or --state is wrong.
bool judge_outside_stores(const History& history, const Run& run, EndState& state, Damages& damages) {
  bool has_named_damage = false;
  for (const Job& job : run.jobs) {
    if (job.role == JobRole::declined && run.has_hit()) {
      for (const Effect* const effect : state.judge_decline(job, damages)) {
        add_damage(damages, unpaid_damage(*effect).at(effect->title()), &job);
        has_named_damage = true;
      }
    }
    if (const std::string late = job.role == JobRole::refused ? effect_of_refused(history, job) : "";
        !late.empty())
      add_damage(damages, Damage{Harm::unpaid_effect, "refused, but " + late, 1}.at("refused payment"), &job);
    if (!run.has_sent(job) || !job.can_succeed()) continue;
    state.judge_sends(job, damages);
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

// A known failure must not hide these, so a run that fails has them too.
void add_open_places(const TrialOptions& options, const History& history, const Run& run,
                     const Differences& differences, TrialRow& row) {
  Differences unclear = differences;
  std::erase_if(unclear,
                [&](const Difference& each) { return each.is_clear || !effect_commands(options).empty(); });
  for (const std::string& name : unclear_names(history, unclear))
    row.open_places.insert({Stake::effect, name, kind_of_doubt(Doubt::unclear)});
  if (history.has_contract || run.has_sequence() || unclear_request(history, run).empty()) return;
  for (const Job& job : run.jobs) {
    for (const std::string& operation : unexpected_operations(history, job)) {
      if (job.can_succeed())
        row.open_places.insert({Stake::effect, operation, kind_of_doubt(Doubt::other_call)});
    }
  }
}

}  // namespace

std::string state_text(const std::string& name, const Job& job) {
  return job.states.contains(name) ? '"' + job.states.at(name) + '"' : "nothing";
}

Differences judge_end_state(const History& history, const Run& run, TrialRow& row) {
  const std::unique_ptr<EndState> state = end_state_of(history, run);
  Damages damages;
  const bool has_named_damage = judge_outside_stores(history, run, *state, damages);
  const bool has_lost_notification = judge_notifications(history, run, damages);
  const Damages outside_stores = damages;
  Damages unsaid;  // the user's own names describe the damage best
  Differences differences = state->judge_stores(has_named_damage ? unsaid : damages);
  if (!row.accepted_damage.empty()) leave_out_damage(history, run, row.accepted_damage, damages, differences);
  if (!damages.empty()) describe(damages, run.is_serial(), row);
  row.damage = damaged_places(history, run, damages, differences);
  row.damage.merge(damaged_places(history, run, unsaid, {}));
  row.extents = extents_of(history, run, damages, differences);
  row.is_acceptable = history.has_contract && !damages.empty() && !has_named_damage && !run.is_stuck &&
                      !has_lost_notification;
  // The comparison under a contract has already allowed for dates.
  if (run.is_next_day && (!history.has_contract || (has_named_damage && differences.empty())))
    row.differs_only_in_dates =
        row.harms.contains(Harm::wrong_state) && are_only_dates(outside_stores, differences, run);
  return differences;
}

std::set<std::string> only_wrong_values(const History& history, const Run& run) {
  if (run.is_stuck || run.is_blocked) return {};
  const std::unique_ptr<EndState> state = end_state_of(history, run);
  Damages damages;
  judge_outside_stores(history, run, *state, damages);
  judge_notifications(history, run, damages);
  std::set<std::string> names;
  for (const Damage& each : damages) {
    if (each.harm != Harm::wrong_state && each.harm != Harm::wrong_charge) return {};
    names.insert(each.verb);
  }
  for (const Difference& each : state->judge_stores(damages)) {
    if (!each.is_clear) continue;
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

void compare_with_control(const History& history, const Run& run, TrialRow& row) {
  const Run* const control =
      is_break(row.outcome) && !run.has_sequence() ? control_of(history, run) : nullptr;
  if (control == nullptr) return;
  const std::set<std::string> drifting = only_wrong_values(history, *control);
  if (drifting.empty()) return;
  const std::set<std::string> wrong = only_wrong_values(history, run);
  if (!wrong.empty() && std::ranges::includes(drifting, wrong))
    mark_inconclusive(row, Doubt::drift, row.found + ", as in a later run without faults");
}

void judge_open_questions(const TrialOptions& options, const History& history, const Run& run,
                          const Differences& differences, TrialRow& row) {
  if (!run.faults.empty() && kind_of(run.faults.front().action).needs_clear_harm) return;
  add_open_places(options, history, run, differences, row);
  if (row.outcome != Outcome::holds) return;
  if (const std::string request =
          history.has_contract || run.has_sequence() ? "" : unclear_request(history, run);
      !request.empty())
    return mark_inconclusive(row, Doubt::other_call, request);
  if (run.account && run.is_reference() && ignores_second_payment(history, run))
    return mark_inconclusive(row, Doubt::ignored, "payment 2 changed nothing for its customer");
  row.unclear = unclear_names(history, differences);
  if (!row.unclear.empty() && effect_commands(options).empty())
    mark_inconclusive(row, Doubt::unclear, listed(row.unclear) + " differed from the run without faults");
}

std::set<std::string> missing_effects(const History& history, const Job& job) {
  const Run& run = history.runs[job.run];
  if (!run.owes(job)) return {};
  const bool knows_rows = has_late_rows(history, run);
  std::set<std::string> missing = end_state_of(history, run)->awaited(job, knows_rows);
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
  const std::unique_ptr<EndState> state = end_state_of(history, run);
  return !history.is_review && std::ranges::any_of(run.jobs, [&](const Job& job) {
    return !job.missed.empty() || !missing_effects(history, job).empty() ||
           (job.can_succeed() && state->has_wrong_request(job));
  });
}

bool accepts_account(const History& history, const Run& related) {
  const std::unique_ptr<EndState> state = end_state_of(history, related);
  const Owners owners{0, related.jobs.front().id, related.jobs.front().account};
  return accepts_account(history, related,
                         std::ranges::any_of(related.stores.rows, [&](const RowChange& row) {
                           return owners.contains(row.owner) && state->compares(row.place, row.owner == 0);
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
