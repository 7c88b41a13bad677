// Reads a message of MongoDB. JSON is encoded first, and the pairs of bytes after its line then damage the
// message.
#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/services/mongodb/mongo_statement.hpp"

namespace ackboard::trial {

void fuzz_wire(std::string_view bytes) {
  std::string wire(bytes);
  if (bytes.starts_with('{')) {
    const Fields first = request_fields(std::string(take_until(bytes, '\n')));
    wire = mongo_message(
        bson_joined(bson_of(first), bson_of(request_fields(std::string(take_until(bytes, '\n'))))));
    for (; bytes.size() > 1; bytes.remove_prefix(2))
      wire.at(static_cast<unsigned char>(bytes[0]) % wire.size()) = bytes[1];
  }
  const MongoMessage message(wire);
  mongo_statement(message, "shop", 1'800'000'000);
  for (const std::string_view document : message.batch()) bson_fields(document);
  if (message.body.empty() || !message.error().empty()) return;
  const std::string hello = hello_at_proxy(wire, "127.0.0.1:1");
  require_property(mongo_message_size(hello) == hello.size(), "a changed reply states its size");
}

}  // namespace ackboard::trial
