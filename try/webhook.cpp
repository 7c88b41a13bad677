// The sender of events, as a payment provider is one: it signs them, waits for an answer, and sends the same
// event again if none with a status of 2xx comes. Where a provider waits for minutes or hours, this one waits
// until the guest is at rest.
#include <signal.h>

#include <algorithm>
#include <array>

#include "try/harness.hpp"
#include "try/sources/webhook/signature.hpp"

namespace ackboard::trial {

using namespace std::chrono_literals;

namespace {

constexpr std::uint32_t kMostAttempts = 6;           // in a row; then one each half second
constexpr auto kPatience = 12s;                      // for all attempts of one event
constexpr auto kStartMost = 15s;                     // until it listens
constexpr auto kAnswerMost = 10s;                    // the provider's own patience
constexpr std::chrono::milliseconds kAtRest = 50ms;  // nothing moved for so long: what it was doing is done

constexpr std::string_view kEvent =
    R"({"id": "evt_{id}", "object": "event", "type": "payment_intent.succeeded", "livemode": false, )"
    R"("data": {"object": {"id": "pi_{id}", "object": "payment_intent", "amount": 999, "currency": "usd", )"
    R"("status": "succeeded", "metadata": {"order_id": "{id}"}}}})";

// Conflict, locked, too early, too many, unavailable: somebody else has it, or will.
bool wants_it_later(int status) {
  constexpr std::array kStatuses{409, 423, 425, 429, 503};
  return std::find(kStatuses.begin(), kStatuses.end(), status) != kStatuses.end();
}

// A guest that listens on "localhost" may do so on either.
tcp::endpoint loopback(bool is_old, std::uint16_t port) {
  if (is_old) return {asio::ip::address_v4::loopback(), port};
  return {asio::ip::address_v6::loopback(), port};
}

}  // namespace

Task<LinkPointer> Harness::reach(GuestPointer guest) {
  const auto end = LoopClock::now() + kStartMost;
  while (!guest->is_dead && LoopClock::now() < end) {
    for (const bool is_old : {true, false}) {
      auto link = std::make_shared<Link>(loop_);
      const tcp::endpoint there = loopback(is_old, guest->port);
      boost::system::error_code fault;
      co_await link->socket.async_connect(there, asio::redirect_error(kAwait, fault));
      if (!fault) {
        link->socket.set_option(tcp::no_delay(true), fault);
        guest->links.push_back(link);
        co_return link;
      }
    }
    co_await bell_.wait(LoopClock::now() + 3ms);
  }
  if (!guest->is_dead)
    guest->schedule->trouble = "nothing is listening on port " + std::to_string(guest->port);
  co_return nullptr;
}

Task<bool> Harness::listens(GuestPointer guest) {
  LinkPointer link;
  if (guest) link = co_await reach(guest);
  co_return link != nullptr;
}

// Before the first event and after the first process, so that what either does at its start disturbs nobody.
Task<> Harness::start_replica(Schedule& schedule) {
  const GuestPointer first = co_await running_guest(schedule);
  const bool is_up = co_await listens(first);
  if (!is_up || replica_fails_) co_return;
  const GuestPointer second = start_guest(schedule);
  if (second) second->is_retired = true;  // nobody starts it again
  const bool is_there = co_await listens(second);
  replica_fails_ = !is_there;
  if (is_there) replica_ = second;
}

// Signed anew for each attempt: receivers refuse old signatures.
HttpRequest Harness::event_of(const Job& job) const {
  HttpRequest request{.method = "POST", .target = path_, .body = {}, .fields = {}, .keep_alive = false};
  request.body =
      fill_template(options_.payload.empty() ? kEvent : std::string_view(options_.payload), job.id);
  const auto now = std::chrono::system_clock::now().time_since_epoch();
  const std::int64_t seconds = std::chrono::duration_cast<std::chrono::seconds>(now).count();
  request.fields = {{"Host", "127.0.0.1"},
                    {"User-Agent", "Ackboard"},
                    {"Content-Type", "application/json; charset=utf-8"},
                    {"Stripe-Signature", stripe_signature(options_.secret, seconds, request.body)}};
  return request;
}

Task<std::optional<HttpAnswer>> Harness::post_event(const Job& job, LinkPointer link) {
  const HttpRequest request = event_of(job);
  asio::steady_timer patience(loop_, kAnswerMost);
  patience.async_wait([link](const boost::system::error_code& cancelled) {
    if (!cancelled) link->close();
  });
  const bool is_sent = co_await write_request(link->socket, request);
  std::optional<HttpAnswer> answer;
  if (is_sent) answer = co_await read_answer(link->socket);
  co_return answer;
}

Task<> Harness::send_event(Schedule& schedule, Job& job) {
  schedule.current = &job;
  auto end = LoopClock::now() + kPatience + options_.wait;
  const auto has_patience = [&] { return job.attempts < kMostAttempts && LoopClock::now() < end; };
  while (!job.is_settled && answer_.end == TrialEnd::tried && (has_patience() || may_wait_for_lease(job))) {
    if (!has_patience()) co_await pause(500ms);
    if (job.attempts++ > 0 && guest_)
      co_await at_rest(guest_, std::max(kAtRest, 2 * afterwards_), kAnswerMost);
    const auto before = LoopClock::now();
    while (schedule.is_stalled) co_await bell_.wait(LoopClock::now() + 1s);
    const GuestPointer guest = co_await running_guest(schedule);
    if (!guest) break;
    const LinkPointer link = co_await reach(guest);
    if (!link) continue;
    end += LoopClock::now() - before;  // a busy machine starts it slowly, which is no fault of the guest
    const bool may_arrive = co_await at(MomentKind::delivered, &job, guest, link);
    if (!may_arrive) continue;
    const std::optional<HttpAnswer> answer = co_await post_event(job, link);
    if (guest->is_dead) continue;
    job.is_answered = job.is_answered || answer;
    if (!answer) {
      schedule.trouble = "the endpoint did not respond to payment " + std::to_string(job.number);
      schedule.tell("Your consumer does not respond.");
    } else if (answer->status / 100 != 2) {
      const std::string status = std::to_string(answer->status);
      schedule.trouble =
          "the endpoint responded to payment " + std::to_string(job.number) + " with status " + status;
      schedule.tell("Your consumer responds with status " + status +
                    (job.is_settled ? "." : ", so the sender will redeliver the event."));
      job.is_wanted_later = job.is_wanted_later || wants_it_later(answer->status);
      // Behind any status there may be a lease; but a key that the provider has refused stays so.
      if (!job.refused_at && !schedule.was_refused) job.refused_at = LoopClock::now();
    } else {
      const bool is_heard = co_await at(MomentKind::acknowledged, &job, guest, link);
      job.is_settled = job.is_settled || is_heard;
      if (is_heard) co_await at(MomentKind::settled, &job, guest, link);
    }
    link->close();
  }
  if (!job.is_settled) schedule.is_stuck = true;
  learn_of_lease(job);
}

Task<> Harness::send_events(Schedule& schedule) {
  co_await learn_routine(schedule);
  if (schedule.needs_replica()) co_await start_replica(schedule);
  if (schedule.needs_replica() && !replica_) co_return;
  for (Job& job : schedule.jobs) {
    if (schedule.current != nullptr && !schedule.is_crowd) co_await settled_down(*schedule.current, job);
    co_await send_event(schedule, job);
    // One that refuses a payment may take the next; without faults that has told enough.
    if (!job.is_answered || (schedule.is_stuck && &schedule == &schedules_.front())) co_return;
    job.settled_at = LoopClock::now();
  }
  if (!schedule.is_crowd) co_await until_seen_through(schedule.jobs.back());
  co_await finish_work(schedule);
}

Task<> Harness::post_one(Job& job, GuestPointer guest, std::shared_ptr<int> missing) {
  const LinkPointer link = co_await reach(guest);
  if (link) {
    if (job.schedule->twin_runs) co_await at(MomentKind::delivered, &job, guest, link);
    const std::optional<HttpAnswer> answer = co_await post_event(job, link);
    const bool is_accepted = answer && answer->status / 100 == 2;
    // It may have waited for the first copy, and answer after that has gone on.
    if (is_accepted && job.schedule->twin_runs) co_await at(MomentKind::acknowledged, &job, guest, link);
    if (is_accepted) job.is_settled = job.is_answered = true;
    link->close();
  }
  --*missing;
  bell_.ring();
}

// The same event while the first copy is held: until it is answered, or waits for the first. If it is
// accepted the event never comes again, whatever becomes of the first.
Task<> Harness::send_copy(Job& job, GuestPointer guest) {
  const auto since = LoopClock::now();
  for (;;) {
    const auto missing = std::make_shared<int>(1);
    spawn(post_one(job, guest, missing));
    const std::function<bool()> is_answered = [missing] { return *missing == 0; };
    co_await at_rest(guest, stillness(), 5s, is_answered);
    if (job.is_settled || !is_answered() || !holds_for_lease(since, true)) co_return;
    co_await pause(500ms);
  }
}

// Every event several times at the same moment, as when a sender, a proxy and a person all lose their
// patience.
Task<> Harness::send_crowd(Schedule& schedule) {
  constexpr int kCopies = 5;  // as many as wait at a server that takes few
  if (further_.has_replica) co_await start_replica(schedule);
  const auto end = LoopClock::now() + 4s;  // the longer they fight for a lock, the fewer are needed
  const GuestPointer guest = co_await running_guest(schedule);
  if (!guest) co_return;
  std::vector<GuestPointer> receivers{guest};
  if (replica_) receivers.push_back(replica_);
  for (Job& job : schedule.jobs) {
    if (LoopClock::now() > end) co_return;
    const auto missing = std::make_shared<int>(kCopies);
    // All of them lie there when the guest looks, so that none is done before the next has come.
    for (const GuestPointer& each : receivers) ::kill(-each->group, SIGSTOP);
    for (std::size_t copy = 0; copy < kCopies; ++copy)
      spawn(post_one(job, receivers[copy % receivers.size()], missing));
    co_await pause(5ms);
    for (const GuestPointer& each : receivers) ::kill(-each->group, SIGCONT);
    while (*missing > 0) co_await bell_.wait(LoopClock::now() + 1s);
    if (guest->is_dead) co_return;
    if (!job.is_settled) co_await send_event(schedule, job);  // all were refused, so it comes again
  }
}

}  // namespace ackboard::trial
