// Ackboard does not wait for a visibility timeout. It ends it when the consumer has died, or is idle and
// polls.
#include "try/sources/sqs/sqs.hpp"

#include <algorithm>
#include <expected>

#include "try/live/option_values.hpp"
#include "try/live/referee.hpp"
#include "try/services/aws/aws_variables.hpp"
#include "try/services/aws/sqs_requests.hpp"
#include "try/sources/rabbitmq/celery_task.hpp"
#include "try/sources/sqs/sqs_proxy.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kSqsPoints{
    InjectionPoint{MomentKind::delivered, PointFaults::cut, "at the delivery", "while {} was being delivered",
                   "SQS delivers {}", "{}", true},
    kSqsPublishPoint,
    kSqsEntryPoint,
    kSqsPublishPoint.unnamed(MomentKind::unnamed_publish),
    kSqsUnnamedEntryPoint,
    InjectionPoint{MomentKind::acknowledged, PointFaults::cut, "before the acknowledgment",
                   "after it asked to delete the message of {} but before SQS received the request",
                   "Your consumer deletes the message of {}", "delete {}"},
    InjectionPoint{MomentKind::settled, PointFaults::kill, "after the acknowledgment",
                   "right after it deleted the message of {}"}};

class SqsSource : public Source, private SourceContext {
 public:
  explicit SqsSource(const SourceContext& context)
      : SourceContext(context), queue_(context), proxy_(context, queue_) {
    // A FIFO queue drops a publisher's duplicate, and delivers the messages of one payment in turn.
    traits.further.republishes = traits.further.renames_duplicates = traits.further.sends_rivals =
        !queue_.is_fifo();
  }

  Service* service() override { return &proxy_; }
  Task<> start() override { return queue_.open(); }
  Task<> finish() override { return clear(); }

  void attach(const ConsumerPointer& consumer) override {
    const std::uint16_t port =
        ports.listen("queue", consumer, [this](const auto& each) { return proxy_.serve(each); });
    auto& variables = consumer->variables;
    consumer->placeholders["{queue_port}"] = std::to_string(port);
    lead_to_aws_proxy(*consumer, port, options);
    variables["SQS_QUEUE_URL"] = variables["QUEUE_URL"] =
        variables["AWS_ENDPOINT_URL"] + Url(queue_.url).rest;
    if (is_celery_task(options.setting("payload")))
      variables["CELERY_BROKER_URL"] =
          "sqs://" + Url(variables["AWS_ENDPOINT_URL"]).host + ":" + std::to_string(port);
  }

  Task<> open(Run& run) override {
    co_await clear();
    co_await until_polling(run);
    if (run.is_baseline() && loop.is_ok())
      co_await queue_.check_attributes(false);  // the consumer may set them
  }

  Task<> send(Run& run, const Wave& wave) override {
    const std::vector<std::vector<Message>> groups = groups_of(wave);
    for (std::size_t next = 0; next < groups.size() && loop.is_ok() && !run.is_stuck; ++next) {
      if (next > 0)
        co_await waiter.between_jobs(run.job_of(groups[next - 1].back()), run.job_of(groups[next].front()));
      co_await process(run, groups[next]);
    }
    if (!loop.is_ok() || run.is_stuck) co_return;
    if (run.is_serial()) co_await waiter.until_processed(run.job_of(wave.messages.back()));
    co_await until_deleted(run);  // the consumer may have sent itself a retry
  }

  Task<ConsumerPointer> send_rival(Run& run, Message message, ConsumerPointer /*paused*/) override {
    const std::vector<Message> group(1, message);
    co_await queue_.send(run, group);
    co_return supervisor.start(run);
  }

  // The first process keeps working, but gets no more messages, and until_deleted() ends its timeouts.
  Task<> redeliver(Job& job, ConsumerPointer paused) override {
    const Condition is_rejected = [&] {
      return job.first_rejected_at || (supervisor.current() && proxy_.is_polled_by(*supervisor.current()));
    };
    const Condition is_busy = [this] { return queue_.is_busy(); };
    co_await waiter.hand_over(job, paused, is_rejected, is_busy);
  }

  Task<ConsumerPointer> overtake(Job& job, ConsumerPointer paused) override {
    Run& run = recorder.run_of(job);
    if (job.attempts > 0) co_return paused;
    job.is_sent_early = true;
    const std::vector<Message> group(1, Message{job.number});
    co_await queue_.send(run, group);
    const ConsumerPointer receiver = run.has_two_processes ? supervisor.start(run) : paused;
    const Condition is_over = [&] {
      return job.attempts > 0 || (receiver == paused && !proxy_.is_polled_by(*paused));
    };
    co_await waiter.until_started(receiver, Timeouts::kSecondWorker, is_over);
    co_return receiver;
  }

  Task<> stop_deliveries() override {
    for (const ConsumerPointer& consumer : supervisor.all()) consumer->is_retired = true;
    co_return;
  }

 private:
  Task<> clear() {
    while (queue_.is_busy()) co_await loop.sleep(Timeouts::kRetirePoll);
    co_await queue_.delete_all();
  }

  Task<> until_polling(Run& run) {
    Referee referee(*this, run);
    co_await referee.until_subscribed(&proxy_.other_queue());
    const std::string& other = proxy_.other_queue();
    if (run.is_stuck && run.trouble.empty())
      run.trouble = other.empty() ? "the worker never polled the queue SQS_QUEUE_URL at AWS_ENDPOINT_URL"
                                  : "the worker reads from the queue " + other + ", not from " + queue_.name +
                                        " (try --sqs " + other + ")";
  }

  Task<> process(Run& run, std::vector<Message> group) {
    const std::vector<Job*> jobs = jobs_of(run, group);
    bool is_sent = jobs.front()->is_sent_early;
    if (!is_sent) is_sent = co_await queue_.send(run, group);
    if (is_sent) co_await until_deleted(run);
    for (const Job* const job : jobs) waiter.leases.learn(*job);
  }

  // Ends the visibility timeout of each message whose holder is gone, or is `idle`. False if there is none.
  Task<bool> expire(Run& run, ConsumerPointer idle) {
    std::vector<std::string> ids;
    for (const auto& [id, message] : queue_.messages) {
      const ConsumerPointer& holder = message.holder;
      if (!holder || (!holder->is_dead && !holder->is_retired && (holder != idle || message.has_eta)))
        continue;
      ids.push_back(id);
      recorder.trace(run, "The visibility timeout of " + message.job->name() + " expires.");
      if (holder == idle && !message.job->first_rejected_at) message.job->first_rejected_at = loop.now();
    }
    for (const std::string& id : ids) {
      if (queue_.messages.contains(id)) co_await queue_.expire(id);
    }
    co_return !ids.empty();
  }

  // Whether the consumer has done nothing for a while but wait for another message.
  Task<bool> has_left_messages(const Run& run, ConsumerPointer consumer) {
    const bool is_held_up =
        run.is_stalled || run.outage.awaits_retry || (!run.is_serial() && run.hits < run.faults.size());
    if (run.is_baseline() || is_held_up || !proxy_.is_polled_by(*consumer)) co_return false;
    const std::size_t before = run.progress();
    const Condition goes_on = [&] {
      return run.progress() != before || queue_.is_busy() || run.is_stalled || consumer->is_retired;
    };
    co_await waiter.until_idle(consumer, 2 * waiter.blocked_window(), Timeouts::kIdleLimit, goes_on);
    co_return !goes_on() && !consumer->is_dead;
  }

  Task<> until_deleted(Run& run) {
    constexpr std::uint32_t kQuickDeliveries = 6;
    Referee referee(*this, run);
    const auto is_endless = [&](const auto& each) {
      return referee.is_endless(*each.second.job, each.second.job->attempts, kQuickDeliveries);
    };
    const auto is_held_retry = [](const auto& each) { return each.second.has_eta && each.second.holder; };
    while (referee.goes_on() && !queue_.messages.empty()) {
      const ConsumerPointer consumer = co_await supervisor.running(run);
      const std::size_t progress = run.progress();
      referee.silence(progress, consumer);
      if (queue_.messages.empty()) break;
      const Job& job = *queue_.messages.begin()->second.job;
      Backlog backlog{job.attempts == 0 ? "the worker stopped polling before " + job.name()
                                        : "the worker did not delete the message of " + job.name(),
                      Timeouts::kProgress, std::ranges::any_of(queue_.messages, is_endless)};
      if (!backlog.is_endless && std::ranges::all_of(queue_.messages, is_held_retry))
        backlog = {.trouble = "", .patience = retry_patience_, .is_retry = true};
      if (referee.gives_up(consumer, backlog)) {
        for (const auto& each : queue_.messages) each.second.job->is_retry = backlog.is_retry;
        if (run.awaits_retry)
          retry_patience_ = 2 * Timeouts::kQueueHop;  // later runs do not wait so long again
        co_return;
      }
      bool has_expired = co_await expire(run, nullptr);
      const std::vector<ConsumerPointer> holders =
          run.has_two_processes ? supervisor.all() : std::vector(1, consumer);
      for (const ConsumerPointer& holder : holders) {
        if (has_expired) break;
        const bool is_idle = co_await has_left_messages(run, holder);
        if (is_idle) has_expired = co_await expire(run, holder);
      }
      if (!has_expired && progress == run.progress()) co_await loop.changed();
    }
    while (run.is_duplicating) co_await loop.changed(Timeouts::kFastPoll);
  }

  SqsQueue queue_;
  SqsProxy proxy_;
  Millis retry_patience_ = std::max(Timeouts::kLease, options.wait);
};

void check_sqs_name(const TrialOptions& options, OptionErrors& errors) {
  errors.check("sqs", check_sqs_option(options));
}

Task<> check_sqs_queue(const TrialContext* context, std::expected<void, std::string>* result) {
  const std::string name = context->options.setting("sqs"), region = aws_region(context->options);
  AwsEmulator emulator(context->options, context->loop);
  if (!context->loop.is_ok()) co_return;
  Fields parameters;
  parameters["QueueName"] = name;
  const AwsResponse queue =
      co_await emulator.forward(sqs_request("GetQueueUrl", parameters, emulator.port(), region));
  const std::string url = queue ? text_at(Fields::parse(queue->body, nullptr, false), "QueueUrl") : "";
  if (!url.empty()) *result = co_await emulator.check_queue_was_empty(url, region);
}

}  // namespace

const SourceKind Sqs::kKind{
    .sender = {"SQS", "SQS", kSqsPoints},
    .selector = kOptions.front(),
    .support = &kSupport.front(),
    .options = kOptions,
    .board_part = "queue",
    .board_protocol = "amqp",
    .accepted = "deleted",
    .not_tested = "a visibility timeout that is too short for your handler",
    .advice_on_loss = "Delete a message only after all the work has succeeded.",
    .advice_on_error = "After an error, leave the message in the queue.",
    .payload =
        R"({"id": "{id}", "payment_id": "{id}", "order_id": "{id}", "amount": 999, "currency": "usd"})",
    .make = make_source<SqsSource>,
    .before_duplicate = ", ends its visibility timeout",
    .retry_window = kSqsRetryWindow,
    .server_option = "emulator",
    .obstacle_to_copies = "the copies would share the queues of the SQS emulator",
    .check_options = check_sqs_name,
    .check_unoccupied = run_store_check<check_sqs_queue>};

}  // namespace ackboard::trial
