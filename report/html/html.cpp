#include "report/html/html.hpp"

#include <algorithm>

#include "io/text/quoted_text.hpp"
#include "levels/level/board_code.hpp"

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

std::string sentence_html(const std::string& sentence) {
  std::string html;
  bool is_code = false;
  for (const char each : html_text(sentence)) {
    if (each == '`') {
      html += is_code ? "</code>" : "<code>";
      is_code = !is_code;
    } else {
      html += each;
    }
  }
  return is_code ? html + "</code>" : html;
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
  for (const char byte : escaped_json(json_line(document))) {
    if (byte == '<') {
      html += "\\u003c";  // outside of strings JSON has none
    } else {
      html += byte;
    }
  }
  return html;
}

std::string base64(std::string_view bytes) {
  std::string text = base64url({reinterpret_cast<const std::uint8_t*>(bytes.data()), bytes.size()});
  for (char& digit : text) digit = digit == '-' ? '+' : digit == '_' ? '/' : digit;
  return text.append((4 - text.size() % 4) % 4, '=');
}

std::string clock_text(Time at) {
  const std::int64_t ms = at.time_since_epoch() / 1ms;
  std::string rest = std::to_string(ms % 1000);
  rest.insert(0, 3 - rest.size(), '0');
  return std::to_string(ms / 1000) + "." + rest + " s";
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
