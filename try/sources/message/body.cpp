#include "try/sources/message/body.hpp"

#include <algorithm>
#include <boost/algorithm/hex.hpp>

#include "io/text/encoding.hpp"
#include "io/text/quoted_text.hpp"
#include "try/sources/message/payload_format.hpp"

namespace ackboard::trial {

bool is_binary(std::string_view bytes) {
  const auto is_control_byte = [](unsigned char each) {
    return each < ' ' && each != '\t' && each != '\n' && each != '\r';
  };
  return std::ranges::any_of(bytes, is_control_byte) || valid_utf8(bytes) != bytes;
}

std::string template_of_file(const std::string& bytes) {
  if (std::string text = as_utf8(bytes); !is_binary(text)) return text;
  std::string escaped;
  for (const char byte : bytes) {
    const bool is_plain = byte >= ' ' && byte <= '~';
    escaped +=
        is_plain ? std::string(1, byte) : "{0x" + boost::algorithm::hex_lower(std::string(1, byte)) + "}";
  }
  return escaped;
}

std::string payload_of_file(const std::string& bytes) {
  const std::string text = template_of_file(bytes), line = text.substr(0, text.find_last_not_of("\r\n") + 1);
  return payload_format(line) == PayloadFormat::form ? line : text;
}

bool has_id_placeholder(std::string_view text) { return fill_template(text, 1) != fill_template(text, 2); }

bool has_binary_payload(const TrialOptions& options) {
  return is_binary(fill_template(options.setting("payload") + options.setting("older"), 1));
}

std::string default_content_type(const TrialOptions& options) {
  return has_binary_payload(options) ? "application/octet-stream" : "application/json";
}

}  // namespace ackboard::trial
