// Decodes the messages with which PostgreSQL responds to a simple query. This does no I/O.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

// The size of the first message with its type and length. It is 0 if that is not complete yet.
std::size_t postgres_message_size(std::string_view bytes);

// Each of these takes the body of a message, and ignores what is malformed.
std::vector<std::string> column_names(std::string_view row_description);
std::vector<std::optional<std::string_view>> column_values(std::string_view data_row);
std::string error_message(std::string_view error_response);

}  // namespace ackboard::trial
