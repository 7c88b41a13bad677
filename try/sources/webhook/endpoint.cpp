#include "try/sources/webhook/endpoint.hpp"

#include "try/process/process_state.hpp"
#include "try/sources/webhook/senders.hpp"

namespace ackboard::trial {
namespace {

// An application that boots says 503, and a proxy in front of it 502 or 504.
bool says_unavailable(const HttpAnswer& response) { return response.status >= 502 && response.status <= 504; }

// Takes back the steps of a start that came while a rejected request was in flight.
class StepsBefore {
 public:
  StepsBefore(const Run& run, Job job, const Traits& traits)
      : job_(std::move(job)),
        moments_(run.moments.size()),
        lines_(run.story.size()),
        charges_name_jobs_(traits.charges_name_jobs) {}

  void restore(Run& run, Job& job, Traits& traits) {
    if (run.moments.size() == moments_) return;
    job_.requests = job.requests;  // the proxies refer to them by index
    job = job_;
    run.moments.resize(moments_);
    run.story.resize(lines_);
    traits.charges_name_jobs = charges_name_jobs_;
  }

 private:
  Job job_;
  std::size_t moments_, lines_;
  bool charges_name_jobs_;
};

}  // namespace

// One request and its response.
struct Endpoint::Exchange {
  ConnectionPointer connection;
  std::size_t body_size = 0;
  Elapsed sent_at{0};
  std::size_t mentions = 0, hits = 0;  // before it was sent
  Elapsed acted_at = sent_at;          // until the process has acted, the time of the latest look
  bool is_over = false;
};

Task<ConnectionPointer> Endpoint::connect(ConsumerPointer consumer) {
  const TimeBooking booking(consumer->start.listening_at ? TimeSink::consumer : TimeSink::start);
  Start& start = consumer->start;
  const Elapsed end = loop.now() + Timeouts::kProgress;  // for a process that has closed its port again
  while (!consumer->is_dead && !(start.is_overdue && !start.is_confirmed)) {
    ConnectionPointer connection;
    if (start.missing_sign.empty()) connection = co_await port_.open(consumer);
    if (connection && !start.listening_at) start.listening_at = loop.now();
    // A process may have been left alone for long, so the wait for its first response has its own limit.
    if (connection && consumer->last_job == nullptr && !start.is_loading)
      start.deadline = {loop.now(), supervisor.start_limit};
    if (connection) co_return connection;
    if (start.is_confirmed ? loop.now() >= end : supervisor.is_overdue(*consumer)) break;
    const bool is_slow = loop.since(start.launched_at) > Timeouts::kSlowPoll;
    co_await loop.changed(is_slow ? Timeouts::kFastPoll : Timeouts::kConnectPoll);
  }
  if (!consumer->is_dead && (start.is_confirmed || !start.listening_at))
    consumer->run->trouble = "nothing is listening on port " + std::to_string(consumer->port);
  co_return nullptr;
}

Task<> Endpoint::until_loaded(ConsumerPointer consumer) {
  Start& start = consumer->start;
  if (start.is_confirmed) co_return;
  const TimeBooking booking(TimeSink::start);
  while (!start.listening_at && !consumer->is_dead && !supervisor.is_overdue(*consumer)) {
    const bool is_open =
        consumer->is_external() || is_listening(consumer->port, consumer->group).value_or(true);
    if (is_open && start.missing_sign.empty()) start.listening_at = loop.now();
    if (!start.listening_at) co_await loop.sleep(Timeouts::kFastPoll);
  }
  if (!listens_early() || !start.listening_at) co_return;
  const Elapsed end = *start.listening_at + load_time_ * 11 / 10;
  while (!consumer->is_dead && loop.now() < end) co_await loop.changed();
  co_await waiter.until_idle(consumer, Timeouts::kBlocked, Timeouts::kIdleLimit + load_time_, kNever,
                             TimeSink::start);
}

// Whether a step of a starting process can belong to this request.
bool Endpoint::has_taken(const Exchange& exchange) const {
  const Consumer& consumer = *exchange.connection->consumer;
  if (listens_early() && traits.names_payment_first && recorder.mentions() == exchange.mentions &&
      !consumer.run->awaits_early_step())
    return false;
  ErrorCode closed;
  return unread_bytes(consumer.port, exchange.connection->socket.local_endpoint(closed).port(),
                      consumer.group) <= exchange.body_size;
}

// A step that names no payment may be part of the start. After a fault, it more likely checks a lease.
bool Endpoint::has_acted(const Exchange& exchange) const {
  const Consumer& consumer = *exchange.connection->consumer;
  const std::size_t hits = consumer.run->hits;
  if (consumer.start.is_confirmed || hits != exchange.hits) return true;
  const bool may_check_lease =
      hits > 0 && !listens_early() && (consumer.start.is_over || traits.last_query_at > exchange.sent_at);
  // A process that is usually ready with its port, and has nothing to recover, can hang before its first
  // step.
  const bool may_hang = hits == 0 && !consumer.run->is_serial() && !listens_early() &&
                        loop.since(exchange.sent_at) > Timeouts::kSlowPoll + 2 * traits.longest_start;
  return (may_check_lease || may_hang || recorder.mentions() != exchange.mentions) && has_taken(exchange);
}

Task<> Endpoint::limit_time(ExchangePointer exchange) {
  Consumer& consumer = *exchange->connection->consumer;
  // Without a fault, a late response is awaited, so that check_response_time() can say how late it was.
  const Millis timeout =
      consumer.run->index < history.fault_free_runs ? Timeouts::kResponse : response_timeout(options);
  // What looks like the first step of a restarted process may be its recovery.
  const Millis limit = timeout + (consumer.start.is_confirmed ? Millis(0) : 2 * slowest_first_response_);
  while (!exchange->is_over && !has_acted(*exchange)) {
    exchange->acted_at = loop.now();
    if (supervisor.is_overdue(consumer) && loop.since(exchange->sent_at) > Timeouts::kSlowPoll)
      co_return exchange->connection->close();
    co_await loop.changed();
  }
  if (!exchange->is_over) end_start(*exchange);
  while (!exchange->is_over && loop.since(exchange->acted_at) < limit) {
    const bool was_probing = supervisor.is_probing;
    co_await loop.sleep(Timeouts::kPoll);
    // The consumer is paused while Ackboard reads its stores, or while a second process loads.
    const auto is_loading = [](const ConsumerPointer& each) {
      return each->start.is_loading && !each->start.is_overdue && !each->is_dead;
    };
    const bool is_paused = consumer.run->is_duplicating || consumer.run->is_stalled;
    // A race may pause the request for up to Timeouts::kHold, and is not meant as a timeout.
    const bool is_held = timeout < Timeouts::kHold && !consumer.run->makes(Move::delay);
    if (was_probing || supervisor.is_probing ||
        (is_paused && (is_held || std::ranges::any_of(supervisor.all(), is_loading))))
      exchange->acted_at = loop.now();
  }
  if (!exchange->is_over) exchange->connection->close();
}

void Endpoint::end_start(const Exchange& exchange) {
  Consumer& consumer = *exchange.connection->consumer;
  Start& start = consumer.start;
  start.is_loading = false;
  if (std::exchange(start.is_confirmed, true)) return;
  supervisor.end_start(consumer);
  if (consumer.run->index >= history.fault_free_runs) return;
  const Millis usual_wait = Timeouts::kSlowPoll + traits.longest_step;
  const Millis time = std::chrono::ceil<Millis>(std::max(start.ended_at, exchange.sent_at) -
                                                start.listening_at.value_or(exchange.sent_at));
  load_time_ = rejects_at_start_ || start.ended_at - exchange.sent_at > usual_wait ? time : Millis(0);
}

void Endpoint::doubt_dropped_operations() {
  for (const std::string& operation : dropped_operations_) {
    if (history.fault_free().jobs.back().charges.contains(operation))
      traits.doubts["a new process sent " + operation +
                    " without a payment ID, and then rejected the delivery"] =
          "Check whether the redelivery repeats that request. If it belongs to the start, add --ready.";
  }
}

Task<std::optional<HttpAnswer>> Endpoint::post_once(const HttpRequest& request, ExchangePointer exchange) {
  tcp::socket& socket = exchange->connection->socket;
  Start& start = exchange->connection->consumer->start;
  start.is_loading = start.is_loading || (!start.is_confirmed && listens_early());
  start.has_delivery = [this, &sent = *exchange] { return has_taken(sent); };
  loop.spawn(limit_time(exchange));
  const bool is_sent = co_await write_request(socket, request);
  std::optional<HttpAnswer> response;
  if (is_sent) response = co_await read_answer(socket);
  exchange->is_over = true;
  start.has_delivery = nullptr;
  co_return response;
}

Task<std::optional<HttpAnswer>> Endpoint::post(const RequestMaker& request, Job& job,
                                               ConnectionPointer connection) {
  Consumer& consumer = *connection->consumer;
  Run& run = recorder.run_of(job);
  StepsBefore steps(run, job, traits);
  const Elapsed first_sent_at = loop.now();
  doubt_dropped_operations();
  for (;;) {
    const HttpRequest message = request();
    const auto exchange = std::make_shared<Exchange>(
        Exchange{connection, message.body.size(), loop.now(), recorder.mentions(), run.hits});
    const bool is_warm = consumer.start.is_confirmed;
    std::optional<HttpAnswer> response = co_await post_once(message, exchange);
    if (response && is_warm && run.index < history.fault_free_runs)
      check_response_time(options, history, job, loop.since(exchange->acted_at));
    const bool is_unready =
        !has_acted(*exchange) && (response ? says_unavailable(*response) : supervisor.is_overdue(consumer));
    if (!is_unready && !consumer.is_dead) end_start(*exchange);
    if (response && run.index < history.fault_free_runs && job.number == 1)
      slowest_first_response_ = std::max(slowest_first_response_, loop.since(exchange->sent_at));
    // After a fault, the status may come from a lease that Ackboard cannot see.
    consumer.start.is_loading = is_unready && !consumer.is_dead && (run.hits == 0 || rejects_at_start_);
    if (!consumer.start.is_loading) co_return response;
    if (run.hits > 0)
      traits.longest_lease = std::max(traits.longest_lease, loop.since(first_sent_at) - 2 * load_time_);
    rejects_at_start_ = rejects_at_start_ || response.has_value();
    consumer.start.is_over = false;
    if (run.hits == 0 && run.is_serial()) {
      for (const auto& each : job.charges) dropped_operations_.insert(each.first);
      steps.restore(run, job, traits);
    }
    co_await loop.sleep(Timeouts::kPoll);
    const ConnectionPointer next = co_await connect(connection->consumer);
    if (!next) co_return response;
    connection->socket = std::move(next->socket);
  }
}

}  // namespace ackboard::trial
