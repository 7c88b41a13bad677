#include "tests/support/this_build.hpp"

namespace ackboard {

#ifdef ACKBOARD_SANITIZED
const std::uint64_t kOneIn = 11;
#else
const std::uint64_t kOneIn = 1;
#endif

const char* const kCommandPath = ACKBOARD_COMMAND;
#ifdef ACKBOARD_PLAYER
const char* const kPlayerPath = ACKBOARD_PLAYER;
#endif

}  // namespace ackboard
