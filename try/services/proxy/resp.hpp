// Finds the commands and replies in a stream of Redis's protocol, RESP2 or RESP3.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

// Whether a connection's first bytes are a command.
bool is_resp_command(std::string_view bytes);
// The size of the first value or inline command. It is 0 if that is not complete yet.
std::size_t resp_size(std::string_view bytes);
// The name of a complete command, in capitals.
std::string resp_command(std::string_view command);
// Whether the command only sets up or checks the connection.
bool is_resp_housekeeping(const std::string& name);
// Whether the command is known to change no key.
bool is_resp_read(const std::string& name);
// The databases that a Lua script selects. A computed one is "?".
std::vector<std::string> databases_selected_in(const std::string& script);

// The name and the arguments of a complete command.
std::vector<std::string> resp_words(std::string_view command);
// The first key among those words. It is empty if there is none.
std::string resp_key(const std::vector<std::string>& words, const std::string& command);
// The complete values in an array.
std::vector<std::string_view> resp_elements(std::string_view array);
std::string resp_encoded(const std::vector<std::string>& command);

}  // namespace ackboard::trial
