// Publishes the jobs of a run, and keeps the worker running until all are settled and no retry is pending.
#include "try/sources/rabbitmq/rabbitmq.hpp"

#include <algorithm>
#include <expected>

#include "try/core/judge/checker.hpp"
#include "try/live/option_values.hpp"
#include "try/live/referee.hpp"
#include "try/sources/message/properties.hpp"
#include "try/sources/rabbitmq/broker_address.hpp"
#include "try/sources/rabbitmq/celery_task.hpp"
#include "try/sources/rabbitmq/envelope.hpp"
#include "try/sources/rabbitmq/proxy.hpp"
#include "try/sources/rabbitmq/test_queue.hpp"

namespace ackboard::trial {
namespace {

constexpr InjectionPoint kAmqpPublishPoint{
    MomentKind::published,
    PointFaults::kill_child,
    "at the publish",
    "after it published a message for {} but before the broker received it",
    "Your consumer publishes a message for {}",
    "message for {}"};

constexpr std::array kRabbitMqPoints{
    InjectionPoint{MomentKind::delivered, PointFaults::cut, "at the delivery", "while {} was being delivered",
                   "The broker delivers {}", "{}", true},
    kAmqpPublishPoint, kAmqpPublishPoint.unnamed(MomentKind::unnamed_publish),
    InjectionPoint{MomentKind::acknowledged, PointFaults::cut, "before the acknowledgment",
                   "after it acknowledged {} but before the broker received the acknowledgment",
                   "Your consumer acknowledges {}", "acknowledge {}"},
    InjectionPoint{MomentKind::settled, PointFaults::kill, "after the acknowledgment",
                   "right after it acknowledged {}"}};

constexpr std::uint32_t kMostDeliveries = 20, kMostRetries = 6;  // for each job

bool are_all_settled(const Run& run) { return run.unsettled() == nullptr; }

// Grows with each event and with each settled job.
std::size_t progress_of(const Run& run) {
  return run.story.size() + static_cast<std::size_t>(std::ranges::count_if(run.jobs, &Job::is_settled));
}

std::uint32_t deliveries_in(const Run& run) {
  std::uint32_t deliveries = 0;
  for (const Job& job : run.jobs) deliveries += job.attempts;
  return deliveries;
}

// In the fault-free run, Ackboard itself holds the next job while it waits for the effects of a settled one.
bool is_held_back(const Run& run) {
  return run.is_baseline() && std::ranges::none_of(run.jobs, &Job::is_in_progress);
}

std::string trouble_with(const Job& job) {
  return job.attempts == 0 ? job.name() + " was never delivered"
                           : "the worker neither acknowledged nor requeued " + job.name();
}

class RabbitMqSource : public Source, private SourceContext {
 public:
  explicit RabbitMqSource(const SourceContext& context)
      : SourceContext(context), queue_(context), proxy_(context, queue_) {
    traits.further.renames_duplicates = is_celery_task(options.setting("payload"));
    waiter.skipper.on_step = [this] { proxy_.send_skipped_heartbeats(); };
  }

  Task<> start() override { return queue_.open(); }
  Task<> finish() override {
    co_await remove_hopeless_retries();
    co_await proxy_.until_quiet();
  }
  void reset() override { proxy_.start_purge(); }

  [[nodiscard]] std::string broker_address() const override {
    return url_through(queue_.broker, queue_.broker.port);
  }

  void attach(const ConsumerPointer& consumer) override {
    const std::uint16_t port =
        ports.listen("queue", consumer, [this](const auto& each) { return proxy_.serve(each); });
    consumer->variables["AMQP_URL"] = consumer->variables["RABBITMQ_URL"] = url_through(queue_.broker, port);
    consumer->variables["CELERY_BROKER_URL"] = consumer->variables["AMQP_URL"];
    consumer->placeholders["{queue_port}"] = std::to_string(port);
  }

  Task<> open(Run& run) override {
    co_await remove_hopeless_retries();
    last_run_ = &run;
    if (run.is_reused)
      co_await proxy_.until_quiet();  // the broker must not deal a job to a process that has ended
    co_await until_subscribed(run);
    // A consumer may bind its queue only after it has subscribed.
    if (supervisor.current() && message_property(options, "exchange"))
      co_await waiter.until_idle(supervisor.current(), Timeouts::kAfterJob, Timeouts::kIdleLimit);
    if (loop.is_ok() && !run.is_stuck && run.has_two_processes) co_await start_second(run);
  }

  // The proxy makes each job wait for its turn, so the queue gets all of them at once.
  Task<> send(Run& run, const Wave& wave) override {
    proxy_.hold();
    for (Job* const job : jobs_of(run, wave.messages)) job->is_settled = job->is_out = false;
    co_await until_declared(run);
    if (queue_.is_deleted) co_return;
    const bool is_published = co_await publish(run, wave.messages);
    proxy_.release(run);
    loop.notify();
    if (is_published) co_await until_no_retry_is_left(run);
    if (run.awaits_retry) retry_patience_ = 2 * Timeouts::kQueueHop;  // later runs do not wait so long again
  }

  Task<ConsumerPointer> send_rival(Run& run, Message message, ConsumerPointer paused) override {
    Job& job = run.job_of(message);
    if (!std::exchange(job.is_settled, false)) proxy_.expect_second_message(job);
    const std::vector<Message> messages(1, message);
    co_await publish(run, messages);
    co_return co_await overtake(job, paused);
  }

  // The job is in the queue already, and the broker deals jobs out to its consumers in turn.
  Task<ConsumerPointer> overtake(Job& job, ConsumerPointer paused) override {
    if (!recorder.run_of(job).has_two_processes) co_return paused;
    co_return process_beside(paused);
  }

  // The first process loses its broker connection and keeps working, as in a network partition.
  Task<> redeliver(Job& job, ConsumerPointer paused) override {
    proxy_.disconnect(*paused, true);
    job.is_out = false;
    const Condition is_rejected = [&job] { return job.first_rejected_at.has_value(); };
    co_await waiter.hand_over(job, paused, is_rejected);
  }

  [[nodiscard]] bool can_keep_processes() const override { return !traits.further.works_in_child; }

  Task<bool> is_clean_after(const Run& run) override {
    const auto may_return = [](const Job& job) { return !job.put_aside.empty(); };
    if (run.has_hopeless_job() || run.had_ack_timeout || std::ranges::any_of(run.jobs, may_return))
      co_return false;
    co_await proxy_.until_quiet();
    const std::optional<QueueCounts> state = co_await queue_.client.look_at(queue_.name);
    const std::vector<ConsumerPointer> consumers = supervisor.all();
    const auto is_at_rest = [this](const ConsumerPointer& each) { return proxy_.is_at_rest(*each); };
    // With several subscriptions in one process, the broker's turn would decide which process gets a job.
    const bool is_empty = state && state->messages == 0 && state->consumers == consumers.size();
    co_return is_empty&& std::ranges::all_of(consumers, is_at_rest);
  }

  Task<> stop_deliveries() override {
    for (const ConsumerPointer& consumer : supervisor.all()) {
      consumer->is_retired = true;
      proxy_.disconnect(*consumer, false);
    }
    return proxy_.until_quiet();
  }

  // In Celery's pool, for example, the parent reads the queue and a child does the work.
  [[nodiscard]] bool works_beside_reader(const Consumer& consumer, pid_t process) const override {
    return process > 0 && consumer.is_subscribed && !proxy_.has_subscription(consumer, process);
  }

 private:
  // A declined or unreadable message would return from its retry queue in every later run.
  Task<> remove_hopeless_retries() {
    if (last_run_ == nullptr || !last_run_->has_hopeless_job() || queue_.retry_queues.empty()) co_return;
    const Elapsed end = loop.now() + 2 * traits.longest_retry + Timeouts::kQueueHop;
    co_await proxy_.until_quiet();
    for (bool is_filled = true; is_filled && loop.is_ok() && loop.now() < end;) {
      traits.filled_retry_queue = co_await queue_.filled_retry_queue();
      is_filled = !traits.filled_retry_queue.empty();
      co_await loop.sleep(Timeouts::kPoll);
    }
    proxy_.start_purge();
  }

  [[nodiscard]] ConsumerPointer process_beside(const ConsumerPointer& one) const {
    for (const ConsumerPointer& other : supervisor.all()) {
      if (other != one && !other->is_dead) return other;
    }
    return nullptr;
  }

  Task<> start_second(Run& run) {
    if (supervisor.runs_two()) co_return;
    const ConsumerPointer second = traits.replica_fails ? nullptr : supervisor.start(run);
    const Condition is_subscribed = [&] { return second->is_subscribed; };
    co_await waiter.until_started(second, Timeouts::kSecondWorker, is_subscribed);
    traits.replica_fails = !second || !second->is_subscribed;
    // The broker must have the subscription before the jobs.
    if (!traits.replica_fails) co_await waiter.until_idle(second, Timeouts::kAfterJob, Timeouts::kIdleLimit);
  }

  Task<bool> publish(Run& run, std::vector<Message> messages) {
    std::vector<OutgoingMessage> outgoing;
    for (const Message& message : messages) {
      const Job& job = run.job_of(message);
      const std::string body = with_task_id(payload_of(options, job, message.form), job.id, ++published_);
      outgoing.push_back(message_for(options, job.id, message.form, body));
    }
    co_return co_await queue_.publish(outgoing);
  }

  Task<> until_subscribed(Run& run) {
    Referee referee(*this, run);
    co_await referee.until_subscribed(&proxy_.other_queue());
    const std::string& other = proxy_.other_queue();
    if (run.is_stuck && run.trouble.empty())
      run.trouble = other.empty() ? "the worker never read from a queue at AMQP_URL"
                                  : "the worker reads from the queue " + other + ", not from " + queue_.name +
                                        " (try --queue " + other + ")";
  }

  // A message cannot be published to a queue that the broker has deleted.
  Task<> until_declared(Run& run) {
    Referee referee(*this, run);
    while (queue_.is_deleted && referee.goes_on()) {
      const ConsumerPointer consumer = co_await supervisor.running(run);
      referee.silence(run.story.size(), consumer);
      const Backlog backlog{"the worker did not declare its deleted queue again", Timeouts::kProgress};
      if (!referee.gives_up(consumer, backlog)) co_await loop.changed();
    }
  }

  // RabbitMQ waits 30 minutes for an acknowledgment. Ackboard waits only until the worker is blocked.
  Task<> expire_acknowledgments(Run& run, ConsumerPointer consumer) {
    const std::size_t before = progress_of(run);
    const Condition has_progress = [&] { return progress_of(run) != before; };
    co_await waiter.until_idle(consumer, waiter.blocked_window(), Timeouts::kLongIdleLimit, has_progress);
    if (consumer->is_dead || has_progress()) co_return;
    recorder.trace(run, "The broker's acknowledgment timeout expires, and the broker closes the connection.");
    run.had_ack_timeout = true;
    proxy_.disconnect(*consumer, true);
  }

  Task<> until_settled(Run& run) {
    const Millis patience = run.is_baseline() ? Timeouts::kBaselineProgress : Timeouts::kProgress;
    const bool kills_child = run.makes(Move::kill_child);
    const Millis ack_timeout = kills_child ? Timeouts::kAcknowledgmentOfChild : Timeouts::kAcknowledgment;
    Referee referee(*this, run);
    const auto is_endless = [&](const Job& job) {
      return referee.is_endless(job, job.attempts, kMostDeliveries + run.outage.republished);
    };
    // Celery, for one, keeps a retry unacknowledged until it is due.
    const auto is_held_retry = [](const Job& job) { return job.is_retry && job.is_out && !job.is_settled; };
    for (ConsumerPointer expired; referee.goes_on() && !are_all_settled(run);) {
      const ConsumerPointer consumer = co_await supervisor.running(run);
      const Millis idle = referee.silence(progress_of(run), consumer);
      if (consumer && idle > std::max(Timeouts::kHeartbeat, 2 * waiter.blocked_window()) &&
          proxy_.close_abandoned(*consumer))
        continue;
      if (are_all_settled(run) || run.is_stuck) break;
      Backlog backlog{trouble_with(*run.unsettled()), patience, std::ranges::any_of(run.jobs, is_endless)};
      const bool is_hopeless = !consumer || backlog.is_endless;
      if (!is_hopeless && std::ranges::any_of(run.jobs, is_held_retry)) {
        if (waiter.is_over_budget()) loop.fail(TrialEnd::budget_ended);
        backlog = {.trouble = "", .patience = retry_patience_, .is_retry = true};
        if (const Patience wait = waiter.patience(run); wait.skips()) {
          if (wait.limit(retry_patience_) < idle) backlog.patience = Millis(-1);
          if (!referee.gives_up(consumer, backlog))
            co_await waiter.skipper.pass(run, Timeouts::kPoll, wait.limit(retry_patience_));
          continue;
        }
      } else if (!is_hopeless && proxy_.has_deliveries(*consumer) && idle > ack_timeout &&
                 expired != consumer && !is_held_back(run) &&
                 !is_stalled_fresh_payment(history, *run.unsettled())) {
        expired = consumer;
        co_await expire_acknowledgments(run, consumer);
        continue;
      }
      if (!referee.gives_up(consumer, backlog)) co_await loop.changed();
    }
    for (const Job& job : run.jobs) waiter.leases.learn(job);
  }

  // Returns true if a job that the worker rejected or republished is delivered again. The broker can tell
  // whether a declared retry queue holds a message. Any other destination is waited for once.
  Task<bool> until_one_returns(Run& run) {
    std::set<std::string> places;
    for (const Job& job : run.jobs) {
      if (job.can_succeed()) places.insert(job.put_aside.begin(), job.put_aside.end());
    }
    if (places.empty() || (queue_.retry_queues.empty() && std::ranges::includes(queue_.dead_ends, places)))
      co_return false;
    const std::uint32_t before = deliveries_in(run);
    const Elapsed since = loop.now();
    for (Elapsed filled_at = since;;) {
      Patience wait(*this, waiter.skipper, run, false,
                    TimeSink::retry);  // the broker's delays take real time
      const bool goes_on = co_await waiter.tick(run, wait, Timeouts::kRelayPoll);
      if (!goes_on || run.is_stuck) co_return false;
      const std::string filled = co_await queue_.filled_retry_queue();
      if (!filled.empty()) filled_at = loop.now();
      if (deliveries_in(run) != before) break;
      if (!queue_.retry_queues.empty() && loop.since(filled_at) > Timeouts::kQueueHop) co_return false;
      if (loop.since(since) < retry_patience_) continue;
      if (filled.empty()) {
        queue_.dead_ends.insert(places.begin(), places.end());
      } else {
        traits.filled_retry_queue = filled;
        Referee(*this, run).leave_retry();
      }
      co_return false;
    }
    traits.longest_retry = std::max(traits.longest_retry, loop.since(since));
    co_return true;
  }

  Task<> until_no_retry_is_left(Run& run) {
    for (std::size_t round = 0; round < kMostRetries * run.jobs.size() + run.outage.republished; ++round) {
      co_await until_settled(run);
      if (run.is_stuck) co_return;
      if (run.is_serial() && run.current() != nullptr) co_await waiter.until_processed(*run.current());
      if (run.is_baseline() || !loop.is_ok()) co_return;
      bool has_returned = !are_all_settled(run);
      if (!has_returned) has_returned = co_await until_one_returns(run);
      if (!has_returned) co_return;
    }
    Referee(*this, run).stop(RunEnd::delivery_limit);
    run.trouble = "the worker keeps moving a payment to a retry queue";
    if (!queue_.retry_queues.empty()) traits.filled_retry_queue = *queue_.retry_queues.begin();
  }

  TestQueue queue_;
  AmqpProxy proxy_;
  std::uint32_t published_ = 0;
  const Run* last_run_ = nullptr;
  Millis retry_patience_ = Timeouts::kLease;
};

void check_rabbitmq_broker(const TrialOptions& options, OptionErrors& errors) {
  if (!options.setting("broker").empty() && !options.setting("queue").empty())
    errors.check("broker", check_broker_address(options.setting("broker")));
}

void check_envelope(const TrialOptions& options, OptionErrors& errors) {
  errors.check("message", check_envelope_options(options));
}

Task<> check_rabbitmq_queue(const TrialContext* context, std::expected<void, std::string>* result) {
  if (context->options.setting("broker").empty()) co_return;
  TestQueue queue(*context);
  if (context->loop.is_ok()) *result = co_await queue.check_was_empty(queue.name);
  if (*result) co_return;
  co_await queue.open();  // the messages may be those of another trial
  if (!context->loop.is_ok()) *result = std::unexpected(context->loop.ending().trouble);
}

}  // namespace

const SourceKind RabbitMq::kKind{
    .sender = {"broker", "the broker", kRabbitMqPoints},
    .selector = kOptions.front(),
    .support = &kSupport.front(),
    .options = kOptions,
    .board_part = "queue",
    .board_protocol = "amqp",
    .accepted = "acknowledged",
    .not_tested = "",
    .advice_on_loss = "Acknowledge only after all the work has succeeded.",
    .advice_on_error = "Requeue a message that fails, or send it to a retry queue.",
    .payload =
        R"({"id": "{id}", "payment_id": "{id}", "order_id": "{id}", "amount": 999, "currency": "usd"})",
    .make = make_source<RabbitMqSource>,
    .before_duplicate = ", resets the broker connection",
    .server_option = "broker",
    .server_scheme = "amqp",
    .check_options = check_rabbitmq_broker,
    .check_message = check_envelope,
    .check_unoccupied = run_store_check<check_rabbitmq_queue>};

}  // namespace ackboard::trial
