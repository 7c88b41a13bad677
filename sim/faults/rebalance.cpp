// A group takes a consumer for dead that lives: a long pause of its process, a network that swallows
// heartbeats. Its partitions go to others, or back to itself when it has noticed; what it commits until then
// is refused.
#include <algorithm>
#include <vector>

#include "sim/board.hpp"
#include "sim/fault.hpp"
#include "sim/parts/broker.hpp"
#include "sim/selector_params.hpp"

namespace ackboard {
namespace {

struct RebalanceParams : Selector {
  std::string part;
  std::optional<Duration> at;
};

std::span<const ParamSpec> rebalance_params() {
  static const std::vector<ParamSpec> specs = [] {
    std::vector<ParamSpec> all{
        param<RebalanceParams, &RebalanceParams::part>(
            {.name = "part",
             .type = ParamType::part,
             .meaning =
                 "The consumer that the group evicts. Its broker must have `\"redelivery\": \"offset\"`.",
             .required = true}),
        param<RebalanceParams, &RebalanceParams::at>(
            {.name = "at",
             .type = ParamType::duration,
             .least = Duration::zero(),
             .most = kLongestDuration,
             .meaning = "The time of the fault.",
             .unset = "just before the consumer commits the offset of a selected job",
             .in_vain = comes_after_the_end}),
    };
    add_selector_params<RebalanceParams>(all);
    return all;
  }();
  return specs;
}

void compile_rebalance(const Board& board, Fault& fault, std::vector<FaultKind::Complaint>& complaints) {
  const auto& params = std::any_cast<const RebalanceParams&>(fault.params);
  fault.select = params;
  if (!board.place_at_part(fault, params.part))
    return complaints.push_back({"part", {"is not a part of this board: `{1}`", {params.part}}});
  const Part& part = board.parts[fault.place];
  // A board with other errors is not laid out, so this asks the broker.
  const std::span<const LinkId> inputs = part.input_links();
  const auto link = std::ranges::find_if(inputs, [&board](LinkId each) {
    return kind_of_queues(board.params<BrokerParams>(board.links[index(each)].server)).has_positions;
  });
  if (link == inputs.end())
    return complaints.push_back(
        {"part",
         {"is `{1}`, which is not in a consumer group; that needs a broker with \"redelivery\": \"offset\"",
          {part.name}}});
  fault.place = static_cast<std::uint16_t>(*link);
  if (params.at) {
    fault.question = Question::moment;
    fault.at = kStart + *params.at;
    if (params.selects())
      complaints.push_back(
          {"at", "cannot be combined with a selector; remove job, every, nth and any other selector"});
    return;
  }
  fault.question = Question::membership;
  fault.what = static_cast<std::uint8_t>(Crossing::acknowledgment);
  if (!params.selects())
    complaints.push_back(
        {"",
         "would happen at every commit; add at, or a selector: job, every, nth, from, to or probability"});
}

std::any rebalance_exactly(const Board& board, const Injection& injection, std::uint32_t nth) {
  RebalanceParams params;
  params.part = board.parts[index(board.links[injection.point.place].client)].name;
  if (injection.point.question == Question::moment) {
    params.at = injection.at - kStart;
    return params;
  }
  params.name_exactly(board, injection.point);
  if (nth > 0) params.nth = nth;
  return params;
}

}  // namespace

extern const FaultKind rebalance_fault;
const FaultKind rebalance_fault{
    .name = "rebalance",
    .meaning =
        "A consumer group evicts a live consumer, as after a long pause, and reassigns its partitions; the "
        "consumer's offset commits are rejected until it rejoins.",
    .params = rebalance_params,
    .defaults = [] { return std::any(RebalanceParams{}); },
    .compile = compile_rebalance,
    .can_hit =
        [](const Board&, const FaultPoint& point) {
          return point.question == Question::membership || is_moment_of(point, Signal::rebalance);
        },
    .telling = [](const FaultPoint&) { return std::uint8_t{5}; },
    .exactly = rebalance_exactly,
    .questions = only(Question::membership),
    .at_moment = Signal::rebalance,
    .is_of_link = true,
};

}  // namespace ackboard
