#include "sim/parts/waiver_layout.hpp"

#include <algorithm>

#include "sim/parts/effect_layout.hpp"

namespace ackboard {
namespace {

// The steps that run for a job, if one consumer's condition skips its step.
class SkippedWork {
 public:
  SkippedWork(const Board& board, const BoardHandler& consumer, const BoardStep& test)
      : board_(board), consumer_(consumer), test_(test) {}

  // The effects of the skipped step and of all that follows it downstream, unless another step still applies
  // them.
  [[nodiscard]] std::vector<std::uint8_t> effects() const {
    Reached skipped(board_), still(board_);
    follow(consumer_.steps[test_.condition.guards], skipped);
    // A recovery cannot count on the usual handlers.
    if (const Subscriber& own = board_.subscriber_of(consumer_); own.is_for_recovery) {
      for (const RouteId route : own.routes) follow(board_.routes[index(route)].takers, still);
    } else {
      for (const Part& part : board_.parts) {
        if (part.role == Role::publisher &&
            board_.route_of(part.destination).reaches[index(consumer_.subscriber)])
          follow(board_.route_of(part.destination).takers, still);
      }
    }
    std::vector<std::uint8_t> found;
    for (std::size_t effect = 0; effect < board_.most_effects; ++effect) {
      if (skipped.effects[effect] && !still.effects[effect])
        found.push_back(static_cast<std::uint8_t>(effect));
    }
    return found;
  }

 private:
  struct Reached {
    explicit Reached(const Board& board) : effects(board.most_effects) {}
    std::vector<bool> effects;
    SubscriberSet subscribers;
  };

  void follow(const BoardStep& step, Reached& reached) const {
    if (has_effect(step.role) && !step.undoes) reached.effects[step.effect] = true;
    follow(board_.takers_after(step), reached);
  }

  // Competing handlers have the same effects, so one stands for the others.
  void follow(std::span<const Route::Taker> takers, Reached& reached) const {
    for (const Route::Taker& taker : takers) {
      if (reached.subscribers[index(taker.subscriber)]) continue;
      reached.subscribers.set(index(taker.subscriber));
      const BoardHandler& handler =
          taker.subscriber == consumer_.subscriber ? consumer_ : board_.handler_of(taker.subscriber);
      for (const BoardStep& step : handler.handler()) {
        if (!stated_step(handler, step).is_recovery() && !is_skipped(step)) follow(step, reached);
      }
    }
  }

  [[nodiscard]] bool is_skipped(const BoardStep& step) const {
    return std::any_of(consumer_.steps.begin(), consumer_.steps.end(), [&](const BoardStep& each) {
      return each.role == StepRole::tests && each.condition.on == test_.condition.on &&
             each.effect == test_.effect && each.condition.wants == test_.condition.wants &&
             &consumer_.steps[each.condition.guards] == &step;
    });
  }

  const Board& board_;
  const BoardHandler& consumer_;
  const BoardStep& test_;
};

// A step that needs a waived effect is waived with it.
void lay_out_waiver(Board& board, const BoardHandler& consumer, BoardStep& test) {
  const Condition& condition = test.condition;
  if (condition.on != Condition::On::newer && (condition.on != Condition::On::effect || !condition.wants))
    return;
  test.waives = SkippedWork(board, consumer, test).effects();
  if (condition.wants) return;
  // Only outdated jobs write these rows, so they are no total of all jobs.
  for (const std::uint8_t place : test.waives) {
    Effect& effect = board.groups[index(consumer.group)].effects[place];
    effect.has_total = effect.has_total && effect.is_row;
  }
}

}  // namespace

void lay_out_waivers(Board& board) {
  board.waivers_at = board.record_rows;
  board.record_rows += std::size_t{board.jobs} * board.most_effects;
  for (BoardHandler& handler : board.handlers) {
    for (BoardStep& step : handler.steps) {
      step.only_counts = false;
      if (step.role == StepRole::tests) lay_out_waiver(board, handler, step);
    }
  }
}

}  // namespace ackboard
