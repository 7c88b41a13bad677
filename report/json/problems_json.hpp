// Errors and notes about an input, as JSON.
#pragma once

#include <optional>
#include <string>
#include <vector>

#include "io/document/document.hpp"
#include "io/json/json.hpp"

namespace ackboard {

// {"schema_version": 2, "file": ..., "errors": [{"line", "column", "path", "message", "nearest"}]}
// `file` is null for errors of the command line. Lines, columns and nearest names that do not exist are null.
Json problems_json(const std::optional<std::string>& file, const std::vector<Problem>& problems);
Json errors_json(const std::vector<Problem>& problems);  // the member "errors" alone

// [{"line", "column", "path", "message"}]: what is right but hardly meant.
Json notes_json(const std::vector<Problem>& notes);

}  // namespace ackboard
