#include "tests/fuzz/wire/wire_harness.hpp"

#include <algorithm>
#include <cstdio>
#include <cstdlib>

#include "try/core/limits.hpp"

namespace ackboard::trial {

void require_property(bool holds, const char* property) {
  if (holds) return;
  std::fprintf(stderr, "This does not hold: %s\n", property);
  std::abort();
}

std::string_view take_until(std::string_view& bytes, char separator) {
  const std::string_view taken = bytes.substr(0, bytes.find(separator));
  bytes.remove_prefix(std::min(bytes.size(), taken.size() + 1));
  return taken;
}

}  // namespace ackboard::trial

// NOLINTNEXTLINE(readability-identifier-naming): libFuzzer chooses the name
extern "C" int LLVMFuzzerTestOneInput(const std::uint8_t* data, std::size_t size) {
  try {
    ackboard::trial::fuzz_wire({reinterpret_cast<const char*>(data), size});
  } catch (const ackboard::trial::LimitExceeded&) {
    return 0;  // a trial would end with a message
  }
  return 0;
}
