// Something takes longer than usual: the work of a part, or the way over a link.
#include <algorithm>
#include <vector>

#include "sim/assumptions.hpp"
#include "sim/board.hpp"
#include "sim/fault.hpp"
#include "sim/selector_params.hpp"

namespace ackboard {
namespace {

struct SlowParams : Selector {
  std::string part, link;
  std::optional<std::int64_t> what;    // a Crossing
  std::optional<std::int64_t> before;  // an index into step_kinds()
  std::int64_t factor = 1;
  Duration by{};
  bool in_queue = false;
};

std::span<const ParamSpec> slow_params() {
  static const std::vector<ParamSpec> specs = [] {
    std::vector<ParamSpec> all{
        param<SlowParams, &SlowParams::part>(
            {.name = "part",
             .type = ParamType::part,
             .meaning = "The part whose work is slow. Set either `part` or `link`.",
             .unset = "not set"}),
        param<SlowParams, &SlowParams::link>({.name = "link",
                                              .type = ParamType::link,
                                              .meaning = "The link that is slow.",
                                              .unset = "not set"}),
        param<SlowParams, &SlowParams::what>({.name = "what",
                                              .type = ParamType::choice,
                                              .meaning = "What the link delays. Required with `link`.",
                                              .unset = "not set",
                                              .choices = crossing_names()}),
        param<SlowParams, &SlowParams::factor>({.name = "factor",
                                                .type = ParamType::count,
                                                .standard = std::int64_t{1},
                                                .least = std::int64_t{1},
                                                .most = std::int64_t{1'000'000},
                                                .meaning = "Multiplies the normal duration.",
                                                .source = "no slowdown"}),
        param<SlowParams, &SlowParams::by>({.name = "by",
                                            .type = ParamType::duration,
                                            .standard = Duration{0s},
                                            .least = Duration::zero(),
                                            .most = kLongestDuration,
                                            .meaning = "Extra time, added after `factor` is applied.",
                                            .source = "no slowdown"}),
    };
    add_selector_params<SlowParams>(all);
    all.push_back(param<SlowParams, &SlowParams::before>(
        {.name = "before",
         .type = ParamType::choice,
         .meaning = "Pauses a consumer's handler just before this step, for the time in `by`.",
         .unset = "not set",
         .choices = step_names(),
         .in_vain = has_no_such_step}));
    all.push_back(param<SlowParams, &SlowParams::in_queue>(
        {.name = "in_queue",
         .type = ParamType::boolean,
         .standard = false,
         .meaning =
             "A message waits for the time in `by` before its first `delivery`, as behind a backlog. No "
             "lease runs meanwhile, and a queue that keeps its order holds the later messages too.",
         .source = "the link itself is slow"}));
    return all;
  }();
  return specs;
}

void compile_place(const Board& board, const SlowParams& params, Fault& fault,
                   std::vector<FaultKind::Complaint>& complaints) {
  if (params.part.empty() == params.link.empty())
    return complaints.push_back({"", "needs exactly one of part and link"});
  if (params.link.empty()) {
    fault.question = params.before ? Question::pausing : Question::working;
    fault.what = static_cast<std::uint8_t>(params.before.value_or(0));
    if (params.what) complaints.push_back({"what", "applies only to a link, but this fault names a part"});
    if (!board.place_at_part(fault, params.part))
      return complaints.push_back({"part", {"is not a part of this board: `{1}`", {params.part}}});
    const Role role = board.parts[fault.place].role;
    if (params.before && role != Role::consumer)
      return complaints.push_back({"before", {"names a step, but `{1}` has no handler", {params.part}}});
    if (params.before && params.factor > 1)
      complaints.push_back({"factor", "does not apply to a pause; set \"by\" instead"});
    if (role == Role::publisher || role == Role::broker || role == Role::scheduler)
      complaints.push_back(
          {"part", {"is `{1}`, whose work takes no time; slow one of its links instead", {params.part}}});
    return;
  }
  fault.question = Question::travelling;
  if (params.before) complaints.push_back({"before", "applies only to a part, but this fault names a link"});
  if (!board.place_at_link(fault, params.link))
    return complaints.push_back({"link", {"is not a link of this board: `{1}`", {params.link}}});
  if (!params.what) return complaints.push_back({"what", "is missing: name what the link delays"});
  fault.what = static_cast<std::uint8_t>(crossing_of(board.links[fault.place], Crossing(*params.what)));
  if (!carries(board.links[fault.place], Crossing{fault.what}))
    complaints.push_back({"what", {"is never sent over `{1}`", {params.link}}});
}

void compile_slow(const Board& board, Fault& fault, std::vector<FaultKind::Complaint>& complaints) {
  const auto& params = std::any_cast<const SlowParams&>(fault.params);
  fault.select = params;
  fault.factor = params.factor;
  fault.amount = params.by;
  if (params.factor == 1 && params.by == Duration::zero())
    complaints.push_back({"", "slows nothing; set \"by\": \"15 s\" or \"factor\": 10, for example"});
  if (!params.selects())
    complaints.push_back({"",
                          "would be slow every time; add a selector such as job or nth, or \"from\": \"0 s\" "
                          "if you mean every time"});
  compile_place(board, params, fault, complaints);
  fault.after = params.in_queue;
  const bool is_delivery =
      fault.question == Question::travelling && Crossing{fault.what} == Crossing::delivery;
  if (params.in_queue && (!is_delivery || params.factor > 1))
    complaints.push_back({"in_queue", "needs a link, \"what\": \"delivery\" and \"by\", and no \"factor\""});
}

std::any slow_exactly(const Board& board, const Injection& injection, std::uint32_t nth) {
  SlowParams params;
  if (injection.point.question == Question::travelling) {
    const Link& link = board.links[injection.point.place];
    params.link = link.name;
    params.in_queue = injection.point.is_in_queue();
    params.what = static_cast<std::int64_t>(stated_crossing(link, Crossing{injection.point.what}));
  } else {
    params.part = board.parts[injection.point.place].name;
  }
  params.by = injection.amount;
  if (injection.point.question == Question::pausing) params.before = injection.point.what;
  params.name_exactly(board, injection.point);
  if (nth > 0) params.nth = nth;
  return params;
}

}  // namespace

extern const FaultKind slow_fault;
const FaultKind slow_fault{
    .name = "slow",
    .meaning = "A part works more slowly, or a link delays its traffic.",
    .params = slow_params,
    .defaults = [] { return std::any(SlowParams{}); },
    .compile = compile_slow,
    .can_hit =
        [](const Board& board, const FaultPoint& point) {
          return point.question == Question::working || point.question == Question::pausing ||
                 (point.question == Question::travelling && board.has_services);
        },
    .telling = [](const FaultPoint&) { return std::uint8_t{6}; },
    .exactly = slow_exactly,
    .questions = only(Question::working),
    .searched_amounts = [](const Board&,
                           const Assumptions& assumed) { return std::vector{assumed.pause.value_or(15s)}; },
    .pairs_with_crash = true,
};

}  // namespace ackboard
