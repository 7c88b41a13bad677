// Somebody has mended what kept messages from being handled, and moves the dead letters back into their
// queues: a redrive. They come late, so a record or a key may have been forgotten meanwhile.
#include <vector>

#include "sim/board.hpp"
#include "sim/fault.hpp"
#include "sim/param.hpp"
#include "sim/parts/broker.hpp"
#include "sim/selector_params.hpp"

namespace ackboard {
namespace {

struct RedriveParams {
  std::string part;
  Duration at{};
  bool optional = false;
};

std::span<const ParamSpec> redrive_params() {
  static const std::vector<ParamSpec> specs{
      param<RedriveParams, &RedriveParams::part>({.name = "part",
                                                  .type = ParamType::part,
                                                  .meaning = "The broker. It must have a dead-letter queue.",
                                                  .required = true}),
      param<RedriveParams, &RedriveParams::at>({.name = "at",
                                                .type = ParamType::duration,
                                                .least = Duration::zero(),
                                                .most = kLongestDuration,
                                                .meaning = "The time of the redrive.",
                                                .required = true,
                                                .in_vain = comes_after_the_end}),
      param<RedriveParams, &RedriveParams::optional>(
          {.name = "optional",
           .type = ParamType::boolean,
           .standard = false,
           .meaning = "If true, the dead-letter queue may be empty. If false, a variant in which nothing is "
                      "moved proves nothing.",
           .source = "a fault that never happens tests nothing"}),
  };
  return specs;
}

void compile_redrive(const Board& board, Fault& fault, std::vector<FaultKind::Complaint>& complaints) {
  const auto& params = std::any_cast<const RedriveParams&>(fault.params);
  fault.question = Question::moment;
  fault.at = kStart + params.at;
  fault.select.optional = params.optional;
  if (!board.place_at_part(fault, params.part))
    return complaints.push_back({"part", {"is not a part of this board: `{1}`", {params.part}}});
  if (board.parts[fault.place].role != Role::broker)
    return complaints.push_back({"part", {"is `{1}`, which is not a broker", {params.part}}});
  if (!board.params<BrokerParams>(PartId{fault.place}).dead_letter_queue)
    complaints.push_back({"part", {"is `{1}`, which has no dead-letter queue", {params.part}}});
}

}  // namespace

extern const FaultKind redrive_fault;
const FaultKind redrive_fault{
    .name = "redrive",
    .meaning =
        "An operator moves a broker's dead letters back to their queues; each gets a full set of "
        "`max_attempts` "
        "again.",
    .params = redrive_params,
    .defaults = [] { return std::any(RedriveParams{}); },
    .compile = compile_redrive,
    .can_hit = [](const Board&,
                  const FaultPoint& point) { return is_moment_of(point, Signal::dead_letters_back); },
    .telling = [](const FaultPoint&) { return std::uint8_t{9}; },
    .exactly =
        [](const Board& board, const Injection& injection, std::uint32_t) {
          return std::any(RedriveParams{board.parts[injection.point.place].name, injection.at - kStart});
        },
    .at_moment = Signal::dead_letters_back,
};

}  // namespace ackboard
