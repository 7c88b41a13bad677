// Something ends in an error: a step of a handler throws, or somebody else's system answers with an error,
// before or after it did what it was asked.
#include <algorithm>
#include <vector>

#include "sim/board.hpp"
#include "sim/fault.hpp"
#include "sim/selector_params.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

struct FailParams : Selector {
  std::string part;
  std::optional<std::int64_t> step;  // an index into step_kinds()
  bool after_work = false;
  std::optional<std::int64_t> position;
  std::string effect;
};

bool is_called(const Board& board, std::size_t part) { return board.parts[part].role == Role::called; }

std::span<const ParamSpec> fail_params() {
  static const std::vector<ParamSpec> specs = [] {
    std::vector<ParamSpec> all{
        param<FailParams, &FailParams::part>(
            {.name = "part",
             .type = ParamType::part,
             .meaning = "The part that fails: a consumer, or a provider or service that a handler calls.",
             .required = true}),
        param<FailParams, &FailParams::step>(
            {.name = "step",
             .type = ParamType::choice,
             .meaning = "The handler step that throws. Required for a consumer.",
             .unset = "not set",
             .choices = step_names(),
             .in_vain = has_no_such_step}),
        param<FailParams, &FailParams::after_work>(
            {.name = "after_work",
             .type = ParamType::boolean,
             .standard = false,
             .meaning = "If true, the called part applies the effect and then returns the error.",
             .source = "an error usually means that nothing was done"}),
    };
    add_selector_params<FailParams>(all);
    all.push_back(param<FailParams, &FailParams::position>(
        {.name = "position",
         .type = ParamType::count,
         .least = std::int64_t{1},
         .most = std::int64_t{kMostSteps},
         .meaning = "Which of the handler's steps of that kind throws, from 1. The steps of `on_giving_up` "
                    "count last.",
         .unset = "all of them"}));
    all.push_back(param<FailParams, &FailParams::effect>(
        {.name = "effect",
         .type = ParamType::name,
         .meaning = "The called part fails only the calls that apply this effect, as for a declined card. "
                    "Lookups and undos succeed.",
         .unset = "all of them"}));
    return all;
  }();
  return specs;
}

void check_failed_effect(const Board& board, const Fault& fault,
                         std::vector<FaultKind::Complaint>& complaints) {
  if (board.workers == 0) return;  // other errors have kept the handlers from being laid out
  std::vector<std::string> names;
  for (const BoardHandler& worker : board.handlers) {
    for (const BoardStep& step : worker.steps) {
      if (step.role == StepRole::calls && !step.undoes &&
          index(board.links[index(step.link)].server) == fault.place)
        names.push_back(board.effects_of(worker)[step.effect].name);
    }
  }
  if (std::find(names.begin(), names.end(), fault.effect) != names.end()) return;
  complaints.push_back({"effect",
                        {"names `{1}`, but no call to `{2}` applies an effect of that name",
                         {fault.effect, board.parts[fault.place].drafted}},
                        fault.effect,
                        names});
}

void compile_fail(const Board& board, Fault& fault, std::vector<FaultKind::Complaint>& complaints) {
  const auto& params = std::any_cast<const FailParams&>(fault.params);
  fault.question = Question::answering;
  fault.select = params;
  fault.what = static_cast<std::uint8_t>(params.step.value_or(0));
  fault.after = params.after_work;
  fault.position = static_cast<std::uint8_t>(params.position.value_or(0));
  if (params.position && !params.step) complaints.push_back({"position", "needs \"step\""});
  if (!params.selects())
    complaints.push_back({"",
                          "would fail every time; add a selector such as job or nth, or \"from\": \"0 s\" if "
                          "you mean every time"});
  if (!board.place_at_part(fault, params.part))
    return complaints.push_back({"part", {"is not a part of this board: `{1}`", {params.part}}});
  const Part& part = board.parts[fault.place];
  fault.effect = params.effect;
  if (!fault.effect.empty()) check_failed_effect(board, fault, complaints);
  if (part.role == Role::called) {
    if (params.step)
      complaints.push_back({"step", {"names a step, but `{1}` has no handler", {part.drafted}}});
  } else if (part.role != Role::consumer) {
    complaints.push_back(
        {"part", {"is `{1}`, which is not a consumer, a payment provider or a service", {part.drafted}}});
  } else {
    if (!params.step) complaints.push_back({"step", "is missing: name the handler step that fails"});
    if (params.after_work)
      complaints.push_back(
          {"after_work", "applies only to a called part; a handler step fails before it does its work"});
  }
}

std::any fail_exactly(const Board& board, const Injection& injection, std::uint32_t nth) {
  const FaultPoint& point = injection.point;
  FailParams params;
  params.part = board.parts[point.place].name;
  if (!is_called(board, point.place)) params.step = point.what;
  params.after_work = point.after;
  params.name_exactly(board, point);
  if (injection.at != kNever) {
    params.part = board.parts[point.place].drafted;
    params.delivery = Selector::kAny;
    if (injection.at != kForGood) params.to = injection.at - kStart;
    if (is_called(board, point.place)) {
      params.effect = effect_of_call(board, point);
      params.request = Selector::kAny;
      params.message.reset();
      params.handler.clear();
      params.topic.clear();
      return params;
    }
    if (point.number > 1) params.from = injection.amount;
    const std::vector<BoardStep>& steps = board.handler_at(point)->steps;
    const auto is_alike = [&point](const BoardStep& step) { return step.kind_index == point.what; };
    if (std::count_if(steps.begin(), steps.end(), is_alike) > 1)
      params.position = std::count_if(steps.begin(), steps.begin() + point.step + 1, is_alike);
    return params;
  }
  if (nth > 0) params.nth = nth;
  return params;
}

}  // namespace

extern const FaultKind fail_fault;
const FaultKind fail_fault{
    .name = "fail",
    .meaning = "A handler step throws, or a called part returns an error (HTTP 500).",
    .params = fail_params,
    .defaults = [] { return std::any(FailParams{}); },
    .compile = compile_fail,
    .can_hit = [](const Board&, const FaultPoint& point) { return point.question == Question::answering; },
    .telling = [](const FaultPoint&) { return std::uint8_t{5}; },
    .exactly = fail_exactly,
    .questions = only(Question::answering),
};

}  // namespace ackboard
