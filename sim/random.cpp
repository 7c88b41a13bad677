#include "sim/random.hpp"

#define XXH_INLINE_ALL
#include <xxhash.h>

namespace ackboard {
std::uint64_t hash_name(std::string_view name) { return XXH3_64bits(name.data(), name.size()); }

Stream::Stream(std::uint64_t seed, std::uint64_t name_hash, Purpose purpose) {
  key_ = philox<10>({name_hash, static_cast<std::uint64_t>(purpose)}, seed)[0];
}

}  // namespace ackboard
