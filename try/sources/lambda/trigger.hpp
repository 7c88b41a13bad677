// What invokes a Lambda function: the form of its events, and who retries a failed invocation.
#pragma once

#include <expected>
#include <span>

#include "try/core/history.hpp"
#include "try/services/provider/fields.hpp"

namespace ackboard::trial {

struct LambdaMessage {
  Job* job = nullptr;
  Form form = Form::usual;
  std::string id, body;
  std::string request_id;  // of its asynchronous invocation, which keeps it for the retries
  Millis sent_at{0};       // Unix time
  std::uint32_t receives = 0;
  std::uint32_t failures = 0;  // those that count toward MaximumRetryAttempts
  Elapsed failed_at{0};        // the last of them
  bool is_deleted = false;
  std::size_t index = 0;  // among the siblings
};
using LambdaBatch = std::vector<LambdaMessage*>;

enum class Retrier : std::uint8_t {
  queue,   // SQS delivers a message until it is deleted
  lambda,  // Lambda retries an asynchronous invocation, by default twice
  caller,  // API Gateway returns the error to its client
};

struct EventContext {
  const TrialOptions& options;
  std::string region;
  std::int64_t unix_seconds;  // by the consumer's clock
};

struct EventField {
  std::string_view name, pointer;  // in --message, and in a record
};

// A record is the part of an event that belongs to one message.
struct Trigger {
  std::string_view name;
  Retrier retrier;
  bool has_records;             // the event is {"Records": [...]}, and not the record itself
  std::string_view mark, body;  // JSON pointers: to a member that only its records have, and to the payload
  std::string_view defaults;    // a record; {region} is substituted
  std::span<const EventField> fields;
  void (*fill)(Fields& record, const LambdaMessage& message, const EventContext& context);
};

std::span<const Trigger> triggers();
// The one that --trigger names, or else SQS.
const Trigger& trigger_of(const TrialOptions& options);
// Fails if --trigger is unknown, or if --message, --headers or the payload does not fit that trigger.
std::expected<void, std::string> check_trigger_options(const TrialOptions& options);
Fields event_for(const LambdaBatch& batch, const EventContext& context);

// The status that API Gateway sends for the function's result, which is nothing after an error.
int gateway_status(const Trigger& trigger, const std::optional<std::string>& result);
// Whether the client of API Gateway sends its request again after this status.
bool is_retried_by_caller(int status, const TrialOptions& options);

std::string random_uuid();

}  // namespace ackboard::trial
