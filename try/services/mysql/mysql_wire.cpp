#include "try/services/mysql/mysql_wire.hpp"

#include <algorithm>
#include <bit>
#include <boost/algorithm/hex.hpp>

#include "try/core/limits.hpp"

namespace ackboard::trial::mysql {
namespace {

enum Type : std::uint8_t {
  kTiny = 1,
  kShort = 2,
  kLong = 3,
  kFloat = 4,
  kDouble = 5,
  kNull = 6,
  kTimestamp = 7,
  kLongLong = 8,
  kInt24 = 9,
  kDate = 10,
  kTime = 11,
  kDateTime = 12,
  kYear = 13,
  kBit = 16,
  kFirstBlob = 249,
};

std::string hexadecimal(std::string_view bytes) {
  return "\\x" + boost::algorithm::hex_lower(std::string(bytes));
}

std::string binary_value(Reader& reader, std::uint8_t type) {
  switch (type) {
    case kNull:
      return "";
    case kTiny:
      return std::to_string(reader.number(1));
    case kShort:
    case kYear:
      return std::to_string(reader.number(2));
    case kLong:
    case kInt24:
      return std::to_string(reader.number(4));
    case kLongLong:
      return std::to_string(reader.number(8));
    case kDouble: {  // JavaScript clients send every number so
      const auto value = std::bit_cast<double>(reader.number(8));
      return value >= 0 && value < 1e15 ? std::to_string(static_cast<std::uint64_t>(value)) : "";
    }
    case kFloat:
      reader.bytes(4);
      return "";
    case kTimestamp:
    case kDate:
    case kTime:
    case kDateTime:
      reader.text();
      return "";
    default:
      return std::string(reader.text());
  }
}

bool has_bit(std::string_view bitmap, std::size_t bit) {
  return bit / 8 < bitmap.size() && (static_cast<unsigned char>(bitmap[bit / 8]) & (1U << (bit % 8))) != 0;
}

}  // namespace

std::size_t packet_size(std::string_view bytes) {
  constexpr std::size_t kContinued = 0xFFFFFF;  // the payload goes on in the next packet
  if (bytes.size() < kHeaderSize) return 0;
  const std::size_t size = Reader(bytes).number(3);
  check_limit("a MySQL message", size == kContinued ? size + kHeaderSize : size, limits::kMessage);
  return bytes.size() < kHeaderSize + size ? 0 : kHeaderSize + size;
}

std::string little_endian(std::uint64_t value, std::size_t size) {
  std::string bytes;
  for (; bytes.size() < size; value >>= 8U) bytes += static_cast<char>(value);
  return bytes;
}

std::string packet(std::string_view payload, std::uint8_t sequence) {
  return (little_endian(payload.size(), 3) + static_cast<char>(sequence)).append(payload);
}

std::string_view Reader::bytes(std::uint64_t size) {
  const std::string_view taken = rest_.substr(0, size);
  rest_.remove_prefix(taken.size());
  return taken;
}

std::uint64_t Reader::number(std::size_t size) {
  const std::string_view taken = bytes(size);
  std::uint64_t value = 0;
  for (std::size_t i = taken.size(); i-- > 0;) value = value << 8U | static_cast<unsigned char>(taken[i]);
  return value;
}

std::uint64_t Reader::length() {
  const std::uint64_t first = number(1);
  return first < 0xFC ? first : number(first == 0xFC ? 2 : first == 0xFD ? 3 : 8);
}

std::string_view Reader::zero_terminated() {
  const std::string_view taken = bytes(rest_.find('\0'));
  bytes(1);
  return taken;
}

Greeting read_greeting(std::string_view payload) {
  Reader reader(payload);
  Greeting greeting;
  reader.bytes(1);
  greeting.version = reader.zero_terminated();
  reader.bytes(4);
  greeting.nonce = reader.bytes(8);
  reader.bytes(1);
  greeting.capabilities = static_cast<std::uint32_t>(reader.number(2));
  reader.bytes(3);
  greeting.capabilities |= static_cast<std::uint32_t>(reader.number(2) << 16U);
  const std::uint64_t nonce_size = reader.number(1);
  reader.bytes(10);
  greeting.nonce += reader.bytes(std::max<std::uint64_t>(21, nonce_size) - 9);
  reader.bytes(1);
  greeting.plugin = reader.zero_terminated();
  return greeting;
}

std::string plain_greeting(std::string payload) {
  constexpr std::size_t kLow = 14, kHigh = 19, kOfMariaDb = 28;  // offsets from the end of the version
  const std::size_t version_end = payload.find('\0');
  if (!payload.starts_with('\x0A') || version_end == std::string::npos ||
      payload.size() < version_end + kOfMariaDb + 4)
    return payload;
  const std::uint32_t kept = read_greeting(payload).capabilities &
                             ~(kCompress | kTls | kOptionalMetadata | kZstd | kQueryAttributes);
  payload.replace(version_end + kLow, 2, little_endian(kept, 2));
  payload.replace(version_end + kHigh, 2, little_endian(kept >> 16U, 2));
  return payload.replace(version_end + kOfMariaDb, 4, 4, '\0');
}

Column read_column(std::string_view payload) {
  constexpr std::uint64_t kBinaryCharset = 63;
  Reader reader(payload);
  for (int skipped = 0; skipped < 4; ++skipped) reader.text();
  Column column{std::string(reader.text().substr(0, 256))};
  reader.text();
  reader.length();
  const std::uint64_t charset = reader.number(2);
  reader.bytes(4);
  column.type = static_cast<std::uint8_t>(reader.number(1));
  column.is_binary = charset == kBinaryCharset && (column.type >= kFirstBlob || column.type == kBit);
  return column;
}

Row text_row(std::string_view payload, const std::vector<Column>& columns) {
  Reader reader(payload);
  Row row;
  for (const Column& column : columns) {
    if (reader.rest().empty()) break;
    if (reader.rest().starts_with('\xFB')) {
      reader.bytes(1);
      row.emplace_back();
      continue;
    }
    // A blob often holds text, such as JSON.
    const std::string_view value = reader.text();
    const bool has_control =
        std::ranges::any_of(value, [](unsigned char each) { return each < '\t' || each >= 0xF8; });
    const bool is_bytes = column.is_binary && (has_control || value.size() == 16);
    row.emplace_back(is_bytes ? hexadecimal(value) : std::string(value));
  }
  return row;
}

Row binary_row(std::string_view payload, const std::vector<Column>& columns) {
  Reader reader(payload);
  reader.bytes(1);
  const std::string_view nulls = reader.bytes((columns.size() + 9) / 8);
  Row row;
  for (std::size_t i = 0; i < columns.size() && !reader.rest().empty(); ++i) {
    row.emplace_back();
    if (!has_bit(nulls, i + 2)) row.back() = binary_value(reader, columns[i].type);
  }
  return row;
}

Row parameters_of(std::string_view payload, std::vector<std::uint8_t>& types, bool has_attributes) {
  Reader reader(payload);
  reader.bytes(10);
  if (has_attributes) reader.length();
  const std::string_view nulls = reader.bytes((types.size() + 7) / 8);
  const bool has_types = reader.number(1) == 1;
  for (std::size_t i = 0; has_types && i < types.size(); ++i) {
    types[i] = static_cast<std::uint8_t>(reader.number(2));
    if (has_attributes) reader.text();
  }
  Row row;
  for (std::size_t i = 0; i < types.size() && !reader.rest().empty(); ++i) {
    row.emplace_back();
    if (!has_bit(nulls, i)) row.back() = binary_value(reader, types[i]);
  }
  return row;
}

std::string row_text(const Row& row) {
  constexpr std::size_t kUuidSize = 16;
  std::string text;
  for (const std::optional<std::string>& value : row) {
    if (!value) continue;
    (text += *value) += ' ';
    if (value->size() == kUuidSize) (text += boost::algorithm::hex_lower(*value)) += ' ';
  }
  return text;
}

}  // namespace ackboard::trial::mysql
