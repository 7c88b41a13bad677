// What a source or a service declares about itself: options, injection points and words. This is plain data.
#pragma once

#include <algorithm>
#include <array>
#include <expected>
#include <memory>
#include <span>
#include <string_view>

#include "try/core/fault_table.hpp"
#include "try/core/moment.hpp"

namespace ackboard::trial {

class Source;
class Service;
struct ServiceContext;
struct SourceContext;
class OptionErrors;

// A text option. It becomes the flag --NAME, a member of the scenario's "try" and a part of the schema.
struct OptionSpec {
  // Only a portable option is saved in a scenario. A secret is also left out of replay commands.
  enum class Scope : std::uint8_t { portable, local, secret };
  // `pairs` is a repeatable NAME=VALUE, and an object in a scenario. A flag that is set has the text "true".
  // `hosts` is like `pairs`, but each name is a host and needs no value.
  enum class Form : std::uint8_t { text, pairs, flag, hosts };
  std::string_view name, value_name, help, schema_description;
  Scope scope = Scope::portable;
  Form form = Form::text;

  bool needs_selector = false;  // it is an error unless its source is selected

  [[nodiscard]] constexpr OptionSpec only_for_source() const {
    OptionSpec option = *this;
    option.needs_selector = true;
    return option;
  }
};

// The faults of an injection point, besides an error. Each level includes the ones before it.
enum class PointFaults : std::uint8_t { none, kill, cut, duplicate, kill_child };

enum class ErrorKind : std::uint8_t { unavailable, in_progress, rate_limited, declined, deadlock };

// An error with which a service can respond at an injection point.
struct ServiceError {
  std::string_view trace;  // its line in a trace
  ErrorKind kind = ErrorKind::unavailable;
  bool can_last = false;  // the retries of the request may get it too
  // The response of an HTTP service.
  int status = 0;
  std::string_view type{}, code{}, message{};
  // Whether an operation can get the error, given all operations of a payment. If this is null, any can.
  bool (*fits)(const std::string& operation, const std::vector<std::string>& operations) = nullptr;
  // Set if the error is a state of that server, which also refuses the request's immediate retries.
  std::optional<ServiceId> state_of{};
};

// In the texts, `{}` stands for the payment.
struct InjectionPoint {
  MomentKind kind;
  PointFaults faults;
  std::string_view name;              // part of a fault's name, so it must not change: "after the charge"
  std::string_view when;              // follows "your consumer was killed"
  std::string_view event{}, arrow{};  // a line of a trace, and the label in a diagram
  bool is_inbound = false;            // the arrow points to the consumer
  std::span<const ServiceError> errors{};
  std::string_view when_answered{};  // replaces `when` for an error or a delay
  bool has_connection = true;        // otherwise there is nothing to cut

  // The same point for a request that names no payment.
  [[nodiscard]] constexpr InjectionPoint unnamed(MomentKind other_kind,
                                                 std::optional<PointFaults> other_faults = {}) const {
    InjectionPoint other = *this;
    other.kind = other_kind;
    other.faults = other_faults.value_or(faults);
    return other;
  }
};

struct Participant {
  std::string_view title, peer;  // its name in a diagram, and in a sentence
  std::span<const InjectionPoint> points;
};

struct SourceKind {
  Participant sender;
  OptionSpec selector;  // setting this option selects the source
  const SourceSupport* support;
  std::span<const OptionSpec> options;
  std::string_view board_part, board_protocol;  // the simulated broker that matches it
  std::string_view accepted;                    // completes "payment 1 done, but never ..."
  std::string_view not_tested;
  std::string_view advice_on_loss, advice_on_error;  // for an early acknowledgment, and for a swallowed error
  std::string_view payload;                          // the default of --payload
  std::unique_ptr<Source> (*make)(const SourceContext&);
  std::string_view before_duplicate{};  // follows "Ackboard pauses the first copy here"
  std::string_view retry_window =
      "A message can be redelivered for as long as its queue or dead-letter queue keeps it.";
  int retry_hours = 14 * 24;  // that window; a queue counts with the longest retention of SQS
  bool calls_api = false;  // set by source_of(): the trial's requests are called API calls, and not charges

  // The option that gives its own server, and that server's scheme if it has a usual port.
  std::string_view server_option{}, server_scheme{};
  std::string_view obstacle_to_copies{};  // what the copies of --parallel would share

  // Each of these may be null.
  const SourceKind& (*variant_for)(const TrialOptions&) = nullptr;  // with the words that fit the options
  // For `ackboard check`, before and after the message is expanded. The first runs for unselected sources
  // too.
  void (*check_options)(const TrialOptions&, OptionErrors&) = nullptr;
  void (*check_message)(const TrialOptions&, OptionErrors&) = nullptr;
  std::expected<void, std::string> (*expand_message)(TrialOptions&) = nullptr;
  std::expected<void, std::string> (*complete_command)(TrialOptions&) = nullptr;
  // Fails if the user's queue has messages.
  std::expected<void, std::string> (*check_unoccupied)(const TrialOptions&) = nullptr;
};

inline constexpr int kShopifyRetryHours = 4;

struct ServiceKind : Participant {
  std::unique_ptr<Service> (*make)(const ServiceContext&);  // returns nullptr if no option enables it
};

Party party_at(MomentKind point);  // the service that declares the point, or else the source
const Participant& participant_of(Party party, const SourceKind& source);
// Throws if neither the source nor a service declares the point.
const InjectionPoint& point_of(MomentKind kind, const SourceKind& source);

}  // namespace ackboard::trial
