// Finds the commands and replies in a stream of Redis's protocol, RESP2 or RESP3.
#pragma once

#include <chrono>
#include <map>
#include <string>
#include <string_view>

namespace ackboard::trial {

// Whether a connection's first bytes are a command.
bool is_resp_command(std::string_view bytes);
// The size of the first value or inline command. It is 0 if that is not complete yet.
std::size_t resp_size(std::string_view bytes);
// The name of a complete command, in capitals.
std::string resp_command(std::string_view command);
// Whether the command only sets up or checks the connection.
bool is_resp_housekeeping(const std::string& name);

// Updates the lifetimes of the keys that have one, as a complete command does.
void track_expiry(std::string_view command, std::map<std::string, std::chrono::milliseconds>& keys);

}  // namespace ackboard::trial
