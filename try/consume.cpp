// One schedule of a worker that reads from a queue: its jobs are published, and it is watched, and started
// again if it ends, until all are settled. queue.cpp has what passes on its connections meanwhile.
#include <algorithm>

#include "try/queue_link.hpp"

namespace ackboard::trial {

using namespace std::chrono_literals;

namespace {

// Longer than most pauses before somebody tries again. Celery gives up on a dead child after 10 s.
std::chrono::seconds patience_of_broker(const Schedule& schedule) {
  const auto kills_child = [](const TrialFault& fault) { return fault.action == FaultAction::kill_child; };
  return std::any_of(schedule.faults.begin(), schedule.faults.end(), kills_child) ? 14s : 6s;
}

}  // namespace

// The guest loses its connection and works on, as when a network fails; the same job goes to a second
// process.
Task<> Harness::hand_to_second(Job& job, GuestPointer first) {
  first->is_retired = true;
  for (const auto& weak : first->queue_links) {
    if (const QueueLinkPointer link = weak.lock()) {
      link->guest_side->reset();
      leave(link);
    }
  }
  job.is_out = false;
  guest_ = start_guest(*job.schedule);
  const GuestPointer second = guest_;
  const auto end = LoopClock::now() + 15s;
  while (second && !second->is_dead && !job.is_out && !job.is_settled && LoopClock::now() < end)
    co_await bell_.wait(end);
  // Until it has settled the job, or waits for the first.
  const auto since = LoopClock::now();
  while (second && !second->is_dead && !job.is_settled && LoopClock::now() < end) {
    const std::size_t before = job.schedule->story.size();
    const std::function<bool()> is_done = [&job] { return job.is_settled; };
    co_await at_rest(second, stillness(), 5s, is_done);
    if (job.schedule->story.size() == before && !holds_for_lease(since, job.refused_at.has_value())) break;
  }
  spawn(retire(first));
}

Task<> Harness::consume(Schedule& schedule) {
  const auto start_most = LoopClock::now() + 20s;
  GuestPointer guest = co_await running_guest(schedule);
  while (guest && !guest->consumes && answer_.end == TrialEnd::tried && LoopClock::now() < start_most) {
    co_await bell_.wait(LoopClock::now() + 100ms);
    if (guest->is_dead) guest = co_await running_guest(schedule);
  }
  if (answer_.end != TrialEnd::tried) co_return;
  if (!guest || !guest->consumes) {
    schedule.is_stuck = true;
    if (schedule.trouble.empty())
      schedule.trouble = other_queue_.empty()
                             ? "the worker never read from a queue at AMQP_URL"
                             : "the worker reads from the queue " + other_queue_ + ", not from " +
                                   options_.queue + " (try --queue " + other_queue_ + ")";
    co_return;
  }
  co_await learn_routine(schedule);
  std::vector<Message> messages;
  for (const Job& job : schedule.jobs)
    messages.push_back({fill_template(kMessageId, job.id), message_of(job)});
  const bool is_published = co_await client_.publish(options_.queue, messages);
  if (!is_published) {
    fail(TrialEnd::harness_fault, "cannot publish to the queue " + options_.queue + ": " + client_.trouble());
    co_return;
  }
  schedule.is_published = true;
  bell_.ring();
  co_await until_all_are_through(schedule);
  co_await finish_work(schedule);
}

// A message that nobody acknowledges comes back when the broker closes the channel, which takes RabbitMQ 30
// minutes. Ackboard does it as soon as nothing in the guest moves any more.
Task<> Harness::wait_no_longer(GuestPointer guest, std::function<bool()> goes_on) {
  co_await at_rest(guest, stillness(), 10s, goes_on);
  if (guest->is_dead || goes_on()) co_return;
  guest->schedule->tell("The broker's acknowledgment timeout expires, and the broker closes the connection.");
  guest->schedule->was_waited_for = true;
  for (const auto& weak : guest->queue_links) {
    const QueueLinkPointer link = weak.lock();
    if (!link || link->is_leaving) continue;
    link->guest_side->reset();
    leave(link);
  }
}

// Another process has it than those that read the queue, as in a pool of Celery. When that dies the broker
// notices nothing, and all depends on its parent.
bool Harness::is_of_child(const Link& link, const Guest& guest) {
  const pid_t worker = link.holder(guest.group);
  const auto reads = [&](const std::weak_ptr<QueueLink>& weak) {
    const QueueLinkPointer other = weak.lock();
    return other && other->consumes && other->guest_side->holder(guest.group) == worker;
  };
  return worker > 0 && guest.consumes &&
         std::none_of(guest.queue_links.begin(), guest.queue_links.end(), reads);
}

// Over the connection that a client has left nothing comes any more, no heartbeat either.
QueueLinkPointer Harness::abandoned_link(const Guest& guest) {
  QueueLinkPointer holder;
  for (const auto& weak : guest.queue_links) {
    const QueueLinkPointer link = weak.lock();
    if (!link || link->is_leaving || !link->consumes) continue;
    if (holder) return holder;  // and this one is newer
    if (!link->out.empty()) holder = link;
  }
  return nullptr;
}

// True: there was one, and the broker has closed it.
bool Harness::close_abandoned_link(const Guest& guest) {
  const QueueLinkPointer abandoned = abandoned_link(guest);
  if (!abandoned) return false;
  guest.schedule->tell(
      "Your consumer has reconnected. The broker gets no heartbeat on the old connection and closes it.");
  abandoned->guest_side->reset();
  leave(abandoned);
  return true;
}

namespace {

bool is_left(const Job& job) { return !job.is_settled; }

// Celery, for one, keeps a retry unacknowledged until it is due.
bool is_held_retry(const Job& job) { return job.is_retry && job.is_out && !job.is_settled; }

void give_up(Schedule& schedule) {
  schedule.is_stuck = true;
  const Job& left = *std::find_if(schedule.jobs.begin(), schedule.jobs.end(), is_left);
  const std::string payment = "payment " + std::to_string(left.number);
  if (schedule.trouble.empty())
    schedule.trouble = left.attempts == 0 ? payment + " was never delivered"
                                          : "the worker neither acknowledged nor requeued " + payment;
}

}  // namespace

// Started again whenever it has ended, until nothing is left to do, or nothing happens any more.
Task<> Harness::until_settled(Schedule& schedule, std::chrono::milliseconds patience) {
  constexpr std::uint32_t kMostDeliveries = 20;
  const auto any = [&](auto is) { return std::any_of(schedule.jobs.begin(), schedule.jobs.end(), is); };
  const auto progress = [&] {
    const auto left = std::count_if(schedule.jobs.begin(), schedule.jobs.end(), is_left);
    return schedule.story.size() + schedule.jobs.size() - static_cast<std::size_t>(left);
  };
  const auto is_endless = [this](const Job& job) {
    return job.attempts > kMostDeliveries && !may_wait_for_lease(job);
  };
  std::size_t seen = 0;
  GuestPointer given_up_on;
  auto since = LoopClock::now();
  while (answer_.end == TrialEnd::tried && any(is_left) && !schedule.is_stuck) {
    const GuestPointer guest = co_await running_guest(schedule);
    if (progress() != seen || schedule.is_stalled) since = LoopClock::now();
    seen = progress();
    const auto idle = LoopClock::now() - since;
    const bool consumes = guest && guest->consumes;
    if (guest && idle > std::max<std::chrono::milliseconds>(1500ms, 2 * stillness()) &&
        close_abandoned_link(*guest))
      continue;
    if (!any(is_left)) break;
    if (!guest || any(is_endless)) {
      give_up(schedule);
    } else if (any(is_held_retry)) {
      if (is_out_of_time()) fail(TrialEnd::budget_ended, "");
      schedule.is_stuck = idle > retries_.patience;
      if (schedule.is_stuck) give_up_on_retry(schedule);
    } else if (consumes && idle > patience_of_broker(schedule) && given_up_on != guest) {
      given_up_on = guest;
      co_await wait_no_longer(guest, [&] { return progress() != seen; });
      continue;
    } else if (idle > (consumes ? patience : 4 * patience)) {  // a busy machine starts it slowly
      give_up(schedule);
    }
    if (!schedule.is_stuck) co_await bell_.wait(LoopClock::now() + 100ms);
  }
  for (const Job& job : schedule.jobs) learn_of_lease(job);
}

std::string Harness::message_of(const Job& job) const {
  constexpr std::string_view kMessage =
      R"({"id": "{id}", "payment_id": "{id}", "order_id": "{id}", "amount": 999, "currency": "usd"})";
  return fill_template(options_.payload.empty() ? kMessage : std::string_view(options_.payload), job.id);
}

// Nothing comes to the guest any more, not even what it gives back.
Task<> Harness::leave_queue() {
  for (const GuestPointer& guest : guests_) {
    guest->is_retired = true;
    for (const auto& weak : guest->queue_links) {
      if (const QueueLinkPointer link = weak.lock()) leave(link);
    }
  }
  while (leaving_ > 0) co_await bell_.wait(LoopClock::now() + 100ms);
}

// After a schedule, while the next guest starts: it was empty when we came.
Task<> Harness::empty_queue() {
  while (leaving_ > 0) co_await bell_.wait(LoopClock::now() + 100ms);
  if (is_queue_ours_) co_await client_.purge(options_.queue);
  is_emptying_queue_ = false;
  bell_.ring();
}

}  // namespace ackboard::trial
