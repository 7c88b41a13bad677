// A process stops running for a while, as in a long garbage collection or a suspended virtual machine.
#include <string>
#include <vector>

#include "sim/board.hpp"
#include "sim/fault.hpp"
#include "sim/param.hpp"
#include "sim/selector_params.hpp"

namespace ackboard {
namespace {

struct FreezeParams {
  std::string part;
  Duration at{};
  Duration lasts{};
  bool optional = false;
};

std::span<const ParamSpec> freeze_params() {
  static const std::vector<ParamSpec> specs{
      param<FreezeParams, &FreezeParams::part>({.name = "part",
                                                .type = ParamType::part,
                                                .meaning = "The consumer or relay that freezes.",
                                                .required = true}),
      param<FreezeParams, &FreezeParams::at>({.name = "at",
                                              .type = ParamType::duration,
                                              .least = Duration::zero(),
                                              .most = kLongestDuration,
                                              .meaning = "The time of the fault.",
                                              .required = true,
                                              .in_vain = comes_after_the_end}),
      param<FreezeParams, &FreezeParams::lasts>({.name = "for",
                                                 .type = ParamType::duration,
                                                 .least = Duration{1ns},
                                                 .most = kLongestDuration,
                                                 .meaning = "How long the process stays frozen.",
                                                 .required = true}),
      param<FreezeParams, &FreezeParams::optional>(
          {.name = "optional",
           .type = ParamType::boolean,
           .standard = false,
           .meaning =
               "If true, the fault may hit nothing. If false, a variant that it never hits proves nothing.",
           .source = "a fault that never happens tests nothing"}),
  };
  return specs;
}

void compile_freeze(const Board& board, Fault& fault, std::vector<FaultKind::Complaint>& complaints) {
  const auto& params = std::any_cast<const FreezeParams&>(fault.params);
  fault.question = Question::moment;
  fault.at = kStart + params.at;
  fault.amount = params.lasts;
  fault.select.optional = params.optional;
  if (!board.place_at_part(fault, params.part)) {
    complaints.push_back({"part", {"is not a part of this board: `{1}`", {params.part}}});
    return;
  }
  const Role role = board.parts[fault.place].role;
  if (role != Role::consumer && role != Role::relay)
    complaints.push_back({"part", {"is `{1}`, but only a consumer or a relay can freeze", {params.part}}});
}

std::any freeze_exactly(const Board& board, const Injection& injection, std::uint32_t /*nth*/) {
  return FreezeParams{board.parts[injection.point.place].name, injection.at - kStart, injection.amount};
}

}  // namespace

extern const FaultKind freeze_fault;
const FaultKind freeze_fault{
    .name = "freeze",
    .meaning =
        "A process stops running for a while, as in a long garbage collection; it keeps its connections and "
        "open transactions, but sends no heartbeats or lease renewals.",
    .params = freeze_params,
    .defaults = [] { return std::any(FreezeParams{}); },
    .compile = compile_freeze,
    .can_hit = [](const Board&, const FaultPoint& point) { return is_moment_of(point, Signal::freeze); },
    .telling = [](const FaultPoint&) { return std::uint8_t{8}; },
    .exactly = freeze_exactly,
    .at_moment = Signal::freeze,
};

}  // namespace ackboard
