// The messages that a consumer publishes. One may be repeated, but not with another amount or currency.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Stands for every destination in --compare: "not message.total".
inline constexpr const char* kMessageName = "message";

// `content` may have other bytes around its JSON, such as the properties of an AMQP message.
void record_message(Job& job, const std::string& destination, std::string_view content);

// "amount 0 instead of 999", or an empty string.
std::string wrong_message_terms(const History& history, const Job& job, const std::string& destination);

}  // namespace ackboard::trial
