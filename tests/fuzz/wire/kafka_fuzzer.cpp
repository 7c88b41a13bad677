// Decodes Kafka messages of every supported version, and record batches. The first three bytes choose which.
#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/sources/kafka/record_batch.hpp"

namespace ackboard::trial {
namespace {

void check_framing(std::string_view bytes) {
  std::string buffer(bytes), forwarded;
  while (const auto message = kafka::take_message(buffer)) forwarded += kafka::with_size(*message);
  require_property(forwarded + buffer == bytes, "framing loses no byte");
}

void check_batch(std::string_view bytes) {
  const kafka::Batch batch = kafka::first_batch(bytes);
  const std::vector<kafka::Record> records = kafka::decode_records(batch.content, batch.count);
  if (records.empty()) return;
  const std::string again = kafka::encode_batch(records, Millis(0));
  require_property(kafka::decode_records(kafka::first_batch(again).content, batch.count).back().value ==
                       records.back().value,
                   "a record survives encoding");
}

// A flexible version loses its tagged fields.
void check_layout(std::string_view layout, int version, std::string_view bytes, bool is_flexible) {
  std::string_view rest = bytes;
  const std::string again =
      kafka::encode(layout, version, kafka::decode(layout, version, rest, is_flexible), is_flexible);
  require_property(is_flexible || again.size() + rest.size() == bytes.size(), "a message keeps its size");
  rest = again;
  kafka::decode(layout, version, rest, is_flexible);
  require_property(rest.empty(), "an encoded message is read whole");
}

}  // namespace

void fuzz_wire(std::string_view bytes) {
  if (bytes.size() < 3) return;
  const auto choice = [bytes](std::size_t at) { return static_cast<unsigned char>(bytes[at]); };
  const kafka::Api& api = kafka::apis()[choice(0) % kafka::apis().size()];
  const int version = api.oldest + choice(1) % (api.newest - api.oldest + 1), part = choice(2) % 4;
  bytes.remove_prefix(3);
  try {
    if (part == 0) check_framing(bytes);
    if (part == 1) check_batch(bytes);
    if (part > 1)
      check_layout(part == 2 ? api.request : api.response, version, bytes, api.is_flexible(version));
  } catch (const kafka::Malformed&) {
    return;  // the proxy reports it
  }
}

}  // namespace ackboard::trial
