#include "sim/parts/case_walk.hpp"

#include <algorithm>
#include <map>
#include <set>
#include <tuple>
#include <utility>
#include <vector>

namespace ackboard {
namespace {

class CaseWalk {
 public:
  CaseWalk(const Board& board, GroupId group, std::optional<std::uint8_t> job_case)
      : board_(board), effects_(board.groups[index(group)].effects), job_case_(job_case) {
    committed_.counts.resize(effects_.size());
    for (std::size_t at = 0; at < effects_.size(); ++at)
      committed_.counts[at] = effects_[at].is_status && effects_[at].name == kFirstStatus ? 1 : 0;
  }

  std::expected<CaseEnd, HandlerId> walk(std::span<const FirstMessage> messages) && {
    for (const FirstMessage& message : messages) send(message.destination, message.after);
    for (std::size_t runs = 0; !queue_.empty(); ++runs) {
      const auto next = queue_.extract(queue_.begin());
      now_ = next.key();
      const BoardHandler& handler = board_.handler_of(next.mapped().to);
      if (runs == kMostWalkedRuns) return std::unexpected(board_.id_of(handler));
      if (!run(handler, next.mapped())) {
        waiting_.push_back(next.mapped());
        continue;
      }
      for (const Message& message : std::exchange(waiting_, {})) queue_.emplace(now_, message);
    }
    CaseEnd end{committed_.applied, committed_.undone, {}};
    for (std::size_t at = 0; at < effects_.size(); ++at) end.standing[at] = committed_.counts[at] > 0;
    return end;
  }

 private:
  struct Message {
    SubscriberId to{};
    std::uint32_t id = 0;
  };
  using Key = std::pair<std::uint16_t, std::uint32_t>;  // a key space, and a message or 0 for the job
  struct Rows {
    std::vector<std::uint32_t> counts;  // by effect
    EffectSet applied, undone;
    std::set<Key> keys;
  };

  void send(DestinationId id, Duration after = {}) {
    const Destination& destination = board_.destinations[index(id)];
    ++messages_;
    for (const Route::Taker& taker : board_.routes[index(destination.route)].takers)
      queue_.emplace(sum_of(sum_of(now_, after), destination.delay), Message{taker.subscriber, messages_});
  }

  // Returns false if the message must come again, because an effect that it requires is missing.
  bool run(const BoardHandler& handler, Message message) {
    seen_ = committed_;
    std::vector<DestinationId> outbox;
    for (std::size_t at = 0; at < handler.handler_steps; ++at) {
      const BoardStep& step = handler.steps[at];
      if (step.required != BoardStep::kNoRequirement && seen_.counts[step.required] == 0)
        return step.if_missing == IfMissing::ack || step.if_missing == IfMissing::refuse;
      if (is_duplicate(step, message) || finds_completed_claim(handler, step, message)) return true;
      if (step.role == StepRole::tests && is_true(step) != step.condition.wants) at = step.condition.guards;
      if (step.role == StepRole::closes) {
        committed_ = seen_;
        for (const DestinationId each : std::exchange(outbox, {})) send(each);
      }
      if (step.role == StepRole::calls && seen_.keys.contains(key_of(step, message))) continue;
      write(seen_, step, message);
      if (!step.is_inside) write(committed_, step, message);
      if (step.destination != kNoDestination)
        step.is_inside ? outbox.push_back(step.destination) : send(step.destination);
    }
    return true;
  }

  // Takes the claim if it is free. A claim that no step completes is a lock, and stops no later message.
  bool finds_completed_claim(const BoardHandler& handler, const BoardStep& step, Message message) {
    const auto completes = [](const BoardStep& each) { return each.kind->name == "complete"; };
    if (step.kind->name != "claim" || key_of(step, message) == kNoKey ||
        std::ranges::none_of(handler.handler(), completes))
      return false;
    seen_.keys.insert(key_of(step, message));
    return !committed_.keys.insert(key_of(step, message)).second;
  }

  static Key key_of(const BoardStep& step, Message message) {
    if (step.key == KeyOf::business_id || step.key == KeyOf::entity) return {step.key_space, 0};
    return step.key == KeyOf::message_id ? Key{step.key_space, message.id} : kNoKey;
  }

  [[nodiscard]] bool is_duplicate(const BoardStep& step, Message message) const {
    if (step.role == StepRole::looks_up || step.role == StepRole::records)
      return seen_.keys.contains(key_of(step, message));
    const auto stands = [this](std::uint8_t status) { return seen_.counts[status] > 0; };
    return !step.from.empty() && std::ranges::none_of(step.from, stands);
  }

  [[nodiscard]] bool is_true(const BoardStep& test) const {
    if (test.condition.on == Condition::On::effect) return seen_.counts[test.effect] > 0;
    if (test.condition.on == Condition::On::job_case) return job_case_ == test.condition.job_case;
    return test.condition.on != Condition::On::redelivered;
  }

  void write(Rows& rows, const BoardStep& step, Message message) const {
    const bool keeps_key = step.role == StepRole::records || step.role == StepRole::calls;
    if (keeps_key && key_of(step, message) != kNoKey) rows.keys.insert(key_of(step, message));
    if (!has_effect(step.role)) return;
    std::uint32_t& count = rows.counts[step.effect];
    if (step.undoes) {
      if (count > 0) rows.undone.set(step.effect);
      count = std::max(count, 1U) - 1;
      return;
    }
    for (std::size_t at = 0; step.kind->sets_status && at < effects_.size(); ++at) {
      if (effects_[at].is_status) rows.counts[at] = 0;
    }
    count = step.sets ? 1 : count + 1;
    rows.applied.set(step.effect);
  }

  static constexpr Key kNoKey{0, UINT32_MAX};
  const Board& board_;
  const std::vector<Effect>& effects_;
  std::optional<std::uint8_t> job_case_;
  std::multimap<Duration, Message> queue_;  // equal times keep the order of their publishes
  std::vector<Message> waiting_;            // they come again after the next handler that does not fail
  Rows committed_, seen_;                   // `seen_` also has the writes of the open transaction
  Duration now_{};
  std::uint32_t messages_ = 0;
};

}  // namespace

std::expected<CaseEnd, HandlerId> walk_case(const Board& board, GroupId group,
                                            std::optional<std::uint8_t> job_case,
                                            std::span<const FirstMessage> messages) {
  return CaseWalk(board, group, job_case).walk(messages);
}

}  // namespace ackboard
