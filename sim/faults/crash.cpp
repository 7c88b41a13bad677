// A part stops and starts again. What was committed, confirmed or settled survives; what a buffer held, a
// transaction had open or a broker had not confirmed does not.
#include <algorithm>
#include <vector>

#include "sim/board.hpp"
#include "sim/fault.hpp"
#include "sim/selector_params.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

struct CrashParams : Selector {
  std::string part;
  std::optional<Duration> at;
  std::optional<std::int64_t> before;  // an index into step_kinds()
  std::optional<std::int64_t> after;   // an index into moment_names()
  Duration restart_after = kUsualRestart;
};

template <class Names>
std::optional<std::size_t> place_of(std::string_view name, const Names& names) {
  const auto at = std::find(names.begin(), names.end(), name);
  return at == names.end() ? std::nullopt : std::optional(static_cast<std::size_t>(at - names.begin()));
}

std::span<const std::string_view> handled_names() {
  static const std::vector<std::string_view> names = [] {
    std::vector<std::string_view> all;
    for (std::size_t at = 0; at < kHandled; ++at) {
      const Handled handled{static_cast<std::uint8_t>(at)};
      all.push_back(handled == Handled::work ? "processing" : name_of(handled));
    }
    return all;
  }();
  return names;
}

// What a part can crash after: a step of its handler, or something else that it handled. One word can be
// both: a handler publishes, and a broker takes a publish in.
std::span<const std::string_view> moment_names() {
  static const std::vector<std::string_view> names = [] {
    std::vector<std::string_view> all;
    for (const std::string_view step : step_names()) {
      if (!place_of(step, handled_names())) all.push_back(step);
    }
    all.insert(all.end(), handled_names().begin(), handled_names().end());
    return all;
  }();
  return names;
}

std::span<const ParamSpec> crash_params() {
  static const std::vector<ParamSpec> specs = [] {
    std::vector<ParamSpec> all{
        param<CrashParams, &CrashParams::part>({.name = "part",
                                                .type = ParamType::part,
                                                .meaning = "The part that crashes. A producer cannot crash.",
                                                .required = true}),
        param<CrashParams, &CrashParams::at>(
            {.name = "at",
             .type = ParamType::duration,
             .least = Duration::zero(),
             .most = kLongestDuration,
             .meaning = "Crash at this time. Set exactly one of `at`, `before` and `after`.",
             .unset = "not set",
             .in_vain = comes_after_the_end}),
        param<CrashParams, &CrashParams::before>(
            {.name = "before",
             .type = ParamType::choice,
             .meaning = "Crash a consumer just before this handler step.",
             .unset = "not set",
             .choices = step_names(),
             .in_vain = has_no_such_step}),
        param<CrashParams, &CrashParams::after>(
            {.name = "after",
             .type = ParamType::choice,
             .meaning = "Crash just after this handler step, or after the part handles this event. Broker "
                        "events: publish, acknowledgment, lease_end, dispatch, connection_loss, "
                        "subscription. Consumer: delivery, reconnection. Database or called part: request, "
                        "processing, connection_loss, subscription. Relay: confirm, reconnection.",
             .unset = "not set",
             .choices = moment_names(),
             .in_vain = has_no_such_step}),
        param<CrashParams, &CrashParams::restart_after>(
            {.name = "restart_after",
             .type = ParamType::duration,
             .standard = kUsualRestart,
             .least = Duration::zero(),
             .most = kLongestDuration,
             .meaning = "Downtime before the part restarts.",
             .source = "Ackboard's choice: a supervisor restarts the process",
             .endless = "never"}),
    };
    add_selector_params<CrashParams>(all);
    return all;
  }();
  return specs;
}

void compile_moment(const CrashParams& params, Fault& fault, std::vector<FaultKind::Complaint>& complaints) {
  fault.question = Question::moment;
  fault.at = kStart + *params.at;
  if (params.selects()) {
    complaints.push_back(
        {"at", "cannot be combined with a selector; remove job, every, nth and any other selector"});
  }
}

// Whether a part of this role ever handles that.
bool handles(Role role, Handled handled) {
  const bool is_asked = role == Role::store || role == Role::called;
  switch (handled) {
    case Handled::request:
    case Handled::work:
      return is_asked;
    case Handled::confirm:
      return role == Role::relay;
    case Handled::delivery:
      return role == Role::consumer;
    case Handled::reconnection:
      return role == Role::consumer || role == Role::relay;
    case Handled::connection_loss:
    case Handled::subscription:
      return role == Role::broker || is_asked;
    case Handled::publish:
    case Handled::acknowledgment:
    case Handled::lease_end:
    case Handled::dispatch:
      return role == Role::broker;
  }
  return false;
}

void compile_step(const CrashParams& params, const Part& part, Fault& fault,
                  std::vector<FaultKind::Complaint>& complaints) {
  fault.after = params.after.has_value();
  const std::string_view name = fault.after ? moment_names()[static_cast<std::size_t>(*params.after)]
                                            : step_names()[static_cast<std::size_t>(*params.before)];
  const char* where = fault.after ? "after" : "before";
  const std::optional<std::size_t> step = place_of(name, step_names()),
                                   handled = place_of(name, handled_names());
  if (step && (part.role == Role::consumer || !handled || !fault.after)) {
    fault.question = Question::step_boundary;
    fault.what = static_cast<std::uint8_t>(*step);
    if (part.role != Role::consumer) {
      complaints.push_back({where, {"names a step, but `{1}` has no handler", {part.name}}});
    }
  } else {
    fault.question = Question::event_handled;
    fault.after = false;
    fault.what = static_cast<std::uint8_t>(*handled);
    if (!handles(part.role, Handled{fault.what})) {
      complaints.push_back({where, {"names an event that `{1}` never handles", {part.name}}});
    }
  }
  if (!params.selects()) {
    complaints.push_back({where,
                          "would crash every time; add a selector such as job or nth, or \"from\": \"0 s\" "
                          "if you mean every time"});
  }
}

void compile_crash(const Board& board, Fault& fault, std::vector<FaultKind::Complaint>& complaints) {
  const auto& params = std::any_cast<const CrashParams&>(fault.params);
  fault.select = params;
  fault.amount = params.restart_after;
  if (!board.place_at_part(fault, params.part))
    return complaints.push_back({"part", {"is not a part of this board: `{1}`", {params.part}}});
  const Part& part = board.parts[fault.place];
  if (!part.kind->can_crash)
    complaints.push_back({"part", {"is `{1}`, but a producer cannot crash", {part.name}}});
  const int stated =
      int{params.at.has_value()} + int{params.before.has_value()} + int{params.after.has_value()};
  if (stated != 1) {
    return complaints.push_back(
        {"", {"needs exactly one of at, before and after; it has {1}", {std::to_string(stated)}}});
  }
  if (params.at) return compile_moment(params, fault, complaints);
  compile_step(params, part, fault, complaints);
}

// After each step and before the first, and after all else that a part handles. Between two steps one moment
// is enough.
bool can_crash(const Board& board, const FaultPoint& point) {
  if (point.question == Question::step_boundary)
    return point.after || point.step == 0 || point.step == board.handler_at(point)->handler_steps;
  if (is_moment_of(point, Signal::crash)) return true;
  return point.question == Question::event_handled && board.parts[point.place].kind->can_crash;
}

std::any crash_exactly(const Board& board, const Injection& injection, std::uint32_t nth) {
  const FaultPoint& point = injection.point;
  CrashParams params;
  params.part = board.parts[point.place].name;
  params.restart_after = injection.amount;
  if (point.question == Question::moment) {
    if (injection.hits_all_replicas()) params.part = board.parts[point.place].drafted;
    params.at = injection.at - kStart;
    return params;
  }
  const std::string_view name =
      (point.question == Question::event_handled ? handled_names() : step_names())[point.what];
  if (point.question == Question::step_boundary && !point.after) {
    params.before = point.what;
  } else {
    params.after = static_cast<std::int64_t>(*place_of(name, moment_names()));
  }
  if (point.job != kNoJob) params.name_exactly(board, point);
  if (point.job == kNoJob || nth > 0) params.nth = std::max(nth, 1U);
  return params;
}

}  // namespace

extern const FaultKind crash_fault;
const FaultKind crash_fault{
    .name = "crash",
    .meaning =
        "A part crashes and restarts, and loses its buffered and uncommitted work; `\"after\": \"ack\"` "
        "crashes a consumer just after its `ack` step; `\"after\": \"acknowledgment\"` crashes a broker just "
        "after it receives an acknowledgment.",
    .params = crash_params,
    .defaults = [] { return std::any(CrashParams{}); },
    .compile = compile_crash,
    .can_hit = can_crash,
    .telling = [](const FaultPoint&) { return std::uint8_t{1}; },
    .exactly = crash_exactly,
    .questions = only(Question::step_boundary) | only(Question::event_handled),
    .is_crash = true,
};

}  // namespace ackboard
