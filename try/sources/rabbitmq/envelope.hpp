// The exchange, the routing key and the properties that --message and --headers give to a message.
#pragma once

#include <expected>

#include "try/sources/rabbitmq/amqp_client.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

std::expected<void, std::string> check_envelope_options(const TrialOptions& options);
OutgoingMessage message_for(const TrialOptions& options, JobId job, Form form, std::string body);
// The key of a binding to a topic exchange that matches the routing key of every payment.
std::string binding_key_of(const TrialOptions& options);

}  // namespace ackboard::trial
