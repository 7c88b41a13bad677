// MongoDB's messages: OP_MSG, and the OP_QUERY and OP_REPLY of a handshake. This does no I/O.
//
// Source: source/message/OP_MSG.md in mongodb/specifications.
#pragma once

#include <expected>

#include "try/services/mongodb/bson_document.hpp"

namespace ackboard::trial {

// Whether the first bytes of a connection are a request to MongoDB.
bool is_mongo_request(std::string_view bytes);
// Returns 0 until the first message is complete. Throws LimitExceeded.
std::size_t mongo_message_size(std::string_view bytes);

// A request or a reply. Its body is empty if it is malformed.
struct MongoMessage {
  MongoMessage() = default;
  explicit MongoMessage(std::string_view bytes);  // throws LimitExceeded

  [[nodiscard]] bool is_hello() const { return name == "hello" || name == "isMaster" || name == "ismaster"; }
  [[nodiscard]] bool is_in_transaction() const { return fields.contains("autocommit"); }
  [[nodiscard]] std::string session() const { return text_at(fields, "lsid"); }
  [[nodiscard]] bool is_ok() const { return field_at(fields, "ok") == 1; }
  // The error of a reply, or that of its first failed write. Empty if there is none.
  [[nodiscard]] std::string error() const;
  // Fails if the reply has an error message.
  [[nodiscard]] std::expected<void, std::string> check_reply() const;
  // The documents of a reply's cursor, as views of `body`.
  [[nodiscard]] std::vector<std::string_view> batch() const;

  std::uint32_t id = 0;
  bool has_more_to_come = false;  // such a request gets no reply
  std::string body, name;         // the main document, and the command
  Fields fields;                  // the body without its cursor, and the start of each document sequence
};

std::string mongo_message(std::string_view body, std::uint32_t response_to = 0);
// The entry of a command that is a single upsert, or null. Its filter is "q" or "query".
const Fields& lone_upsert(const MongoMessage& command);
// Changes such a command so that its filter matches no document, and it inserts its usual one.
std::string as_insertion(std::string_view request);
// Changes a reply to hello so that the driver stays at the proxy's `address`, and does not compress.
std::string hello_at_proxy(std::string_view reply, const std::string& address);

}  // namespace ackboard::trial
