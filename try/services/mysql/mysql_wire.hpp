// The packets of MySQL's client/server protocol. This does no I/O, and reads what is missing as zeros.
//
// Sources: "Client/Server Protocol" in MySQL's source documentation and in MariaDB's knowledge base.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial::mysql {

inline constexpr std::size_t kHeaderSize = 4;

// Capabilities.
inline constexpr std::uint32_t kCompress = 0x20, kTls = 0x800, kDeprecateEof = 1U << 24U,
                               kOptionalMetadata = 1U << 25U, kZstd = 1U << 26U, kQueryAttributes = 1U << 27U;
// The server's status.
inline constexpr std::uint16_t kInTransaction = 1, kAutocommit = 2, kMoreResults = 8, kCursorExists = 0x40,
                               kNoBackslashEscapes = 0x200;
// Errors.
inline constexpr std::uint16_t kTooManyConnections = 1040, kLockWaitTimeout = 1205, kDeadlock = 1213;
// The first byte of a command.
inline constexpr char kQuit = 0x01, kUseDatabase = 0x02, kQuery = 0x03, kFieldList = 0x04, kChangeUser = 0x11,
                      kPrepare = 0x16, kExecute = 0x17, kLongData = 0x18, kClose = 0x19, kFetch = 0x1c,
                      kReset = 0x1f;

// The size of the first packet with its header. It is 0 if that is not complete yet.
std::size_t packet_size(std::string_view bytes);
std::string packet(std::string_view payload, std::uint8_t sequence = 0);
std::string little_endian(std::uint64_t value, std::size_t size);

class Reader {
 public:
  explicit Reader(std::string_view payload) : rest_(payload) {}

  std::string_view bytes(std::uint64_t size);
  std::uint64_t number(std::size_t size);
  std::uint64_t length();  // a length-encoded integer
  std::string_view text() { return bytes(length()); }
  std::string_view zero_terminated();
  [[nodiscard]] std::string_view rest() const { return rest_; }

 private:
  std::string_view rest_;
};

struct Greeting {
  std::string version, nonce, plugin;
  std::uint32_t capabilities = 0;
};
Greeting read_greeting(std::string_view payload);
// The greeting without TLS, compression and the extensions that change the form of packets.
std::string plain_greeting(std::string payload);

struct Column {
  std::string name;
  std::uint8_t type = 0;
  bool is_binary = false;  // its values are bytes, and neither text nor numbers
};
Column read_column(std::string_view payload);

// The values of a row as text. In a text row, bytes become hexadecimal. In a binary one, a date is empty.
using Row = std::vector<std::optional<std::string>>;
Row text_row(std::string_view payload, const std::vector<Column>& columns);
Row binary_row(std::string_view payload, const std::vector<Column>& columns);
// The parameters of an Execute command. `types` has an entry for each, and keeps them for the next command.
Row parameters_of(std::string_view payload, std::vector<std::uint8_t>& types, bool has_attributes);
// The values with a space after each, to search for IDs.
std::string row_text(const Row& row);

}  // namespace ackboard::trial::mysql
