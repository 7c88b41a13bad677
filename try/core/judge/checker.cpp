#include "try/core/judge/checker.hpp"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>

#include "try/core/judge/account.hpp"
#include "try/core/judge/effects.hpp"
#include "try/core/judge/progress.hpp"
#include "try/core/kind.hpp"

namespace ackboard::trial {
namespace {

// An effect that these jobs had `count` times instead of once.
struct Finding {
  Harm harm;
  std::string verb;  // "charged"
  std::uint32_t count = 0;
  std::vector<std::uint32_t> jobs{};  // empty for a total
  std::string values{};               // of a state or a total: "3 instead of 2"

  [[nodiscard]] bool is_duplicate() const { return count > 1; }
};

std::string times_text(std::uint32_t count) {
  return count == 1 ? "once" : count == 2 ? "twice" : std::to_string(count) + " times";
}

std::string charge_verb(const Baseline& baseline, const std::string& operation) {
  return baseline.operations.size() == 1 ? "charged" : "sent to " + operation;
}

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

bool reverses_charge(const std::string& operation) {
  return std::ranges::any_of(std::array{"refund", "cancel", "void", "revers"},
                             [&](const char* word) { return operation.find(word) != std::string::npos; });
}

std::vector<std::string> unexpected_operations(const Baseline& baseline, const Job& job) {
  std::vector<std::string> unexpected;
  for (const auto& [operation, count] : job.charges) {
    if (std::ranges::count(baseline.operations, operation) == 0) unexpected.push_back(operation);
  }
  return unexpected;
}

// No consumer can send a mail and record that in one step, so a fault in between repeats the mail. A
// duplicate is a failure only if the consumer had finished the job before it received the job again.
bool repeats_finished_job(const History& history, const Run& run) {
  if (!run.is_serial() || run.faults.size() != 1) return false;
  const auto [action, moment] = run.faults.front();
  return action == FaultAction::second_event || action == FaultAction::republish ||
         action == FaultAction::batch ||
         (moment.kind == MomentKind::acknowledged && !works_after_ack(history));
}

std::string state_text(const std::string& name, const Job& job) {
  return job.states.contains(name) ? '"' + job.states.at(name) + '"' : "nothing";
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

std::vector<Finding> findings_in(const History& history, const Run& run) {
  const Baseline& baseline = history.baseline;
  std::vector<Finding> findings;
  for (const Job& job : run.jobs) {
    if (!run.has_sent(job)) continue;
    const auto add = [&](Harm harm, const std::string& verb, std::uint32_t count,
                         const std::string& values = "") {
      auto same = std::ranges::find_if(findings, [&](const Finding& each) {
        return each.verb == verb && each.count == count && each.values == values;
      });
      if (same == findings.end()) same = findings.insert(same, {harm, verb, count, {}, values});
      same->jobs.push_back(job.number);
    };
    for (const std::string& operation : baseline.operations) {
      const std::uint32_t count = job.missed.contains(operation) ? 0 : judged_charges(operation, run, job);
      if (count == 0 || (count > 1 && !is_preparation(operation, baseline.operations)))
        add(count > 1 ? Harm::duplicate_charge : Harm::missing_charge, charge_verb(baseline, operation),
            count);
    }
    for (const std::string& operation : unexpected_operations(baseline, job)) {
      if (reverses_charge(operation)) add(Harm::reversed_charge, "taken back at " + operation, 0);
    }
    for (const std::string& destination : baseline.destinations) {  // a repeated message is only a note
      if (!run.account && (job.missed.contains(destination) || count_of(job.messages, destination) == 0))
        add(Harm::missing_message, "published to " + destination, 0);
    }
    for (const Effect& effect : baseline.effects) {
      const std::uint32_t count =
          job.missed.contains(effect.key()) ? 0 : judged_times(history, effect, run, job);
      if (count == 1 ||
          (count > 1 && effect.kind == Effect::Kind::mail && !repeats_finished_job(history, run)))
        continue;
      if (run.account && effect.kind == Effect::Kind::state && run.has_race() &&
          run.account->states.contains(effect.name) && number_in(effect.value)) {
        findings.push_back({Harm::wrong_state,
                            "the customer's " + effect.name + " is wrong",
                            count,
                            {},
                            state_text(effect.name, *run.account) + ", unlike without the race"});
        continue;
      }
      const Finding finding = finding_for(effect, count, run, job);
      if (effect.kind == Effect::Kind::total) findings.push_back(finding);
      if (effect.kind != Effect::Kind::total) add(finding.harm, finding.verb, count, finding.values);
    }
  }
  return findings;
}

std::string finding_text(const Finding& finding) {
  if (!finding.values.empty()) return finding.verb + " (" + finding.values + ")";
  if (finding.is_duplicate()) return finding.verb + " " + times_text(finding.count);
  return (finding.harm == Harm::reversed_charge ? "" : "never ") + finding.verb;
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

// The proxied request at which the last fault hit.
std::string request_at_fault(const Run& run) {
  if (!run.is_serial() || run.faults.empty()) return "";
  const Moment& moment = run.faults.back().moment;
  if (moment.kind != MomentKind::calling && moment.kind != MomentKind::called) return "";
  std::uint32_t count = 0;
  for (const Sight& sight : run.jobs[moment.job - 1].sights) {
    if (sight.kind == moment.kind && ++count == moment.count) return sight.operation;
  }
  return "";
}

std::string effect_error(const Effect& effect, std::uint32_t count, const Job& job) {
  const std::string payment = job.name() + " (" + id_text(job.id) + ")";
  if (effect.kind == Effect::Kind::mail) return job.name() + " caused fewer mails than another payment";
  if (effect.kind == Effect::Kind::state) {
    const std::string start =
        "the --state " + effect.name + " command printed " + state_text(effect.name, job) + " for " + payment;
    return start + (job.states.contains(effect.name)
                        ? ", but \"" + effect.value +
                              "\" for another payment. Leave out columns that differ between payments."
                        : ", and no total that changes." + std::string(kWhatToTry));
  }
  const std::string command = effect.kind == Effect::Kind::count ? "--effect " + effect.name : "--effects";
  return "the " + command + " command counted " + payment + " " + times_text(count) + " (expected once)." +
         (count > 1 ? " If these are different effects, give each its own --effect NAME=COMMAND."
                    : kWhatToTry + std::string(" For a balance, use --state. If it declines some payments by "
                                               "design, turn that off for the trial."));
}

TrialRow judge(const History& history, const Run& run, const SourceKind& source) {
  TrialRow row;
  row.faults = run.faults;
  row.exhausts_pool = run.pace == Pace::saturated;
  row.name = row.exhausts_pool ? std::string(kPoolFault) : fault_name(run.faults, source);
  row.request = request_at_fault(run);
  row.story = run.story;
  row.was_refused = run.reused_key;
  row.was_overtaken = run.pace == Pace::overtaken;
  const std::vector<Finding> findings = findings_in(history, run);
  if (!findings.empty()) describe(findings, run.is_serial(), row);
  judge_progress(history, run, source, row);
  row.was_redelivered = std::ranges::any_of(run.jobs, [&](const Job& job) {
    return job.attempts > history.fault_free().jobs.back().attempts &&
           (row.broken_jobs.empty() || std::ranges::count(row.broken_jobs, job.number) > 0);
  });
  for (const Job& job : run.jobs) {
    const std::vector<std::string> unexpected = unexpected_operations(history.baseline, job);
    if (!unexpected.empty() && row.outcome == Outcome::holds &&
        !(run.account && std::ranges::all_of(unexpected, is_account_operation)))
      mark_inconclusive(row, Doubt::other_call, job.name() + " also sent to " + unexpected.front());
  }
  if (run.account && run.is_reference() && row.outcome == Outcome::holds &&
      ignores_second_payment(history, run))
    mark_inconclusive(row, Doubt::ignored, "payment 2 changed nothing for its customer");
  return row;
}

TrialAnswer::Store store_of(const TrialOptions& options, const History& history) {
  using Store = TrialAnswer::Store;
  const std::string proxies = options.setting("proxy");
  if (history.traits.sees_commits || !history.traits.sqlite_files.empty() || boost::icontains(proxies, "sql"))
    return Store::sql;
  if (boost::icontains(proxies, "mongo")) return Store::mongodb;
  if (std::ranges::any_of(history.baseline.sights,
                          [](const Sight& each) { return boost::icontains(each.operation, "dynamo"); }))
    return Store::dynamodb;
  return history.traits.uses_redis && options.pairs("proxy").size() == 1 ? Store::redis : Store::sql;
}

bool changes_key(const Run& run) {
  if (run.faults.front().action != FaultAction::kill || run.faults.front().moment.kind != MomentKind::charged)
    return false;
  const Moment& killed = run.faults.front().moment;
  std::vector<Sight> requests = run.jobs[killed.job - 1].sights;
  std::erase_if(requests, [](const Sight& sight) { return sight.kind != MomentKind::requested; });
  // The redelivery starts again with the first request.
  return killed.count < requests.size() && requests[killed.count].operation == requests.front().operation &&
         requests[killed.count].key != requests.front().key;
}

// Whether the consumer retried a request after a connection reset, without a redelivery.
bool retries_request(const History& history, const Run& run) {
  const auto [action, moment] = run.faults.front();
  if (action != FaultAction::cut || moment.kind != MomentKind::requested || !run.has_hit()) return false;
  const Job &job = run.jobs[moment.job - 1], &usual = history.fault_free().jobs[moment.job - 1];
  return job.attempts == 1 && job.seen.at(moment.kind) > usual.seen.at(moment.kind);
}

}  // namespace

bool has_effect(const TrialOptions& /*options*/, const History& /*history*/, const Job& job) {
  return !job.charges.empty() || job.mails > 0;
}

std::string nothing_to_compare(const TrialOptions& /*options*/, const History& /*history*/) {
  return kNothingToCount;
}

bool needs_fault_free_run(const History& history) {
  return history.fault_free_runs == 1 && !history.fault_free().stores.rows.empty();
}

Baseline baseline_of(const TrialOptions& options, const History& history) {
  const Run& fault_free = history.fault_free();
  Baseline baseline{{},
                    {},
                    effects_of(options, fault_free),
                    !effect_commands(options).empty(),
                    fault_free.jobs.back().sights};
  for (const Job& job : fault_free.jobs) {
    for (const std::string& operation : unexpected_operations(baseline, job))
      baseline.operations.push_back(operation);
  }
  for (const auto& sent : fault_free.jobs.front().messages) {
    if (std::ranges::all_of(fault_free.jobs,
                            [&](const Job& job) { return job.messages.contains(sent.first); }))
      baseline.destinations.push_back(sent.first);
  }
  return baseline;
}

std::string baseline_error(const History& history) {
  const Baseline& baseline = history.baseline;
  const auto error = [](const std::string& what, std::uint32_t count) {
    return "even without a fault, " + what + " " + times_text(count) + " (expected once)";
  };
  for (const Job& job : history.fault_free().jobs) {
    for (const std::string& operation : baseline.operations) {
      const std::uint32_t count = count_of(job.charges, operation);
      if (count != 1) return error(job.name() + " was " + charge_verb(baseline, operation), count);
    }
    for (const Effect& effect : baseline.effects) {
      const std::uint32_t count = times_of(effect, baseline, history.fault_free(), job);
      if (count != 1) return "even without a fault, " + effect_error(effect, count, job);
    }
    if (job.uncommitted_messages > 0)
      return "even without a fault, a message for " + job.name() +
             " is lost: your consumer published it in an AMQP transaction that it never committed";
  }
  return baseline.operations.empty() && baseline.effects.empty() ? kNothingToCount : "";
}

std::vector<std::reference_wrapper<const Run>> finished_runs(const History& history) {
  std::vector<std::reference_wrapper<const Run>> runs;
  runs.reserve(history.finished.size());
  for (const std::size_t run : history.finished) runs.emplace_back(history.runs[run]);
  return runs;
}

bool has_concurrent_run(const History& history) {
  return std::ranges::any_of(finished_runs(history), [](const Run& run) { return !run.is_serial(); });
}

bool works_after_ack(const History& history) {
  const auto is_late = [](const Job& job) {
    return job.sights.empty() || job.sights.back().kind != MomentKind::settled;
  };
  return history.traits.rows_come_late || std::ranges::any_of(history.fault_free().jobs, is_late);
}

bool has_late_rows(const History& history, const Run& run) {
  return history.baseline.counts_rows &&
         (history.traits.has_relay || works_after_ack(history) || run.absorbed_error || run.awaits_rows);
}

std::set<std::string> missing_effects(const History& history, const Job& job) {
  std::set<std::string> missing;
  if (!history.runs[job.run].has_sent(job)) return missing;
  for (const std::string& operation : history.baseline.operations) {
    if (judged_charges(operation, history.runs[job.run], job) == 0) missing.insert(operation);
  }
  for (const std::string& destination : history.baseline.destinations) {
    if (job.account == 0 && !job.messages.contains(destination)) missing.insert(destination);
  }
  for (const Effect& effect : history.baseline.effects) {
    const bool is_known = effect.kind == Effect::Kind::mail || has_late_rows(history, history.runs[job.run]);
    if (is_known && judged_times(history, effect, history.runs[job.run], job) == 0)
      missing.insert(effect.key());
  }
  return missing;
}

bool has_wrong_effects(const History& history, const Run& run) {
  const auto is_duplicate = [&](const auto& charge) {
    return charge.second.size() > 1 && !is_preparation(charge.first, history.baseline.operations);
  };
  return std::ranges::any_of(run.jobs, [&](const Job& job) {
    return !job.missed.empty() || !missing_effects(history, job).empty() ||
           std::ranges::any_of(job.charges, is_duplicate);
  });
}

bool has_failure(const History& history) {
  return std::ranges::any_of(finished_runs(history), [&](const Run& run) {
    return run.has_hit() && !run.account && run.gap.empty() && has_wrong_effects(history, run);
  });
}

std::string gap_of(const TrialOptions& options, const History& history, const Run& run) {
  return gap_in(options, history, run, judge(history, run, source_of(options)));
}

std::optional<TrialRow> row_of(const TrialOptions& options, const History& history, const Run& run) {
  return reported_row(options, history, run, judge(history, run, source_of(options)));
}

bool has_counted_failure(const TrialOptions& options, const History& history) {
  return std::ranges::any_of(finished_runs(history), [&](const Run& run) {
    const std::optional<TrialRow> row = row_of(options, history, run);
    return row && is_break(row->outcome);
  });
}

TrialAnswer check_history(const TrialOptions& options, const History& history) {
  TrialAnswer answer;
  answer.source = &source_of(options);
  answer.is_one_fault = !options.fault.empty();
  answer.jobs = options.jobs_per_run();
  answer.has_keys = options.provider.knows_keys;
  answer.sights = history.baseline.sights;
  answer.counts_charges = !history.baseline.operations.empty();
  answer.counts_rows = history.baseline.counts_rows;
  answer.compares_states =
      std::ranges::count(history.baseline.effects, Effect::Kind::state, &Effect::kind) > 0;
  answer.sees_commits = history.traits.sees_commits;
  answer.shares_transactions = history.traits.shares_transactions;
  answer.unchanged_states.assign(history.traits.unchanged_states.begin(),
                                 history.traits.unchanged_states.end());
  answer.unseen_effects.assign(history.traits.unseen_effects.begin(), history.traits.unseen_effects.end());
  answer.other_servers.assign(history.traits.other_servers.begin(), history.traits.other_servers.end());
  answer.auto_ack = history.traits.auto_ack;
  answer.splits_transactions = history.traits.splits_transactions;
  answer.is_watch_refused = history.traits.is_watch_refused;
  answer.doubts = history.traits.doubts;
  answer.store = store_of(options, history);
  answer.uses_celery = std::ranges::any_of(
      options.command, [](const std::string& word) { return boost::icontains(word, "celery"); });
  if (!history.is_counted) return answer;
  for (const Run& run : finished_runs(history)) {
    std::optional<TrialRow> judged = row_of(options, history, run);
    if (!judged) continue;
    TrialRow& row = *judged;
    if (run.is_serial() || answer.is_one_fault) {
      answer.changes_keys = answer.changes_keys || changes_key(run);
      answer.asks_again = answer.asks_again || (run.faults.size() == 1 && retries_request(history, run));
      (run.faults.size() == 1 ? answer.rows : answer.pairs).push_back(std::move(row));
      continue;
    }
    if (row.exhausts_pool && std::ranges::any_of(answer.rows, is_break, &TrialRow::outcome))
      continue;  // no news
    if (!answer.crowd || (is_break(row.outcome) && !is_break(answer.crowd->outcome)))
      answer.crowd = std::move(row);
  }
  add_notes(options, history, answer);
  return answer;
}

}  // namespace ackboard::trial
