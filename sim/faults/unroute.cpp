// A queue is not there, or nobody has bound it yet: what is published then comes to nobody. The broker
// confirms it all the same, and gives it back only to who has asked for that (measured on RabbitMQ 3.10.8).
#include <vector>

#include "sim/board.hpp"
#include "sim/fault.hpp"
#include "sim/selector_params.hpp"

namespace ackboard {
namespace {

struct UnrouteParams : Selector {
  std::string part;
};

std::span<const ParamSpec> unroute_params() {
  static const std::vector<ParamSpec> specs = [] {
    std::vector<ParamSpec> all{
        param<UnrouteParams, &UnrouteParams::part>({.name = "part",
                                                    .type = ParamType::part,
                                                    .meaning = "The broker that cannot route the message.",
                                                    .required = true})};
    add_selector_params<UnrouteParams>(all);
    return all;
  }();
  return specs;
}

void compile_unroute(const Board& board, Fault& fault, std::vector<FaultKind::Complaint>& complaints) {
  const auto& params = std::any_cast<const UnrouteParams&>(fault.params);
  fault.question = Question::routing;
  fault.select = params;
  if (!params.selects())
    complaints.push_back(
        {"", "would hit every publish; add a selector: job, every, nth, from, to or probability"});
  if (params.delivery)
    complaints.push_back({"delivery", "does not apply: an unroutable message is never delivered"});
  if (!board.place_at_part(fault, params.part))
    return complaints.push_back({"part", {"is not a part of this board: `{1}`", {params.part}}});
  if (board.parts[fault.place].role != Role::broker)
    complaints.push_back({"part", {"is `{1}`, which is not a broker", {params.part}}});
}

}  // namespace

extern const FaultKind unroute_fault;
const FaultKind unroute_fault{
    .name = "unroute",
    .meaning =
        "A publish is unroutable because its queue or binding is missing; a connection broker confirms and "
        "drops it, unless the publisher sets `mandatory`; other brokers reject it.",
    .params = unroute_params,
    .defaults = [] { return std::any(UnrouteParams{}); },
    .compile = compile_unroute,
};

}  // namespace ackboard
