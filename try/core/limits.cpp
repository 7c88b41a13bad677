#include "try/core/limits.hpp"

#include <algorithm>

#include "io/text/layout.hpp"

namespace ackboard::trial {
namespace {

std::string limit_text(const Limit& limit) {
  return limit.unit.empty() ? ackboard::number_text(limit.most >> 20U) + " MiB"
                            : ackboard::number_text(limit.most) + " " + std::string(limit.unit);
}

// The offset of the quote that closes the string at `open`, or one beyond the text.
std::size_t closing_json_quote(std::string_view text, std::size_t open) {
  std::size_t at = open + 1;
  while (at < text.size() && text[at] != '"') at += text[at] == '\\' ? 2U : 1U;
  return at;
}

}  // namespace

LimitExceeded::LimitExceeded(std::string_view subject, const Limit& limit)
    : std::runtime_error(std::string(subject) + " exceeds Ackboard's limit of " + limit_text(limit) +
                         ". Use smaller test data.") {}

void check_json_limits(std::string_view subject, std::string_view text) {
  constexpr std::string_view kSpacesAndByteOrderMark = " \t\r\n\xEF\xBB\xBF";
  text.remove_prefix(std::min(text.size(), text.find_first_not_of(kSpacesAndByteOrderMark)));
  if (!text.starts_with('{') && !text.starts_with('[')) return;
  std::uint64_t depth = 0, values = 0;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const char sign = text[at];
    const bool opens = sign == '{' || sign == '[';
    if (sign == '"') at = closing_json_quote(text, at);
    if (opens) check_limit(subject, ++depth, limits::kNesting);
    if (opens || sign == ',') check_limit(subject, ++values, limits::kValues);
    if ((sign == '}' || sign == ']') && --depth == 0) return;
  }
}

}  // namespace ackboard::trial
