// Recognizes the Redis commands that run a Lua script or a function.
#pragma once

#include <string_view>

namespace ackboard::trial {

inline bool is_script_call(std::string_view command) {
  return command.starts_with("EVAL") || command.starts_with("FCALL");
}

}  // namespace ackboard::trial
