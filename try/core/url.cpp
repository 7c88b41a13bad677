#include "try/core/url.hpp"

#include <cstdlib>
#include <regex>

namespace ackboard::trial {

Url::Url(std::string_view text) : rest(text) {
  const std::size_t separator = text.find("://");
  if (separator == text.npos) return;
  scheme = text.substr(0, separator);
  text.remove_prefix(separator + 3);
  host = text.substr(0, text.find('/'));
  host.resize(std::min(host.size(), host.find('?', host.rfind('@') + 1)));
  rest = text.substr(host.size());
  credentials = host.substr(0, host.rfind('@') + 1);
  host.erase(0, credentials.size());
  const std::size_t colon = host.rfind(':');
  if (colon == host.npos || host.ends_with(']')) return;
  // NOLINTNEXTLINE(bugprone-unchecked-string-to-number-conversion): an unreadable port becomes 0
  port = std::atoi(host.c_str() + colon + 1);
  host.resize(colon);
}

std::string without_passwords(const std::string& text) {
  return std::regex_replace(text, std::regex(R"((://[^:/@\s]*:)[^\s/]+@)"), "$1***@");
}

}  // namespace ackboard::trial
