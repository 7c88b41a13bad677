// Kafka's record batches, in format 2. The readers throw Malformed.
#pragma once

#include "try/core/timeouts.hpp"
#include "try/sources/kafka/kafka_wire.hpp"

namespace ackboard::trial::kafka {

struct Record {
  std::string key, value;
  std::map<std::string, std::string> headers{};
};

struct Batch {
  std::string_view bytes;
  std::int64_t end = 0;  // the offset after its last record
  bool is_compressed = false;
  std::vector<Record> records{};  // the records of a compressed batch are blank
};

std::string encode_batch(const std::vector<Record>& records, Millis unix_time);
Batch first_batch(std::string_view bytes);
// Returns the first batch, with `distance` added to the offsets of its records.
std::string first_batch_moved(std::string_view bytes, std::int64_t distance);

}  // namespace ackboard::trial::kafka
