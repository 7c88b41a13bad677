#include "sim/parts/waiver_layout.hpp"

#include <algorithm>

#include "sim/parts/effect_layout.hpp"
#include "sim/parts/end_rule_layout.hpp"

namespace ackboard {
namespace {

// The steps that run for a job, if one consumer's condition skips its step.
class SkippedWork {
 public:
  SkippedWork(const Board& board, const Part& consumer, const BoardStep& test)
      : board_(board), consumer_(consumer), test_(test) {}

  // The effects of the skipped step and of all that follows it downstream, unless another step still applies
  // them.
  [[nodiscard]] std::vector<std::uint8_t> effects() const {
    Reached skipped(board_), still(board_);
    follow(consumer_.steps[test_.condition.guards], skipped);
    // A recovery cannot count on the usual handlers.
    follow(board_.queues[index(input().queue)].is_for_recovery ? input().server : board_.origin_of(consumer_),
           still);
    std::vector<std::uint8_t> found;
    for (std::size_t effect = 0; effect < board_.most_effects; ++effect) {
      if (skipped.effects[effect] && !still.effects[effect])
        found.push_back(static_cast<std::uint8_t>(effect));
    }
    return found;
  }

 private:
  struct Reached {
    explicit Reached(const Board& board) : effects(board.most_effects), brokers(board.parts.size()) {}
    std::vector<bool> effects, brokers;
  };

  [[nodiscard]] const Link& input() const { return board_.links[index(consumer_.links.front())]; }

  void follow(const BoardStep& step, Reached& reached) const {
    if (has_effect(step.role) && !step.undoes) reached.effects[step.effect] = true;
    for (const PartId broker : brokers_fed_by(board_, step)) follow(broker, reached);
  }

  void follow(PartId broker, Reached& reached) const {
    if (reached.brokers[index(broker)]) return;
    reached.brokers[index(broker)] = true;
    for (const QueueId queue : board_.parts[index(broker)].queues) {
      const Part& part = consumer_of(queue);
      for (const BoardStep& step : part.handler()) {
        if (!stated_step(part, step).is_recovery() && !is_skipped(step)) follow(step, reached);
      }
    }
  }

  // All consumers of a queue have the same effects, so one stands for the others.
  [[nodiscard]] const Part& consumer_of(QueueId queue) const {
    if (queue == input().queue) return consumer_;
    return board_.parts[index(board_.links[index(board_.queues[index(queue)].consumers.front())].client)];
  }

  [[nodiscard]] bool is_skipped(const BoardStep& step) const {
    return std::any_of(consumer_.steps.begin(), consumer_.steps.end(), [&](const BoardStep& each) {
      return each.role == StepRole::tests && each.condition.on == test_.condition.on &&
             each.effect == test_.effect && each.condition.wants == test_.condition.wants &&
             &consumer_.steps[each.condition.guards] == &step;
    });
  }

  const Board& board_;
  const Part& consumer_;
  const BoardStep& test_;
};

// A step that needs a waived effect is waived with it.
void lay_out_waiver(Board& board, const Part& consumer, BoardStep& test) {
  const Condition& condition = test.condition;
  if (condition.on != Condition::On::newer && (condition.on != Condition::On::effect || !condition.wants))
    return;
  test.waives = SkippedWork(board, consumer, test).effects();
  if (condition.wants) return;
  // Only outdated jobs write these rows, so they are no total of all jobs.
  for (const std::uint8_t place : test.waives) {
    Effect& effect = board.parts[index(board.origin_of(consumer))].effects[place];
    effect.has_total = effect.has_total && effect.is_row;
  }
}

}  // namespace

void lay_out_waivers(Board& board) {
  board.waivers_at = board.record_rows;
  board.record_rows += std::size_t{board.jobs} * board.most_effects;
  for (Part& part : board.parts) {
    for (BoardStep& step : part.steps) {
      step.only_counts = false;
      if (step.role == StepRole::tests) lay_out_waiver(board, part, step);
    }
  }
}

}  // namespace ackboard
