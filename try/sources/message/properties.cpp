#include "try/sources/message/properties.hpp"

#include <algorithm>
#include <expected>
#include <format>

#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard::trial {

std::expected<void, std::string> check_message_option(const TrialOptions& options,
                                                      const std::vector<std::string_view>& names) {
  for (const auto& [name, value] : options.pairs("message")) {
    if (std::ranges::count(names, name) > 0) continue;
    const std::string nearest = nearest_name(name, names);
    return std::unexpected(std::format("--message has no {} for this source. {}", name,
                                       nearest.empty() ? "It has " + listed({names.begin(), names.end()})
                                                       : "Did you mean " + nearest + "?"));
  }
  return {};
}

std::optional<std::string> message_property(const TrialOptions& options, std::string_view name) {
  std::optional<std::string> found;
  for (const auto& [each, value] : options.pairs("message")) {
    if (each == name) found = value;
  }
  return found;
}

Fields headers_for(const TrialOptions& options, JobId id) {
  const std::string text = options.setting("headers");
  return text.empty() ? Fields::object() : Fields::parse(fill_template(text, id), nullptr, false);
}

std::expected<void, std::string> check_headers_option(const TrialOptions& options) {
  if (headers_for(options, 1).is_object()) return {};
  return std::unexpected("--headers must be a JSON object of names and values");
}

}  // namespace ackboard::trial
