// Compression in the zlib format (RFC 1950).
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard {

std::vector<std::uint8_t> deflated(std::string_view text);

// Returns nothing unless `bytes` inflate to exactly `size` bytes. It never allocates more than that.
std::optional<std::string> inflated(std::span<const std::uint8_t> bytes, std::size_t size);

}  // namespace ackboard
