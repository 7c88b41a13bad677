// Reads AMQP frames from a connection.
#pragma once

#include "try/core/net/loop.hpp"
#include "try/sources/rabbitmq/amqp_frames.hpp"

namespace ackboard::trial {

// Returns nothing if the connection has ended or does not speak AMQP. Throws LimitExceeded.
inline Task<std::optional<Frame>> read_frame(tcp::socket& socket) {
  std::string head(kFrameHeadSize, '\0');
  ErrorCode error;
  co_await asio::async_read(socket, asio::buffer(head), asio::redirect_error(kAwait, error));
  if (error || static_cast<std::uint8_t>(head.front()) > Frame::heartbeat) co_return std::nullopt;
  Frame frame = frame_with_head(head);
  frame.payload += '\0';  // room for the end marker
  co_await asio::async_read(socket, asio::buffer(frame.payload), asio::redirect_error(kAwait, error));
  if (error || frame.payload.back() != kFrameEnd) co_return std::nullopt;
  frame.payload.pop_back();
  co_return frame;
}

}  // namespace ackboard::trial
