#include "try/sources/kafka/record_batch.hpp"

#include <algorithm>
#include <boost/crc.hpp>

#include "try/core/limits.hpp"

namespace ackboard::trial::kafka {
namespace {

constexpr std::string_view
    kBatchStart = "offset:8 size:4",
    kBeforeChecked = "epoch:4? magic:1 crc:4",
    kChecked = "attributes:2 last_delta:4 time:8 last_time:8 producer:8? epoch:2? sequence:4? count:4";

constexpr std::int64_t kTransactionalBit = 16;
constexpr const char* kNullLength = "\x01";

// Varints use zigzag encoding, which doubles a number that is not negative.
std::string varint(std::size_t number) { return unsigned_varint(2 * number); }

// Returns 0 for a negative number, which as a length means null.
std::int64_t take_varint(std::string_view& bytes) {
  const std::uint64_t value = take_unsigned_varint(bytes);
  return value % 2 == 1 ? 0 : static_cast<std::int64_t>(value / 2);
}

std::string with_length(const std::string& text) { return varint(text.size()) + text; }
std::string_view take_text(std::string_view& bytes) { return take_bytes(bytes, take_varint(bytes)); }

Record decode_record(std::string_view bytes, std::uint64_t& values) {
  take_bytes(bytes, 1);  // attributes
  take_varint(bytes);    // timestamp delta
  take_varint(bytes);    // offset delta
  Record record;
  record.key = take_text(bytes);
  record.value = take_text(bytes);
  for (std::int64_t left = take_varint(bytes); left > 0; --left) {
    check_limit("a Kafka record batch", ++values, limits::kValues);
    const std::string name(take_text(bytes));
    record.headers[name] = take_text(bytes);
  }
  return record;
}

std::string with_checksum(const std::string& checked) {
  boost::crc_optimal<32, 0x1EDC6F41, 0xFFFFFFFF, 0xFFFFFFFF, true, true> crc32c;
  crc32c.process_bytes(checked.data(), checked.size());
  const std::string body = encode(kBeforeChecked, 0, {{"magic", 2}, {"crc", crc32c.checksum()}}) + checked;
  return encode(kBatchStart, 0, object_with("size", body.size())) + body;
}

}  // namespace

std::string encode_batch(const std::vector<Record>& records, Millis unix_time) {
  std::string checked = encode(kChecked, 0,
                               {{"last_delta", records.size() - 1},
                                {"time", unix_time.count()},
                                {"last_time", unix_time.count()},
                                {"count", records.size()}});
  for (std::size_t index = 0; const Record& record : records) {
    std::string bytes = std::string(2, '\0') + varint(index++) +
                        (record.key.empty() ? kNullLength : with_length(record.key)) +
                        with_length(record.value) + varint(record.headers.size());
    for (const auto& [name, value] : record.headers) bytes += with_length(name) + with_length(value);
    checked += with_length(bytes);
  }
  return with_checksum(checked);
}

Batch first_batch(std::string_view bytes) {
  constexpr std::int64_t kLargestOffset = std::int64_t{1} << 62U, kCodecBits = 7;
  std::string_view rest = bytes;
  const Fields start = decode(kBatchStart, 0, rest);
  std::string_view body = take_bytes(rest, number_at(start, "size"));
  if (number_at(decode(kBeforeChecked, 0, body), "magic") != 2) throw Malformed();
  const Fields header = decode(kChecked, 0, body);
  if (number_at(start, "offset") > kLargestOffset || number_at(start, "offset") < -kLargestOffset)
    throw Malformed();
  return {bytes.substr(0, bytes.size() - rest.size()),
          number_at(start, "offset") + number_at(header, "last_delta") + 1,
          number_at(header, "attributes") & kCodecBits,
          number_at(header, "count"),
          body,
          header};
}

// The proxy numbers the transactional producers and the broker the others, so their IDs can be equal.
std::string sequence_key(const Batch& batch) {
  Fields header = batch.header;
  if (number_at(header, "producer") < 0 || number_at(header, "sequence") < 0) return "";
  header["attributes"] = number_at(header, "attributes") & kTransactionalBit;
  return encode("attributes:2 producer:8 epoch:2 sequence:4 count:4", 0, header);
}

std::string without_transaction(const Batch& batch) {
  Fields header = batch.header;
  header["attributes"] = number_at(header, "attributes") & ~kTransactionalBit;
  for (const char* const name : {"producer", "epoch", "sequence"}) header.erase(name);
  return with_checksum(encode(kChecked, 0, header).append(batch.content));
}

std::vector<Record> decode_records(std::string_view content, std::int64_t count) {
  auto values = static_cast<std::uint64_t>(std::max<std::int64_t>(count, 0));
  check_limit("a Kafka record batch", values, limits::kValues);
  std::vector<Record> records;
  for (; count > 0; --count) records.push_back(decode_record(take_text(content), values));
  return records;
}

// The checksum does not cover the batch's offset, and each record's offset is relative to it.
std::string first_batch_moved(std::string_view bytes, std::int64_t distance) {
  std::string_view rest = first_batch(bytes).bytes;
  Fields start = decode(kBatchStart, 0, rest);
  start["offset"] = number_at(start, "offset") + distance;
  return encode(kBatchStart, 0, start).append(rest);
}

}  // namespace ackboard::trial::kafka
