#include "try/services/postgres/result_rows.hpp"

#include <algorithm>
#include <cstdint>

namespace ackboard::trial {
namespace {

std::string_view take_front(std::string_view& bytes, std::size_t size) {
  const std::string_view front = bytes.substr(0, size);
  bytes.remove_prefix(front.size());
  return front;
}

std::uint32_t take_length(std::string_view& bytes) {
  std::uint32_t value = 0;
  for (const char byte : take_front(bytes, 4)) value = value << 8U | static_cast<unsigned char>(byte);
  return value;
}

}  // namespace

std::size_t postgres_message_size(std::string_view bytes) {
  if (bytes.size() < 5) return 0;
  std::string_view rest = bytes.substr(1);
  const std::size_t size = std::max<std::size_t>(take_length(rest), 4) + 1;
  return size <= bytes.size() ? size : 0;
}

std::vector<std::string> column_names(std::string_view row_description) {
  constexpr std::size_t kAfterName = 19;  // the zero byte, and six numbers about the type
  std::vector<std::string> names;
  for (take_front(row_description, 2); !row_description.empty(); take_front(row_description, kAfterName))
    names.emplace_back(take_front(row_description, row_description.find('\0')));
  return names;
}

std::vector<std::optional<std::string_view>> column_values(std::string_view data_row) {
  std::vector<std::optional<std::string_view>> values;
  for (take_front(data_row, 2); !data_row.empty();) {
    const std::uint32_t size = take_length(data_row);
    values.push_back(size == UINT32_MAX ? std::nullopt : std::optional(take_front(data_row, size)));
  }
  return values;
}

std::string error_message(std::string_view error_response) {
  for (; !error_response.empty(); take_front(error_response, 1)) {
    const std::string_view field = take_front(error_response, error_response.find('\0'));
    if (field.starts_with('M')) return std::string(field.substr(1));
  }
  return "the server reported an error";
}

}  // namespace ackboard::trial
