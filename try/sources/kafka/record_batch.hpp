// Kafka's record batches, in format 2. The readers throw Malformed.
#pragma once

#include "try/core/timeouts.hpp"
#include "try/sources/kafka/kafka_wire.hpp"

namespace ackboard::trial::kafka {

struct Record {
  std::string key, value;  // an empty key is sent as null
  std::map<std::string, std::string> headers{};
};

struct Batch {
  std::string_view bytes;
  std::int64_t end = 0;               // the offset after its last record
  std::int64_t codec = 0, count = 0;  // the codec is 0 without compression
  std::string_view content{};         // the records, as they are on the wire
  Fields header{};                    // has its "producer" and "epoch"
};

std::string encode_batch(const std::vector<Record>& records, Millis unix_time);
Batch first_batch(std::string_view bytes);
// What a resent batch has in common with the first one. Empty unless the producer is idempotent.
std::string sequence_key(const Batch& batch);
// Returns the same records in a batch that belongs to no producer.
std::string without_transaction(const Batch& batch);
// `content` is that of a batch, after any decompression.
std::vector<Record> decode_records(std::string_view content, std::int64_t count);
// Returns the first batch, with `distance` added to the offsets of its records.
std::string first_batch_moved(std::string_view bytes, std::int64_t distance);

}  // namespace ackboard::trial::kafka
