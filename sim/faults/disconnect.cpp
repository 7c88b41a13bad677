// The connection of a link is lost, and for a while there is no new one. Openly, so that both ends know at
// once; or silently, so that neither does until no heartbeat came for too long.
#include <vector>

#include "sim/board.hpp"
#include "sim/fault.hpp"
#include "sim/selector_params.hpp"

namespace ackboard {
namespace {

struct DisconnectParams : Selector {
  std::string link;
  std::optional<Duration> at;
  std::optional<std::int64_t> with;  // a Crossing
  Duration lasts{};
  bool silent = false;
};

std::span<const ParamSpec> disconnect_params() {
  static const std::vector<ParamSpec> specs = [] {
    std::vector<ParamSpec> all{
        param<DisconnectParams, &DisconnectParams::link>({.name = "link",
                                                          .type = ParamType::link,
                                                          .meaning = "The link to disconnect.",
                                                          .required = true}),
        param<DisconnectParams, &DisconnectParams::at>({.name = "at",
                                                        .type = ParamType::duration,
                                                        .least = Duration::zero(),
                                                        .most = kLongestDuration,
                                                        .meaning = "The time of the fault.",
                                                        .unset = "not set",
                                                        .in_vain = comes_after_the_end}),
        param<DisconnectParams, &DisconnectParams::with>(
            {.name = "with",
             .type = ParamType::choice,
             .meaning = "Disconnect when this is sent, and lose it too. Set either `at` or `with`.",
             .unset = "not set",
             .choices = crossing_names()}),
        param<DisconnectParams, &DisconnectParams::lasts>(
            {.name = "for",
             .type = ParamType::duration,
             .standard = Duration{0s},
             .least = Duration::zero(),
             .most = kLongestDuration,
             .meaning = "How long the link stays down.",
             .source = "a client can reconnect at once after a reset",
             .endless = "ever"}),
        param<DisconnectParams, &DisconnectParams::silent>(
            {.name = "silent",
             .type = ParamType::boolean,
             .standard = false,
             .meaning = "If true, neither end is notified. Traffic is delayed until the link returns, or "
                        "lost if the heartbeat times out first. Needs `at` and `for`.",
             .source = "a process that dies closes its connections; a network partition does not"}),
    };
    add_selector_params<DisconnectParams>(all);
    return all;
  }();
  return specs;
}

void compile_moment(const DisconnectParams& params, Fault& fault,
                    std::vector<FaultKind::Complaint>& complaints) {
  fault.question = Question::moment;
  fault.at = kStart + *params.at;
  if (params.selects())
    complaints.push_back(
        {"at", "cannot be combined with a selector; remove job, every, nth and any other selector"});
  if (params.silent && params.lasts == Duration::zero())
    complaints.push_back({"for", "is missing: set how long the link stays silent"});
}

void compile_crossing(const Board& board, const DisconnectParams& params, Fault& fault,
                      std::vector<FaultKind::Complaint>& complaints) {
  const Link& link = board.links[fault.place];
  fault.what = static_cast<std::uint8_t>(crossing_of(link, Crossing(*params.with)));
  // Where nothing is lost alone, what is lost takes the connection with it anyway.
  fault.question = link.loses_one_alone ? Question::connection : Question::crossing;
  if (!carries(link, Crossing{fault.what}))
    complaints.push_back({"with", {"is never sent over `{1}`", {params.link}}});
  if (params.silent) complaints.push_back({"silent", "needs a time: use \"at\" instead of \"with\""});
  if (!params.selects())
    complaints.push_back(
        {"with", "would disconnect every time; add a selector: job, every, nth, from, to or probability"});
}

void compile_disconnect(const Board& board, Fault& fault, std::vector<FaultKind::Complaint>& complaints) {
  const auto& params = std::any_cast<const DisconnectParams&>(fault.params);
  fault.select = params;
  fault.amount = params.lasts;
  fault.how = params.silent ? kSilently : 0;
  if (!board.place_at_link(fault, params.link))
    return complaints.push_back({"link", {"is not a link of this board: `{1}`", {params.link}}});
  if (params.at.has_value() == params.with.has_value())
    return complaints.push_back({"", "needs exactly one of at and with"});
  if (params.at) return compile_moment(params, fault, complaints);
  compile_crossing(board, params, fault, complaints);
}

std::any disconnect_exactly(const Board& board, const Injection& injection, std::uint32_t nth) {
  DisconnectParams params;
  params.link = board.links[injection.point.place].name;
  params.lasts = injection.amount;
  if (injection.point.question == Question::moment) {
    if (injection.hits_all_replicas()) params.link = board.drafted_name(board.links[injection.point.place]);
    params.at = injection.at - kStart;
    params.silent = injection.point.after;
    return params;
  }
  params.with = static_cast<std::int64_t>(
      stated_crossing(board.links[injection.point.place], Crossing{injection.point.what}));
  params.name_exactly(board, injection.point);
  if (nth > 0) params.nth = nth;
  return params;
}

}  // namespace

extern const FaultKind disconnect_fault;
const FaultKind disconnect_fault{
    .name = "disconnect",
    .meaning = "A link's connection drops, and the traffic in flight is lost.",
    .params = disconnect_params,
    .defaults = [] { return std::any(DisconnectParams{}); },
    .compile = compile_disconnect,
    .can_hit =
        [](const Board& board, const FaultPoint& point) {
          if (is_moment_of(point, Signal::disconnect)) return true;
          return point.question == Question::connection && board.links[point.place].loses_one_alone;
        },
    .telling = [](const FaultPoint&) { return std::uint8_t{7}; },
    .exactly = disconnect_exactly,
    .questions = only(Question::connection),
    .at_moment = Signal::disconnect,
    .is_of_link = true,
};

}  // namespace ackboard
