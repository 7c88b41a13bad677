// Recordings of a handler that claims its key in a real Redis. tests/recorders/record_redis.py writes them.
#pragma once

namespace ackboard::real_redis {

inline constexpr const char* kFile = "tests/data/real-redis.json";

}  // namespace ackboard::real_redis
