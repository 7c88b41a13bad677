#include "gui/logic/deflate.hpp"

#include <zlib.h>

#include <new>

namespace ackboard {

std::vector<std::uint8_t> deflated(std::string_view text) {
  uLongf size = compressBound(text.size());
  std::vector<std::uint8_t> bytes(size);
  const auto* input = reinterpret_cast<const Bytef*>(text.data());
  if (compress2(bytes.data(), &size, input, text.size(), Z_BEST_COMPRESSION) != Z_OK) throw std::bad_alloc();
  bytes.resize(size);
  return bytes;
}

std::optional<std::string> inflated(std::span<const std::uint8_t> bytes, std::size_t size) {
  std::string text(size, '\0');
  uLongf written = size;
  const int status = uncompress(reinterpret_cast<Bytef*>(text.data()), &written, bytes.data(), bytes.size());
  if (status != Z_OK || written != size) return std::nullopt;
  return text;
}

}  // namespace ackboard
