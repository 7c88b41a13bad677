#include "verdict/search/longer_memory.hpp"

#include <algorithm>

#include "sim/parts/scheduler.hpp"

namespace ackboard {
namespace {

class MemoryExtension {
 public:
  MemoryExtension(Duration least, Duration more) : least_(least), more_(more) {}

  Duration of(Duration lifetime) {
    if (lifetime <= least_ || lifetime == kEndless) return lifetime;
    has_changed_ = true;
    return sum_of(lifetime, more_);
  }

  void extend(Part& part) {
    part.key_lifetime = of(part.key_lifetime);
    if (auto* scheduler = std::any_cast<SchedulerParams>(&part.params))
      scheduler->longest_memory = of(scheduler->longest_memory);
    for (const ParamSpec& spec : part.kind->params()) {
      if (spec.name != "keys_kept_for" && spec.name != "record_kept_for" && spec.name != "drops_repeats_for")
        continue;
      if (const Duration lifetime = find_duration(part, spec.name); of(lifetime) != lifetime)
        spec.set(part.params, of(lifetime));
    }
    for (BoardStep& step : part.steps) {
      const std::span<const ParamSpec> options = step.kind->options();
      for (std::size_t at = 0; at < options.size(); ++at) {
        if (options[at].type == ParamType::duration)
          step.options.at(at) = of(Duration{step.options.at(at)}).count();
      }
    }
  }

  [[nodiscard]] bool has_changed() const { return has_changed_; }

 private:
  Duration least_, more_;
  bool has_changed_ = false;
};

}  // namespace

std::optional<Board> with_longer_memory(const Board& board, Duration least, Duration more) {
  Board longer = board;
  MemoryExtension extension(least, more);
  longer.longest_memory = extension.of(longer.longest_memory);
  for (Part& part : longer.parts) extension.extend(part);
  return extension.has_changed() ? std::optional(std::move(longer)) : std::nullopt;
}

}  // namespace ackboard
