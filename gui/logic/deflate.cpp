#include "gui/logic/deflate.hpp"

#include <cstdlib>
#include <memory>
#include <new>

// This file compiles a private copy of stb's zlib functions: a browser has no libstb, and the headers declare
// the compressor only in their implementation.
#ifndef __clang_analyzer__
#define STB_IMAGE_STATIC
#define STB_IMAGE_IMPLEMENTATION
#define STB_IMAGE_WRITE_STATIC
#define STB_IMAGE_WRITE_IMPLEMENTATION
#else
extern "C" unsigned char* stbi_zlib_compress(unsigned char* data, int data_len, int* out_len, int quality);
#endif
#define STBI_ONLY_PNG
#define STBI_NO_STDIO
#define STBI_NO_LINEAR
#define STBI_NO_SIMD
#define STBI_WRITE_NO_STDIO
#include <stb_image.h>
#include <stb_image_write.h>

namespace ackboard {

std::vector<std::uint8_t> deflated(std::string_view text) {
  constexpr int kMatchesTried = 64;
  std::vector<unsigned char> input(text.begin(), text.end());
  int size = 0;
  const std::unique_ptr<unsigned char, void (*)(void*)> bytes(
      stbi_zlib_compress(input.data(), static_cast<int>(input.size()), &size, kMatchesTried), std::free);
  if (bytes == nullptr) throw std::bad_alloc();
  return {bytes.get(), bytes.get() + size};
}

std::optional<std::string> inflated(std::span<const std::uint8_t> bytes, std::size_t size) {
  std::string text(size, '\0');
  const int written =
      stbi_zlib_decode_buffer(text.data(), static_cast<int>(size),
                              reinterpret_cast<const char*>(bytes.data()), static_cast<int>(bytes.size()));
  if (written != static_cast<int>(size)) return std::nullopt;
  return text;
}

}  // namespace ackboard
