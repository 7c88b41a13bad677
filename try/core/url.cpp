#include "try/core/url.hpp"

#include <algorithm>
#include <cctype>
#include <cstdlib>

#include "io/text/percent_coding.hpp"

namespace ackboard::trial {

std::string Url::user() const {
  return percent_decoded(credentials.substr(0, std::min(credentials.find(':'), credentials.rfind('@'))));
}

std::string Url::password() const {
  const std::size_t colon = credentials.find(':');
  return colon == std::string::npos
             ? ""
             : percent_decoded(credentials.substr(colon + 1, credentials.size() - colon - 2));
}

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

std::string_view leading_login(std::string_view text) {
  text = text.substr(0, text.find_first_of(" \t\r\n\""));
  text = text.substr(0, text.find("://"));
  const std::string_view authority = text.substr(0, text.find('/'));
  if (const std::size_t host = authority.rfind('@'); host != std::string_view::npos)
    return text.substr(0, host);
  // A password may have an unescaped slash. Then what follows the colon is no port.
  const std::size_t colon = authority.find(':'), host = text.rfind('@');
  if (colon == std::string_view::npos || host == std::string_view::npos || text.starts_with('[')) return {};
  const std::string_view port = authority.substr(colon + 1);
  const bool is_port = port.starts_with('{') ||
                       (!port.empty() && port.find_first_not_of("0123456789") == std::string_view::npos);
  return is_port ? "" : text.substr(0, host);
}

std::string without_passwords(const std::string& text) {
  std::string masked;
  std::size_t copied = 0;
  for (std::size_t at = text.find("://"); at != std::string::npos; at = text.find("://", at + 1)) {
    const std::size_t start = at + 3;
    const std::string_view login = leading_login(std::string_view(text).substr(start));
    const std::size_t colon = login.find(':');
    if (colon == std::string_view::npos || colon + 1 == login.size()) continue;
    masked.append(text, copied, start + colon + 1 - copied) += "***";
    copied = start + login.size();
  }
  return masked.append(text, copied);
}

}  // namespace ackboard::trial
