#include "tests/support/this_build.hpp"

namespace ackboard {

#ifdef ACKBOARD_SANITIZED
const std::uint64_t kOneIn = 11;
#else
const std::uint64_t kOneIn = 1;
#endif

const char* const kCommandPath = ACKBOARD_BINARY_DIR "/ackboard";
const char* const kPlayerPath = ACKBOARD_BINARY_DIR "/ackboard-player";

}  // namespace ackboard
