// Recognizes a Go program, which reads the clock without the C library even where it links one. The preload
// includes this header too, so it needs no library. The offsets are those of elf(5), for 64 bits.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string_view>

namespace ackboard::trial {

// `read(buffer, size, offset)` works like pread() on the file.
//
// Go's linker writes a note of type 4 into the first bytes, unless the build ID is turned off. The section
// .noptrdata stays even then, but a tool can remove the table of sections.
template <class Read>
bool is_go_image(const Read& read) {
  constexpr std::uint64_t kPart = 4096, kNoteReach = 8 * kPart;
  char bytes[kPart + 16];
  const auto has = [&](std::uint64_t offset, std::string_view sign) {
    const auto size = read(bytes, sizeof bytes, offset);
    return size > 0 && std::string_view(bytes, static_cast<std::size_t>(size)).find(sign) != sign.npos;
  };
  const auto number = [&](std::uint64_t offset, std::size_t size) {
    std::uint64_t value = 0;
    return read(&value, size, offset) > 0 ? value : 0;
  };
  constexpr std::uint64_t kElf64 = 0x02'46'4c'45'7f;
  if (number(0, 5) != kElf64) return false;
  for (std::uint64_t offset = 0; offset < kNoteReach; offset += kPart) {
    if (has(offset, {"\4\0\0\0Go\0\0", 8})) return true;
  }
  const std::uint64_t sections = number(0x28, 8), names = sections + number(0x3a, 2) * number(0x3e, 2);
  return sections != 0 && has(number(names + 0x18, 8), {"\0.noptrdata\0", 12});
}

}  // namespace ackboard::trial
