// The trigger: it forms batches, and retries what an invocation did not finish.
#include "try/sources/lambda/lambda.hpp"

#include <algorithm>
#include <filesystem>
#include <fstream>

#include "try/core/guess/account_fields.hpp"
#include "try/live/option_values.hpp"
#include "try/live/referee.hpp"
#include "try/services/provider/events.hpp"
#include "try/services/provider/stripe_version.hpp"
#include "try/sources/lambda/captured_event.hpp"
#include "try/sources/lambda/lambda_function.hpp"
#include "try/sources/lambda/runtime_api.hpp"
#include "try/sources/lambda/trigger.hpp"
#include "try/sources/source_files.hpp"
#include "try/sources/sqs/sqs_proxy.hpp"
#include "try/sources/webhook/senders.hpp"
#include "try/sources/webhook/webhook.hpp"

namespace ackboard::trial {
namespace {

// The Runtime API is local to an environment, so its connections are never cut.
constexpr std::array kLambdaPoints{
    InjectionPoint{MomentKind::delivered, PointFaults::kill, "at the delivery",
                   "while {} was being delivered", "Lambda invokes your handler with {}", "{}", true},
    kSqsPublishPoint,
    kSqsEntryPoint,
    kSqsPublishPoint.unnamed(MomentKind::unnamed_publish),
    kSqsUnnamedEntryPoint,
    InjectionPoint{MomentKind::acknowledged, PointFaults::kill, "before the acknowledgment",
                   "after it finished {} but before Lambda recorded the success",
                   "Your handler returns success for {}", "{} succeeded"},
    InjectionPoint{MomentKind::settled, PointFaults::kill, "after the acknowledgment",
                   "right after it returned success for {}"}};

// Lambda waits this long before the first retry of an asynchronous invocation, and twice as long before the
// second.
constexpr Millis kAsynchronousRetry{60'000};

class LambdaSource : public Source, private SourceContext {
 public:
  explicit LambdaSource(const SourceContext& context) : SourceContext(context), api_(context) {
    traits.further.has_long_outage = api_.trigger.retrier != Retrier::caller;
    traits.further.renames_duplicates = api_.trigger.retrier != Retrier::caller;
    traits.further.sends_unreadable = api_.trigger.retrier == Retrier::queue;
    if (api_.trigger.retrier == Retrier::caller) events_ = events_of(options);
    traits.further.sends_second_event = !events_.second.empty();
    traits.further.sends_siblings = !events_.siblings.empty();
    traits.further.sends_stripe_event = events_.is_built_in;
    assume_redelivery(options, traits.assumptions);
    traits.further.batches = traits.further.repeats_in_batch = api_.function.batch_size > 1;
    if (const auto checked = check_trigger_options(options); !checked) loop.refuse(checked.error());
    if (!api_.function.error.empty()) loop.refuse(api_.function.error);
    if (!options.setting("emulator").empty()) aws_.emplace(context, emulator_.emplace(context));
    for (const std::filesystem::path name : {"python_runtime.py", "node_runtime.cjs"}) {
      if (!(std::ofstream(folder / name) << source_file(name.stem().string()) << std::flush))
        loop.fail(TrialEnd::harness_fault, "cannot write to " + folder);
    }
  }

  Service* service() override { return aws_ ? &*aws_ : nullptr; }

  void attach(const ConsumerPointer& consumer) override {
    const std::string port = std::to_string(
        ports.listen("queue", consumer, [this](const auto& each) { return api_.serve(each); }));
    const auto serve_aws = [this](const auto& each) { return aws_ ? aws_->serve(each) : refuse_aws(each); };
    lead_to_aws_proxy(*consumer, ports.listen("aws", consumer, serve_aws), options);
    consumer->placeholders["{queue_port}"] = port;
    auto& variables = consumer->variables;
    add_secret_variables(options, variables);
    variables["AWS_LAMBDA_RUNTIME_API"] = "127.0.0.1:" + port;
    variables["_HANDLER"] = options.setting("lambda");
    variables["AWS_LAMBDA_FUNCTION_NAME"] = variables["AWS_LAMBDA_LOG_STREAM_NAME"] = "ackboard";
    variables["AWS_LAMBDA_LOG_GROUP_NAME"] = "/aws/lambda/ackboard";
    variables["AWS_LAMBDA_FUNCTION_VERSION"] = "$LATEST";
    variables["AWS_LAMBDA_FUNCTION_MEMORY_SIZE"] = "1024";
    if (!options.setting("start").empty()) return;  // an image has its own folders
    if (const std::string& runtime = api_.function.runtime;
        !runtime.empty() && !runtime.starts_with("provided"))
      variables["AWS_EXECUTION_ENV"] = "AWS_Lambda_" + runtime;
    variables["LAMBDA_TASK_ROOT"] = std::filesystem::current_path();
    variables["LAMBDA_RUNTIME_DIR"] = folder;
  }

  // The second environment starts ahead, because the timeout of a paused invocation keeps running.
  Task<> open(Run& run) override {
    queue_.clear();
    if (!run.has_two_processes && !run.makes(Move::redeliver)) co_return;
    co_await ready_environment(run);
    if (!spare_ || spare_->is_dead) spare_ = supervisor.start(run);
    if (spare_) co_await api_.until_ready(spare_);
  }

  [[nodiscard]] bool can_keep_processes() const override { return true; }
  [[nodiscard]] bool invokes_processes() const override { return true; }
  Task<bool> is_clean_after(const Run& /*run*/) override {
    co_return queue_.empty() &&
        std::ranges::none_of(supervisor.all(), [this](const auto& each) { return api_.is_busy(each); });
  }

  Task<> send(Run& run, const Wave& wave) override {
    for (const Message& message : wave.messages) {
      for (std::size_t index = 0; index < events_.count_of(message.form); ++index)
        enqueue(run, message, index);
    }
    co_await drain(run, wave.is_batch);
  }

  Task<ConsumerPointer> send_rival(Run& run, Message message, ConsumerPointer /*paused*/) override {
    if (message.form == Form::siblings) co_return co_await send_siblings_beside(run, message);
    enqueue(run, message);
    if (!spare_ || spare_->is_dead) co_return nullptr;
    const LambdaBatch batch(1, queue_.back());
    loop.spawn(api_.invoke(spare_, batch));
    co_return spare_;
  }

  bool resend_rival(const ConsumerPointer& /*paused*/, Millis pause) override {
    if (pause > longest_pause() || api_.is_busy(spare_) || queue_.back()->is_deleted) return false;
    const LambdaBatch batch(1, queue_.back());
    loop.spawn(api_.invoke(spare_, batch));
    return true;
  }

  Task<> redeliver(Job& job, ConsumerPointer /*paused*/) override {
    Run& run = recorder.run_of(job);
    if (!spare_ || spare_->is_dead || api_.is_busy(spare_)) spare_ = supervisor.start(run);
    const ConsumerPointer second = spare_;
    bool is_ready = false;
    if (second) is_ready = co_await api_.until_ready(second);
    run.has_lost_replica = !is_ready;
    if (!is_ready) co_return;
    const LambdaBatch copy(1, copy_for(job));
    for (const Elapsed since = loop.now(); loop.is_ok();) {
      co_await invoke_copy(run, copy, second);
      if (job.is_settled || second->is_dead || api_.is_busy(second) ||
          !waiter.leases.keeps_pause(since, true) ||
          loop.since(since) + Timeouts::kSlowAttempt > longest_pause())
        break;
      co_await loop.sleep(Timeouts::kSlowAttempt);
    }
  }

  Task<ConsumerPointer> overtake(Job& job, ConsumerPointer /*paused*/) override {
    if (!spare_ || spare_->is_dead || queue_.empty() || job.attempts > 0) co_return nullptr;
    const LambdaBatch batch(1, queue_.back());
    loop.spawn(api_.invoke(spare_, batch));
    while (job.attempts == 0 && !spare_->is_dead && loop.is_ok())
      co_await loop.changed(Timeouts::kRetirePoll);
    co_return spare_;
  }

  // In a batch, a request that names no payment belongs to the record that the handler has come to.
  void note_step(const Job& job) override {
    Run& run = recorder.run_of(job);
    if (job.is_out && !run.has_race()) run.last_delivered = job.number;
  }

  [[nodiscard]] std::string hint() const override {
    if (api_.last_status == 404 || api_.last_status == 405) return "Set the route with --message path=/PATH.";
    if (api_.last_status / 100 == 4)
      return "This status often means a wrong signature: set --secret to the one that your code expects.";
    if (api_.last_status == 502)
      return "A REST API needs a response with a string as its body, and no other members than statusCode, "
             "headers, multiValueHeaders and isBase64Encoded. For an HTTP API or a "
             "function URL, use --trigger http-api.";
    return api_.has_timed_out ? "Allow more time with --function Timeout=SECONDS." : "";
  }

 private:
  // Those that follow a blocked one stay in the queue.
  Task<ConsumerPointer> send_siblings_beside(Run& run, Message message) {
    for (std::size_t index = 0; index < events_.siblings.size(); ++index) {
      enqueue(run, message, index);
      if (!spare_ || spare_->is_dead || api_.is_busy(spare_)) continue;
      const LambdaBatch batch(1, queue_.back());
      recorder.trace(run, type_sentence(batch.front()->body));
      co_await invoke_copy(run, batch, spare_);
      batch.front()->is_deleted = true;
    }
    co_return spare_;
  }

  // The duplicate of an asynchronous event is an invocation with its own request ID and its own retries.
  LambdaMessage* copy_for(const Job& job) {
    LambdaMessage& first = *std::ranges::find(messages_, &job, &LambdaMessage::job);
    if (api_.trigger.retrier != Retrier::lambda) return &first;
    messages_.push_back({first.job, first.form, first.id, first.body, random_uuid(), first.sent_at});
    return queue_.emplace_back(&messages_.back());
  }

  // No invocation outlives a lease that lasts as long as the function's timeout.
  [[nodiscard]] Millis longest_pause() const {
    return Millis(std::chrono::seconds(api_.function.timeout_seconds)) / 2;
  }

  // Returns when the invocation has ended or is blocked.
  Task<> invoke_copy(Run& run, LambdaBatch batch, ConsumerPointer second) {
    const Job& job = *batch.front()->job;
    const std::uint32_t attempts = job.attempts;
    loop.spawn(api_.invoke(second, batch));
    while (job.attempts == attempts && !second->is_dead && loop.is_ok())
      co_await loop.changed(Timeouts::kRetirePoll);
    const auto steps = job.seen_of_copy;
    // Only a duplicate's wait may outlast a lease.
    const Condition has_ended = [&] {
      return !api_.is_busy(second) || (run.has_other_types() && is_copy_in_loop(history, job, steps));
    };
    const Elapsed end = loop.now() + Timeouts::kIdleLimit;
    for (std::size_t before = 0; !has_ended() && before != run.progress() && loop.now() < end;) {
      before = run.progress();
      co_await waiter.until_idle(second, waiter.blocked_window(), Timeouts::kIdleLimit, has_ended);
    }
  }

  Task<> refuse_aws(ConnectionPointer connection) {
    loop.refuse(
        "your handler calls an AWS service. Start a local emulator of it, such as moto, and add --emulator "
        "http://127.0.0.1:PORT");
    connection->close();
    co_return;
  }

  // A publisher's duplicate has a new message ID. Each ID ends with the job's, so a key that holds it names
  // the job.
  void enqueue(Run& run, const Message& message, std::size_t index = 0) {
    Job& job = run.job_of(message);
    constexpr std::size_t kRandomPart = 24;
    job.is_settled = false;
    std::string body = message.form == Form::second_event || is_of_other_type(message.form)
                           ? with_account(fill_template(events_.text_of(message.form, index), job.id), job,
                                          options.setting("account"))
                           : payload_of(options, job, message.form);
    if (events_.is_built_in) body = in_stripe_version(body, options, run);
    Millis now = std::chrono::floor<Millis>(std::chrono::system_clock::now().time_since_epoch());
    if (is_listed(message.form)) now -= std::chrono::seconds(age_in_seconds(message.form));
    messages_.push_back({&job, message.form,
                         random_uuid().substr(0, kRandomPart) + fill_template("000{number}", job.id), body,
                         random_uuid(), now});
    messages_.back().index = index;
    queue_.push_back(&messages_.back());
  }

  // A batch can merge the injection points of its jobs, for example into one commit. So messages come singly
  // until the fault, except that later ones accompany a message that is about to meet an error.
  [[nodiscard]] bool fills_batch(const Run& run) const {
    if (run.faults.empty() || run.account || run.makes(Move::send_rival) || !traits.charges_name_jobs)
      return false;
    if (run.hits == run.faults.size()) return true;
    const TrialFault& fault = run.faults[run.hits];
    const MomentKind point = fault.moment.kind;
    return run.faults.size() == 1 && fault.moment.job == queue_.front()->job->number &&
           fault.moment.count == 1 && (run.makes(Move::fail) || run.makes(Move::cut)) &&
           point != MomentKind::committing && point != MomentKind::committed && point != MomentKind::writing;
  }

  Task<ConsumerPointer> ready_environment(Run& run) {
    Referee referee(*this, run);
    const ConsumerPointer environment = co_await referee.until_subscribed();
    if (!environment && run.trouble.empty())
      run.trouble = "the runtime never asked AWS_LAMBDA_RUNTIME_API for an invocation";
    co_return environment;
  }

  // Ackboard retries at once, where Lambda waits for minutes. So that a lease can expire, a failure without a
  // fault counts only once Lambda's own retry would be due.
  void count_failure(Run& run, LambdaMessage& message, bool has_met_fault) {
    const bool is_due = loop.since(message.failed_at) >= message.failures * kAsynchronousRetry;
    if (!has_met_fault && !is_due && message.job->can_succeed()) return;
    message.failed_at = loop.now();
    if (++message.failures <= api_.function.retries) return;
    recorder.trace(run, "No retry is left, so Lambda discards the event.");
    message.is_deleted = message.job->is_settled = true;
    message.job->settled_at = loop.now();
  }

  void give_up(Run& run) {
    Referee(*this, run).stop(RunEnd::delivery_limit);
    if (!run.is_baseline() &&
        std::chrono::seconds(api_.function.timeout_seconds) >= std::max(Timeouts::kLease, options.wait))
      traits.notes.insert(
          "A lease that lasts as long as the function's Timeout outlasts Ackboard's wait. Lower it for the "
          "trial, as in --function Timeout=5, or set --wait above it.");
  }

  Task<> drain(Run& run, bool is_batch) {
    constexpr std::uint32_t kQuickReceives = 3, kMostReceives = 6;
    for (const Referee referee(*this, run); !queue_.empty() && referee.goes_on();) {
      LambdaMessage& first = *queue_.front();
      if (first.receives >= kQuickReceives && !run.has_hopeless_job())
        co_await loop.sleep(Timeouts::kSlowAttempt);
      const ConsumerPointer environment = co_await ready_environment(run);
      if (!environment) co_return;
      LambdaBatch batch = queue_;
      batch.resize(
          is_batch || fills_batch(run) ? std::min<std::size_t>(batch.size(), api_.function.batch_size) : 1);
      const std::size_t hits = run.hits;
      if (is_of_other_type(first.form)) recorder.trace(run, type_sentence(first.body));
      const Elapsed start = loop.now();
      co_await api_.invoke(environment, batch);
      // The first run also pauses the function for the commands that count its effects.
      if (run.index < history.fault_free_runs && first.job->number > 1 &&
          (!run.is_baseline() || supervisor.commands().empty()))
        check_response_time(options, history, *first.job, loop.since(start));
      if (is_of_other_type(first.form)) first.is_deleted = first.job->is_settled = true;
      while (run.is_duplicating || api_.is_busy(spare_)) co_await loop.changed(Timeouts::kFastPoll);
      if (api_.trigger.retrier == Retrier::lambda && !first.is_deleted && !run.is_baseline())
        count_failure(run, first, run.hits > hits);
      std::erase_if(queue_, [](const LambdaMessage* each) { return each->is_deleted; });
      if (!first.is_deleted &&
          (run.is_baseline() || referee.is_endless(*first.job, first.receives, kMostReceives)))
        give_up(run);
      if (first.is_deleted || run.is_stuck) waiter.leases.learn(*first.job);
      if (first.is_deleted && run.is_serial()) co_await waiter.until_processed(*batch.back()->job);
    }
  }

  RuntimeApi api_;
  std::optional<SqsQueue> emulator_;
  std::optional<SqsProxy> aws_;
  std::deque<LambdaMessage> messages_;  // of all runs
  LambdaBatch queue_;
  ConsumerPointer spare_;
  Events events_;  // those of the caller of API Gateway
};

SourceKind kind_with(Retrier retrier) {
  SourceKind kind = Lambda::kKind;
  kind.advice_on_loss = "Await all the work before the handler returns.";
  if (retrier == Retrier::lambda) {
    kind.not_tested = "throttling, the maximum event age, and your on-failure destination";
    kind.advice_on_error = "Throw after an error. Lambda ignores the result of an asynchronous invocation.";
    kind.retry_window = "Lambda keeps an asynchronous event for up to 6 hours.";
    kind.retry_hours = 6;
  } else {
    kind.not_tested = "a caller that does not retry, and API Gateway's own timeout";
    kind.advice_on_error = "Throw after an error, or return a 5xx, so that the caller retries.";
    kind.retry_window = Webhook::kKind.retry_window;
    kind.retry_hours = Webhook::kKind.retry_hours;
  }
  return kind;
}

const SourceKind& kind_for_trigger(const TrialOptions& options) {
  static const SourceKind asynchronous = kind_with(Retrier::lambda),
                          behind_gateway = kind_with(Retrier::caller);
  const Retrier retrier = trigger_of(options).retrier;
  return retrier == Retrier::queue    ? Lambda::kKind
         : retrier == Retrier::lambda ? asynchronous
                                      : behind_gateway;
}

void check_function(const TrialOptions& options, OptionErrors& errors) {
  errors.check("function", LambdaFunction(options).error);
}

void check_trigger(const TrialOptions& options, OptionErrors& errors) {
  errors.check("trigger", check_trigger_options(options));
}

}  // namespace

const SourceKind Lambda::kKind{
    .sender = {"Lambda", "AWS", kLambdaPoints},
    .selector = kOptions.front(),
    .support = &kSupport.front(),
    .options = kOptions,
    .board_part = "queue",
    .board_protocol = "amqp",
    .accepted = "reported as a success",
    .not_tested = "FIFO queues and maxReceiveCount",
    .advice_on_loss = "Await the work for every record before the handler returns.",
    .advice_on_error =
        "Throw after an error, or list each failed and unprocessed messageId in batchItemFailures and turn "
        "on ReportBatchItemFailures. If your batches have one record, add --function BatchSize=1.",
    .payload =
        R"({"id": "{id}", "payment_id": "{id}", "order_id": "{id}", "amount": 999, "currency": "usd"})",
    .make = make_source<LambdaSource>,
    .retry_window = kSqsRetryWindow,
    .variant_for = kind_for_trigger,
    .check_options = check_function,
    .check_message = check_trigger,
    .expand_message = expand_lambda_event,
    .complete_command = choose_lambda_runtime};

}  // namespace ackboard::trial
