#include "verdict/repair/raised_limits.hpp"

#include <algorithm>
#include <variant>

#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/search/margins.hpp"

namespace ackboard {
namespace {

Value value_on(const Board& board, const std::string& part_name, std::string_view param) {
  const std::optional<PartId> id = board.find_part(part_name);
  const ParamSpec* spec = id ? find_param(board.parts[index(*id)], param) : nullptr;
  return spec != nullptr ? spec->get(board.parts[index(*id)].params) : Value{};
}

template <typename Amount>
bool is_raised(const Value& old, const Value& now) {
  return std::holds_alternative<Amount>(old) && std::holds_alternative<Amount>(now) &&
         std::get<Amount>(now) > std::get<Amount>(old);
}

constexpr std::int64_t kLargestFactor = 64;

// How often a retry delay passes before the attempts run out. A short backoff is good practice by itself, so
// it counts once.
std::int64_t repeats_of_delay(const Board& board, const std::string& worker, Duration delay) {
  const PartId id = board.find_part(worker).value_or(PartId{});
  std::int64_t repeats = 1;
  for (const LinkId input : board.parts[index(id)].input_links()) {
    const Link& link = board.links[index(input)];
    const std::int64_t attempts = link.has_positions
                                      ? board.params<ConsumerParams>(id).gives_up_after.value_or(1)
                                      : board.params<BrokerParams>(link.server).tries;
    if (delay > 2s && attempts <= kLargestFactor && !link.carries_requests)
      repeats = std::max(repeats, attempts);
  }
  return repeats;
}

}  // namespace

std::optional<Assumptions> outlasting_assumptions(const Board& before, const Board& after,
                                                  const std::vector<Remedy>& changes,
                                                  const Assumptions& assumed) {
  Duration timer{};
  std::int64_t factor = 1;
  for (const Remedy& change : changes) {
    for (const ParamSetting& setting : change.settings) {
      const std::string& name = setting.name;
      const Value old = value_on(before, change.part, name), now = value_on(after, change.part, name);
      if (is_raised<Duration>(old, now) && std::get<Duration>(now) <= kLongestMargin) {
        const Duration raised = std::get<Duration>(now);
        timer = std::max(
            timer, raised * (name == "requeue_after" ? repeats_of_delay(after, change.part, raised) : 1));
      }
      if (name == "max_attempts" && is_raised<std::int64_t>(old, now) &&
          option_number(now) <= kLargestFactor) {
        const Part& broker = after.parts[index(after.find_part(change.part).value_or(PartId{}))];
        if (broker.queue_kind->is_timed())
          timer = std::max(timer,
                           std::min<Duration>(std::any_cast<const BrokerParams&>(broker.params).lease, 24h) *
                               option_number(now) / 4);
      }
      if ((name == "max_attempts" || name == "gives_up_after" || name == "publishes" ||
           name == "length_limit") &&
          is_raised<std::int64_t>(old, now))
        factor = std::clamp(option_number(now) / std::max<std::int64_t>(option_number(old), 1) + 1, factor,
                            kLargestFactor);
    }
  }
  if (timer == 0s && factor == 1) return std::nullopt;
  Assumptions longer = assumed;
  for (std::optional<Duration>* each : {&longer.outage, &longer.pause, &longer.retry_within}) {
    // Zero rules such faults out.
    if (**each > 0s && **each < kLongestMargin) **each = (**each + 2 * timer) * factor;
  }
  return longer;
}

}  // namespace ackboard
