// Recognizes YAML, which Ackboard does not read, so that an error can say so.
#pragma once

#include <string_view>

namespace ackboard {

// True if the first line that is not blank or a "#" comment is "---", a YAML directive or "key: ...".
bool looks_like_yaml(std::string_view text);

// True if a line starts with this key and a colon, as a top-level key of YAML does.
bool has_yaml_key(std::string_view text, std::string_view key);

}  // namespace ackboard
