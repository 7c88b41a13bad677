#include "io/document/yaml.hpp"

#include <algorithm>
#include <cstddef>
#include <string>

#include "io/text/spelling.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

std::string_view take_yaml_line(std::string_view& text) {
  const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
  text.remove_prefix(std::min(line.size() + 1, text.size()));
  return line;
}

// Returns the unquoted key that the line starts with, or an empty text.
std::string_view yaml_key_of(std::string_view line) {
  const std::size_t colon = lower_case(line).find_first_not_of("abcdefghijklmnopqrstuvwxyz0123456789_-$");
  if (colon == std::string::npos) return {};
  const std::string_view rest = line.substr(colon);
  return rest == ":" || rest.starts_with(": ") ? line.substr(0, colon) : std::string_view();
}

}  // namespace

bool looks_like_yaml(std::string_view text) {
  while (!text.empty()) {
    const std::string_view line = trimmed(take_yaml_line(text));
    if (line.empty() || line.starts_with('#')) continue;
    return line == "---" || line.starts_with("%YAML") || !yaml_key_of(line).empty();
  }
  return false;
}

bool has_yaml_key(std::string_view text, std::string_view key) {
  while (!text.empty()) {
    if (yaml_key_of(take_yaml_line(text)) == key) return true;
  }
  return false;
}

}  // namespace ackboard
