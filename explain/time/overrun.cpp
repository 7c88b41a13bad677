#include "explain/time/overrun.hpp"

#include <algorithm>
#include <array>
#include <string>
#include <utility>
#include <vector>

#include "explain/story/draft.hpp"
#include "explain/time/time_account.hpp"
#include "io/text/layout.hpp"
#include "io/text/usual_terms.hpp"
#include "io/values/goal_text.hpp"
#include "io/values/value_text.hpp"

namespace ackboard {
namespace {

// In both texts, {1} is a time and {2} the part. In the cause, {3} is the value of the part's `setting`.
struct UseWords {
  Spent on{};
  const char *label = nullptr, *cause = nullptr;
  std::string_view setting{};
};

constexpr std::array kUseWords{
    UseWords{Spent::arrival, later("{1} until it arrived"),
             later("arrived only after {1}: the traffic itself is too slow for this goal")},
    UseWords{Spent::network, later("{1} on the network"), later("spent {1} on the network")},
    UseWords{Spent::handler, later("{1} in the handler"), later("spent {1} in the handler of {2}")},
    UseWords{Spent::dependency, later("{1} in requests to {2}"), later("waited {1} for {2} to respond")},
    UseWords{Spent::worker, later("{1} for a worker"), later("waited {1} for a worker")},
    UseWords{Spent::redeliveries, later("{1} behind redeliveries"),
             later("waited {1} for workers that were handling redelivered messages")},
    UseWords{Spent::prefetch, later("{1} at the prefetch limit"),
             later("waited {1} at the prefetch limit: {2} has idle threads, but a prefetch of {3}"),
             "prefetch"},
    UseWords{Spent::buffer, later("{1} in a prefetch buffer"),
             later("waited {1} in the prefetch buffer of a busy consumer while another was idle")},
    UseWords{Spent::batch, later("{1} for its turn in a batch"),
             later("waited {1} for its turn in a batch of up to {3} while a worker was idle"), "batch"},
    UseWords{Spent::partition, later("{1} in its partition"),
             later("waited {1} in its partition while another consumer was idle")},
    UseWords{Spent::message_group, later("{1} in its message group"),
             later("waited {1} for earlier messages of its message group while a worker was idle")},
    UseWords{Spent::unsettled_limit, later("{1} at the in-flight limit"),
             later("waited {1} because {2} limits unacknowledged messages to {3}"), "unsettled_limit"},
    UseWords{Spent::earlier_lease, later("{1} for the <lease>"),
             later("waited {1} for the <lease> of an earlier message to expire")},
    UseWords{Spent::key_lock, later("{1} behind locked keys"),
             later("waited {1} behind locks: one thread does nothing while another holds the same key")},
    UseWords{Spent::row_lock, later("{1} behind row locks"),
             later("waited {1} behind row locks: only one transaction at a time can change a row")},
    UseWords{Spent::concurrency, later("{1} at the concurrency limit of {2}"),
             later("waited {1} for {2}, which limits concurrent requests to {3}"), "concurrency"},
    UseWords{Spent::rate_limit, later("{1} at the rate limit of {2}"),
             later("waited {1} for {2}, which has a rate limit of {3}"), "rate_limit"},
    UseWords{Spent::response_timeout, later("{1} for request timeouts"),
             later("waited {1} for unanswered requests of {2} to time out")},
    UseWords{Spent::retry_pause, later("{1} between retries of requests"),
             later("waited {1} for retries: {2} pauses at least {3} before it repeats a request"),
             "retry_pause"},
    UseWords{Spent::requeue_delay, later("{1} for requeue delays"),
             later("waited {1} for retries: {2} pauses {3} before it requeues a failed message"),
             "requeue_after"},
    UseWords{Spent::lease, later("{1} for the <lease>"), later("waited {1} for its <lease> to expire")},
    UseWords{Spent::claim, later("{1} for a claim"),
             later("waited {1} for an earlier claim on its key to end")},
    UseWords{Spent::redelivery_delay, later("{1} for retry delays"),
             later("waited {1} for the retry delay of {2}")},
    UseWords{Spent::acknowledgment, later("{1} for <an ack>"), later("waited {1} for <an ack> from {2}")},
    UseWords{Spent::redrive, later("{1} as a dead letter"),
             later("waited {1} as a dead letter for a redrive")},
    UseWords{Spent::republish, later("{1} until it was published again"),
             later("waited {1} for {2} to publish it again")},
    UseWords{Spent::relay, later("{1} in the outbox"), later("waited {1} in the outbox for {2}")},
    UseWords{Spent::scan, later("{1} for a scan"), later("waited {1} for a scan of {2}")},
    UseWords{Spent::restart, later("{1} while {2} was down"), later("waited {1} for {2} to restart")},
    UseWords{Spent::connection, later("{1} for a connection"), later("waited {1} for a connection to {2}")},
    UseWords{Spent::rebalance, later("{1} for a rebalance"),
             later("waited {1} for its consumer group to rebalance")},
    UseWords{Spent::pause, later("{1} while {2} was paused"), later("waited {1} while {2} was paused")},
};

constexpr bool has_words_for_each_use() {
  for (std::size_t at = 0; at < kUseWords.size(); ++at) {
    if (index(kUseWords[at].on) != at) return false;
  }
  return kUseWords.back().on == Spent::pause;
}
static_assert(has_words_for_each_use(), "Each Spent needs one row, in the order of the enumerators.");

// How many events a second this many in that time are: "33", "2.5".
std::string per_second(std::int64_t count, Duration time) {
  const std::int64_t tenths = (count * 10'000'000'000 + time.count() / 2) / time.count();
  if (tenths >= 100 || tenths % 10 == 0) return rounded_text(Quantity::count, (tenths + 5) / 10);
  return std::to_string(tenths / 10) + "." + std::to_string(tenths % 10);
}

class OverrunWriter {
 public:
  OverrunWriter(const RunRecipe& recipe, const Goal& goal, const TimeAccount& account)
      : recipe_(recipe),
        board_(*recipe.board),
        goal_(goal),
        account_(account),
        main_(account.shares[account.main]) {}

  [[nodiscard]] Cause write() const {
    Cause cause;
    if (!account_.ignores_until) cause = {{}, account_.path.events, account_.path.end};
    cause.harm.job = account_.late.job;
    cause.sentence = cause.headline = headline();
    cause.chart = chart();
    for (const std::string& note : cause.chart.notes) cause.sentence += " " + note;
    return cause;
  }

 private:
  [[nodiscard]] std::string setting_of(TimeUse use) const {
    const Part& part = board_.parts[index(use.part)];
    if (use.on == Spent::prefetch)  // the default depends on the broker
      return rounded_text(Quantity::count, board_.links[index(part.links.front())].prefetch);
    for (const ParamSpec& spec : part.kind->params()) {
      if (spec.name == kUseWords[index(use.on)].setting) return value_text(spec, spec.get(part.params));
    }
    return {};
  }

  [[nodiscard]] std::string filled(const char* words, const TimeShare& share) const {
    if (share.use.part == kNoPart) return say(words, {short_time(share.time)});
    const Part& part = board_.parts[index(share.use.part)];
    return say_in(terms_of(board_), words,
                  {short_time(share.time),
                   part.role == Role::broker ? broker_words(board_, share.use.part) : part.drafted,
                   setting_of(share.use)});
  }

  // The share of a topic that went to the late job's consumer.
  [[nodiscard]] std::string owner_words() const {
    const QueueLoad& load = account_.loads[index(main_.queue)];
    std::int64_t own = 0;
    for (const PathLeg& leg : account_.path.legs) {
      if (const auto found = load.first_deliveries.find(leg.use.part); found != load.first_deliveries.end())
        own = found->second;
    }
    return say("its consumer got {1} of {2} jobs",
               {rounded_text(Quantity::count, std::min(own, load.arrivals)),
                rounded_text(Quantity::count, load.arrivals)});
  }

  // Empty unless expired leases caused most redeliveries.
  [[nodiscard]] std::string expiry_words() const {
    const QueueLoad& load = account_.loads[index(main_.queue)];
    if (load.expired_leases * 2 <= load.redeliveries) return {};
    return say_in(terms_of(board_), "the <lease> expired {1}",
                  {times_text(static_cast<std::size_t>(load.expired_leases))});
  }

  // Empty unless one dependency took most of the late job's time in its handler.
  [[nodiscard]] std::string dependency_words() const {
    Duration work{};
    const TimeShare* longest = nullptr;
    for (const TimeShare& share : account_.shares) {
      if (share.queue != main_.queue || (share.use.on != Spent::handler && share.use.on != Spent::dependency))
        continue;
      work += share.time;
      if (longest == nullptr || share.time > longest->time) longest = &share;
    }
    if (longest == nullptr || longest->use.on != Spent::dependency || longest->time <= work / 2) return {};
    return say("Its handler spent most of its time in requests to {1}.",
               {board_.parts[index(longest->use.part)].drafted});
  }

  [[nodiscard]] std::string label_of(const TimeShare& share) const {
    const Spent on = share.use.on;
    std::string label = filled(kUseWords[index(on)].label, share);
    if (board_.queues.size() == 1 || (on != Spent::worker && on != Spent::handler && on != Spent::prefetch))
      return label;
    return label + " (" + board_.parts[index(share.use.part)].drafted + ")";
  }

  // Empty if no handler has finished a job.
  [[nodiscard]] std::string capacity_words() const {
    const Link& link = board_.links[index(board_.parts[index(main_.use.part)].links.front())];
    const QueueLoad& load = account_.loads[index(link.queue)];
    if (load.handled == 0 || load.work == kEndless || load.work.count() < load.handled) return {};
    Duration each = load.work / load.handled;
    // Without a prefetched message, a worker also waits for the broker after each job.
    if (link.prefetch == board_.parts[index(link.client)].workers &&
        account_.time_of({Spent::prefetch, main_.use.part}) > 0ns)
      each += link.round_trip;
    if (link.has_positions && load.workers > board_.parts[index(link.client)].workers)
      return say("{1}, and each takes {2}", {owner_words(), short_time(each)});
    const Duration arriving = load.last_arrival - load.first_arrival;
    const auto workers = static_cast<std::uint64_t>(load.workers);
    if (arriving > 0ns && each / load.workers < 900ms &&
        arriving / (load.arrivals - 1) < each / load.workers) {
      return say_count(workers, "{1} worker finishes {2} jobs a second, and {3} arrive",
                       "{1} workers finish {2} jobs a second, and {3} arrive",
                       {per_second(load.workers, each), per_second(load.arrivals - 1, arriving)});
    }
    if (account_.blame && arriving > 0ns && arriving / (load.arrivals - 1) >= each / load.workers)
      return say("the workers keep up with the traffic, but a fault left a backlog");
    return say_count(workers, "{1} worker needs {2} for each of {3} jobs",
                     "{1} workers share {3} jobs, and each job takes {2}",
                     {short_time(each), rounded_text(Quantity::count, load.arrivals)});
  }

  [[nodiscard]] std::string main_words() const {
    const Spent on = main_.use.on;
    if (on == Spent::lease && main_.legs > 1) {
      const Duration lease = find_duration(board_.parts[index(main_.use.part)], "lease");
      if (main_.time / static_cast<std::int64_t>(main_.legs) == lease)
        return say_in(terms_of(board_), "waited {1} for the <lease> of {2}",
                      {times_text(main_.legs), exact_text(lease)});
    }
    std::string words = filled(kUseWords[index(on)].cause, main_);
    std::string figures = on == Spent::worker         ? capacity_words()
                          : on == Spent::partition    ? owner_words()
                          : on == Spent::redeliveries ? expiry_words()
                                                      : "";
    if ((on == Spent::lease || on == Spent::redelivery_delay) && main_.legs > 1)
      figures = say("that happened {1}", {times_text(main_.legs)});
    if (on == Spent::worker && board_.queues.size() > 1)
      words = filled(later("waited {1} for a worker of {2}"), main_);
    return figures.empty() ? words : say("{1}: {2}", {words, figures});
  }

  [[nodiscard]] std::string headline() const {
    const TimeShare& first = account_.shares.front();
    std::string words = main_words();
    if (first.use.on == Spent::arrival && first.time > main_.time)
      words = say("arrived after {1} and {2}", {short_time(first.time), words});
    words = job_text(account_.late.job) + " " + words;
    return capitalized(account_.ignores_until ? say("in a longer run, {1}", {words}) : words) + ".";
  }

  // Small shares become one bar.
  [[nodiscard]] std::vector<TimeChart::Bar> bars() const {
    const Duration least = (account_.late.to - account_.late.from) / 1000;
    std::vector<const TimeShare*> named;
    for (const TimeShare& share : account_.shares) {
      if (share.time > least || &share == &main_) named.push_back(&share);
    }
    std::stable_sort(named.begin(), named.end(), [this](auto* one, auto* other) {
      return std::pair(one == &main_, one->time) > std::pair(other == &main_, other->time);
    });
    named.resize(std::min(named.size(), TimeChart::kMostBars - 1));
    std::vector<TimeChart::Bar> all;
    Duration rest{};
    for (const TimeShare& share : account_.shares) {
      if (std::find(named.begin(), named.end(), &share) == named.end()) {
        rest += share.time;
      } else {
        all.push_back({label_of(share), share.time, &share == &main_});
      }
    }
    if (rest > least) all.push_back({say("{1} on other things", {short_time(rest)}), rest});
    return all;
  }

  [[nodiscard]] std::string blame_words(const FaultBlame& blame) const {
    std::string faults = say("the faults");
    if (blame.faults.size() == 1)
      faults = say("the fault `{1}`", {fault_text(board_.faults[blame.faults.front()])});
    if (blame.faults.empty())
      faults = recipe_.injected.size() == 1 ? say("the injected fault") : say("the injected faults");
    const std::string words =
        say("{1} is {2} without {3}.",
            {label_text(*goal_.measure), measure_text(goal_, blame.value_without), faults});
    return blame.faults.size() > 1 ? words + " " + say("Removing only one of them may not help.") : words;
  }

  [[nodiscard]] std::string tied_words() const {
    std::vector<std::string> settings;
    settings.reserve(account_.tied.size());
    for (const TiedLimit& limit : account_.tied)
      settings.push_back(
          say("`{1}` of {2}", {usual_name(limit.setting), board_.parts[index(limit.part)].drafted}));
    return say("A faster run may also need a change to {1}.", {in_series(settings)});
  }

  [[nodiscard]] TimeChart chart() const {
    const LateJob& late = account_.late;
    TimeChart chart{
        capitalized(say("{1} ended after {2}", {job_text(late.job), short_time(late.to - late.from)})),
        bars(),
        {},
        account_.queue_peaks,
        late.last_activity - kStart};
    std::vector<std::string> labels;
    labels.reserve(chart.bars.size());
    for (const TimeChart::Bar& bar : chart.bars) labels.push_back(bar.label);
    if (labels.size() > 1) chart.notes.push_back(say("{1}: {2}", {chart.title, in_series(labels)}) + ".");
    if (main_.use.on == Spent::worker) add_once(chart.notes, dependency_words());
    if (account_.arrives_too_late && account_.main > 0)
      chart.notes.push_back(say("The arrivals alone take too long for this goal."));
    if (account_.refused > 0)
      chart.notes.push_back(say("Publishes that a full queue refused: {1}.",
                                {rounded_text(Quantity::count, account_.refused)}));
    if (!account_.tied.empty()) chart.notes.push_back(tied_words());
    if (late.unfinished > 0)
      chart.notes.push_back(say("Jobs that were never completed: {1}.",
                                {rounded_text(Quantity::count, static_cast<std::int64_t>(late.unfinished))}));
    if (account_.blame) chart.notes.push_back(blame_words(*account_.blame));
    return chart;
  }

  const RunRecipe& recipe_;
  const Board& board_;
  const Goal& goal_;
  const TimeAccount& account_;
  const TimeShare& main_;
};

// The most expensive part comes first.
std::optional<Cause> tell_prices(const Board& board) {
  const auto money = [](std::int64_t amount) { return rounded_text(Quantity::money, amount); };
  std::vector<std::pair<std::int64_t, std::string>> prices;
  for (std::size_t at = 0; at < board.parts.size(); ++at) {
    const Part& part = board.parts[at];
    const std::int64_t each = part.kind->price_micro_usd(part.params);
    if (each == 0 || part.first_replica != at) continue;
    const std::int64_t replicas =
        std::count_if(board.parts.begin(), board.parts.end(),
                      [at](const Part& other) { return other.first_replica == at; });
    std::string words = say("{1} for {2}", {money(each * replicas), part.drafted});
    if (replicas > 1) words = say("{1} ({2} replicas at {3})", {words, replicas, money(each)});
    prices.emplace_back(each * replicas, std::move(words));
  }
  if (prices.empty()) return std::nullopt;
  std::stable_sort(prices.begin(), prices.end(),
                   [](const auto& one, const auto& other) { return one.first > other.first; });
  std::vector<std::string> items;
  items.reserve(prices.size());
  for (const auto& price : prices) items.push_back(price.second);
  Cause cause;
  cause.sentence = cause.headline = say("A month costs {1}.", {in_series(items)});
  return cause;
}

// With a trace, the story of a job that never completed explains more than the time of another job.
std::optional<Cause> overrun_cause(const RunRecipe& recipe, const Goal& goal, bool has_trace) {
  if (goal.measure->unit == Unit::money) return tell_prices(*recipe.board);
  const std::optional<TimeAccount> account = account_for_time(recipe, goal);
  if (!account || (has_trace && account->late.unfinished > 0)) return std::nullopt;
  return OverrunWriter(recipe, goal, *account).write();
}

}  // namespace

std::optional<Cause> tell_overrun(const RunRecipe& recipe, const Goal& goal) {
  return overrun_cause(recipe, goal, false);
}

Cause tell_violation(const RunRecipe& recipe, std::span<const Entry> trace, const Goal& goal, bool goes_on) {
  std::optional<Cause> cause = overrun_cause(recipe, goal, true);
  if (!cause) return tell_cause(*recipe.board, trace, goal.measure->told_by, goes_on);
  if (index(cause->decided) > trace.size()) {  // the trace was cut short
    cause->entries.clear();
    cause->decided = kNoEntry;
  }
  return std::move(*cause);
}

}  // namespace ackboard
