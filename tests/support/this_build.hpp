// The values that differ between builds.
#pragma once

#include <cstdint>

namespace ackboard {

// A test that loops over many cases takes one in so many. With sanitizers a case takes ten times as long.
extern const std::uint64_t kOneIn;

// The paths of this build's programs.
extern const char* const kCommandPath;
extern const char* const kPlayerPath;

}  // namespace ackboard
