// Reads AMQP frames and collects them into messages, as the proxy does.
#include "tests/fuzz/wire/wire_harness.hpp"
#include "try/sources/rabbitmq/amqp_frames.hpp"

namespace ackboard::trial {

void fuzz_wire(std::string_view bytes) {
  AmqpMessage message;
  while (bytes.size() >= kFrameHeadSize) {
    Frame frame = frame_with_head(bytes.substr(0, kFrameHeadSize));
    const std::size_t size = kFrameHeadSize + frame.payload.size();
    if (size > bytes.size()) return;
    frame.payload = bytes.substr(kFrameHeadSize, frame.payload.size());
    require_property(bytes_of(frame) == std::string(bytes.substr(0, size)) + kFrameEnd,
                     "a frame is forwarded unchanged");
    FieldReader fields = fields_of(frame, method_of(frame).number % 3U);
    fields.short_text();
    fields.number(8);
    fields.short_text();
    if (message.add(frame)) message = {};
    bytes.remove_prefix(size);
  }
}

}  // namespace ackboard::trial
