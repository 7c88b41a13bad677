// What a step of a handler is: a declaration.
#pragma once

#include <cstdint>
#include <span>
#include <string_view>

#include "sim/catalog.hpp"

namespace ackboard {

class Request;
struct BoardHandler;
struct BoardStep;
struct Part;

// What a step is to a handler; decides where it may stand.
enum class StepRole : std::uint8_t {
  opens,
  closes,
  looks_up,
  records,
  applies,
  acknowledges,
  calls,
  saves,
  publishes,
  custom,  // StepKind::serve defines what it does, at a store
  reads,
  stores_offset,
  tests,  // the `if` or `unless` of a later step; a file never lists it as a step
  fetches,
};

// Whether a job is to have what this step does.
constexpr bool has_effect(StepRole role) { return role == StepRole::applies || role == StepRole::calls; }

// Whether it sends a request to a service or provider, with a timeout and retries.
constexpr bool asks_service(StepRole role) { return role == StepRole::calls || role == StepRole::fetches; }

// Whether it knows a job by a key.
constexpr bool has_key(StepRole role) {
  return role == StepRole::looks_up || role == StepRole::records || role == StepRole::saves ||
         role == StepRole::calls || role == StepRole::custom;
}

struct StepKind {
  std::string_view name;     // as in a scenario: record
  std::string_view meaning;  // one sentence
  std::uint8_t number;       // its index in step_kinds(); stored codes contain it, so it never changes
  StepRole role;
  bool takes_handling_time = false;  // else no time, unless the board states one
  bool joins_transaction = false;    // it runs at the transactional store, and a rollback undoes it
  bool sets_status = false;          // its effect is a status; see statuses.hpp
  bool (*runs_at)(const Part&) = [](const Part&) { return false; };  // if it does not join
  const char* if_repeated = nullptr;  // the error for a handler that has it twice; nullptr allows that
  std::string_view follows{};         // an earlier step whose key and store it shares
  const char* if_first = nullptr;     // the error for a handler that lacks that earlier step

  // The remaining members apply to StepRole::custom.
  bool runs_in_worker = false;  // if the worker has no store for it, or `to` names the worker
  // Up to kMostStepOptions booleans, counts, choices or durations, each with a default. A search tries
  // faults that last just longer than each duration.
  std::span<const ParamSpec> (*options)() = [] { return std::span<const ParamSpec>(); };
  void (*serve)(Request&) = nullptr;     // runs at the store after the step's time; must answer or wait
  void (*on_timer)(Request&) = nullptr;  // runs when a timer from Request::start_timer() expires
  // If set, the step joins a transaction that is open at its store. This then runs at the commit, instead of
  // `serve`, and does not answer.
  void (*on_commit)(Request&) = nullptr;
  // Whether the worker sends the step again, as a cleanup, if the handler fails after it.
  bool (*runs_on_failure)(const BoardStep&) = [](const BoardStep&) { return false; };
  // Whether the worker sends that cleanup whenever the handler ends, even past a step with `ends_cleanup`.
  bool (*runs_at_end)(const BoardStep&) = [](const BoardStep&) { return false; };
  // Why the step is probably not what its author meant, as a note on the handler. Empty if it looks right.
  Sentence (*doubt)(const Board&, const BoardHandler&, const BoardStep&) = nullptr;
  bool ends_cleanup = false;  // a failure at or after this step does not clean up the step that it follows
  // How long the step holds something that a slow handler can lose, or kEndless. The pause that a search
  // assumes by default outlasts it.
  Duration (*hold)(const Handler&, const BoardStep&) = [](const Handler&, const BoardStep&) {
    return kEndless;
  };
};

std::span<const StepKind* const> step_kinds();
std::span<const StepKind* const> written_step_kinds();  // those that a handler can list
std::span<const std::string_view> step_names();
const StepKind* find_step_kind(std::string_view name);
// Converts the value of an option to the number that a step stores. A duration is in nanoseconds.
std::int64_t option_number(const Value& value);

}  // namespace ackboard
