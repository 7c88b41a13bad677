// Tells the format of a payload from its text, and finds the fields of those that are not JSON.
#pragma once

#include <expected>

#include "try/trial.hpp"

namespace ackboard::trial {

enum class PayloadFormat : std::uint8_t { other, form, xml };
// The text may have placeholders.
PayloadFormat payload_format(std::string_view text);
// The Content-Type with which an HTTP sender posts a form or XML. Empty for another format.
std::string http_content_type(std::string_view text);

struct TextField {
  std::string name;
  std::size_t offset = 0, size = 0;  // of the value
};
// The fields of a form, or the attributes and the elements with text of an XML document.
std::vector<TextField> text_fields_of(const std::string& text);

// Fails if the template has an object's member and yet is no JSON. The error is a phrase such as
// "is not valid JSON: line 3, column 1: ...".
std::expected<void, std::string> check_json_syntax(const std::string& text);
// A payload with placeholders is sent whatever its syntax, because the consumer may expect just that.
std::vector<std::string> payload_warnings(const TrialOptions& options);

}  // namespace ackboard::trial
