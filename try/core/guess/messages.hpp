// Records the messages that a consumer publishes.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Stands for every destination in --compare: "not message.total".
inline constexpr const char* kMessageName = "message";

// `content` may have other bytes around its JSON, such as the properties of an AMQP message.
void record_message(Job& job, const std::string& destination, std::string_view content);

}  // namespace ackboard::trial
