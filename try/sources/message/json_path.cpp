#include "try/sources/message/json_path.hpp"

#include <algorithm>
#include <cctype>

#include "try/core/limits.hpp"
#include "try/services/provider/fields.hpp"

namespace ackboard::trial {
namespace {

void add_values(const Fields& value, const std::string& path, std::uint64_t depth,
                std::map<std::string, std::string>& values) {
  if (depth > limits::kNesting.most) return;
  if (value.is_structured()) {
    for (const auto& each : value.items())
      add_values(each.value(), path.empty() ? each.key() : path + "." + each.key(), depth + 1, values);
  } else if (value.is_string() || value.is_number_integer()) {
    const Fields inner = Fields::parse(plain_text(value), nullptr, false);
    if (inner.is_structured()) return add_values(inner, path, depth + 1, values);
    values[path] = plain_text(value);
  }
}

bool is_letter_or_digit(const std::string& text, std::size_t at) {
  return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
}

}  // namespace

std::map<std::string, std::string> values_by_path(const std::string& json) {
  std::map<std::string, std::string> values;
  const Fields root = Fields::parse(json, nullptr, false);
  if (root.is_structured()) add_values(root, "", 0, values);
  return values;
}

std::string plain_path(std::string path) {
  if (path.starts_with('/')) std::ranges::replace(path, '/', '.');
  std::ranges::replace(path, '[', '.');
  std::erase(path, ']');
  return path.erase(0, path.find_first_not_of(path.starts_with("$.") ? "$." : "."));
}

// The parser gives no positions. So each word that looks like the value is replaced with a number that
// encodes its offset, and the path then leads to the right one.
std::optional<std::size_t> offset_of_value(const std::string& json, const std::string& path) {
  constexpr std::size_t kMark = 1'000'000'000;
  const std::string value = values_by_path(json)[path];
  if (value.empty()) return std::nullopt;
  std::string marked;
  std::map<std::string, std::size_t> offsets;
  std::size_t copied = 0;
  for (std::size_t at = json.find(value); at != json.npos; at = json.find(value, at + value.size())) {
    if (is_letter_or_digit(json, at - 1) || is_letter_or_digit(json, at + value.size())) continue;
    const std::string mark = std::to_string(kMark + at);
    offsets[mark] = at;
    marked.append(json, copied, at - copied) += mark;
    copied = at + value.size();
  }
  const auto found = offsets.find(values_by_path(marked.append(json, copied))[path]);
  return found == offsets.end() ? std::nullopt : std::optional(found->second);
}

}  // namespace ackboard::trial
