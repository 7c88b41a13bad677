#include "try/core/compare/batch_messages.hpp"

#include <algorithm>
#include <span>

#include "try/core/compare/runs.hpp"
#include "try/core/kind.hpp"
#include "try/core/unnamed_sends.hpp"

namespace ackboard::trial {
namespace {

std::set<std::uint32_t> payments_in_batch_of(const Run& run, const Job& job) {
  std::set<std::uint32_t> payments;
  for (const Wave& wave : run.waves) {
    // A shutdown releases the waiting messages, which the next process then gets together.
    const bool comes_together = wave.is_batch || run.makes(Move::terminate);
    if (!comes_together || std::ranges::count(wave.messages, job.number, &Message::payment) == 0) continue;
    for (const Message& each : wave.messages) payments.insert(each.payment);
  }
  return payments;
}

bool is_work_at_service(MomentKind kind) {
  return party_at(kind) != Party::source && !is_unnamed_message(kind);
}

// Whether the job does, only after the message, the work that precedes its message without faults. Having no
// step before the message proves nothing, because a statement for a whole batch counts for only one payment.
bool works_after_message(const History& history, const Job& job, std::size_t message) {
  const std::vector<Sight>& usual = history.fault_free().jobs.back().sights;
  const auto sent = std::ranges::find_if(usual, is_unnamed_message, &Sight::kind);
  const auto work =
      std::ranges::find_if(std::make_reverse_iterator(sent), usual.rend(), is_work_at_service, &Sight::kind);
  if (work == usual.rend()) return false;
  const std::vector<Moment>& moments = history.runs.at(job.run).moments;
  std::ptrdiff_t later = 0;
  for (std::size_t index = 0; index < moments.size(); ++index) {
    const Moment& step = moments[index];
    if (step.job != job.number) continue;
    if (step.kind == MomentKind::delivered && index >= message) break;
    if (step.kind != work->kind) continue;
    if (index < message) return false;
    ++later;
  }
  return later >= std::ranges::count(usual, work->kind, &Sight::kind);
}

// Whether the consumer tried to publish after the job's work, and began another payment before this message.
bool has_left_job_before(const Run& run, const Job& job, std::size_t message) {
  std::set<std::uint32_t> begun;
  bool has_tried = false, has_left = false;
  for (const Moment& step : std::span(run.moments).first(std::min(message, run.moments.size()))) {
    const bool is_work = is_work_at_service(step.kind), is_delivery = step.kind == MomentKind::delivered;
    if (step.job == job.number && (is_work || is_delivery)) has_tried = has_left = false;
    if (is_delivery) begun.erase(step.job);
    if (is_unnamed_message(step.kind)) has_tried = begun.contains(job.number);
    if (is_work && begun.insert(step.job).second && has_tried) has_left = true;
  }
  return has_left;
}

// A relay may send the work of several batches in any later message.
std::size_t messages_in_time(const History& history, const Job& job, const std::string& destination) {
  if (!job.batch_messages.contains(destination)) return 0;
  return static_cast<std::size_t>(
      std::ranges::count_if(job.batch_messages.at(destination), [&](std::size_t message) {
        return !works_after_message(history, job, message) &&
               (may_have_relay(history) || !has_left_job_before(history.runs.at(job.run), job, message));
      }));
}

}  // namespace

void offer_message_to_batch(History& history, const Job& sender, const std::string& destination) {
  if (!history.traits.further.batches) return;
  Run& run = history.runs.at(sender.run);
  const bool may_follow_ack = run.has_batch() && works_after_ack(history);
  for (const std::uint32_t number : payments_in_batch_of(run, sender)) {
    Job& job = run.jobs.at(number - 1);
    if (job.is_in_progress() || (job.is_settled && may_follow_ack))
      job.batch_messages[destination].push_back(run.moments.size());
  }
}

// Which payment a message was counted for is chance, so those that have one need a message in time too.
bool shares_batch_message(const History& history, const Job& job, const std::string& destination) {
  if (!job.batch_messages.contains(destination)) return false;
  const Run& run = history.runs.at(job.run);
  const std::uint32_t usual = count_of(history.fault_free().jobs.back().messages, destination);
  bool has_fewer = false;
  for (const std::uint32_t number : payments_in_batch_of(run, job)) {
    const Job& each = run.jobs.at(number - 1);
    if (!run.owes(each)) continue;
    if (messages_in_time(history, each, destination) < usual) return false;
    has_fewer = has_fewer || count_of(each.messages, destination) < usual;
  }
  return has_fewer;
}

bool has_batch_message(const History& history, const Run& run, const std::string& destination) {
  return std::ranges::any_of(run.jobs,
                             [&](const Job& job) { return shares_batch_message(history, job, destination); });
}

}  // namespace ackboard::trial
