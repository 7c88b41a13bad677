// The codecs of Kafka's record batches: gzip, Snappy, LZ4 and Zstandard.
#pragma once

#include <cstdint>
#include <string>
#include <string_view>

namespace ackboard::trial::kafka {

// Throws Malformed, or LimitExceeded before the result outgrows the limit for a message.
std::string decompressed(std::string_view bytes, std::int64_t codec);

}  // namespace ackboard::trial::kafka
