#include "cli/page/html.hpp"

#include <algorithm>

#include "io/text/quoted_text.hpp"

namespace ackboard {

std::string html_text(std::string_view text) {
  std::string html;
  for (const char byte : printable(text)) {
    switch (byte) {
      case '&':
        html += "&amp;";
        break;
      case '<':
        html += "&lt;";
        break;
      case '>':
        html += "&gt;";
        break;
      case '"':
        html += "&quot;";
        break;
      case '\'':
        html += "&#39;";
        break;
      default:
        html += byte;
    }
  }
  return html;
}

std::string headline_html(std::string_view text) {
  std::string html = html_text(text);
  for (std::size_t at = html.find(' '); at != std::string::npos; at = html.find(' ', at + 1)) {
    const bool is_after_number = at > 0 && html[at - 1] >= '0' && html[at - 1] <= '9';
    const std::size_t word = std::min(html.find_first_of(" ,.:)", at + 1), html.size()) - at - 1;
    if (is_after_number && word <= 3) html.replace(at, 1, "\u00A0");
  }
  return html;
}

std::string html_json(const Json& document) {
  std::string html;
  for (const char byte : escaped_json(document.dump(-1, ' ', false, Json::error_handler_t::replace))) {
    if (byte == '<') {
      html += "\\u003c";  // outside of strings JSON has none
    } else {
      html += byte;
    }
  }
  return html;
}

std::string base64(std::string_view bytes) {
  constexpr std::string_view kDigits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789+/";
  std::string text;
  text.reserve((bytes.size() + 2) / 3 * 4);
  for (std::size_t at = 0; at < bytes.size(); at += 3) {
    std::uint32_t three = 0;
    for (std::size_t byte = at; byte < at + 3; ++byte)
      three = three << 8 | (byte < bytes.size() ? static_cast<unsigned char>(bytes[byte]) : 0U);
    for (std::size_t digit = 0; digit < 4; ++digit)
      text += at + digit > bytes.size() ? '=' : kDigits[three >> (18 - 6 * digit) & 63];
  }
  return text;
}

std::string short_number(double number) {
  const auto hundredths = static_cast<std::int64_t>(number * 100 + (number < 0 ? -0.5 : 0.5));
  const std::int64_t size = hundredths < 0 ? -hundredths : hundredths;
  std::string text = (hundredths < 0 ? "-" : "") + std::to_string(size / 100);
  if (size % 100 == 0) return text;
  text += size % 100 < 10 ? ".0" : ".";
  text += std::to_string(size % 10 == 0 ? size % 100 / 10 : size % 100);
  return text;
}

}  // namespace ackboard
