// Converts Kafka's messages to JSON and back. Tagged fields are skipped.
#pragma once

#include <optional>
#include <span>
#include <stdexcept>

#include "try/services/provider/fields.hpp"

namespace ackboard::trial::kafka {

enum class ApiKey : std::uint8_t {
  produce = 0,
  fetch = 1,
  list_offsets = 2,
  metadata = 3,
  offset_commit = 8,
  offset_fetch = 9,
  find_coordinator = 10,
  join_group = 11,
  heartbeat = 12,
  leave_group = 13,
  sync_group = 14,
  api_versions = 18,
  create_topics = 19,
  init_producer_id = 22,
  add_partitions = 24,
  add_offsets = 25,
  end_transaction = 26,
  transaction_offsets = 28,
  group_heartbeat = 68,
};

inline constexpr int kOutOfRange = 1, kUnknownTopic = 3, kNoLeader = 5, kIllegalGeneration = 22,
                     kUnknownMember = 25, kRebalancing = 27, kTopicNotAuthorized = 29,
                     kUnsupportedVersion = 35, kTopicExists = 36, kInvalidEpoch = 47,
                     kInvalidTransactionState = 48, kUnknownProducer = 49, kUnstableOffset = 88,
                     kProducerFenced = 90, kUnknownTopicId = 100, kFencedMember = 110, kStaleMember = 113;

// A layout lists fields as NAME:TYPE, with @FIRST or @FIRST-LAST if only some versions have the field.
//   1, 2, 4, 8  an integer of that many bytes; 0 if it is missing, or -1 with the suffix "?"
//   s, b        a string, or bytes; empty if it is missing, or null with the suffix "?"
//   [           an array of objects, whose fields follow up to "]"
//   (           an array of plain values, each of which becomes an object with the one field before "]"
//   {           an object or null, whose fields follow up to "]"
//   u           a UUID of 16 bytes; all zeros if it is missing
struct Api {
  ApiKey key;
  int oldest, newest;
  std::string_view request, response;
  int first_flexible = newest + 1;  // this version introduces varint lengths and tagged fields (KIP-482)

  [[nodiscard]] bool is_flexible(int version) const { return version >= first_flexible; }
};

inline constexpr std::string_view kRequestHeader = "key:2 version:2 correlation:4 client:s?",
                                  kResponseHeader = "correlation:4";
inline constexpr std::size_t kUuidBytes = 16;

std::span<const Api> apis();
const Api* find_api(int key);  // nullptr if the proxy does not know it

struct Malformed : std::runtime_error {
  Malformed() : std::runtime_error("malformed Kafka message") {}
};

// Removes the fields from the front of `bytes`. Throws Malformed.
Fields decode(std::string_view layout, int version, std::string_view& bytes, bool is_flexible = false);
std::string encode(std::string_view layout, int version, const Fields& fields, bool is_flexible = false);
std::string_view take_bytes(std::string_view& bytes, std::int64_t count);
std::uint64_t take_unsigned_varint(std::string_view& bytes);
std::string unsigned_varint(std::uint64_t number);
void skip_tagged_fields(std::string_view& bytes);

std::int64_t number_at(const Fields& object, const char* name);  // 0 if it is missing
Fields object_with(const char* name, Fields value);

using PartitionName = std::pair<std::string, std::int64_t>;  // the topic and the index

struct PartitionFields {
  PartitionName name;
  Fields& fields;
};
std::vector<PartitionFields> partitions_in(Fields& message);
// Returns the message with this error for each of its partitions.
Fields with_error(Fields message, int error);

// Removes the first message from the buffer, if it is complete, and returns it without its size.
std::optional<std::string> take_message(std::string& buffer);
std::string with_size(const std::string& message);

}  // namespace ackboard::trial::kafka
