#include "try/core/judge/checker.hpp"

#include <algorithm>
#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/predicate.hpp>

#include "try/core/compare/effects.hpp"
#include "try/core/compare/run_comparison.hpp"
#include "try/core/compare/sequence.hpp"
#include "try/core/compare/standard.hpp"
#include "try/core/guess/evidence.hpp"
#include "try/core/judge/acceptance.hpp"
#include "try/core/judge/compare_entries.hpp"
#include "try/core/judge/coverage.hpp"
#include "try/core/judge/damaged_places.hpp"
#include "try/core/judge/fault_families.hpp"
#include "try/core/judge/findings.hpp"
#include "try/core/judge/lost_clock.hpp"
#include "try/core/judge/message_effects.hpp"
#include "try/core/judge/outages.hpp"
#include "try/core/judge/progress.hpp"
#include "try/core/judge/questions.hpp"
#include "try/core/judge/recovery.hpp"
#include "try/core/judge/refusals.hpp"
#include "try/core/judge/regressions.hpp"
#include "try/core/kind.hpp"

namespace ackboard::trial {
namespace {

// The proxied request at which the last fault hit.
std::string request_at_fault(const Run& run) {
  if (!run.is_serial() || run.faults.empty()) return "";
  const Moment& moment = run.faults.back().moment;
  constexpr std::array kRequests{MomentKind::calling, MomentKind::called, MomentKind::unnamed_calling,
                                 MomentKind::unnamed_called};
  return std::ranges::count(kRequests, moment.kind) > 0 ? sight_at(run, moment).operation : "";
}

TrialRow judge(const TrialOptions& options, const History& history, const Run& run,
               const std::set<DamagedPlace>& accepted_damage = {}) {
  const SourceKind& source = source_of(options);
  TrialRow row;
  row.accepted_damage = accepted_damage;
  row.faults = run.faults;
  row.exhausts_pool = run.pace == Pace::saturated;
  row.name = run.name(source);
  row.request = request_at_fault(run);
  row.story = without_repeated_attempts(run);
  row.never_started = run.end == RunEnd::exit_limit && run.is_serial() && !run.is_reused &&
                      run.moments.empty() && !source_has(options, SourceProperty::hides_deliveries);
  row.horizon = run.horizon;
  row.was_refused = run.reused_key;
  row.was_overtaken = run.pace == Pace::overtaken;
  EndState state = judge_end_state(history, run, accepted_damage);
  const RunFinding progress = judge_progress(history, run, source, state.finding);
  report_finding(worst_of({doubted(progress, excuse_of_control(history, run, progress)),
                           check_second_payment(history, run)}),
                 row);
  row.damage = std::move(state.damage);
  row.extents = std::move(state.extents);
  row.lacks_only_messages = state.lacks_only_messages;
  row.is_acceptable = state.is_acceptable;
  row.looks_harmless = state.looks_harmless;
  row.differs_only_in_dates = state.differs_only_in_dates;
  row.was_redelivered = std::ranges::any_of(run.jobs, [&](const Job& job) {
    if (run.has_sequence() && !source_has(options, SourceProperty::hides_deliveries))
      return count_of(job.seen, MomentKind::delivered) > run.waves.size();
    const std::size_t rivals = run.makes(Move::send_rival) ? 1 : 0;
    const std::size_t messages = run.has_sequence() ? run.waves.size() + rivals : 1;
    return job.attempts > messages * history.fault_free().jobs.back().attempts &&
           (row.broken_jobs.empty() || std::ranges::count(row.broken_jobs, job.number) > 0);
  });
  if (row.outcome != Outcome::holds) add_evidence(options, history, run, state.differences, row);
  add_refusal_clues(options, history, run, row);
  if (row.outcome == Outcome::lost && run.outage.errors > 1 && !run.is_stuck &&
      !exhausted_retries(run).empty())
    row.clues[Clue::exhausted_retries] = exhausted_retries(run);
  return row;
}

// Judges the run as if it had only its new damage, so that the summary, the evidence and the cause are of
// that.
void describe_new_damage(const TrialOptions& options, const History& history, const Run& run, TrialRow& row) {
  std::optional<TrialRow> rest =
      reported_row(options, history, run, judge(options, history, run, row.accepted_damage));
  if (!rest || !is_break(rest->outcome)) return;
  rest->damage = std::move(row.damage);
  rest->open_places = std::move(row.open_places);
  rest->extents = std::move(row.extents);
  rest->families = std::move(row.families);
  rest->dependency = std::move(row.dependency);
  row = std::move(*rest);
}

TrialAnswer::Store store_of(const TrialOptions& options, const History& history) {
  using Store = TrialAnswer::Store;
  const std::string proxies = options.setting("proxy");
  if (options.setting("database").starts_with("mongodb")) return Store::mongodb;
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
  const auto& [action, moment, order] = run.faults.front();
  if (action != FaultAction::cut || moment.kind != MomentKind::requested || !run.has_hit()) return false;
  const Job &job = run.jobs[moment.job - 1], &usual = fault_free_job(history, moment.job);
  return job.attempts == 1 && job.seen.at(moment.kind) > usual.seen.at(moment.kind);
}

// A whole trial also has the faults at the payment's own requests, but --fault has only this one.
void doubt_fault_at_start(const History& history, const Run& run, TrialAnswer& answer) {
  if (history.traits.charges_name_jobs || !run.is_serial() || run.faults.size() != 1) return;
  const auto [kind, job, count, others] = run.faults.front().moment;
  if (job != 1 || (kind != MomentKind::requested && kind != MomentKind::charged)) return;
  const std::string& operation = sight_at(run, {MomentKind::requested, job, count}).operation;
  if (!operation.empty() && std::ranges::count(history.baseline.sights, operation, &Sight::operation) == 0)
    answer.doubts["the fault hit " + operation + ", which later payments do not send"] =
        "If your consumer sends that request while it starts, mark the end of its start with --ready.";
}

// A difference that did not come again is no failure, but it prevents a pass until it is accepted.
std::vector<const Run*> unconfirmed_runs(const TrialOptions& options, const History& history,
                                         TrialAnswer& answer) {
  std::vector<const Run*> runs;
  for (const Run& run : history.runs) {
    const std::optional<TrialRow> row = run.is_unconfirmed ? row_of(options, history, run) : std::nullopt;
    if (!row || !is_break(row->outcome)) continue;
    runs.push_back(&run);
    answer.doubts['"' + row->name + "\" caused a difference once, and not in a new process"] =
        "Accept a value that may vary, such as a duration. Otherwise look for a delayed retry (add --wait "
        "10s), and for state that outlives a payment.";
  }
  return runs;
}

// ControlRuns::control_next_day() has made the run that follows the selected one.
bool passes_on_same_day(const TrialOptions& options, const History& history) {
  if (history.finished.empty() || !history.runs[history.finished.back()].is_next_day) return false;
  const Run& last = history.runs.back();
  return last.starts_with(FaultAction::kill) && last.has_hit() &&
         judge(options, history, last).outcome == Outcome::holds;
}

// The verdict must not deny these.
void add_accepted_losses(const History& history, const Run& run, TrialAnswer& answer) {
  if (!history.baseline.standard || history.baseline.standard->contract.accepted.empty() ||
      run.has_other_types())
    return;
  for (const Deviation& each : deviations_of(history, run)) {
    if (each.kind == Allowance::missing && each.column.empty() && is_accepted(history, each))
      answer.accepted_losses.insert(each.place.name);
  }
}

// Of the bursts, the answer has only the one with the most important result.
int rank_of_burst(const TrialRow& row) {
  return is_new_failure(row) ? 3 : is_new_doubt(row) ? 2 : row.outcome != Outcome::holds ? 1 : 0;
}

}  // namespace

bool is_stalled_fresh_payment(const History& history, const Job& job) {
  const auto is_missing = [&](const Sight& usual) {
    return usual.kind != MomentKind::connecting && usual.kind != MomentKind::acknowledged &&
           usual.kind != MomentKind::settled && !is_unnamed_read(usual.kind) &&
           !job.seen.contains(usual.kind);
  };
  return history.runs[job.run].is_fresh(job) && std::ranges::any_of(history.baseline.sights, is_missing);
}

bool has_late_rows(const History& history, const Run& run) {
  const bool may_retry_in_sequence =
      is_interrupted_sequence(run) && !run.needs_restart() &&
      count_of(run.jobs.front().seen, MomentKind::delivered) <= run.waves.size();
  return history.baseline.counts_rows && (history.traits.has_relay || works_after_ack(history) ||
                                          run.absorbed_error || run.awaits_rows || may_retry_in_sequence);
}

bool has_failure(const History& history) {
  return std::ranges::any_of(finished_runs(history), [&](const Run& run) {
    return run.has_hit() && !run.account && run.gap.empty() && has_wrong_effects(history, run);
  });
}

std::string gap_of(const TrialOptions& options, const History& history, const Run& run) {
  return gap_in(options, history, run, judge(options, history, run));
}

std::optional<TrialRow> row_of(const TrialOptions& options, const History& history, const Run& run) {
  std::optional<TrialRow> row = reported_row(options, history, run, judge(options, history, run));
  if (!row) return row;
  complete_damage(run, source_of(options), *row);
  row->families = families_of(options, run);
  if (!run.faults.empty()) row->dependency = dependency_at(options, run, run.faults.back());
  mark_if_known(options, *row);
  if (!row->accepted_damage.empty()) describe_new_damage(options, history, run, *row);
  return row;
}

bool has_counted_failure(const TrialOptions& options, const History& history) {
  return std::ranges::any_of(finished_runs(history), [&](const Run& run) {
    const std::optional<TrialRow> row = row_of(options, history, run);
    return row && is_new_failure(*row) && !(history.is_review && row->is_acceptable);
  });
}

TrialAnswer check_history(const TrialOptions& options, const History& history) {
  TrialAnswer answer;
  answer.source = &source_of(options);
  answer.is_one_fault = !options.fault.empty();
  answer.is_quick = options.is_quick && options.fault.empty();
  answer.keeps_going = options.keeps_going;
  answer.jobs = options.jobs_per_run();
  answer.has_keys = options.provider.knows_keys;
  answer.sights = history.baseline.sights;
  answer.counts_charges = !history.baseline.operations.empty();
  answer.counts_rows = !effect_commands(options).empty();
  answer.compares_states =
      std::ranges::count(history.baseline.effects, Effect::Kind::state, &Effect::kind) > 0;
  answer.sees_commits = history.traits.sees_commits;
  answer.shares_transactions = history.traits.shares_transactions;
  answer.unchanged_states.assign(history.traits.unchanged_states.begin(),
                                 history.traits.unchanged_states.end());
  answer.unseen_effects.assign(history.traits.unseen_effects.begin(), history.traits.unseen_effects.end());
  answer.other_servers.assign(history.traits.other_servers.begin(), history.traits.other_servers.end());
  answer.queue_library = history.stores.queue_library;
  answer.client_library = history.traits.client_library;
  answer.repeatable_operations = history.traits.repeatable_operations;
  answer.mail_like_operations = history.traits.mail_like_operations;
  answer.auto_ack = history.traits.auto_ack;
  answer.splits_transactions = history.traits.splits_transactions;
  answer.is_watch_refused = history.traits.is_watch_refused;
  answer.doubts = history.traits.doubts;
  answer.store = store_of(options, history);
  answer.uses_celery =
      std::ranges::any_of(options.command,
                          [](const std::string& word) { return boost::icontains(word, "celery"); }) ||
      boost::icontains(options.setting("worker"), "celery");
  answer.has_contract = history.has_contract;
  answer.is_exercise = !options.setting("exercise").empty();
  answer.wrong_effects = wrong_effects(history);
  answer.wrong_effect_cause = answer.wrong_effects.empty() ? "" : cause_of_wrong_effects(history);
  answer.without_fault = story_without_fault(history);
  if (history.baseline.standard) answer.effects = observed_effects(history);
  if (!history.is_counted) return answer;
  QuestionedRuns questioned{unconfirmed_runs(options, history, answer), {}};
  std::vector<TrialRow> results;
  for (const Run& run : finished_runs(history)) {
    std::optional<TrialRow> judged = row_of(options, history, run);
    if (!judged && !answer.is_one_fault) doubt_unjudged_run(run, answer);
    if (answer.is_one_fault) doubt_fault_at_start(history, run, answer);
    // In a burst whose requests name no payment, late work is not awaited, and may look like a loss.
    const bool is_comparable =
        !run.has_other_types() && (run.is_serial() || history.traits.charges_name_jobs);
    if (history.has_contract ? judged && !judged->is_known : judged || is_comparable) {
      questioned.reported.push_back(&run);
    } else if (judged || is_comparable ||
               (!run.has_other_types() && !run.is_stuck && !may_have_relay(history))) {
      questioned.others.push_back(&run);
    }
    if (!judged) continue;
    TrialRow& row = *judged;
    results.push_back(row);
    add_accepted_losses(history, run, answer);
    if (run.is_serial() || (answer.is_one_fault && row.exhausts_pool)) {
      answer.changes_keys = answer.changes_keys || changes_key(run);
      answer.asks_again = answer.asks_again || (run.faults.size() == 1 && retries_request(history, run));
      (run.faults.size() == 1 ? answer.rows : answer.pairs).push_back(std::move(row));
      continue;
    }
    if (row.exhausts_pool && std::ranges::any_of(answer.rows, is_new_failure)) continue;  // no news
    if (!answer.crowd || answer.crowd->outcome == Outcome::holds ||
        rank_of_burst(row) > rank_of_burst(*answer.crowd))
      answer.crowd = std::move(row);
  }
  // A board cannot explain a failure in something that it does not count.
  answer.compares_states =
      answer.compares_states || std::ranges::any_of(answer.rows, [&](const TrialRow& row) {
        return row.harms.contains(Harm::wrong_charge) ||
               (is_break(row.outcome) && !answer.counts_rows && row.clues.contains(Clue::changed_place) &&
                !row.harms.contains(Harm::missing_charge) && !row.harms.contains(Harm::duplicate_charge));
      });
  answer.passes_on_same_day = answer.is_one_fault && passes_on_same_day(options, history);
  add_notes(options, history, answer);
  describe_lost_clock(options, history, answer);
  answer.recovery = recovery_sentences(history, *answer.source);
  describe_outages(history, answer);
  if (history.baseline.standard) {
    add_coverage(options, history, answer);
    check_compare_entries(history, answer);
    add_questions(options, history, questioned, answer);
  }
  if (!history.stores.queue_places.empty())
    answer.ignored.push_back("the queue's own state: " + boost::join(history.stores.queue_places, ", "));
  compare_with_known(options, history, results, answer);
  return answer;
}

}  // namespace ackboard::trial
