#include "cli/log_guard.hpp"

#include <algorithm>
#include <cstddef>

namespace ackboard {

LogGuard::~LogGuard() { stream_.rdbuf(target_); }

void LogGuard::write_commands(std::ostream& stream, std::string_view commands) {
  auto* guard = dynamic_cast<LogGuard*>(stream.rdbuf());
  if (guard != nullptr) guard->is_open_ = true;
  stream << commands;
  if (guard != nullptr) guard->is_open_ = false;
}

std::string_view LogGuard::replacement_for(char byte) {
  const Line line = line_;
  const int hashes = hashes_;
  // A byte outside ASCII may belong to one of Unicode's spaces, which the runner trims too.
  const bool is_visible = byte > ' ' && byte <= '~';
  if (byte == '\n' || byte == '\r') {
    line_ = Line::blank;
  } else if (is_visible) {
    line_ = line == Line::blank && byte == ':' ? Line::one_colon : Line::text;
  }
  const bool is_letter = byte >= 'a' && byte <= 'z';
  hashes_ = byte == '#' ? std::min(hashes + 1, 2) : (hashes == 2 && is_letter ? 2 : 0);
  if (byte == ':' && line == Line::one_colon && !is_open_) return " :";
  if (byte == '[' && hashes == 2) return "\\u005b";
  return {};
}

bool LogGuard::pass_on(std::string_view text) {
  const auto size = static_cast<std::streamsize>(text.size());
  // NOLINTNEXTLINE(bugprone-suspicious-stringview-data-usage): the size is passed too
  return target_->sputn(text.data(), size) == size;
}

std::streamsize LogGuard::xsputn(const char* text, std::streamsize size) {
  const std::string_view all(text, static_cast<std::size_t>(size));
  std::size_t written = 0;
  // Without these bytes, only the start of a line can be a command. That keeps a long trace fast.
  const bool is_plain = all.find('#') == std::string_view::npos && all.find('\r') == std::string_view::npos;
  for (std::size_t at = 0; at < all.size(); ++at) {
    if (is_plain && line_ == Line::text && hashes_ == 0) at = std::min(all.find('\n', at), all.size() - 1);
    const std::string_view replacement = replacement_for(all[at]);
    if (replacement.empty()) continue;
    if (!pass_on(all.substr(written, at - written)) || !pass_on(replacement)) return 0;
    written = at + 1;
  }
  return pass_on(all.substr(written)) ? size : 0;
}

LogGuard::int_type LogGuard::overflow(int_type character) {
  if (traits_type::eq_int_type(character, traits_type::eof())) return traits_type::not_eof(character);
  const char byte = traits_type::to_char_type(character);
  return xsputn(&byte, 1) == 1 ? character : traits_type::eof();
}

}  // namespace ackboard
