// A real provider waits for minutes or hours before a redelivery. This one waits until the consumer is idle.
#include "try/sources/webhook/webhook.hpp"

#include <algorithm>
#include <csignal>

#include "try/core/compare/sequence.hpp"
#include "try/core/net/address.hpp"
#include "try/core/net/http.hpp"
#include "try/core/waits.hpp"
#include "try/live/option_values.hpp"
#include "try/live/referee.hpp"
#include "try/live/source.hpp"
#include "try/live/transcript.hpp"
#include "try/sources/enqueue/worker_queue.hpp"
#include "try/sources/webhook/endpoint.hpp"
#include "try/sources/webhook/responses.hpp"
#include "try/sources/webhook/senders.hpp"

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

bool is_in_use(asio::io_context& io, std::uint16_t port) {
  tcp::acceptor acceptor(io, tcp::v4());
  ErrorCode error;
  acceptor.set_option(tcp::acceptor::reuse_address(true), error);
  acceptor.bind({asio::ip::address_v4::loopback(), port}, error);
  return error.failed();
}

// Whether the copies of a burst and then a redelivery have timed out without any step of the consumer.
bool hangs_in_burst(const Run& run, const Job& job, const Consumer& consumer) {
  return run.pace == Pace::concurrent && job.is_out && consumer.start.is_confirmed && !consumer.is_dead &&
         run.progress() <= run.story.size() + job.attempts;
}

class WebhookSender : public Source, private SourceContext {
 public:
  explicit WebhookSender(const SourceContext& context) : SourceContext(context) {
    const Url url = webhook_url(options);
    if (!check_webhook_option(options)) return;
    traits.further.sends_second_event = !events_.texts().second.empty();
    traits.further.sends_siblings = !events_.texts().siblings.empty();
    traits.further.sends_stripe_event = events_.texts().is_built_in;
    traits.further.sends_older_event = !events_.texts().older.empty();
    traits.further.overtakes = traits.further.sends_rivals = true;
    assume_redelivery(options, traits.assumptions);
    fixed_port_ = static_cast<std::uint16_t>(url.port.value_or(0));
    // An endpoint that keeps its state on a server can run twice, and does so during a deployment.
    const bool may_run_twice =
        !(options.setting("database") + options.setting("proxy") + options.setting("emulator")).empty() &&
        !url.port;
    traits.further.has_replica = options.replicas == 0 ? may_run_twice : options.replicas > 1;
    if (url.port && traits.further.has_replica)
      loop.refuse("two replicas cannot share a port: use --webhook " + events_.path() +
                  " and make your consumer listen on $PORT");
    if (url.port && ports.network() == nullptr && is_in_use(loop.io(), fixed_port_))
      loop.refuse("port " + std::to_string(fixed_port_) +
                  " is already in use. Stop the process that uses it; Ackboard starts your consumer itself");
  }

  void attach(const ConsumerPointer& consumer) override {
    if (fixed_port_ != 0) consumer->port = fixed_port_;
    add_secret_variables(options, consumer->variables);
  }

  Task<> start() override { return worker_.start(); }
  Task<> finish() override { return worker_.finish(); }
  [[nodiscard]] bool can_keep_processes() const override { return true; }
  Task<bool> is_clean_after(const Run& run) override { return worker_.is_empty(history.runs[run.index]); }

  Task<> open(Run& run) override {
    rejected_.clear();
    if (replica_ && replica_->is_dead) replica_ = nullptr;
    events_.renew_dates();
    if (worker_.exists() || (traits.has_store() && run.is_baseline())) co_await start_first(run);
    co_await worker_.until_ready(run);
    if (run.has_two_processes || (run.pace == Pace::concurrent && traits.further.has_replica))
      co_await start_replica(run);
  }

  Task<> until_restarted(Waiter& /*waiter*/, ConsumerPointer consumer) override {
    return endpoint_.until_loaded(consumer);
  }

  Task<> send(Run& run, const Wave& wave) override {
    wave_.clear();
    rival_ = nullptr;
    for (const Message& message : wave.messages) {
      for (std::size_t index = 0; index < events_.texts().count_of(message.form); ++index)
        wave_.emplace_back(&events_.add(run, message))->index = index;
    }
    if (run.pace == Pace::concurrent && wave.is_batch) {
      co_await send_bursts(run);
    } else {
      co_await send_in_turn(run);
      if (run.has_sequence()) co_await resend_rejected(run);
    }
    co_await worker_.until_drained(run);
  }

  // Once the duplicate is accepted, the event is never sent again, whatever happens to the first copy.
  Task<> redeliver(Job& job, ConsumerPointer paused) override {
    const ConsumerPointer receiver = receiver_beside(paused);
    const Patience wait = waiter.patience(recorder.run_of(job));
    const Millis lease = traits.longest_lease + Timeouts::kSlowAttempt;
    for (const Elapsed since = loop.now(); receiver;) {
      const auto pending = std::make_shared<int>(1);
      loop.spawn(send_once(events_.latest_of(job), receiver, pending));
      const Condition is_answered = [&] { return *pending == 0; };
      co_await waiter.until_blocked(receiver, waiter.blocked_window(), is_answered);
      if (job.is_settled || !is_answered() || !waiter.leases.keeps_pause(since, true)) break;
      const Skipper::Hold release = waiter.skipper.release_paused_request();
      co_await back_off(recorder.run_of(job), wait, wait.elapsed() < lease ? lease : Millis(0));
    }
    if (receiver && receiver->start.is_loading) recorder.run_of(job).has_lost_replica = true;
    if (receiver != paused && (!receiver || receiver->is_dead) && job.seen_of_copy.size() < 2)
      recorder.run_of(job).has_lost_replica = traits.replica_fails = true;
  }

  Task<ConsumerPointer> send_rival(Run& run, Message message, ConsumerPointer paused) override {
    if (message.form == Form::siblings) co_return co_await send_siblings_beside(run, message, paused);
    rival_ = &events_.add(run, message);
    co_return send_beside(*rival_, paused);
  }

  bool resend_rival(const ConsumerPointer& paused, Millis /*pause*/) override {
    const ConsumerPointer receiver = receiver_beside(paused);
    if (!receiver || rival_ == nullptr || rival_->is_done || overtakers_ > 0) return false;
    ++overtakers_;
    loop.spawn(send_early(*rival_, receiver));
    return true;
  }

  Task<ConsumerPointer> overtake(Job& job, ConsumerPointer paused) override {
    co_return send_beside(events_.latest_of(job), paused);
  }

  void deliver_others(Job& job, const ConsumerPointer& consumer) override {
    for (SentEvent* const other : wave_) {
      if (other->job != &job) loop.spawn(send_once(*other, consumer, std::make_shared<int>(1)));
    }
  }

  [[nodiscard]] std::string hint() const override { return responses_.hint(); }

 private:
  Task<> send_in_turn(Run& run) {
    for (SentEvent* const event : wave_) {
      if (event != wave_.front() && run.is_serial())
        co_await waiter.between_jobs(*run.current(), *event->job);
      while (overtakers_ > 0 || (run.has_race() && run.is_stalled)) co_await loop.changed();
      co_await send_until_accepted(run, *event);
      // An endpoint that rejects one payment may accept the next, but the baseline has failed already.
      if (!event->is_answered || (run.is_stuck && run.is_baseline()) || run.end == RunEnd::start_deadline)
        co_return;
      event->job->settled_at = loop.now();
      if (run.is_serial()) co_await worker_.until_drained(run);
      if (run.awaits_retry) co_return withhold_unsent();
    }
    if (run.is_serial()) co_await waiter.until_processed(*wave_.back()->job);
    if (rival_ == nullptr) co_return;
    while (overtakers_ > 0 || run.is_stalled) co_await loop.changed();
    if (rival_->form != Form::siblings) co_await send_until_accepted(run, *rival_);
    co_await waiter.until_processed(*rival_->job);
  }

  // An endpoint may reject a message until an earlier one has come. The sender retries it, but a browser does
  // not.
  Task<> resend_rejected(Run& run) {
    std::vector<SentEvent*> events = std::exchange(rejected_, {});
    std::ranges::sort(events, {}, &SentEvent::form);
    rival_ = nullptr;
    for (SentEvent* const event : events) {
      if (run.is_reference())
        traits.doubts["in the listed order, your consumer responded to message " +
                      std::to_string(listed_number(event->form)) + " of the sequence with status " +
                      std::to_string(responses_.last_rejection())] =
            "Check the body, headers and path of that message.";
      if (run.is_stuck || events_.is_from_browser(*event)) continue;
      event->attempts = kExtraAttempts - 1;
      event->is_done = event->job->is_settled = false;
      co_await send_until_accepted(run, *event);
      co_await waiter.until_processed(*event->job);
    }
  }

  void withhold_unsent() {
    for (const SentEvent* const event : wave_) event->job->is_withheld = event->job->attempts == 0;
  }

  // The paused process can be the replica, if its relay took the job.
  [[nodiscard]] ConsumerPointer receiver_beside(const ConsumerPointer& paused) const {
    if (!paused->run->has_two_processes) return paused;
    return paused == replica_ ? supervisor.current() : replica_;
  }

  ConsumerPointer send_beside(SentEvent& event, const ConsumerPointer& paused) {
    ConsumerPointer receiver = receiver_beside(paused);
    if (!receiver || event.attempts > 0) return receiver;
    ++overtakers_;
    loop.spawn(send_early(event, receiver));
    return receiver;
  }

  // Each is sent once, when the one before has its response or waits for the paused event.
  Task<ConsumerPointer> send_siblings_beside(Run& run, Message message, ConsumerPointer paused) {
    const ConsumerPointer receiver = receiver_beside(paused);
    const Job& job = run.job_of(message);
    for (std::size_t index = 0; receiver && index < events_.texts().siblings.size(); ++index) {
      rival_ = &events_.add(run, message);
      rival_->index = index;
      events_.finish(*rival_);
      recorder.trace(run, type_sentence(events_.request_for(*rival_).body));
      const auto before = job.seen_of_copy;
      const Condition rests = [&] { return overtakers_ == 0 || is_copy_in_loop(history, job, before); };
      send_beside(*rival_, paused);
      co_await waiter.until_blocked(receiver, waiter.blocked_window(), rests);
    }
    co_return receiver;
  }

  Task<bool> start_first(Run& run) {
    const ConsumerPointer first = co_await supervisor.running(run);
    ConnectionPointer connection;
    if (first) connection = co_await endpoint_.connect(first);
    co_return connection != nullptr;
  }

  // The processes start one after the other and before the first event, so that startup work disturbs
  // nothing.
  Task<> start_replica(Run& run) {
    const bool is_up = co_await start_first(run);
    if (!is_up || traits.replica_fails || replica_) co_return;
    co_await endpoint_.until_loaded(supervisor.current());
    ConnectionPointer connection;
    if (const ConsumerPointer second = supervisor.start(run)) {
      second->is_retired = true;
      // It may wait forever for something that the first process holds.
      if (options.setting("startup").empty())
        second->start.deadline = {loop.now(), Timeouts::kSecondWorker + 2 * traits.longest_start};
      connection = co_await endpoint_.connect(second);
      // It may listen for a moment before it finds another of its ports in use.
      if (connection) connection->close();
      co_await endpoint_.until_loaded(second);
      co_await waiter.until_idle(second, Timeouts::kBetweenJobs, Timeouts::kIdleLimit);
      if (second->is_dead) connection = nullptr;
    }
    traits.replica_fails = !connection;
    if (connection) replica_ = connection->consumer;
  }

  Task<std::optional<HttpAnswer>> post(const SentEvent& event, ConnectionPointer connection) {
    const Endpoint::RequestMaker request = [&] { return events_.request_for(event); };
    co_return co_await endpoint_.post(request, *event.job, connection);
  }

  // Without the words for its event, a step would read like a redelivery.
  Task<bool> report_delivery(const SentEvent& event, const ConnectionPointer& connection) {
    const char* const detail = event.form == Form::older          ? ", in an older event"
                               : event.form == Form::second_event ? ", in a second event"
                                                                  : "";
    return injector.at(MomentKind::delivered, event.job, connection, nullptr, detail);
  }

  Task<> attempt(Run& run, SentEvent& event, ConnectionPointer connection) {
    Job& job = *event.job;
    if (is_listed(event.form))
      recorder.trace(run,
                     "Message " + std::to_string(listed_number(event.form)) + " of the sequence follows.");
    responses_.note_redelivery(run, event);
    const bool may_arrive = co_await report_delivery(event, connection);
    if (!may_arrive) co_return;
    if (is_transcribed(history)) events_.transcribe_event(event);
    job.is_out = true;
    const std::optional<HttpAnswer> response = co_await post(event, connection);
    if (is_transcribed(history)) responses_.transcribe_response(response);
    job.is_out = !response;
    if (connection->consumer->is_dead) co_return;
    if (response) job.is_answered = event.is_answered = true;
    // An endpoint often says why it ignored an event.
    if (run.is_baseline() && run.trouble.empty()) run.response = response ? response->body : "";
    if (!response) {
      run.trouble = "the endpoint did not respond to " + job.name();
      recorder.trace(run, "Your consumer does not respond.");
    } else if (responses_.is_final(response->status, run)) {
      responses_.give_up(run, event, response->status);
    } else if (!responses_.is_accepted_with(response->status, event)) {
      event.rejected_with = response->status;
      responses_.record_rejection(run, job, *response);
    } else {
      // A consumer that has accepted the payment owes it, even if the sender never receives that response.
      if (event.is_of_payment()) responses_.note_success(job);
      const bool is_received = co_await injector.at(MomentKind::acknowledged, &job, connection);
      if (is_received) events_.finish(event);
      if (is_received) co_await injector.at(MomentKind::settled, &job, connection);
    }
    connection->close();
  }

  // The first attempt of an additional event is no redelivery of its payment.
  static void count_attempt(SentEvent& event) {
    if (++event.attempts > 1 || event.form == Form::usual ||
        (is_listed(event.form) && event.job->attempts == 0))
      ++event.job->attempts;
  }

  // Before a redelivery, the rival gets its chance to take over the payment.
  Task<> retry_rival(Run& run, ConsumerPointer consumer) {
    while (overtakers_ > 0) co_await loop.changed();
    if (rival_->is_done || events_.is_from_browser(*rival_)) co_return;
    const ConnectionPointer connection = co_await endpoint_.connect(consumer);
    if (connection) co_await attempt(run, *rival_, connection);
  }

  // Whether the process has done nothing yet but to say that it is unavailable.
  [[nodiscard]] bool may_be_starting() const {
    const ConsumerPointer consumer = supervisor.current();
    return consumer && !consumer->is_dead && !consumer->start.is_confirmed && !consumer->start.is_overdue;
  }

  // A delivery is the best test of a start, unless a fault could then hit the start.
  [[nodiscard]] bool must_outlast_start(const Run& run) const {
    return endpoint_.listens_early() && run.hits < run.faults.size() &&
           (!traits.names_payment_first || !run.is_serial() ||
            run.faults[run.hits].moment.kind == MomentKind::delivered || run.awaits_early_step());
  }

  // After a crash or an error, a browser returns only if the end state may depend on that.
  [[nodiscard]] bool must_be_accepted(const Run& run, const SentEvent& event) const {
    if (!is_interrupted_sequence(run)) return event.form == Form::usual;
    return !traits.optional_messages.contains(event.form) || !events_.is_from_browser(event);
  }

  // An endpoint may keep rejecting an additional event, which then has no effect either.
  Task<> send_until_accepted(Run& run, SentEvent& event) {
    Job& job = *event.job;
    const bool is_optional = !must_be_accepted(run, event);
    run.last_delivered = job.number;
    Elapsed end = loop.now() + Timeouts::kAllAttempts + options.wait;
    RunEnd why = RunEnd::delivery_limit;
    if (is_of_other_type(event.form)) {
      recorder.trace(run, type_sentence(events_.request_for(event).body));
      event.is_answered = true;  // a handler that throws at this type may not respond
    }
    if (is_optional && is_interrupted_sequence(run)) event.is_answered = true;
    if (events_.is_too_early(event)) event.is_answered = true;  // a handler that lacks its row may throw too
    const auto has_attempts = [&] {
      const bool is_sent_once =
          is_of_other_type(event.form) || (is_optional && events_.is_from_browser(event)) || options.probes;
      return event.attempts < (is_sent_once  ? 1
                               : is_optional ? kExtraAttempts
                                             : kQuickAttempts) &&
             loop.now() < end;
    };
    Patience wait = waiter.patience(run);
    const Elapsed skipped_before = run.skipped;
    const auto awaits_lease = [&] {
      return !is_optional && waiter.leases.may_wait_for(job) &&
             !(wait.skips() && wait.elapsed() >= wait.limit(Timeouts::kLease));
    };
    const auto facts = [&] {
      return Redelivery{event.is_done || !loop.is_ok() || responses_.ends_retries(event.rejected_with),
                        has_attempts(), may_be_starting(), awaits_lease()};
    };
    for (auto reason = reason_to_redeliver(facts()); reason; reason = reason_to_redeliver(facts())) {
      if (reason == RedeliveryReason::start) co_await loop.sleep(Timeouts::kSlowAttempt, TimeSink::start);
      if (reason == RedeliveryReason::lease) co_await back_off(run, wait, wait.limit(Timeouts::kLease));
      const ConsumerPointer previous = supervisor.current();
      // A process is reused only if its work ends with its response, or goes through a queue.
      const bool is_prompt = run.is_reused && event.attempts == 1;
      const Millis window = is_prompt ? Timeouts::kBetweenJobs
                                      : std::max(Timeouts::kBeforeRedelivery, 2 * traits.work_after_ack);
      count_attempt(event);
      if (event.attempts > 1 && previous) co_await waiter.until_idle(previous, window, Timeouts::kResponse);
      if (event.attempts == 2) co_await waiter.await_relay(run, kNever, Timeouts::kResponse);
      const Elapsed before = loop.now();
      while (run.is_stalled) co_await loop.changed(Timeouts::kSlowPoll);
      const ConsumerPointer consumer = co_await worker_.running(run);
      why = consumer ? RunEnd::progress_deadline : RunEnd::exit_limit;
      if (!consumer) break;
      if (must_outlast_start(run)) co_await endpoint_.until_loaded(consumer);
      if (rival_ != nullptr && rival_ != &event) co_await retry_rival(run, consumer);
      const ConnectionPointer connection = co_await endpoint_.connect(consumer);
      if (!connection && consumer->is_dead) why = RunEnd::exit_limit;
      Elapsed ready_at = loop.now();
      if (connection) {
        co_await attempt(run, event, connection);
        if (!event.is_done) wait.restart_after_fault();
        why = job.is_out ? RunEnd::progress_deadline : RunEnd::delivery_limit;
        ready_at = std::max(ready_at, consumer->start.ended_at);
      }
      if (connection || consumer->is_dead) end += ready_at - before;  // a start is no part of a delivery
      if (loop.since(ready_at) >= response_timeout(options) && hangs_in_burst(run, job, *consumer)) break;
      if (!consumer->start.is_overdue || consumer->start.is_confirmed || consumer->is_dead) continue;
      // Rejections that may come from a lease are judged as such.
      const bool has_rejected = consumer->last_job != nullptr && !job.is_out && !consumer->start.is_loading;
      why = has_rejected ? RunEnd::delivery_limit : RunEnd::start_deadline;
      break;
    }
    if (!is_optional && !event.is_done && why == RunEnd::delivery_limit && wait.has_reached_horizon())
      Referee(*this, run).stop_at_horizon(run.trouble);
    if (!(is_optional ? event.is_answered : event.is_done) || why == RunEnd::start_deadline)
      Referee(*this, run).stop(why);
    if (event.is_done) wait.learn_recovery();
    if (is_listed(event.form) && !event.is_done) rejected_.push_back(&event);
    if (is_optional) events_.finish(event);
    if (!is_optional) waiter.leases.learn(job, std::chrono::floor<Millis>(run.skipped - skipped_before));
  }

  // Where time is skipped, the pauses grow as those of a real sender do, and end at `limit`.
  Task<> back_off(Run& run, const Patience& wait, Millis limit) {
    if (!wait.skips() || limit == Millis(0))
      co_return co_await loop.sleep(Timeouts::kSlowAttempt, TimeSink::retry);
    const Millis pause = std::min(wait.elapsed() / 4, limit - wait.elapsed());
    co_await waiter.idle_for(run, std::max(pause, Timeouts::kSlowAttempt), kNever, TimeSink::retry);
  }

  Task<> send_early(SentEvent& event, ConsumerPointer consumer) {
    Run& run = recorder.run_of(*event.job);
    run.last_delivered = event.job->number;
    count_attempt(event);
    const ConnectionPointer connection = co_await endpoint_.connect(consumer);
    if (connection) co_await attempt(run, event, connection);
    --overtakers_;
    loop.notify();
  }

  // Sends a concurrent copy, without redelivery, and then decrements `pending`.
  Task<> send_once(SentEvent& event, ConsumerPointer consumer, std::shared_ptr<int> pending) {
    Job& job = *event.job;
    Run& run = recorder.run_of(job);
    const ConnectionPointer connection = co_await endpoint_.connect(consumer);
    if (connection) {
      if (run.is_duplicating) co_await report_delivery(event, connection);
      const std::optional<HttpAnswer> response = co_await post(event, connection);
      const bool is_accepted = response && response->status / 100 == 2;
      // The duplicate may have waited for the first copy, and respond only after that has continued.
      if (is_accepted && run.is_duplicating) co_await injector.at(MomentKind::acknowledged, &job, connection);
      if (is_accepted) job.is_answered = event.is_answered = true;
      if (is_accepted) responses_.note_success(job);
      if (is_accepted) events_.finish(event);
      if (response && responses_.is_final(response->status, run))
        responses_.give_up(run, event, response->status);
      connection->close();
    }
    --*pending;
    loop.notify();
  }

  // Sends bursts of different events and of copies of one event. The longer they contend for a lock, the
  // fewer jobs are sent.
  Task<> send_bursts(Run& run) {
    constexpr int kCopies = 5;  // fits the smallest common listen backlog
    const ConsumerPointer first = co_await supervisor.running(run);
    if (first) co_await endpoint_.until_loaded(first);
    const Elapsed end = loop.now() + Timeouts::kAllBursts;
    const ConsumerPointer second = replica_ ? replica_ : first;
    for (std::size_t next = 0, burst = 0; next < wave_.size(); ++burst) {
      if (!first || first->is_dead || run.is_stuck || loop.now() > end) {
        for (const SentEvent* const left : std::span(wave_).subspan(next)) left->job->is_withheld = true;
        co_return;
      }
      const bool mixes = traits.charges_name_jobs && (burst == 1 || burst == 3);
      const std::span<SentEvent*> events =
          std::span(wave_).subspan(next, std::min<std::size_t>(mixes ? kCopies : 1, wave_.size() - next));
      next += events.size();
      const auto pending = std::make_shared<int>(kCopies);
      // The processes are stopped until all copies have arrived, so that none finishes before the next
      // begins.
      const std::array groups{first->group, second->group};
      for (const pid_t group : groups) signal_all(group, SIGSTOP);
      for (std::size_t copy = 0; copy < kCopies; ++copy)
        loop.spawn(send_once(*events[copy % events.size()], copy % 2 == 0 ? first : second, pending));
      co_await loop.sleep(Timeouts::kBurstArrival);
      for (const pid_t group : groups) signal_all(group, SIGCONT);
      while (*pending > 0) co_await loop.changed(Timeouts::kSlowPoll);
      for (SentEvent* const event : events) {
        if (!event->is_done && !run.is_stuck) co_await send_until_accepted(run, *event);
      }
    }
  }

  SentEvents events_{*this};
  Responses responses_{*this, events_};
  WorkerQueue worker_{*this};
  std::vector<SentEvent*> wave_;
  std::vector<SentEvent*> rejected_;  // the messages of a sequence that wait for a redelivery
  SentEvent* rival_ = nullptr;        // of this wave
  int overtakers_ = 0;                // requests of send_beside() that have no response yet
  Endpoint endpoint_{*this};
  std::uint16_t fixed_port_ = 0;
  ConsumerPointer replica_;  // a second process, if this run needs one
};

void check_webhook_url(const TrialOptions& options, OptionErrors& errors) {
  if (!options.setting("webhook").empty()) errors.check("webhook", check_webhook_option(options));
}

void check_webhook_event(const TrialOptions& options, OptionErrors& errors) {
  errors.check("headers", EventHeaders(options).error());
  errors.check(options.setting("final-status").empty() ? "may-refuse" : "final-status",
               FinalStatuses(options).error);
}

}  // namespace

const SourceKind Webhook::kKind{
    .sender = {"webhook sender", "the sender", kWebhookPoints},
    .selector = kOptions.front(),
    .support = &kSupport.front(),
    .options = kOptions,
    .board_part = "events",
    .board_protocol = "http1",
    .accepted = "accepted",
    .not_tested = "",
    .advice_on_loss = "Respond with 2xx only after all the work has succeeded, or is stored for a relay.",
    .advice_on_error = "Let the error reach your response, so that the sender gets a 5xx and retries.",
    .payload = "",  // see events_of()
    .make = make_source<WebhookSender>,
    .retry_window = "Stripe retries an event for 3 days, and Shopify for 4 hours.",
    .retry_hours = 3 * 24,
    .check_options = check_webhook_url,
    .check_message = check_webhook_event};

}  // namespace ackboard::trial
