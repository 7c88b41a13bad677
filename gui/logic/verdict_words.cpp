#include "gui/logic/verdict_words.hpp"

#include <algorithm>
#include <array>

#include "explain/counts/main_causes.hpp"
#include "explain/counts/protection.hpp"
#include "gui/logic/customer_names.hpp"
#include "gui/logic/step_words.hpp"
#include "gui/logic/texts.hpp"
#include "io/values/goal_text.hpp"
#include "levels/level/card_words.hpp"
#include "levels/level/judge.hpp"
#include "sim/parts/broker.hpp"
#include "verdict/run_doubts.hpp"

namespace ackboard {
namespace {

// A webhook sender has no queue.
std::string dead_letter_words(const Board& board, std::uint64_t count) {
  return has_sender(board)
             ? say_count(count, "The sender gave up on {1} webhook.", "The sender gave up on {1} webhooks.")
             : say_count(count, "{1} message is in the dead-letter queue.",
                         "{1} messages are in the dead-letter queue.");
}

std::string free_words(const std::vector<JobId>& free) {
  if (free.empty()) return {};
  if (free.size() == 1) return say("{1} paid nothing.", {customer_name(free.front())});
  return say_count(free.size(), "{1} customer paid nothing.", "{1} customers paid nothing.");
}

// The headline for a wrong balance, charge or refund; empty if the run has none.
std::string wrong_money_words(const RunReport& report, const RunSummary& summary) {
  if (report.met) return {};
  if (violates(report, {"wrong_totals"}) && summary.hazard == Hazard::lost_update)
    return say("A lost update left the balance wrong.");
  if (violates(report, {"below_minimum"})) return say("The balance is overdrawn.");
  if (const auto& [job, status, is_charged_later] = summary.contradiction; job != kNoJob)
    return say(is_charged_later ? later("{1}’s order was {2}, and then {1} was charged anyway.")
                                : later("{1} was charged, and then the order was {2} anyway."),
               {customer_name(job), with_words(status)});
  if (summary.wrongly_refunded != kNoJob)
    return say("{1} was refunded for a payment that succeeded.", {customer_name(summary.wrongly_refunded)});
  if (summary.refunded_twice == kNoJob) return {};
  return say("{1} got one refund too many.", {customer_name(summary.refunded_twice)});
}

// {1} is the payment, {2} the customer and {3} a step.
const char* protection_sentence(const Protection& protection, const Board& board) {
  switch (protection.by) {
    case Safeguard::status_guard:
      return later("The status of {1} had changed, so the guard matched no row and the worker stopped.");
    case Safeguard::row_lock:
      return later("{1} waited for the row lock until the other transaction had ended.");
    case Safeguard::refund_condition:
      return later("The worker failed at {1}, but the condition stopped the refund.");
    case Safeguard::conditional_write:
      return later("{1} came after a newer one, and the conditional write skipped it.");
    case Safeguard::recorded_key:
      return protection.won_race
                 ? later(
                       "Two deliveries of {1} raced. The unique constraint made the second wait, and then "
                       "skip "
                       "the charge.")
                 : later("When {1} came again, the step “{3}” found its ID and skipped the charge.");
    case Safeguard::redrive:
      return has_sender(board)
                 ? later("{1} was sent again after its failure, and then {2} was charged.")
                 : later("{1} was redriven from the dead-letter queue, and then {2} was charged.");
    case Safeguard::idempotency_key:
      return later(
          "When the worker sent {1} again, the bank knew the idempotency key and did not charge twice.");
    case Safeguard::deduplication_window:
      return later("The queue dropped a duplicate of {1} within its deduplication window.");
    case Safeguard::heartbeat:
      return later("Heartbeats extended the visibility timeout of {1}.");
    case Safeguard::dead_letter:
      return later("{1} went to the dead-letter queue, where you can inspect it.");
    case Safeguard::rollback:
      return later("The transaction of {1} was rolled back. It was redelivered, and {2} was charged once.");
    case Safeguard::redelivery:
      break;
  }
  return later("{1} had no ack, so it was redelivered, and then {2} was charged.");
}

Telling tell_protection(const BoardRun& run, const Protection& protection) {
  const Board& board = run.playback.board();
  const JobId job = run.playback.entry(protection.moment).job;
  std::string sentence = capitalized(say(protection_sentence(protection, board),
                                         {payment_name(board, job), customer_name(job), protection.step}));
  if (protection.by == Safeguard::idempotency_key && !protection.step.empty())
    sentence += " " + say("The step “{1}” comes after the call, so it skipped only your own writes.",
                          {protection.step});
  return {sentence, protection.moment};
}

std::vector<Telling> tell_failures(const BoardRun& run) {
  constexpr std::size_t kMostCauses = 2;  // a phone has no room for more
  std::vector<Telling> told;
  for (const auto& [sequence, decided, others, outlived_rollback, blamed] :
       main_causes(run.playback.recording(), kMostCauses)) {
    Sequence diagram =
        with_customer_names(in_card_words(sequence, run.playback.board()), run.playback.board());
    std::string sentence = diagram.headline.empty() ? diagram.cause : diagram.headline;
    if (others > 0)
      sentence += " " + say_count(others, "{1} other customer had this kind of problem.",
                                  "{1} other customers had this kind of problem.");
    told.push_back({std::move(sentence), decided, std::move(diagram), outlived_rollback, blamed});
  }
  return told;
}

std::string repeats_words(const Board& board, const std::vector<JobId>& repeated) {
  if (repeated.empty()) return say("Nothing came a second time.");
  if (repeated.size() == 1)
    return capitalized(say("{1} was delivered again, and did no harm.", {payment_name(board, repeated[0])}));
  return say("{1} payments were delivered again, and did no harm.", {repeated.size()});
}

// The headline of a run that charged nobody twice and lost no payment.
std::string violation_words(const GoalResult& goal, const Board& board, const RunSummary& summary,
                            std::uint64_t dead_letters) {
  const MeasureKind& measure = *goal.goal.measure;
  if (measure.unit == Unit::money) return say("Too expensive.");
  if (measure.unit == Unit::duration && goal.value) return say("Too slow.");
  if (measure.told_by == ToldBy::repeated) return say("Too much is repeated.");
  if (measure.told_by == ToldBy::duplicate && counts_harm(measure) && summary.duplicated != kNoJob) {
    const std::string& effect = summary.duplicated_effect;
    return say(effect == "ledger" || effect == "booking" ? later("{1} was booked twice.")
                                                         : later("{1} got the {2} twice."),
               {customer_name(summary.duplicated), with_words(effect)});
  }
  if (dead_letters > 0 && measure.told_by != ToldBy::duplicate) return dead_letter_words(board, dead_letters);
  return summary.paid == board.jobs ? say("Everybody paid once, but a goal is violated.")
                                    : say("Nobody paid twice, but a goal is violated.");
}

}  // namespace

std::string measure_words(const MeasureKind& measure, const Board& board) {
  if (measure.name == "duplicates" && board.most_effects == 1) return say("duplicate charges");
  if (measure.name == "deliveries" && board.queues.size() > 1) return say("deliveries of all queues");
  // A payment with several effects can lose each of them.
  if (measure.name == "lost_writes" && board.most_effects > 1) return say("lost writes");
  // A dead letter is unpaid too, but it is not lost.
  if (measure.name == "lost_writes" && board.params<BrokerParams>(broker_of(board)).dead_letter_queue)
    return has_sender(board) ? say("unpaid and not logged as failed") : say("unpaid and not dead-lettered");
  if (measure.name == "effects" && is_elsewhere(board)) return say("charges and bookings");

  if (&measure == &applied_or_withdrawn(false)) return say("paid or declined");
  if (&measure == &applied_or_withdrawn(true)) return say("completed or canceled");

  struct Named {
    std::string_view measure;
    const char* words;
  };
  static constexpr std::array kNamed{
      Named{"duplicates", later("duplicates")},
      Named{"lost_writes", later("lost payments")},
      Named{"jobs_charged_twice", later("charged twice")},
      Named{"completion_time", later("completion time")},
      Named{"drain_time", later("time to empty the queue")},
      Named{"dead_lettered", later("dead letters")},
      Named{"monthly_cost", later("monthly cost")},
      Named{"redeliveries", later("redeliveries")},
      Named{"deliveries", later("deliveries")},
      Named{"false_failures", later("charged, but told “failed”")},
      Named{"partially_applied", later("partially applied payments")},
      Named{"applied", later("paid")},
      Named{"error_rate", later("told “failed”")},
      Named{"settled", later("comes to an end")},
      Named{"latency_max", later("longest wait")},
      Named{"latency_p50", later("median wait")},
      Named{"latency_p95", later("p95 wait")},
      Named{"stale", later("stale values")},
      Named{"wrong_outcomes", later("contradictory orders")},
      Named{"wrong_totals", later("wrong balances")},
      Named{"below_minimum", later("overdrawn balances")},
      Named{"undone", later("canceled and refunded")},
      Named{"effects", later("writes")},
  };
  const auto found = std::find_if(kNamed.begin(), kNamed.end(),
                                  [&](const Named& each) { return each.measure == measure.name; });
  return found != kNamed.end() ? say(found->words) : label_text(measure);
}

std::string goal_words(const GoalResult& goal, const Board& board) {
  return say("{1}: {2} (needs: {3})", {measure_words(*goal.goal.measure, board),
                                       measure_text(goal.goal, goal.value), goal_phrase(goal.goal)});
}

std::string risk_words(const MeasureKind& measure, const Board& board) {
  const bool has_only_charges = board.most_effects == 1;
  switch (measure.told_by) {
    case ToldBy::duplicate:
      if (!counts_harm(measure)) break;
      return has_only_charges ? say("A customer can pay twice.") : say("Work can be done twice.");
    case ToldBy::lost_write:
      if (has_only_charges) return say("A payment can be lost.");
      [[fallthrough]];
    case ToldBy::unapplied:
    case ToldBy::half_done:
      return say("A payment can stay unfinished.");
    case ToldBy::wrong_outcome:
      return say("An order can end in a wrong state.");
    default:
      break;
  }
  return say("The board can miss its goal for {1}.", {measure_words(measure, board)});
}

std::string par_words(const Level& level) {
  const Par& par = level.lesson.par;
  std::string words = par.steps ? say("at most {1} steps", {*par.steps - fixed_steps(level)}) : "";
  for (const Goal& goal : par.goals) {
    const std::string what = measure_words(*goal.measure, level.untouched.board);
    words.append(words.empty() ? "" : " · ") +=
        goal.most == 0 ? say("no {1}", {what}) : say("{1} {2}", {what, goal_phrase(goal)});
  }
  return words;
}

Saying tell_outcome(const BoardRun& run, const RunSummary& summary) {
  const Board& board = run.playback.board();
  const RunReport& report = run.playback.report();
  if (std::string wrong = wrong_money_words(report, summary); !wrong.empty()) return {std::move(wrong), {}};
  if (!summary.stale.empty()) return {say("The {1} has a stale value.", {with_words(summary.stale)}), {}};
  const std::vector<JobId>& twice = summary.paid_twice;
  if (twice.size() == 1) {
    const std::size_t times = summary.charges[index(twice.front())];
    const std::string who = customer_name(twice.front());
    return {times == 2 ? say("{1} paid twice.", {who}) : say("{1} paid {2} times.", {who, times}),
            free_words(summary.unpaid)};
  }
  if (twice.size() > 1)
    return {say_count(twice.size(), "{1} customer paid too often.", "{1} customers paid too often."),
            free_words(summary.unpaid)};
  if (!summary.unpaid.empty() && violates_by_losses(report))
    return {free_words(summary.unpaid), say("The shop has not got that money.")};
  const auto dead = static_cast<std::uint64_t>(value_of(report, "dead_lettered").value_or(0));
  for (const GoalResult& goal : report.goals) {
    if (!goal.met)
      return {violation_words(goal, board, summary, dead), capitalized(goal_words(goal, board)) + "."};
  }
  const std::string repeats = repeats_words(board, summary.repeated);
  if (summary.paid < board.jobs)
    return {say("{1} of {2} customers paid, each once.", {summary.paid, board.jobs}),
            dead > 0 ? dead_letter_words(board, dead) : repeats};
  return {say_count(summary.paid, "{1} customer, {1} charge.", "{1} customers, {1} charges."), repeats};
}

// Only a missed goal has a cause to tell: a level may allow some losses.
std::vector<Telling> tell_why(const BoardRun& run) {
  if (!run.playback.report().met) return tell_failures(run);
  const std::optional<Protection> protection = protection_of(run.playback.recording());
  if (!protection) return {};
  return {tell_protection(run, *protection)};
}

std::string tell_hazard(Hazard hazard) {
  switch (hazard) {
    case Hazard::lost_update:
      return say("A plain read locks nothing, even in a transaction.");
    case Hazard::wrong_refund:
      return say("An error does not prove that the work failed.");
    case Hazard::eager_scan:
      return say("A sweeper sees only committed rows, so it also repeats work that is running or half done.");
    case Hazard::reordering:
      return say("An older event can arrive after a newer one.");
    case Hazard::function_timeout:
      return say("A timeout kills the function, but does not undo its charges.");
    case Hazard::none:
      break;
  }
  return {};
}

std::string tell_reach(const std::vector<Telling>& why) {
  if (std::none_of(why.begin(), why.end(), [](const Telling& each) { return each.outlived_rollback; }))
    return {};
  return say("A rollback undoes writes to your own database, and never a charge at the bank.");
}

}  // namespace ackboard
