// Decompresses a Kafka record batch. The first byte chooses a codec, and a header that gets the rest past the
// codec's first check.
#include <array>

#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/core/limits.hpp"
#include "try/sources/kafka/compression.hpp"
#include "try/sources/kafka/kafka_wire.hpp"

namespace ackboard::trial {

void fuzz_wire(std::string_view bytes) {
  using namespace std::string_view_literals;
  constexpr std::array kHeaders{"\x1F\x8B\x08\0\0\0\0\0\0\x03"sv, "\x82SNAPPY\0\0\0\0\1\0\0\0\1"sv,
                                "\x04\x22\x4D\x18\x60\x40\x82"sv, "\x28\xB5\x2F\xFD\0\0"sv};
  if (bytes.empty()) return;
  const std::size_t choice = static_cast<unsigned char>(bytes.front()), codec = choice % kHeaders.size();
  std::string batch(choice < 128 ? kHeaders.at(codec) : ""sv);
  batch += bytes.substr(1);
  try {
    const std::string records = kafka::decompressed(batch, static_cast<std::int64_t>(codec + 1));
    require_property(records.size() <= limits::kMessage.most, "a batch stays within the limit");
  } catch (const kafka::Malformed&) {
    return;  // the proxy reports it
  }
}

}  // namespace ackboard::trial
