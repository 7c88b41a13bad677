// The reader of a mocked host's response file. docs/try-mocks.md describes the format.
#pragma once

#include <expected>

#include "io/document/document.hpp"
#include "try/services/mock/mocked_host.hpp"

namespace ackboard::trial {

// `given` is a file's name, or a JSON object. The error lists every problem with its place.
std::expected<ApiFile, std::string> read_responses(const std::string& given);
std::vector<Problem> read_responses(const Node& document, ApiFile& api);

}  // namespace ackboard::trial
