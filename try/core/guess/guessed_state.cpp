#include "try/core/guess/guessed_state.hpp"

#include <algorithm>

#include "try/core/compare/account.hpp"
#include "try/core/compare/batch_messages.hpp"
#include "try/core/compare/mails.hpp"
#include "try/core/compare/sibling_events.hpp"
#include "try/core/compare/undone_changes.hpp"
#include "try/core/guess/account_fields.hpp"
#include "try/core/guess/coverage.hpp"
#include "try/core/guess/declines.hpp"
#include "try/core/guess/messages.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/guess/store_comparison.hpp"

namespace ackboard::trial {
namespace {

// Starts the name of a table in Job::missed.
constexpr std::string_view kMissedPlace = " @";

class GuessedState : public EndState {
 public:
  GuessedState(const History& history, const Run& run) : history_(history), run_(run) {}

  void judge_sends(const Job& job, Damages& damages) override {
    judge_operations(job, damages);
    const Effect* const mail = mail_effect();
    if (mail == nullptr) return;
    const std::uint32_t count =
        job.missed.contains(mail->key()) ? 0 : judged_times(history_, *mail, run_, job);
    if (count == 0 && run_.owes(job)) add_damage(damages, {Harm::missing_mail, "mailed"}, &job);
    if (count > 1 && (repeats_finished_job(history_, run_) || repeats_mail_avoidably(history_, job)))
      add_damage(damages, {Harm::duplicate_mail, "mailed", count}, &job);
  }

  std::vector<const Effect*> judge_decline(const Job& job, Damages& damages) override {
    const UnpaidChanges unpaid = unpaid_changes(history_, run_, job);
    unpaid_ = unpaid.in_stores;
    for (const std::string& operation : unpaid.operations)
      add_damage(damages, Damage{Harm::unpaid_effect, "declined, but sent to " + operation, 1}.at(operation),
                 &job);
    return unpaid.effects;
  }

  Differences judge_stores(Damages& damages) override {
    Differences differences = store_differences(history_, run_);
    differences.insert(differences.end(), unpaid_.begin(), unpaid_.end());
    restate_undone_changes(history_, run_, differences);
    std::stable_partition(differences.begin(), differences.end(),
                          [](const Difference& each) { return each.is_clear; });
    add_store_damage(damages, differences, run_);
    const bool is_described = !damages.empty();
    for (const Job& job : run_.jobs) {  // it may have been finished after a later restart
      for (const std::string& missed : job.missed) {
        if (!missed.starts_with(kMissedPlace)) continue;
        const std::string place = missed.substr(kMissedPlace.size());
        const auto is_there = [&](const Difference& each) {
          return each.is_clear && each.place.name == place;
        };
        if (!is_described) {
          add_damage(damages, Damage{Harm::missing_effect, "written to " + place}.at(place), &job);
        } else if (std::ranges::none_of(differences, is_there)) {
          damages.back().late_places.insert(place);
        }
      }
    }
    return differences;
  }

  [[nodiscard]] std::set<std::string> awaited(const Job& job, bool knows_rows) const override {
    std::set<std::string> missing;
    for (const std::string& operation : history_.baseline.operations) {
      const std::optional<OperationDifference> difference = compare_operation(history_, job, operation);
      if (difference && difference->harm == Harm::missing_charge) missing.insert(operation);
    }
    for (const std::string& destination : history_.baseline.destinations) {
      if (job.account == 0 && !job.messages.contains(destination) &&
          !shares_batch_message(history_, job, destination))
        missing.insert(destination);
    }
    if (const Effect* const mail = mail_effect();
        mail != nullptr && judged_times(history_, *mail, run_, job) == 0)
      missing.insert(mail->key());
    for (const Difference& each : knows_rows ? store_differences(history_, run_, job) : Differences()) {
      // The first run may have created the row of a total. Later runs without faults then update it.
      const bool is_unlearned = each.kind == Difference::Kind::extra && run_.index < history_.fault_free_runs;
      if (each.is_clear && each.kind != Difference::Kind::repeated && !is_unlearned)
        missing.insert(std::string(kMissedPlace) + each.place.name);
    }
    return missing;
  }

  [[nodiscard]] bool has_wrong_request(const Job& job) const override {
    return std::ranges::any_of(history_.baseline.operations, [&](const std::string& operation) {
      return compare_operation(history_, job, operation).has_value();
    });
  }

  [[nodiscard]] bool compares(const StorePlace& place, bool is_shared) const override {
    const auto& stores = history_.baseline.stores;
    return stores && (is_shared ? stores->shared : stores->own).contains(place);
  }

 private:
  [[nodiscard]] const Effect* mail_effect() const {
    const auto& effects = history_.baseline.effects;
    const auto found = std::ranges::find(effects, Effect::Kind::mail, &Effect::kind);
    return found == effects.end() ? nullptr : &*found;
  }

  void judge_operations(const Job& job, Damages& damages) const {
    for (const std::string& operation : history_.baseline.operations) {
      std::optional<OperationDifference> difference = compare_operation(history_, job, operation);
      if (!difference && job.missed.contains(operation)) difference = {Harm::missing_charge};
      if (!difference) continue;
      const std::string verb = charge_verb(history_, operation);
      if (difference->harm == Harm::wrong_charge) {
        add_damage(damages,
                   Damage{Harm::wrong_charge, verb + " wrongly", 0, {}, difference->values}.at(operation),
                   &job);
      } else {
        add_damage(damages,
                   Damage{difference->harm,
                          verb + (difference->values.empty() ? "" : " (" + difference->values + ")"),
                          difference->times}
                       .at(operation),
                   &job);
      }
    }
    for (const std::string& operation : unexpected_operations(history_, job)) {
      if (reverses_charge(operation))
        add_damage(damages, Damage{Harm::reversed_charge, "taken back at " + operation, 0}.at(operation),
                   &job);
    }
    for (const std::string& destination :
         history_.baseline.destinations) {  // a repeated message is only a note
      if (shares_batch_message(history_, job, destination)) continue;
      if (job.account == 0 && run_.owes(job) &&
          (job.missed.contains(destination) || count_of(job.messages, destination) == 0))
        add_damage(
            damages,
            Damage{Harm::missing_message, "published to " + destination, 0}.at("message:" + destination),
            &job);
      if (const std::string terms = wrong_message_terms(history_, job, destination); !terms.empty())
        add_damage(damages,
                   Damage{Harm::wrong_state, "published to " + destination + " wrongly", 0, {}, terms}.at(
                       "message:" + destination),
                   &job);
    }
  }

  const History& history_;
  const Run& run_;
  Differences unpaid_;
};

// A fault can end a delivery before it is counted, so the count lies between the acknowledgments and the
// deliveries.
bool fits_deliveries(const Run& run, const Job& job, const Difference& column) {
  const auto events = [&](MomentKind kind) {
    return count_of(job.seen, kind) + count_of(job.seen_of_copy, kind);
  };
  const auto number = [&](const RowValues& row) {
    return row.contains(column.column) ? number_in(row.at(column.column)).value_or(0) : 0;
  };
  double count = 0;
  for (const RowChange& row : run.stores.rows) {
    if (row.owner == job.id && row.place == column.place) count += number(row.after) - number(row.before);
  }
  const bool may_ignore_event = (run.reference != 0 && !run.account) || run.has_other_types();
  return count >= (may_ignore_event ? 1 : std::max(1U, events(MomentKind::acknowledged))) &&
         count <= std::max(job.attempts, events(MomentKind::delivered));
}

// Beside a compared charge, such a column of the payment's own row is taken for bookkeeping.
bool counts_deliveries(const History& history, const Difference& difference) {
  const auto fits = [&](const Run& run) {
    return std::ranges::all_of(run.jobs, [&](const Job& job) {
      return !run.is_serial() || !run.owes(job) || fits_deliveries(run, job, difference);
    });
  };
  return !difference.is_clear && !difference.column.empty() && !difference.owners.contains(0) &&
         !history.baseline.operations.empty() && fits(history.fault_free()) &&
         std::ranges::all_of(finished_runs(history), fits);
}

// The places that the job has changed so far and that are no bookkeeping.
std::map<StorePlace, PlaceRole> changed_places(const TrialOptions& options, const History& history,
                                               const Owners& owners) {
  const CompareRule rule(options.setting("compare"));
  std::map<StorePlace, PlaceRole> places;
  for (const auto& each : sum_of_changes(history.fault_free(), owners)) {
    const bool has_forced_column = std::ranges::any_of(each.second.columns, [&](const auto& column) {
      return rule.says(each.first.name, column.first).value_or(false);
    });
    const PlaceRole role =
        has_forced_column ? PlaceRole::business : role_in(history, rule, each.first, each.second);
    if (history.has_contract || role != PlaceRole::bookkeeping) places[each.first] = role;
  }
  return places;
}

}  // namespace

std::unique_ptr<EndState> guessed_state(const History& history, const Run& run) {
  return std::make_unique<GuessedState>(history, run);
}

std::set<StorePlace> suspected_places(const History& history, const Run& run) {
  GuessedState state(history, run);
  Damages unused;
  if (run.target_role == JobRole::declined && run.has_hit())
    state.judge_decline(run.jobs.at(run.target - 1), unused);
  std::set<StorePlace> places;
  for (const Difference& each : state.judge_stores(unused)) {
    if (!counts_deliveries(history, each)) places.insert(each.place);
  }
  return places;
}

bool is_clear_repeat(const History& history, const Run& run, const Difference& repeat) {
  if (!history.baseline.stores) return false;
  const ExpectedState& state = *history.baseline.stores;
  const auto& places = repeat.owners.contains(0) ? state.shared : state.own;
  const auto found = places.find(repeat.place);
  // A copy of an object has its amount too, so only the table's name can say that the row is a credit.
  if (repeat.column.empty() &&
      role_of_place(repeat.place, info_at(history, repeat.place), {}) != PlaceRole::business &&
      has_row_for_each_object(history, run, repeat.place))
    return false;
  if (repeat.column.empty() && found != places.end() && found->second.counts_rows &&
      (found->second.role == PlaceRole::business
           ? !found->second.is_marker || state.has_one_effect()
           : found->second.role == PlaceRole::unnamed && state.has_one_effect()))
    return true;
  return std::ranges::any_of(store_differences(history, run), [&](const Difference& each) {
    return each.is_clear && each.place == repeat.place && each.column == repeat.column;
  });
}

Differences without_bookkeeping(const History& history, const Run& run, const Differences& differences) {
  const CompareRule& rule = history.baseline.stores->rule;
  const Run& reference = history.runs.at(run.reference);
  Differences kept;
  for (Difference each : differences) {
    PlaceSum sum = sum_at(sum_of_changes(reference, {0, reference.jobs.front().id}), each.place);
    sum.add(sum_at(sum_of_changes(run, each.owners), each.place), 1);
    const PlaceRole place = role_in(history, rule, each.place, sum);
    const ColumnRole column =
        each.column.empty() ? ColumnRole::unnamed : role_of_column(each.place, each.column);
    if (each.column.empty() || rule.says(each.place.name, each.column) != true) {
      if (place == PlaceRole::bookkeeping || column == ColumnRole::bookkeeping ||
          (place == PlaceRole::outbox && each.kind == Difference::Kind::repeated))
        continue;
      each.is_clear = place != PlaceRole::doubtful && column != ColumnRole::identifier;
    }
    kept.push_back(std::move(each));
  }
  std::ranges::stable_partition(kept, &Difference::is_clear);
  return kept;
}

std::vector<std::string> unclear_names(const History& history, const Differences& differences) {
  std::vector<std::string> names;
  for (const Difference& each : differences) {
    if (std::ranges::count(names, each.name()) == 0 && !counts_deliveries(history, each) &&
        !is_read_unasked(history, each.place.store))
      names.push_back(each.name());
  }
  return names;
}

std::string unclear_request(const History& history, const Run& run) {
  for (const Job& job : run.jobs) {
    const std::vector<std::string> unexpected = unexpected_operations(history, job);
    if (job.can_succeed() && !unexpected.empty() &&
        !(run.account && std::ranges::all_of(unexpected, is_account_operation)))
      return job.name() + " also sent to " + unexpected.front();
  }
  return "";
}

bool changes_business_data(const TrialOptions& options, const History& history, const Owners& owners) {
  return !changed_places(options, history, owners).empty();
}

bool seems_unfinished(const TrialOptions& options, const History& history, const Job& job) {
  const Job& first = history.fault_free().jobs.front();
  if (!job.charges.empty() || job.mails > 0) return false;
  if (&job != &first) {
    return !first.charges.empty() || first.mails > 0 || job.messages.size() < first.messages.size() ||
           changed_places(options, history, {job.id}).size() <
               changed_places(options, history, {first.id}).size();
  }
  const bool is_pending = std::ranges::any_of(history.fault_free().stores.rows, [&](const RowChange& row) {
    return row.owner == job.id &&
           (has_word(row.place.name, " outbox queue job task ") ||
            std::ranges::any_of(row.after, [](const auto& column) { return means_pending(column.second); }));
  });
  return job.messages.empty() && (is_pending || changed_places(options, history, {job.id, 0}).empty());
}

std::string likely_inbox(const History& history) {
  std::string table;
  std::pair<bool, std::size_t> best;
  for (const RowChange& row : history.fault_free().stores.rows) {
    const std::pair rank(!has_word(row.place.name, " audit log attempt history state "), row.after.size());
    if (row.owner == 0 || !row.before.empty() || rank <= best) continue;
    best = rank;
    table = row.place.name;
  }
  return table;
}

}  // namespace ackboard::trial
