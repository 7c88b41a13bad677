// What the scenario of an imported queue leaves out, and which of its goals may depend on that.
#include <algorithm>
#include <utility>

#include "io/import/imported_queue.hpp"

namespace ackboard::infra {
namespace {

class OmissionList {
 public:
  OmissionList(const std::string& file, const ImportedQueue& queue) : file_(file), queue_(queue) {}

  std::vector<Omission> take() && {
    add_queue();
    for (const ImportedConsumer& consumer : queue_.consumers) add_consumer(consumer);
    return std::move(all_);
  }

 private:
  using Affects = Omission::Affects;

  void leave_out(const Property& property, bool matters, Affects affects, const std::string& consequence) {
    if (!property.is_unresolved() && !(property.is_stated() && matters)) return;
    const std::string doubt =
        property.is_unresolved() ? " It is also unresolved: " + property.remark + "." : "";
    all_.push_back(
        {affects, property.path + " (" + location_text(file_, property.place) + "): " + consequence + doubt});
  }

  // A wait that takes over half of a message's lifetime or visibility timeout can also lose or repeat it.
  static Affects affected_by_wait(std::optional<std::int64_t> wait, std::optional<std::int64_t> limit) {
    return wait && limit && *wait <= *limit / 2 ? Affects::time : Affects::all;
  }

  void add_queue() {
    const QueueNumbers& numbers = queue_.numbers;
    leave_out(queue_.queue.delay, numbers.delay != 0, affected_by_wait(numbers.delay, numbers.retention),
              "the scenario delivers without a delay.");
    if (numbers.is_fifo != true) return;
    const Property& scope = queue_.queue.deduplication_scope;
    leave_out(scope, scope.text != "queue", Affects::all,
              "the scenario deduplicates across all message groups.");
    all_.push_back(
        {Affects::nothing,
         "The producer chooses message groups and deduplication IDs. The scenario gives each job its "
         "own; set \"message_groups\" on the queue if jobs share groups."});
  }

  void add_consumer(const ImportedConsumer& consumer) {
    const Mapping& mapping = consumer.mapping;
    const ConsumerNumbers& numbers = consumer.numbers;
    leave_out(mapping.enabled, false, Affects::all, "the scenario assumes that the mapping is enabled.");
    std::optional<std::int64_t> slack;
    if (queue_.numbers.visibility && numbers.timeout) slack = *queue_.numbers.visibility - *numbers.timeout;
    leave_out(mapping.window, numbers.window != 0, affected_by_wait(numbers.window, slack),
              "the scenario does not wait to fill a batch. On AWS, that wait uses up visibility time.");
    leave_out(mapping.filter, true, Affects::all,
              "the scenario handles every message. Lambda deletes those that do not match.");
    leave_out(mapping.pollers, true, Affects::time, "the scenario's concurrency does not depend on pollers.");
    leave_out(mapping.function.capacity_provider, true, Affects::all,
              "the scenario kills a function at its timeout. On Managed Instances, its code can keep running "
              "beside the retry.");
    leave_out(mapping.function.durable, true, Affects::all, "the scenario has no checkpoints or replays.");
    if (numbers.can_be_throttled())
      leave_out(mapping.function.reserved_concurrency, true, Affects::all,
                "the scenario limits concurrency, but never throttles.");
    for (const std::string& caveat : mapping.caveats) {
      const auto is_same = [&caveat](const Omission& each) { return each.sentence == caveat; };
      if (std::none_of(all_.begin(), all_.end(), is_same)) all_.push_back({Affects::all, caveat});
    }
  }

  const std::string& file_;
  const ImportedQueue& queue_;
  std::vector<Omission> all_;
};

}  // namespace

std::vector<Omission> omitted_settings(const std::string& file, const ImportedQueue& queue) {
  return OmissionList(file, queue).take();
}

std::vector<std::string> omissions_of(const std::string& file, const ImportedQueue& queue) {
  std::vector<std::string> sentences;
  for (Omission& each : omitted_settings(file, queue)) sentences.push_back(std::move(each.sentence));
  return sentences;
}

}  // namespace ackboard::infra
