#include "try/sources/message/payload_format.hpp"

#include <boost/algorithm/string.hpp>
#include <expected>
#include <format>

#include "io/document/document.hpp"
#include "io/text/percent_coding.hpp"
#include "try/core/url.hpp"
#include "try/services/provider/fields.hpp"
#include "try/sources/message/body.hpp"
#include "try/sources/message/captured.hpp"

namespace ackboard::trial {
namespace {

constexpr const char* kPayloadSpaces = " \t\r\n";

// Empty unless every part is NAME=VALUE.
std::vector<TextField> form_fields(std::string_view text) {
  std::vector<TextField> fields;
  if (text.find_first_of("\t\r\n") != text.npos || text.find_first_not_of('=', text.find('=')) == text.npos)
    return {};
  for (std::size_t start = 0, end = 0; start < text.size(); start = end + 1) {
    end = std::min(text.size(), text.find('&', start));
    const std::size_t sign = text.find_first_of("={<\" ", start);
    if (sign == start || sign >= end || text[sign] != '=') return {};
    fields.push_back({percent_decoded(text.substr(start, sign - start)), sign + 1, end - sign - 1});
  }
  return fields;
}

void add_xml_attributes(const std::string& text, std::size_t open, std::size_t close,
                        std::vector<TextField>& fields) {
  for (std::size_t quote = text.find_first_of("\"'>", open); quote < close;) {
    const std::size_t end = std::min(close, text.find(text[quote], quote + 1)),
                      last = text.find_last_not_of("= ", quote - 1),
                      first = text.find_last_of(" \t\r\n<", last) + 1;
    fields.push_back({text.substr(first, last + 1 - first), quote + 1, end - quote - 1});
    quote = text.find_first_of("\"'>", end + 1);
  }
}

std::vector<TextField> xml_fields(const std::string& text) {
  constexpr std::string_view kCdata = "<![CDATA[";
  std::vector<TextField> fields;
  for (std::size_t open = text.find('<'), close = 0; open != text.npos; open = text.find('<', close)) {
    close = text.find('>', open);
    if (close == text.npos || text.find_first_not_of("/?!", open + 1) != open + 1) continue;
    add_xml_attributes(text, open, close, fields);
    std::size_t start = std::min(text.size(), text.find_first_not_of(kPayloadSpaces, close + 1));
    const bool is_cdata = std::string_view(text).substr(start).starts_with(kCdata);
    if (is_cdata) start += kCdata.size();
    const std::size_t end =
        text.find_last_not_of(kPayloadSpaces, text.find(is_cdata ? "]]>" : "<", start) - 1) + 1;
    if (end > start)
      fields.push_back(
          {text.substr(open + 1, text.find_first_of(" \t\r\n>", open) - open - 1), start, end - start});
  }
  return fields;
}

// For a text that parse_value() accepts, because a scenario may have more than JSON allows.
Problem strict_json_problem(const std::string& bytes) {
  Problem problem{{1, 1}, "", "JSON allows neither a comment nor a comma before a closing bracket.", ""};
  try {
    std::ignore = Fields::parse(bytes);
  } catch (const Fields::parse_error& error) {
    for (const char each : bytes.substr(0, error.byte - 1)) {
      if (each == '\n') problem.place = {problem.place.line + 1, 0};
      if ((static_cast<unsigned char>(each) & 0xC0U) != 0x80U) ++problem.place.column;  // starts a character
    }
  }
  return problem;
}

}  // namespace

PayloadFormat payload_format(std::string_view text) {
  const std::string bytes = fill_template(text, 1), trimmed = boost::trim_copy(bytes);
  if (is_binary(bytes)) return PayloadFormat::other;
  if (trimmed.starts_with('<') && trimmed.ends_with('>')) return PayloadFormat::xml;
  return form_fields(bytes).empty() ? PayloadFormat::other : PayloadFormat::form;
}

std::string http_content_type(std::string_view text) {
  const PayloadFormat format = payload_format(text);
  if (format == PayloadFormat::other) return "";
  return format == PayloadFormat::form ? "application/x-www-form-urlencoded" : "application/xml";
}

std::vector<TextField> text_fields_of(const std::string& text) {
  const PayloadFormat format = payload_format(text);
  if (format == PayloadFormat::other) return {};
  return format == PayloadFormat::form ? form_fields(text) : xml_fields(text);
}

std::expected<void, std::string> check_json_syntax(const std::string& text) {
  // Each placeholder keeps its length, so that the columns are those of the file.
  const std::string bytes =
      fill_template(with_literal_braces(boost::replace_all_copy(text, "{number}", "11111111")), 1);
  const bool has_object = bytes.find_first_of("\"':", bytes.find('{')) != bytes.npos &&
                          boost::contains(bytes, ":") &&
                          (bytes.starts_with("{\n") || bytes.find_first_of("\"'") != bytes.npos);
  if (!has_object || is_binary(boost::erase_all_copy(bytes, "\x1B")) ||
      payload_format(text) != PayloadFormat::other || Fields::accept(bytes))
    return {};
  const ParsedDocument document = parse_value(bytes);
  Problem problem = document.problems.empty() ? strict_json_problem(bytes) : document.problems.back();
  if (boost::contains(bytes, "\x1B[")) problem.message += " Capture it without a terminal's color codes.";
  return std::unexpected(
      std::format("is not valid JSON: {}: {}", ackboard::place_text(problem.place), problem.message));
}

std::vector<std::string> payload_warnings(const TrialOptions& options) {
  std::vector<std::string> warnings;
  for (const std::string option : {"payload", "older"}) {
    const std::string text = options.setting(option);
    if (const auto checked = check_json_syntax(text); !checked && has_id_placeholder(text))
      warnings.push_back(std::format("--{} {}", option, checked.error()));
  }
  return warnings;
}

}  // namespace ackboard::trial
