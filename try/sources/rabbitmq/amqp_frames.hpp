// AMQP 0-9-1 on the wire, as far as a trial reads and writes it.
#pragma once

#include <algorithm>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>

namespace ackboard::trial {

struct Frame {
  enum Type : std::uint8_t { method = 1, header = 2, body = 3, heartbeat = 8 };

  std::uint8_t type = method;
  std::uint16_t channel = 0;
  std::string payload;
};

// Class and number of a method: (60, 80) is basic.ack.
struct Method {
  std::uint16_t group = 0, number = 0;

  friend bool operator==(const Method&, const Method&) = default;
};

namespace methods {
inline constexpr Method kStart{10, 10}, kStartOk{10, 11}, kTune{10, 30}, kTuneOk{10, 31}, kOpen{10, 40},
    kOpenOk{10, 41}, kClose{10, 50}, kCloseOk{10, 51};
inline constexpr Method kChannelOpen{20, 10}, kChannelOpenOk{20, 11}, kChannelClose{20, 40},
    kChannelCloseOk{20, 41};
inline constexpr Method kDeclare{50, 10}, kDeclareOk{50, 11}, kPurge{50, 30}, kPurgeOk{50, 31},
    kDelete{50, 40};
inline constexpr Method kConsume{60, 20}, kPublish{60, 40}, kDeliver{60, 60}, kGet{60, 70}, kGetOk{60, 71},
    kAck{60, 80}, kReject{60, 90}, kNack{60, 120};
inline constexpr Method kExchangeDeclare{40, 10}, kExchangeDeclareOk{40, 11}, kBind{50, 20}, kBindOk{50, 21},
    kReturn{60, 50};
inline constexpr Method kConsumeOk{60, 21}, kCancel{60, 30}, kCancelOk{60, 31};
inline constexpr Method kTxSelect{90, 10}, kTxCommit{90, 20}, kTxRollback{90, 30};
inline constexpr Method kSelect{85, 10}, kSelectOk{85, 11};
}  // namespace methods

inline constexpr std::string_view kProtocolHeader{"AMQP\0\0\x9\x1", 8};
inline constexpr std::size_t kFrameHeadSize = 7;
inline constexpr char kFrameEnd = '\xCE';

Method method_of(const Frame& frame);  // {} if it is none
std::string bytes_of(const Frame& frame);
// A frame with a blank payload of the size that its head announces. Throws LimitExceeded.
Frame frame_with_head(std::string_view head);

// Collects the method, header and body frames of a message.
struct AmqpMessage {
  std::string bytes, content, destination;  // the content includes the properties, which may hold a job's ID
  std::uint64_t tag = 0;
  std::optional<std::uint64_t> missing_bytes;
  std::uint16_t channel = 0;
  bool is_redelivered = false, is_auto_ack = false;

  // Returns true if the message is complete.
  bool add(const Frame& frame);
};

// Takes one field after the other; past the end all is zero.
class FieldReader {
 public:
  explicit FieldReader(std::string_view rest) : rest_(rest) {}

  std::uint64_t number(std::size_t bytes);
  std::string short_text();

 private:
  std::string_view rest_;
};

// The fields after the first four bytes of a method or a header, and after `skipped` more.
inline FieldReader fields_of(const Frame& frame, std::size_t skipped = 0) {
  return FieldReader(std::string_view(frame.payload).substr(std::min(frame.payload.size(), 4 + skipped)));
}

class FieldWriter {
 public:
  FieldWriter() = default;
  explicit FieldWriter(Method method) { number(method.group, 2).number(method.number, 2); }

  FieldWriter& number(std::uint64_t value, std::size_t bytes);
  FieldWriter& short_text(std::string_view text);
  FieldWriter& long_text(std::string_view text);
  std::string take() { return std::move(payload_); }

 private:
  std::string payload_;
};

}  // namespace ackboard::trial
