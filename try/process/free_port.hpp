#pragma once

#include <cstdint>

namespace ackboard::trial {

// A port of this machine on which nothing listens.
std::uint16_t free_port();

}  // namespace ackboard::trial
