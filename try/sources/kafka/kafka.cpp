// Kafka redelivers only after a seek or a rebalance, and a commit covers all earlier records. So the next
// record is released when the consumer is idle, whether or not it has committed the last one.
#include "try/sources/kafka/kafka.hpp"

#include <algorithm>
#include <expected>
#include <format>

#include "io/text/unit_text.hpp"
#include "try/core/judge/checker.hpp"
#include "try/live/option_values.hpp"
#include "try/live/referee.hpp"
#include "try/sources/kafka/kafka_broker.hpp"
#include "try/sources/kafka/kafka_proxy.hpp"
#include "try/sources/kafka/rebalance.hpp"
#include "try/sources/kafka/record_batch.hpp"
#include "try/sources/kafka/topics.hpp"
#include "try/sources/message/properties.hpp"

namespace ackboard::trial {
namespace {

using kafka::LogEntry;

constexpr Millis kCommitTimer{6'000};  // outlasts auto.commit.interval.ms, which is 5 s by default

constexpr Millis kFirstProduce{2'000};  // librdkafka sends its first record for a topic after up to 1 s

constexpr const char* kCommitHint =
    "Your consumer needs a group.id, and must commit the offset that follows each record. If it commits "
    "rarely, shorten its interval for the trial.";

constexpr std::array kProduceErrors{ServiceError{"Kafka returns an error that producers do not retry."}};

constexpr InjectionPoint kProducePoint{MomentKind::published,
                                       PointFaults::kill_child,
                                       "at the publish",
                                       "after it produced a record for {} but before Kafka received it",
                                       "Your consumer produces a record for {}",
                                       "record for {}",
                                       false,
                                       kProduceErrors,
                                       "when it produced a record for {}"};

constexpr std::array kKafkaPoints{
    InjectionPoint{MomentKind::delivered, PointFaults::cut, "at the fetch", "while it was fetching {}",
                   "Your consumer fetches {}", "{}", true},
    kProducePoint,
    kProducePoint.unnamed(MomentKind::unnamed_publish),
    InjectionPoint{MomentKind::broker_commit, PointFaults::duplicate, "before the transaction commit",
                   "after it sent the commit of its Kafka transaction for {} but before Kafka received it",
                   "Your consumer commits its Kafka transaction for {}", "commit transaction of {}"},
    InjectionPoint{MomentKind::acknowledged, PointFaults::cut, "before the offset commit",
                   "after it committed the offset of {} but before Kafka received the commit",
                   "Your consumer commits the offset of {}", "commit {}"},
    InjectionPoint{MomentKind::settled, PointFaults::kill, "after the offset commit",
                   "right after it committed the offset of {}"}};

// Each group that reads a record has an entry for it.
bool has_several_records(const std::vector<LogEntry*>& open) {
  return open.front()->number != open.back()->number;
}

class KafkaSource : public Source, private SourceContext {
 public:
  explicit KafkaSource(const SourceContext& context)
      : SourceContext(context), broker_(context), proxy_(context, broker_) {
    if (const kafka::Topics topics(options); !topics.error.empty()) loop.refuse(topics.error);
    for (const auto& checked : {check_message_option(options, {"key"}), check_headers_option(options)}) {
      if (!checked) loop.refuse(checked.error());
    }
    waiter.skipper.on_step = [this] { loop.notify(); };  // a long poll may have ended
    if (options.replicas == 1)
      loop.refuse(
          "--replicas 1 applies only to webhooks: Kafka can move a partition while its old owner is still "
          "working");
  }

  Task<> start() override { return broker_.open(); }
  [[nodiscard]] std::string broker_address() const override { return "kafka://" + broker_.address(); }

  void attach(const ConsumerPointer& consumer) override {
    const std::string port = std::to_string(
        ports.listen("queue", consumer, [this](const auto& each) { return proxy_.serve(each); }));
    consumer->placeholders["{queue_port}"] = port;
    consumer->variables["KAFKA_BOOTSTRAP_SERVERS"] = consumer->variables["KAFKA_BROKERS"] =
        "127.0.0.1:" + port;
  }

  Task<> open(Run& run) override {
    second_ = nullptr;
    if (run.is_reused) co_await until_balanced(run);
    if (run.has_two_processes && can_share_) co_await share_partitions(run);
    co_await until_fetching(run);
    if (!run.is_stuck) co_await until_balanced(run);
  }

  [[nodiscard]] bool can_keep_processes() const override { return true; }
  [[nodiscard]] bool consumer_reconnects() const override { return false; }
  Task<bool> is_clean_after(const Run& run) override {
    co_return proxy_.log_of(run).uncommitted().empty() && !proxy_.transactions.is_any_open() &&
        !rebalance_.is_running() && run.target_role != JobRole::declined;
  }

  Task<> rebalance(ConsumerPointer paused, Ownership ownership) override {
    return rebalance_.begin(paused, ownership);
  }

  Task<> send(Run& run, const Wave& wave) override {
    const std::vector<std::vector<Message>> groups =
        run.makes(Move::rebalance) ? kafka::Rebalance::batches_of(wave) : groups_of(wave);
    for (const std::vector<Message>& group : groups) co_await produce(run, group);
    co_await until_consumed(run);
    if (run.is_baseline() && !run.is_stuck) co_await loop.sleep(kFirstProduce);
    if (run.is_baseline()) is_balanced(run);  // counts a group that came late
  }

  // The first process loses its membership and keeps working, as when it exceeds max.poll.interval.ms.
  Task<> redeliver(Job& job, ConsumerPointer paused) override {
    const Condition is_rejected = [&job, before = job.attempts] { return job.attempts > before + 1; };
    co_await waiter.hand_over(job, paused, is_rejected);
  }

  Task<ConsumerPointer> overtake(Job& job, ConsumerPointer paused) override {
    for (LogEntry* const entry : proxy_.log_of(recorder.run_of(job)).uncommitted())
      entry->released_to = owner_of(*entry, paused);
    loop.notify();
    const Condition has_job = [&] { return job.attempts > 0; };
    const ConsumerPointer receiver = second_ ? second_ : paused;
    const Millis allowed = second_ ? Timeouts::kIdleLimit : Timeouts::kSlowPoll;
    co_await waiter.until_started(receiver, allowed, has_job);
    co_return recorder.run_of(job).has_two_processes ? second_ : paused;
  }

  Task<> until_commit_timer(Job& job) override {
    const Skipper::Hold release = waiter.skipper.release_paused_request();
    const Condition is_committed = [&job] { return job.is_settled; };
    co_await waiter.idle_for(recorder.run_of(job), commit_patience(), is_committed);
  }

  Task<> stop_deliveries() override {
    for (const ConsumerPointer& consumer : supervisor.all()) consumer->is_retired = true;
    co_return;
  }

  [[nodiscard]] std::string hint() const override {
    const Run& run = history.fault_free();
    if (proxy_.has_listed_topics && run.jobs.front().attempts > 0 && run.jobs.front().messages.empty())
      return "If it produces to another topic, create that topic with --topics NAME." +
             (run.exits > 0 ? "" : " " + std::string(kCommitHint));
    if (run.exits > 0 || !proxy_.other_topic.empty()) return "";
    if (run.jobs.front().attempts == 0) return "Ackboard needs a client without TLS or SASL.";
    return kCommitHint;
  }

 private:
  [[nodiscard]] std::string batch_of(Run& run, const std::vector<Message>& messages) const {
    std::vector<kafka::Record> records;
    for (const Message& message : messages) {
      const Job* const job = &run.job_of(message);
      records.push_back({fill_template(key_, job->id), payload_of(options, *job, message.form)});
      const Fields headers = headers_for(options_for(options, message.form), job->id);
      for (const auto& header : headers.items())
        records.back().headers[header.key()] = plain_text(header.value());
    }
    return kafka::encode_batch(records, trial_unix_millis());
  }

  Task<> produce(Run& run, std::vector<Message> messages) {
    const std::vector<Job*> jobs = jobs_of(run, messages);
    const std::string batch = batch_of(run, messages);
    const kafka::PartitionName target =
        second_ && jobs.front()->number == 2 ? second_partition_ : proxy_.input;
    const std::shared_ptr<kafka::Transaction> no_transaction;
    const Fields result = co_await proxy_.log_of(run).append(target, batch, jobs, false, no_transaction);
    if (kafka::number_at(result, "error") != 0)
      loop.refuse("the broker rejects a record for " + proxy_.input.first + " (Kafka error " +
                  text_at(result, "error") + ")");
  }

  // The process that fetches the partition for its first group, or null.
  static ConsumerPointer fetcher_of(const kafka::Partition& partition) {
    const auto found = std::ranges::find(partition.cursors, true, &kafka::Cursor::is_awaited);
    return found == partition.cursors.end() || !found->fetcher || found->fetcher->is_dead ? nullptr
                                                                                          : found->fetcher;
  }

  // Whether no group rebalances, and each fetches the payments. A fetch from before a rebalance says nothing
  // about who has the partition now, so it is forgotten.
  bool is_balanced(const Run& run) {
    const bool is_assigned = !traits.further.rebalances ||
                             proxy_.coordinator.have_all_reached(kafka::Coordinator::Phase::assigned);
    std::size_t fetching = 0;
    for (auto& [name, partition] : proxy_.log_of(run).partitions) {
      for (kafka::Cursor& cursor : partition.cursors) {
        if (!is_assigned) cursor.fetcher = nullptr;
        if (name == proxy_.input && cursor.is_awaited && cursor.fetcher && !cursor.fetcher->is_dead)
          ++fetching;
      }
    }
    if (run.is_baseline()) group_count_ = std::max(group_count_, fetching);
    return fetching >= group_count_;
  }

  // A rebalance or a late group during a run would be a fault that nobody has planned.
  Task<> until_balanced(const Run& run) {
    const ConsumerPointer consumer = supervisor.current();
    const Condition is_over = [&] { return is_balanced(run); };
    if (run.is_baseline()) co_await loop.sleep(Timeouts::kRetryTimer);  // the number of groups is unknown
    co_await waiter.until_started(consumer, Timeouts::kResponse, is_over);
    if (!is_balanced(run)) co_return;
    // A group ID that only an ended process had does not return.
    for (kafka::Cursor& each : proxy_.log_of(run).partitions.at(proxy_.input).cursors)
      each.is_awaited = each.is_awaited && each.fetcher && !each.fetcher->is_dead;
  }

  // Runs two members of the group, and waits until each fetches a partition of its own.
  Task<> share_partitions(Run& run) {
    const auto& partitions = proxy_.log_of(run).partitions;
    const ConsumerPointer current = co_await supervisor.running(run);
    ConsumerPointer started;
    for (const ConsumerPointer& each : supervisor.all()) {
      if (each != current && !each->is_dead && !each->is_retired) started = each;
    }
    if (!started) started = supervisor.start(run);
    StartDeadline deadline(loop.now(), Timeouts::kSubscribe + 2 * traits.longest_start);
    const Condition is_busy = [&] { return activity_of(started->group).is_running; };
    while (started && !started->is_dead && !deadline.has_passed(loop.now(), is_busy)) {
      const ConsumerPointer first = is_balanced(run) ? fetcher_of(partitions.at(proxy_.input)) : nullptr;
      for (const auto& [name, partition] : partitions) {
        const ConsumerPointer other = fetcher_of(partition);
        if (!first || !other || other == first || name.first != proxy_.input.first) continue;
        supervisor.set_current(first);
        second_ = other;
        second_partition_ = name;
        co_return;
      }
      co_await loop.changed();
    }
    can_share_ = false;
    if (started && !started->is_dead)
      traits.notes.insert(
          "The second process got no partition of its own. To test races between two processes, add "
          "partitions, as in --topics " +
          proxy_.input.first + ":8.");
    if (started) supervisor.kill(*started);
  }

  [[nodiscard]] ConsumerPointer owner_of(const LogEntry& entry, const ConsumerPointer& current) const {
    return second_ && !second_->is_dead && entry.cursor->fetcher == second_ ? second_ : current;
  }

  Task<> until_fetching(Run& run) {
    Referee referee(*this, run);
    const ConsumerPointer consumer = co_await referee.until_subscribed(&proxy_.other_topic);
    if (consumer) co_return;
    const std::string& other = proxy_.other_topic;
    if (run.trouble.empty())
      run.trouble = other.empty() ? "it never fetched from the broker at KAFKA_BOOTSTRAP_SERVERS"
                                  : "it reads the topic " + other + ", not " + proxy_.input.first +
                                        " (try --kafka " + other + ")";
  }

  [[nodiscard]] bool commits_late() const { return traits.commit_delay > Timeouts::kSlowPoll; }
  [[nodiscard]] Millis commit_patience() const {
    return std::max({kCommitTimer, traits.commit_delay + Timeouts::kSlowPoll, options.wait});
  }

  // How long the consumer may be silent about its uncommitted records before it gets the next one.
  [[nodiscard]] Millis patience_before_next(const Run& run) const {
    if (run.is_baseline() || !traits.charges_name_jobs) return commit_patience();
    return commits_late() ? Millis(0) : Timeouts::kRetryTimer;
  }

  // How long the consumer may be silent once it has fetched all records.
  [[nodiscard]] Millis patience_at_end(Run& run, const std::vector<LogEntry*>& open) const {
    if (std::ranges::any_of(open, &LogEntry::is_from_consumer))
      return waiter.patience(run).limit(std::max(Timeouts::kLease, options.wait));
    const bool lacks_work = std::ranges::any_of(
        open, [this](const LogEntry* each) { return !missing_effects(history, *each->job).empty(); });
    const bool may_be_retrying = has_several_records(open) ||
                                 (lacks_work && open.front()->job->attempts > 1) ||
                                 is_stalled_fresh_payment(history, *open.front()->job);
    return commit_patience() + (run.is_baseline() || may_be_retrying ? Timeouts::kLateEffect : Millis(0));
  }

  // Decides what becomes of records that an idle consumer does not commit. Returns true if the run goes on.
  bool resolve_uncommitted(Run& run, const std::vector<LogEntry*>& open, Consumer& consumer) {
    const auto is_first_delivery = [](const LogEntry* each) { return each->job->attempts == 1; };
    if (!run.is_baseline() && std::ranges::any_of(open, &LogEntry::is_from_consumer)) {
      Referee(*this, run).leave_retry();
    } else if (run.is_baseline() || is_stalled_fresh_payment(history, *open.back()->job) ||
               (has_several_records(open) && is_first_delivery(open.back()) && !is_commit_cut(run))) {
      Referee(*this, run)
          .stop(RunEnd::message_unsettled,
                "it did not commit the offset of " + open.front()->job->name() +
                    (group_count_ > 1 ? " in the group " + open.front()->cursor->group : ""));
    } else if (is_first_delivery(open.back()) && run.exits++ == 0) {
      recorder.trace(run, "The last record stays uncommitted, so Ackboard restarts your consumer.");
      supervisor.kill(consumer);
      return true;
    }
    return false;  // a duplicate may stay uncommitted, because the next commit covers it
  }

  static bool is_commit_cut(const Run& run) {
    return !run.faults.empty() && run.faults.back().moment.kind == MomentKind::acknowledged;
  }

  Task<bool> is_idle(const Run& run, ConsumerPointer consumer) {
    const std::size_t before = run.progress();
    const Condition goes_on = [&] { return run.progress() != before || consumer->is_retired; };
    co_await waiter.until_idle(consumer, waiter.blocked_window(), Timeouts::kIdleLimit, goes_on);
    co_return !goes_on() && !consumer->is_dead && !run.is_stalled;
  }

  Task<> release(Run& run, LogEntry& entry, ConsumerPointer consumer) {
    Job* const last = run.current();
    if (run.is_serial() && last != nullptr && last != entry.job && entry.job->attempts == 0)
      co_await waiter.between_jobs(*last, *entry.job);
    entry.released_to = owner_of(entry, consumer);
    loop.notify();
  }

  // Releases the next record or waits a little. Returns false when the consumer will commit nothing more.
  Task<bool> advance(Run& run, ConsumerPointer consumer, Referee& events) {
    const Millis silence = events.silence(run.progress(), consumer);
    const std::vector<LogEntry*> open = proxy_.log_of(run).uncommitted();
    if (open.empty()) co_return false;
    const auto next = std::ranges::find_if(
        open, [&](const LogEntry* each) { return each->holder != owner_of(*each, consumer); });
    if (next == open.end()) {
      bool has_stopped = !run.is_duplicating && silence >= patience_at_end(run, open);
      if (has_stopped) has_stopped = co_await is_idle(run, consumer);
      if (has_stopped) co_return resolve_uncommitted(run, open, *consumer);
      if (waiter.patience(run).skips()) {
        const Millis left = std::max(patience_at_end(run, open) - silence, Timeouts::kFastPoll);
        co_await waiter.skipper.pass(run, Timeouts::kFastPoll, left);
        co_return !run.is_stuck;
      }
    } else if ((*next)->released_to == owner_of(**next, consumer)) {
      events.gives_up(consumer, {"it stopped fetching before " + (*next)->job->name(), Timeouts::kLease});
    } else if (!run.is_stalled && !rebalance_.withholds(run, **next, next == open.begin()) &&
               (!run.is_duplicating || (*next)->holder)) {
      // A retry that the consumer has produced must not wait for the commit of the record that failed.
      const bool may_hold_retry = run.outage.awaits_retry && run.outage.has_published;
      bool is_due = next == open.begin() || !run.is_serial() || run.is_ungated || may_hold_retry;
      const bool awaits_race = run.has_race() && !run.has_hit() && silence < Timeouts::kRetryTimer;
      if (!is_due && !awaits_race && silence >= patience_before_next(run))
        is_due = co_await is_idle(run, consumer);
      if (is_due) co_await release(run, **next, consumer);
    }
    co_await loop.changed(Timeouts::kFastPoll);
    co_return !run.is_stuck;
  }

  Task<> until_committed(Run& run) {
    Referee events(*this, run), commits(*this, run);
    std::size_t reductions = 0, left = 0;
    for (bool goes_on = true; goes_on && loop.is_ok();) {
      const std::vector<LogEntry*> open = proxy_.log_of(run).uncommitted();
      if (open.empty()) break;
      const ConsumerPointer consumer = co_await supervisor.running(run);
      if (std::exchange(left, open.size()) > open.size()) ++reductions;
      commits.silence(reductions, consumer);
      const Backlog backlog{
          .trouble = "it keeps retrying " + open.front()->job->name(),
          .patience = 2 * Timeouts::kLease + options.wait,
          .is_retry = waiter.patience(run).skips() && std::ranges::any_of(open, &LogEntry::is_from_consumer)};
      if (commits.gives_up(consumer, backlog)) break;
      goes_on = co_await advance(run, consumer, events);
    }
    while (run.is_duplicating || run.is_stalled || rebalance_.is_running())
      co_await loop.changed(Timeouts::kFastPoll);
  }

  // Work that follows the last commit may produce a retry.
  Task<> until_consumed(Run& run) {
    const kafka::RunLog& log = proxy_.log_of(run);
    for (std::size_t records = 0; records != log.entries.size() && loop.is_ok() && !run.is_stuck;) {
      co_await until_committed(run);
      records = log.entries.size();
      if (run.is_serial() && loop.is_ok() && !run.is_stuck && run.current() != nullptr)
        co_await waiter.until_processed(*run.current());
    }
  }

  kafka::Broker broker_;
  kafka::Proxy proxy_;
  kafka::Rebalance rebalance_{*this, proxy_.coordinator};
  std::size_t group_count_ = 1;  // that read the payments
  ConsumerPointer second_;       // in a race between two processes
  kafka::PartitionName second_partition_;
  bool can_share_ = true;
  const std::string key_ = message_property(options, "key").value_or("{id}");
};

void check_kafka_broker(const TrialOptions& options, OptionErrors& errors) {
  if (!options.setting("broker").empty() && !options.setting("kafka").empty())
    errors.check("broker", check_kafka_url(Url(options.setting("broker"))));
}

void check_kafka_record(const TrialOptions& options, OptionErrors& errors) {
  errors.check("topics", kafka::Topics(options).error);
  errors.check("message", check_message_option(options, {"key"}));
  errors.check("headers", check_headers_option(options));
}

Task<> check_kafka_topic(const TrialContext* context, std::expected<void, std::string>* result) {
  if (context->options.setting("broker").empty()) co_return;
  const std::string topic = context->options.setting("kafka");
  kafka::Broker broker(*context);
  if (!context->loop.is_ok()) co_return;
  const std::uint64_t records = co_await broker.count_records(topic);
  if (records > 0)
    *result =
        std::unexpected(std::format("the topic {} is not empty: it has {}. Remove --broker to use a "
                                    "temporary broker, or add --disposable if the trial may add its payments",
                                    topic, counted(records, "record")));
}

}  // namespace

const SourceKind Kafka::kKind{
    .sender = {"Kafka", "Kafka", kKafkaPoints},
    .selector = kOptions.front(),
    .support = &kSupport.front(),
    .options = kOptions,
    .board_part = "topic",
    .board_protocol = "amqp",
    .accepted = "committed",
    .not_tested =
        "crashes with payments on several partitions, a group without committed offsets, input records from "
        "aborted transactions, "
        "transaction timeouts and broker failures",
    .advice_on_loss =
        "Commit an offset only after the record's work has succeeded. If your client commits on a timer, "
        "turn off enable.auto.commit, or in librdkafka enable.auto.offset.store.",
    .advice_on_error =
        "After an error, rethrow it, retry, seek back or exit, because the next commit also covers the "
        "failed record.",
    .payload =
        R"({"id": "{id}", "payment_id": "{id}", "order_id": "{id}", "amount": 999, "currency": "usd"})",
    .make = make_source<KafkaSource>,
    .before_duplicate = ", revokes its partitions in a rebalance",
    .retry_window = "Kafka keeps a record for 7 days by default.",
    .retry_hours = 7 * 24,
    .server_option = "broker",
    .server_scheme = "kafka",
    .check_options = check_kafka_broker,
    .check_message = check_kafka_record,
    .check_unoccupied = run_store_check<check_kafka_topic>};

}  // namespace ackboard::trial
