// A real provider waits for minutes or hours before a redelivery. This one waits until the consumer is idle.
#include "try/sources/webhook/webhook.hpp"

#include <algorithm>
#include <boost/algorithm/string/predicate.hpp>
#include <csignal>

#include "try/core/judge/account.hpp"
#include "try/core/net/address.hpp"
#include "try/core/net/http.hpp"
#include "try/process/shifted_clock.hpp"
#include "try/services/provider/events.hpp"
#include "try/sources/source.hpp"
#include "try/sources/webhook/signature.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kWebhookPoints{
    InjectionPoint{MomentKind::delivered, PointFaults::cut, "at the delivery", "while {} was being delivered",
                   "The sender delivers {}", "event for {}", true},
    InjectionPoint{MomentKind::acknowledged, PointFaults::cut, "before the answer",
                   "after it responded to {} but before the sender received the response",
                   "Your consumer responds to {}", "response for {}"},
    InjectionPoint{MomentKind::settled, PointFaults::kill, "after the answer",
                   "right after it responded to {}"}};

constexpr std::uint32_t kQuickAttempts = 6, kExtraAttempts = 3;
constexpr std::array kRetryLaterStatuses{409, 423, 425, 429, 503};

std::string webhook_error(const Url& url, bool is_external) {
  if (url.scheme == "https") return "Ackboard sends events without TLS: use http:// instead of https://";
  if (url.scheme != "http")
    return "the webhook must be http://127.0.0.1:PORT/PATH, or /PATH if your consumer listens on $PORT";
  if (!url.credentials.empty() || (!is_loopback(url.host) && !is_external))
    return "Ackboard sends events only to this machine: the URL must start with http://127.0.0.1";
  return url.has_bad_port() ? "the webhook's port must be a number from 1 to 65535" : "";
}

bool is_in_use(asio::io_context& io, std::uint16_t port) {
  tcp::acceptor acceptor(io, tcp::v4());
  ErrorCode error;
  acceptor.set_option(tcp::acceptor::reuse_address(true), error);
  acceptor.bind({asio::ip::address_v4::loopback(), port}, error);
  return error.failed();
}

class WebhookSender : public Source, private SourceContext {
 public:
  explicit WebhookSender(const SourceContext& context) : SourceContext(context) {
    const std::string given = options.setting("webhook");
    const Url url(given.starts_with('/') ? "http://127.0.0.1" + given : given);
    if (const std::string error = webhook_error(url, !options.setting("start").empty()); !error.empty()) {
      loop.refuse(error);
      return;
    }
    for (const std::string& error : {events_.error, headers_.error()}) {
      if (!error.empty()) loop.refuse(error);
    }
    traits.further.sends_second_event = !events_.second.empty();
    traits.further.sends_older_event = !events_.older.empty();
    traits.further.overtakes = true;
    if (boost::icontains(options.setting("headers"), "X-Hub-Signature"))
      traits.notes.insert(
          "Ackboard redelivers each failed event, but GitHub does not. There, a crash or a 5xx loses the "
          "event until you request a redelivery.");
    if (!is_loopback(url.host)) {
      ErrorCode refused;
      hosts_ = {asio::ip::make_address(resolve_allowed("the endpoint", url.host, options, loop), refused)};
    }
    path_ = url.rest.empty() ? "/" : url.rest;
    fixed_port_ = static_cast<std::uint16_t>(url.port.value_or(0));
    // An endpoint that keeps its state on a server can run twice, and does so during a deployment.
    const bool may_run_twice = !(options.setting("database") + options.setting("proxy")).empty() && !url.port;
    traits.further.has_replica = options.replicas == 0 ? may_run_twice : options.replicas > 1;
    if (url.port && traits.further.has_replica)
      loop.refuse("two replicas cannot share a port: use --webhook " + path_ +
                  " and make your consumer listen on $PORT");
    if (url.port && is_in_use(loop.io(), fixed_port_))
      loop.refuse("port " + std::to_string(fixed_port_) +
                  " is already in use. Stop the process that uses it; Ackboard starts your consumer itself");
  }

  void attach(const ConsumerPointer& consumer) override {
    if (fixed_port_ != 0) consumer->port = fixed_port_;
  }

  Task<bool> deliver(Run& run) override {
    if (replica_ && replica_->is_dead) replica_ = nullptr;
    if (run.pace == Pace::concurrent) {
      co_await send_bursts(run);
      co_return traits.charges_name_jobs;
    }
    if (traits.has_store() && run.is_baseline()) {
      const bool is_up = co_await start_first(run);
      if (is_up) co_await loop.sleep(Timeouts::kWarmUp);
    }
    if (run.needs_replica()) co_await start_replica(run);
    if (run.needs_replica() && !replica_ && !run.has_race()) co_return false;
    for (Job& job : run.jobs) {
      if (run.current() != nullptr && run.is_serial()) co_await waiter.between_jobs(*run.current(), job);
      while (overtakers_ > 0 || (run.has_race() && run.is_stalled)) co_await loop.changed();
      co_await send_until_accepted(run, job);
      // An endpoint that rejects one payment may accept the next, but the baseline has failed already.
      if (!job.is_answered || (run.is_stuck && run.is_baseline())) co_return false;
      job.settled_at = loop.now();
    }
    if (run.is_serial()) co_await waiter.until_processed(run.jobs.back());
    co_return true;
  }

  // Once the duplicate is accepted, the event is never sent again, whatever happens to the first copy.
  Task<> deliver_duplicate(Job& job, ConsumerPointer paused, FaultAction action) override {
    ConsumerPointer receiver = paused;  // which can be the replica, if its relay took the job
    if (action == FaultAction::replica) receiver = paused == replica_ ? supervisor.current() : replica_;
    for (const Elapsed since = loop.now(); receiver;) {
      const auto pending = std::make_shared<int>(1);
      loop.spawn(send_once(job, receiver, pending));
      const Condition is_answered = [&] { return *pending == 0; };
      co_await waiter.until_idle(receiver, waiter.blocked_window(), Timeouts::kIdleLimit, is_answered);
      if (job.is_settled || !is_answered() || !waiter.holds_for_lease(since, true)) break;
      co_await loop.sleep(Timeouts::kSlowAttempt);
    }
    if (action == FaultAction::replica && (!receiver || receiver->is_dead) && job.seen_of_copy.size() < 2)
      recorder.run_of(job).has_lost_replica = traits.replica_fails = true;
  }

  Task<ConsumerPointer> overtake(Job& job, ConsumerPointer paused) override {
    ConsumerPointer receiver = paused;
    if (recorder.run_of(job).has_two_processes)
      receiver = paused == replica_ ? supervisor.current() : replica_;
    if (!receiver || job.attempts > 0) co_return receiver;
    ++overtakers_;
    loop.spawn(send_early(job, receiver));
    co_return receiver;
  }

  void deliver_others(Job& job, const ConsumerPointer& consumer) override {
    for (Job& other : recorder.run_of(job).jobs) {
      if (&other != &job) loop.spawn(send_once(other, consumer, std::make_shared<int>(1)));
    }
  }

  // An extra event has no injection points. If the endpoint keeps rejecting it, it has no effect either.
  Task<bool> send_extra(Job& job, Extra extra) override {
    Run& run = recorder.run_of(job);
    run.last_delivered = job.number;
    const Millis window = std::max(Timeouts::kAfterJob, 2 * traits.work_after_ack);
    bool is_answered = false;
    for (std::uint32_t attempt = 0; attempt < kExtraAttempts; ++attempt) {
      const ConsumerPointer consumer = co_await supervisor.running(run);
      ConnectionPointer connection;
      if (consumer) connection = co_await connect(consumer);
      if (!connection) continue;
      consumer->last_job = &job;
      const std::optional<HttpAnswer> response = co_await post(job, connection, extra);
      connection->close();
      is_answered = is_answered || response;
      recorder.trace(run, response
                              ? "Your consumer responds with status " + std::to_string(response->status) + "."
                              : "Your consumer does not respond.");
      co_await waiter.until_idle(consumer, window, Timeouts::kIdleLimit + window);
      if (response && response->status / 100 == 2) break;
    }
    co_return is_answered;
  }

  [[nodiscard]] std::string hint() const override {
    if (last_status_ == 404 || last_status_ == 405) return " Check the path in --webhook.";
    if (last_status_ != 400 && last_status_ != 401 && last_status_ != 403) return "";
    return " This status often means a wrong signature: set --secret to the one that your code expects, or "
           "add "
           "your sender's signature with --headers. For another kind of event, use --event or --payload.";
  }

 private:
  Task<ConnectionPointer> connect(ConsumerPointer consumer) {
    const Elapsed end = loop.now() + Timeouts::kListen;
    while (!consumer->is_dead && loop.now() < end) {
      for (const asio::ip::address& host : hosts_) {
        const tcp::endpoint endpoint(host, consumer->port);
        auto connection = std::make_shared<Connection>(loop, consumer);
        ErrorCode error;
        co_await connection->socket.async_connect(endpoint, asio::redirect_error(kAwait, error));
        if (error) continue;
        // A container's published port accepts connections, and closes them, before the endpoint listens.
        if (consumer->is_external() && consumer->last_job == nullptr) {
          co_await loop.sleep(Timeouts::kPoll);
          if (connection->has_hung_up()) continue;
        }
        register_connection(connection);
        co_return connection;
      }
      co_await loop.changed(Timeouts::kConnectPoll);
    }
    if (!consumer->is_dead)
      consumer->run->trouble = "nothing is listening on port " + std::to_string(consumer->port);
    co_return nullptr;
  }

  Task<bool> start_first(Run& run) {
    const ConsumerPointer first = co_await supervisor.running(run);
    ConnectionPointer connection;
    if (first) connection = co_await connect(first);
    co_return connection != nullptr;
  }

  // The processes start one after the other and before the first event, so that startup work disturbs
  // nothing.
  Task<> start_replica(Run& run) {
    const bool is_up = co_await start_first(run);
    if (!is_up || traits.replica_fails || replica_) co_return;
    ConnectionPointer connection;
    if (const ConsumerPointer second = supervisor.start(run)) {
      second->is_retired = true;
      connection = co_await connect(second);
      // It may listen for a moment before it finds another of its ports in use.
      if (connection) connection->close();
      co_await waiter.until_idle(second, Timeouts::kBetweenJobs, Timeouts::kIdleLimit);
      if (second->is_dead) connection = nullptr;
    }
    traits.replica_fails = !connection;
    if (connection) replica_ = connection->consumer;
  }

  // Each attempt is signed again, because endpoints reject old signatures.
  [[nodiscard]] HttpRequest event_of(const Job& job, std::optional<Extra> extra) const {
    const bool is_older = extra == Extra::older_event;
    const std::string& text = !extra ? events_.usual : is_older ? events_.older : events_.second;
    const std::string body = with_account(fill_template(text, job.id), job);
    const std::time_t now = std::time(nullptr) + (history.runs[job.run].is_next_day ? kClockShift : 0);
    const std::string message_id = (!extra ? "msg_" : is_older ? "msg_0_" : "msg_2_") + id_text(job.id);
    return {"POST", path_, body, headers_.of({job.id, message_id, body, now}), false};
  }

  Task<std::optional<HttpAnswer>> post(const Job& job, ConnectionPointer connection,
                                       std::optional<Extra> extra = {}) {
    const HttpRequest request = event_of(job, extra);
    asio::steady_timer timeout(loop.io(), Timeouts::kResponse);
    timeout.async_wait([connection](const ErrorCode& cancelled) {
      if (!cancelled) connection->close();
    });
    const bool is_sent = co_await write_request(connection->socket, request);
    std::optional<HttpAnswer> response;
    if (is_sent) response = co_await read_answer(connection->socket);
    co_return response;
  }

  void record_rejection(Run& run, Job& job, const HttpAnswer& response) {
    const int status = last_status_ = response.status;
    run.response = response.body;
    run.trouble = "the endpoint responded to " + job.name() + " with status " + std::to_string(status);
    recorder.trace(run, "Your consumer responds with status " + std::to_string(status) +
                            (job.is_settled ? "." : ", so the sender will redeliver the event."));
    job.is_wanted_later = job.is_wanted_later || std::ranges::count(kRetryLaterStatuses, status) > 0;
    // Any status can hide a lease, but a key that the provider has rejected stays rejected.
    if (!job.first_rejected_at && !run.reused_key) job.first_rejected_at = loop.now();
  }

  Task<> attempt(Run& run, Job& job, ConnectionPointer connection) {
    const bool may_arrive = co_await injector.at(MomentKind::delivered, &job, connection);
    if (!may_arrive) co_return;
    const std::optional<HttpAnswer> response = co_await post(job, connection);
    if (connection->consumer->is_dead) co_return;
    job.is_answered = job.is_answered || response;
    if (!response) {
      run.trouble = "the endpoint did not respond to " + job.name();
      recorder.trace(run, "Your consumer does not respond.");
    } else if (response->status / 100 != 2) {
      record_rejection(run, job, *response);
    } else {
      const bool is_received = co_await injector.at(MomentKind::acknowledged, &job, connection);
      job.is_settled = job.is_settled || is_received;
      if (is_received) co_await injector.at(MomentKind::settled, &job, connection);
    }
    connection->close();
  }

  Task<> send_until_accepted(Run& run, Job& job) {
    run.last_delivered = job.number;
    Elapsed end = loop.now() + Timeouts::kAllAttempts + options.wait;
    const auto has_attempts = [&] { return job.attempts < kQuickAttempts && loop.now() < end; };
    while (!job.is_settled && loop.is_ok() && (has_attempts() || waiter.may_wait_for_lease(job))) {
      if (!has_attempts()) co_await loop.sleep(Timeouts::kSlowAttempt);
      const ConsumerPointer previous = supervisor.current();
      // A process is reused only if its work ends with its response.
      const bool is_prompt = run.is_reused && job.attempts == 1;
      const Millis window = is_prompt ? Timeouts::kBetweenJobs
                                      : std::max(Timeouts::kBeforeRedelivery, 2 * traits.work_after_ack);
      if (job.attempts++ > 0 && previous) co_await waiter.until_idle(previous, window, Timeouts::kResponse);
      const Elapsed before = loop.now();
      while (run.is_stalled) co_await loop.changed(Timeouts::kSlowPoll);
      const ConsumerPointer consumer = co_await supervisor.running(run);
      if (!consumer) break;
      const ConnectionPointer connection = co_await connect(consumer);
      if (!connection) continue;
      end += loop.now() - before;  // a slow start on a busy machine is not the consumer's fault
      co_await attempt(run, job, connection);
    }
    if (!job.is_settled) run.is_stuck = true;
    waiter.learn_lease(job);
  }

  Task<> send_early(Job& job, ConsumerPointer consumer) {
    Run& run = recorder.run_of(job);
    run.last_delivered = job.number;
    ++job.attempts;
    const ConnectionPointer connection = co_await connect(consumer);
    if (connection) co_await attempt(run, job, connection);
    --overtakers_;
    loop.notify();
  }

  // Sends a concurrent copy, without redelivery, and then decrements `pending`.
  Task<> send_once(Job& job, ConsumerPointer consumer, std::shared_ptr<int> pending) {
    const Run& run = recorder.run_of(job);
    const ConnectionPointer connection = co_await connect(consumer);
    if (connection) {
      if (run.is_duplicating) co_await injector.at(MomentKind::delivered, &job, connection);
      const std::optional<HttpAnswer> response = co_await post(job, connection);
      const bool is_accepted = response && response->status / 100 == 2;
      // The duplicate may have waited for the first copy, and respond only after that has continued.
      if (is_accepted && run.is_duplicating) co_await injector.at(MomentKind::acknowledged, &job, connection);
      if (is_accepted) job.is_settled = job.is_answered = true;
      connection->close();
    }
    --*pending;
    loop.notify();
  }

  // Sends bursts of different events and of copies of one event. The longer they contend for a lock, the
  // fewer
  // jobs are sent.
  Task<> send_bursts(Run& run) {
    constexpr int kCopies = 5;  // fits the smallest common listen backlog
    if (traits.further.has_replica) co_await start_replica(run);
    const Elapsed end = loop.now() + Timeouts::kAllBursts;
    const ConsumerPointer first = co_await supervisor.running(run);
    const ConsumerPointer second = replica_ ? replica_ : first;
    for (std::size_t next = 0, burst = 0; next < run.jobs.size(); ++burst) {
      if (!first || loop.now() > end) co_return;
      const bool mixes = traits.charges_name_jobs && (burst == 1 || burst == 3);
      const std::span<Job> jobs = std::span(run.jobs).subspan(
          next, std::min<std::size_t>(mixes ? kCopies : 1, run.jobs.size() - next));
      next += jobs.size();
      const auto pending = std::make_shared<int>(kCopies);
      // The processes are stopped until all copies have arrived, so that none finishes before the next
      // begins.
      const std::array groups{first->group, second->group};
      for (const pid_t group : groups) ::kill(-group, SIGSTOP);
      for (std::size_t copy = 0; copy < kCopies; ++copy)
        loop.spawn(send_once(jobs[copy % jobs.size()], copy % 2 == 0 ? first : second, pending));
      co_await loop.sleep(Timeouts::kBurstArrival);
      for (const pid_t group : groups) ::kill(-group, SIGCONT);
      while (*pending > 0) co_await loop.changed(Timeouts::kSlowPoll);
      for (Job& job : jobs) {
        if (!job.is_settled) co_await send_until_accepted(run, job);
      }
      if (first->is_dead) co_return;
    }
  }

  Events events_ = events_of(options);
  EventHeaders headers_{options};
  int last_status_ = 0;  // of a rejection
  int overtakers_ = 0;   // requests of overtake() that have no response yet
  std::string path_;
  // An endpoint that listens on "localhost" may use either address.
  std::vector<asio::ip::address> hosts_{asio::ip::address_v4::loopback(), asio::ip::address_v6::loopback()};
  std::uint16_t fixed_port_ = 0;
  ConsumerPointer replica_;  // a second process, if this run needs one
};

}  // namespace

const SourceKind Webhook::kKind{
    .sender = {"webhook sender", "the sender", kWebhookPoints},
    .selector = kOptions.front(),
    .has_queue = false,
    .board_part = "events",
    .board_protocol = "http1",
    .accepted = "accepted",
    .not_tested = "",
    .advice_on_loss =
        "Respond with 2xx only after all the work has succeeded. Mark a payment as done in the same "
        "transaction as its effect, never earlier.",
    .payload = "",  // see events_of()
    .make = make_source<WebhookSender>,
    .retry_window = "Stripe retries an event for 3 days, and Shopify for 4 hours."};

}  // namespace ackboard::trial
