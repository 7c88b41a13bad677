// What a consumer does with a delivery: a short list of steps. The order is the lesson, so it is data, not
// code.
//
// The steps are declared in stores/; presets are lists that people know by a name.
#pragma once

#include <algorithm>
#include <array>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "sim/delay.hpp"
#include "sim/time.hpp"

namespace ackboard {

struct StepKind;

// What names a payment, to a record or to somebody who is called.
enum class KeyOf : std::uint8_t {
  none,
  business_id,   // of the job: the same however often it is published or delivered
  message_id,    // made anew for each publish
  delivery_tag,  // of the channel: counts from 1 again on each connection
  fresh,         // new for each request, a repeated one too
  per_call,      // new for each call, and kept while that is repeated
  entity,        // the same for all jobs of one entity, whichever queue they come from
};
std::span<const std::string_view> key_names();  // by KeyOf

// What a handler does after an answer that gives no result.
enum class AfterAnswer : std::uint8_t {
  retry,    // asks again, as often as the step may; after the last request it has failed
  requeue,  // gives its delivery back
  refuse,   // gives its delivery back for good
  ack,      // acknowledges its delivery, and is done
  go_on,    // logs the error, and runs its next step
};
std::span<const std::string_view> after_answer_names();  // by AfterAnswer

// What a handler does if the effect that a step requires is not committed.
enum class IfMissing : std::uint8_t { ack, requeue, refuse };
std::span<const std::string_view> if_missing_names();

// Of a call that states none: how often it asks at most, and how long it waits for each answer.
inline constexpr std::int64_t kUsualRequests = 3;
inline constexpr Duration kUsualTimeout = 10s;

inline constexpr std::size_t kMostStepOptions = 4;
inline constexpr std::size_t kMostSteps = 32;      // bits of TransactionRow::pending_effects
inline constexpr std::size_t kMostConditions = 7;  // of one step; see condition_detail()
inline constexpr std::size_t kMostHandlers = 100;  // of one worker

// The conditions that name no effect.
inline constexpr std::string_view kRedelivered = "redelivered", kEnough = "enough", kNewer = "newer";
constexpr bool names_effect(std::string_view condition) {
  return !condition.empty() && condition != kRedelivered && condition != kEnough && condition != kNewer;
}

// The status that every job starts with.
inline constexpr std::string_view kFirstStatus = "new";

struct HandlerStep {
  const StepKind* kind = nullptr;
  std::optional<Delay> takes;  // stated by the board; else the consumer's handling time if the kind takes it
  std::string name{};          // of its effect; empty: what its part calls it, such as `charge`
  std::string to{};            // the part that it asks; empty: the only one that it can ask
  std::optional<KeyOf> key{};  // not set: business_id for the record, none for a call
  std::optional<std::int64_t> requests{};  // of a call, at the most; not set: kUsualRequests
  std::optional<Duration> timeout{};       // of a call, for its answer; not set: kUsualTimeout
  std::optional<AfterAnswer> on_409{};     // of a call: its first request still runs; not set: retry
  std::optional<AfterAnswer> on_422{};     // of a call: the key came with another amount; not set: refuse
  std::optional<AfterAnswer> on_error{};   // of a call; not set: retry
  bool sets = false;       // of an effect: it sets a value, so that a repeat changes nothing; else it adds
  bool is_shared = false;  // of the record: its key does not name the subscriber
  std::array<std::optional<std::int64_t>, kMostStepOptions> options{};  // in the order of StepKind::options
  bool only_if_newer = false;             // a `set` effect does not overwrite a newer version of its entity
  std::string required{};                 // an effect of the same job that must be committed first
  std::optional<IfMissing> if_missing{};  // not set: the handler fails
  // Names of effects or cases, kRedelivered, kEnough or kNewer. The step runs if all of `if_true` are true,
  // and none of `unless` is.
  std::vector<std::string> if_true{}, unless{};
  std::string undoes{};             // the effect that the step cancels
  bool adds_to_read = false;        // it writes the total that the attempt read, plus the amount
  bool locks = false;               // a `read` keeps its row until the transaction ends
  std::vector<std::string> from{};  // the guard of a `status` step, whose `name` is the status that it writes

  std::string topic{};              // of a publish
  std::optional<Duration> delay{};  // of a publish; not set: the broker's

  [[nodiscard]] bool runs_if(std::string_view word) const { return std::ranges::contains(if_true, word); }
  [[nodiscard]] bool runs_unless(std::string_view word) const { return std::ranges::contains(unless, word); }
  [[nodiscard]] bool is_conditional() const { return !if_true.empty() || !unless.empty(); }
  friend bool operator==(const HandlerStep&, const HandlerStep&) = default;
};

// Up to 40 small letters and digits, with `_` between them: two names that look alike would be two effects.
bool is_effect_name(std::string_view name);

struct Handler {
  std::string_view preset;  // the name it was asked for by; empty for a list of its own
  std::vector<HandlerStep> steps;
  friend bool operator==(const Handler&, const Handler&) = default;
};

// A member of a worker's `handlers`. Without a name, it is the worker's `handler` and `on_giving_up`, which
// take every message.
struct NamedHandler {
  std::string name;
  Handler handler, on_giving_up{};
  std::vector<std::string> topics{};  // empty: its name
  std::string queue{};                // its subscription; empty: that of the link, or the worker's name
  bool is_object = false;             // the file has its steps under the key `handler`

  [[nodiscard]] std::span<const std::string> taken_topics() const {
    return topics.empty() && !name.empty() ? std::span(&name, 1) : std::span(topics);
  }
  [[nodiscard]] const Handler& list(bool is_giving_up) const { return is_giving_up ? on_giving_up : handler; }
  // The dotted path from the worker to one of the two lists, such as `handlers.place.on_giving_up`.
  [[nodiscard]] std::string path(bool is_giving_up = false) const;
  // The name of an `effect` step that states none. It is empty for a handler without a name.
  [[nodiscard]] std::string effect_name() const;
  friend bool operator==(const NamedHandler&, const NamedHandler&) = default;
};

// Whether the text is `name` or `name/type`, in up to 200 letters, digits and `_ - . : /`.
bool is_topic(std::string_view text);

struct HandlerPreset {
  std::string_view name;
  std::string_view meaning;
  std::vector<std::string_view> steps;
  std::optional<KeyOf> call_key{};        // of its call
  void (*configure)(Handler&) = nullptr;  // sets the options of its steps
  bool calls_if_linked = false;           // its `effect` becomes a `call` if the worker has a part to call
};

// The presets of which all steps are declared.
std::span<const HandlerPreset> handler_presets();

// The handler of that name, or nothing.
std::optional<Handler> handler_preset(std::string_view name);

// What is wrong with a list of steps: the index of the step and a sentence. Empty if it can run.
struct HandlerFault {
  std::size_t step;
  const char* message;  // "{1} commits, but no transaction is open": {1} is the step, or the handler
};
std::vector<HandlerFault> check_handler(const Handler& handler);

}  // namespace ackboard
