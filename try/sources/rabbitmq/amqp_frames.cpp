#include "try/sources/rabbitmq/amqp_frames.hpp"

#include "try/core/limits.hpp"

namespace ackboard::trial {
namespace {

void append_number(std::string& text, std::uint64_t value, std::size_t bytes) {
  for (std::size_t i = bytes; i-- > 0;) text += static_cast<char>(value >> (8 * i) & 255U);
}

}  // namespace

std::uint64_t FieldReader::number(std::size_t bytes) {
  std::uint64_t value = 0;
  for (std::size_t i = 0; i < bytes; ++i) {
    value = value << 8U | (i < rest_.size() ? static_cast<unsigned char>(rest_[i]) : 0U);
  }
  rest_.remove_prefix(std::min(bytes, rest_.size()));
  return value;
}

std::string FieldReader::short_text() {
  const std::size_t size = number(1);
  const std::string text(rest_.substr(0, size));
  rest_.remove_prefix(text.size());
  return text;
}

FieldWriter& FieldWriter::number(std::uint64_t value, std::size_t bytes) {
  append_number(payload_, value, bytes);
  return *this;
}

FieldWriter& FieldWriter::short_text(std::string_view text) {
  payload_ += static_cast<char>(text.size());
  payload_ += text;
  return *this;
}

FieldWriter& FieldWriter::long_text(std::string_view text) {
  append_number(payload_, text.size(), 4);
  payload_ += text;
  return *this;
}

Method method_of(const Frame& frame) {
  if (frame.type != Frame::method) return {};
  FieldReader fields(frame.payload);
  const auto group = static_cast<std::uint16_t>(fields.number(2));
  return {group, static_cast<std::uint16_t>(fields.number(2))};
}

std::string bytes_of(const Frame& frame) {
  std::string bytes(1, static_cast<char>(frame.type));
  append_number(bytes, frame.channel, 2);
  append_number(bytes, frame.payload.size(), 4);
  return bytes + frame.payload + kFrameEnd;
}

Frame frame_with_head(std::string_view head) {
  FieldReader fields(head);
  Frame frame;
  frame.type = static_cast<std::uint8_t>(fields.number(1));
  frame.channel = static_cast<std::uint16_t>(fields.number(2));
  const std::uint64_t size = fields.number(4);
  check_limit("an AMQP frame", size, limits::kMessage);
  frame.payload.resize(size);
  return frame;
}

bool AmqpMessage::add(const Frame& frame) {
  bytes += bytes_of(frame);
  check_limit("an AMQP message", bytes.size(), limits::kMessage);
  if (frame.type == Frame::header || frame.type == Frame::body) content += frame.payload;
  if (frame.type == Frame::header) missing_bytes = fields_of(frame).number(8);
  if (frame.type == Frame::body && missing_bytes)
    *missing_bytes -= std::min<std::uint64_t>(*missing_bytes, frame.payload.size());
  return missing_bytes == 0U;
}

}  // namespace ackboard::trial
