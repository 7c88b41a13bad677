#include "try/core/judge/findings.hpp"

#include <algorithm>

#include "io/text/quoted_text.hpp"
#include "try/core/compare/account.hpp"
#include "try/core/judge/checker.hpp"
#include "try/core/guess/declines.hpp"
#include "try/core/compare/effects.hpp"
#include "try/core/compare/mails.hpp"
#include "try/core/guess/messages.hpp"
#include "try/core/guess/operations.hpp"
#include "try/core/guess/store_comparison.hpp"

namespace ackboard::trial {
namespace {

// Starts the name of a table in Job::missed.
constexpr std::string_view kMissedPlace = " @";

// An effect that these jobs had `count` times instead of once.
struct Finding {
  Harm harm;
  std::string verb;  // "charged"
  std::uint32_t count = 0;
  std::vector<std::uint32_t> jobs{};  // empty for a total
  std::string values{};               // of a state or a total: "3 instead of 2"

  [[nodiscard]] bool is_duplicate() const { return count > 1; }
};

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

Finding finding_for(const Effect& effect, std::uint32_t count, const Run& run, const Job& job) {
  const Harm harm = count > 1 ? Harm::duplicate_effect : Harm::missing_effect;
  switch (effect.kind) {
    case Effect::Kind::rows:
      return {harm, "counted", count};
    case Effect::Kind::line:
      return {harm, "counted as " + effect.name.substr(0, effect.name.find_last_not_of(" \t|,;") + 1), count};
    case Effect::Kind::count:
      return {harm, "counted as " + effect.name, count};
    case Effect::Kind::mail:
      return {count > 1 ? Harm::duplicate_mail : Harm::missing_mail, "mailed", count};
    case Effect::Kind::state:
      return {Harm::wrong_state,
              "left with the wrong " + effect.name,
              count,
              {},
              state_text(effect.name, job) + " instead of \"" + effect.value + '"'};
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

Finding finding_for(const Difference& difference, bool is_of_payment) {
  using Kind = Difference::Kind;
  const bool is_more =
      difference.kind == Kind::repeated || (difference.kind == Kind::extra && difference.column.empty());
  const Harm harm = is_more                            ? Harm::duplicate_effect
                    : difference.kind == Kind::missing ? Harm::missing_effect
                                                       : Harm::wrong_state;
  const std::string name = difference.name(),
                    values = difference.values.size() > 120 ? "see the rows" : difference.values;
  if (difference.kind == Kind::unpaid)
    return {Harm::unpaid_effect, "declined, but written to " + name + " as if it were paid", 1};
  if (is_of_payment && difference.column.empty() && difference.times != 1)
    return {harm, "written to " + name, difference.times};
  if (is_of_payment) return {harm, "left with the wrong " + name, is_more ? 2U : 0U, {}, values};
  return {harm,
          name + (harm == Harm::wrong_state ? " is wrong"
                  : is_more                 ? " changed too much"
                                            : " changed too little"),
          is_more ? 2U : 0U,
          {},
          values};
}

class EndStateJudge {
 public:
  EndStateJudge(const History& history, const Run& run)
      : differences(store_differences(history, run)), history_(history), run_(run) {
    for (const Job& job : run.jobs) {
      if (job.role == JobRole::declined && run.has_hit()) judge_decline(job);
      if (!run.has_sent(job) || !job.can_succeed()) continue;
      judge_operations(job);
      for (const Effect& effect : history.baseline.effects) judge_effect(effect, job);
    }
    std::stable_partition(differences.begin(), differences.end(),
                          [](const Difference& each) { return each.is_clear; });
    if (!has_named_finding_) judge_stores();
  }

  std::vector<Finding> findings;
  Differences differences;

 private:
  void add(const Finding& finding, const Job* job) {
    auto same = std::ranges::find_if(findings, [&](const Finding& each) {
      return each.verb == finding.verb && each.count == finding.count && each.values == finding.values;
    });
    if (same == findings.end()) same = findings.insert(same, finding);
    if (job != nullptr) same->jobs.push_back(job->number);
  }

  void judge_operations(const Job& job) {
    for (const std::string& operation : history_.baseline.operations) {
      std::optional<OperationDifference> difference = compare_operation(history_, job, operation);
      if (!difference && job.missed.contains(operation)) difference = {Harm::missing_charge};
      if (!difference) continue;
      const std::string verb = charge_verb(history_, operation);
      if (difference->harm == Harm::wrong_charge) {
        add({Harm::wrong_charge, verb + " wrongly", 0, {}, difference->values}, &job);
      } else {
        add({difference->harm, verb + (difference->values.empty() ? "" : " (" + difference->values + ")"),
             difference->times},
            &job);
      }
    }
    for (const std::string& operation : unexpected_operations(history_, job)) {
      if (reverses_charge(operation)) add({Harm::reversed_charge, "taken back at " + operation, 0}, &job);
    }
    for (const std::string& destination :
         history_.baseline.destinations) {  // a repeated message is only a note
      if (job.account == 0 && run_.owes(job) &&
          (job.missed.contains(destination) || count_of(job.messages, destination) == 0))
        add({Harm::missing_message, "published to " + destination, 0}, &job);
      if (const std::string terms = wrong_message_terms(history_, job, destination); !terms.empty())
        add({Harm::wrong_state, "published to " + destination + " wrongly", 0, {}, terms}, &job);
    }
  }

  void judge_effect(const Effect& effect, const Job& job) {
    const std::uint32_t count =
        job.missed.contains(effect.key()) ? 0 : judged_times(history_, effect, run_, job);
    const bool is_mail = effect.kind == Effect::Kind::mail, is_total = effect.kind == Effect::Kind::total;
    if (count == 1 || (count == 0 && !is_total && !run_.owes(job)) ||
        (count > 1 && is_mail && !repeats_finished_job(history_, run_) &&
         !repeats_mail_avoidably(history_, job)))
      return;
    has_named_finding_ = has_named_finding_ || !is_mail;
    if (run_.account && job.account != 0 && effect.kind == Effect::Kind::state && !run_.is_reference() &&
        run_.account->states.contains(effect.name) && number_in(effect.value)) {
      const std::string values =
          state_text(effect.name, *run_.account) +
          (run_.has_race() ? ", unlike without the race" : ", unlike without the fault");
      return add({Harm::wrong_state, "the customer's " + effect.name + " is wrong", count, {}, values},
                 nullptr);
    }
    add(finding_for(effect, count, run_, job), is_total ? nullptr : &job);
  }

  void judge_decline(const Job& job) {
    const UnpaidChanges unpaid = unpaid_changes(history_, run_, job);
    differences.insert(differences.end(), unpaid.in_stores.begin(), unpaid.in_stores.end());
    for (const std::string& operation : unpaid.operations)
      add({Harm::unpaid_effect, "declined, but sent to " + operation, 1}, &job);
    for (const Effect* const effect : unpaid.effects) {
      has_named_finding_ = true;
      const bool has_name = effect->kind != Effect::Kind::rows && effect->kind != Effect::Kind::line;
      add({Harm::unpaid_effect,
           has_name ? "declined, but left with the " + effect->name + " of a success"
                    : "declined, but counted",
           1},
          &job);
    }
  }

  [[nodiscard]] const Job* job_of(const Difference& difference) const {
    const auto job = std::ranges::find_if(run_.jobs, [&](const Job& each) {
      return difference.kind == Difference::Kind::unpaid ? each.role == JobRole::declined
                                                         : difference.owners == Owners{each.id};
    });
    return job == run_.jobs.end() ? nullptr : &*job;
  }

  // The summary names a few tables, each once for a payment. What a payment without a charge lacks is no
  // news.
  void judge_stores() {
    constexpr std::size_t kMostPlaces = 2;
    const bool lacks_charge = std::ranges::count(findings, Harm::missing_charge, &Finding::harm) > 0;
    std::map<const Job*, std::set<StorePlace>> named;
    for (const Difference& each : differences) {
      const Job* const job = job_of(each);
      if (!each.is_clear || (lacks_charge && each.kind != Difference::Kind::repeated)) continue;
      if (named[job].size() < kMostPlaces && named[job].insert(each.place).second)
        add(finding_for(each, job != nullptr), job);
    }
    if (!findings.empty()) return;
    for (const Job& job : run_.jobs) {  // it may have been finished after a later restart
      for (const std::string& missed : job.missed) {
        if (missed.starts_with(kMissedPlace))
          add({Harm::missing_effect, "written to " + missed.substr(kMissedPlace.size()), 0}, &job);
      }
    }
  }

  const History& history_;
  const Run& run_;
  bool has_named_finding_ = false;
};

std::string finding_text(const Finding& finding) {
  if (!finding.values.empty()) return finding.verb + " (" + finding.values + ")";
  if (finding.is_duplicate()) return finding.verb + " " + times_text(finding.count);
  return (finding.harm == Harm::reversed_charge || finding.harm == Harm::unpaid_effect ? "" : "never ") +
         finding.verb;
}

// Writes "payments 1 and 3 charged twice, payment 2 never counted", and the same as data.
void describe(const std::vector<Finding>& findings, bool is_serial, TrialRow& row) {
  std::set<std::uint32_t> jobs;
  for (std::size_t i = 0; i < findings.size(); ++i) {
    const bool has_same_jobs = i > 0 && findings[i - 1].jobs == findings[i].jobs;
    const std::string subject = findings[i].jobs.empty() ? "" : payments_text(findings[i].jobs) + " ";
    row.found += has_same_jobs ? " and " : (i > 0 ? ", " : "") + subject;
    row.found += finding_text(findings[i]);
    row.harms.insert(findings[i].harm);
    jobs.insert(findings[i].jobs.begin(), findings[i].jobs.end());
  }
  row.broken_jobs.assign(jobs.begin(), jobs.end());
  row.lacks_only_messages = std::ranges::all_of(row.harms, [](Harm harm) {
    return harm == Harm::missing_message || harm == Harm::missing_mail || harm == Harm::duplicate_mail;
  });
  const Finding& worst = *std::ranges::max_element(findings, {}, &Finding::is_duplicate);
  row.outcome = worst.is_duplicate() ? Outcome::twice : Outcome::lost;
  if (is_serial) return;
  // Chance decides which payments a concurrent run hits, and how often. Omitting both keeps it reproducible.
  row.found = "payments are " + (worst.is_duplicate() ? worst.verb + " more than once" : finding_text(worst));
  if (!worst.values.empty()) row.found = (worst.jobs.empty() ? "" : "payments are ") + worst.verb;
  row.harms = {worst.harm};
}

void mark_inconclusive(TrialRow& row, Doubt doubt, std::string found) {
  row.outcome = Outcome::inconclusive;
  row.doubt = doubt;
  row.found = std::move(found);
}

}  // namespace

bool repeats_finished_job(const History& history, const Run& run) {
  if (!run.is_serial() || run.faults.size() != 1) return false;
  const auto [action, moment] = run.faults.front();
  return action == FaultAction::second_event || action == FaultAction::republish ||
         action == FaultAction::batch ||
         (moment.kind == MomentKind::acknowledged && !works_after_ack(history));
}

std::string times_text(std::uint32_t count) {
  return count == 1 ? "once" : count == 2 ? "twice" : std::to_string(count) + " times";
}

std::string state_text(const std::string& name, const Job& job) {
  return job.states.contains(name) ? '"' + job.states.at(name) + '"' : "nothing";
}

std::string charge_verb(const History& history, const std::string& operation) {
  const bool is_only = history.baseline.operations.size() == 1 && is_payment_operation(operation) &&
                       !is_api_operation(operation) && !has_word(operation, " transfer payout ");
  return is_only ? "charged" : "sent to " + operation;
}

Differences judge_end_state(const History& history, const Run& run, TrialRow& row) {
  EndStateJudge judge(history, run);
  if (!judge.findings.empty()) describe(judge.findings, run.is_serial(), row);
  return std::move(judge.differences);
}

void judge_open_questions(const TrialOptions& options, const History& history, const Run& run,
                          const Differences& differences, TrialRow& row) {
  if (row.outcome != Outcome::holds) return;
  for (const Job& job : run.jobs) {
    const std::vector<std::string> unexpected = unexpected_operations(history, job);
    if (job.can_succeed() && !unexpected.empty() &&
        !(run.account && std::ranges::all_of(unexpected, is_account_operation)))
      return mark_inconclusive(row, Doubt::other_call, job.name() + " also sent to " + unexpected.front());
  }
  if (run.account && run.is_reference() && ignores_second_payment(history, run))
    return mark_inconclusive(row, Doubt::ignored, "payment 2 changed nothing for its customer");
  for (const Difference& each : differences) {
    if (std::ranges::count(row.unclear, each.name()) == 0) row.unclear.push_back(each.name());
  }
  if (!row.unclear.empty() && effect_commands(options).empty())
    mark_inconclusive(row, Doubt::unclear, listed(row.unclear) + " differed from the run without faults");
}

std::set<std::string> missing_effects(const History& history, const Job& job) {
  std::set<std::string> missing;
  const Run& run = history.runs[job.run];
  if (!run.owes(job)) return missing;
  for (const std::string& operation : history.baseline.operations) {
    const std::optional<OperationDifference> difference = compare_operation(history, job, operation);
    if (difference && difference->harm == Harm::missing_charge) missing.insert(operation);
  }
  for (const std::string& destination : history.baseline.destinations) {
    if (job.account == 0 && !job.messages.contains(destination)) missing.insert(destination);
  }
  const bool knows_rows = has_late_rows(history, run);
  for (const Effect& effect : history.baseline.effects) {
    if ((knows_rows || effect.kind == Effect::Kind::mail) && judged_times(history, effect, run, job) == 0)
      missing.insert(effect.key());
  }
  for (const Difference& each : knows_rows ? store_differences(history, run, job) : Differences()) {
    if (each.is_clear && each.kind != Difference::Kind::repeated)
      missing.insert(std::string(kMissedPlace) + each.place.name);
  }
  return missing;
}

bool has_wrong_effects(const History& history, const Run& run) {
  return std::ranges::any_of(run.jobs, [&](const Job& job) {
    const auto differs = [&](const std::string& operation) {
      return compare_operation(history, job, operation).has_value();
    };
    return !job.missed.empty() || !missing_effects(history, job).empty() ||
           (job.can_succeed() && std::ranges::any_of(history.baseline.operations, differs));
  });
}

}  // namespace ackboard::trial
