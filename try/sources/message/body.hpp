// The bytes of a message as a template for fill_template(), which is always text.
#pragma once

#include "try/core/base64.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

// Whether the bytes are no UTF-8, or have a control character other than a tab or a line break.
bool is_binary(std::string_view bytes);
// Converts a text file to UTF-8. In a binary file, it writes each unprintable byte as {0x0a}.
std::string template_of_file(const std::string& bytes);
// Like template_of_file(), but a form loses the file's last line break, which would join its last value.
std::string payload_of_file(const std::string& bytes);
bool has_id_placeholder(std::string_view text);
bool has_binary_payload(const TrialOptions& options);
// The Content-Type of --payload, unless an option gives one.
std::string default_content_type(const TrialOptions& options);

}  // namespace ackboard::trial
