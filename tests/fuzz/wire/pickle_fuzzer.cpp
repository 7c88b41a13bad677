// Reads the bytes as the opcodes of a pickle, between its header and its end.
#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/live/pickle.hpp"

namespace ackboard::trial {

void fuzz_wire(std::string_view bytes) {
  constexpr std::size_t kLargestText = std::size_t{8} << 20U;
  const std::optional<std::string> text = unpickled("\x80\x04" + std::string(bytes) + ".");
  require_property(!text || text->size() < kLargestText, "references cannot multiply a value without bound");
}

}  // namespace ackboard::trial
