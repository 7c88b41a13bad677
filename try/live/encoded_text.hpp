// Finds the text inside a job's payload, which a queue may keep as Base64 or in a binary column.
#pragma once

#include <string>
#include <string_view>

namespace ackboard::trial {

// The value, followed by the decoded form of each word that could hold a payment's ID in Base64 or
// hexadecimal digits. The result is only for find_id().
std::string with_decoded_words(std::string_view value);

}  // namespace ackboard::trial
