#include "try/sources/kafka/kafka_wire.hpp"

#include <algorithm>
#include <array>
#include <charconv>

#include "try/core/limits.hpp"

namespace ackboard::trial::kafka {
namespace {

constexpr std::array kApis{
    Api{ApiKey::produce, 3, 7,
        "transaction:s? acks:2 timeout:4 topics:[ name:s partitions:[ index:4 records:b ] ]",
        "topics:[ name:s partitions:[ index:4 error:2 offset:8? time:8? start:8@5 ] ] throttle:4"},
    Api{ApiKey::fetch, 4, 11,
        "replica:4? wait:4 min_bytes:4 max_bytes:4 isolation:1 session:4@7 session_epoch:4?@7 "
        "topics:[ name:s partitions:[ index:4 epoch:4?@9 offset:8 start:8?@5 max_bytes:4 ] ] "
        "forgotten:[@7 name:s partitions:[ index:4 ] ] rack:s@11",
        "throttle:4 error:2@7 session:4@7 topics:[ name:s partitions:[ index:4 error:2 end:8 stable:8 "
        "start:8@5 aborted:[ producer:8 offset:8 ] replica:4?@11 records:b ] ]"},
    Api{ApiKey::list_offsets, 1, 3,
        "replica:4? isolation:1@2 topics:[ name:s partitions:[ index:4 time:8? ] ]",
        "throttle:4@2 topics:[ name:s partitions:[ index:4 error:2 time:8? offset:8 ] ]"},
    Api{ApiKey::metadata, 0, 7, "topics:[ name:s ] creates:1@4",
        "throttle:4@3 brokers:[ node:4 host:s port:4 rack:s?@1 ] cluster:s?@2 controller:4@1 "
        "topics:[ error:2 name:s internal:1@1 partitions:[ error:2 index:4 leader:4 epoch:4?@7 "
        "replicas:[ node:4 ] in_sync:[ node:4 ] offline:[@5 node:4 ] ] ]"},
    Api{ApiKey::offset_commit, 1, 7,
        "group:s generation:4 member:s instance:s?@7 retention:8@2-4 "
        "topics:[ name:s partitions:[ index:4 offset:8 epoch:4@6 time:8@1-1 metadata:s ] ]",
        "throttle:4@3 topics:[ name:s partitions:[ index:4 error:2 ] ]"},
    Api{ApiKey::offset_fetch, 1, 5, "group:s topics:[ name:s partitions:[ index:4 ] ]",
        "throttle:4@3 topics:[ name:s partitions:[ index:4 offset:8? epoch:4?@5 metadata:s error:2 ] ] "
        "error:2@2"},
    Api{ApiKey::find_coordinator, 0, 2, "key:s is_transaction:1@1",
        "throttle:4@1 error:2 message:s?@1 node:4 host:s port:4"},
    Api{ApiKey::join_group, 0, 5,
        "group:s session_timeout:4 rebalance_timeout:4@1 member:s instance:s?@5 type:s "
        "protocols:[ name:s metadata:b ]",
        "throttle:4@2 error:2 generation:4? protocol:s leader:s member:s "
        "members:[ member:s instance:s?@5 metadata:b ]"},
    Api{ApiKey::heartbeat, 0, 3, "group:s generation:4 member:s instance:s?@3", "throttle:4@1 error:2"},
    Api{ApiKey::leave_group, 0, 2, "group:s member:s", "throttle:4@1 error:2"},
    Api{ApiKey::sync_group, 0, 3,
        "group:s generation:4 member:s instance:s?@3 assignments:[ member:s assignment:b ]",
        "throttle:4@1 error:2 assignment:b"},
    Api{ApiKey::api_versions, 0, 2, "", "error:2 apis:[ key:2 oldest:2 newest:2 ] throttle:4@1"},
    Api{ApiKey::create_topics, 0, 4,
        "topics:[ name:s count:4 copies:2 places:[ index:4 nodes:[ node:4 ] ] configs:[ name:s value:s? ] ] "
        "timeout:4 validates:1@1",
        "throttle:4@2 topics:[ name:s error:2 message:s?@1 ]"},
    Api{ApiKey::init_producer_id, 0, 1, "transaction:s? timeout:4", "throttle:4 error:2 producer:8 epoch:2"}};

struct LayoutField {
  std::string name;
  char type = 0;
  bool is_nullable = false;
  std::vector<LayoutField> children{};

  // The size of an integer, or of the length that precedes any other type.
  [[nodiscard]] int width() const { return type == 's' ? 2 : type == 'b' || type == '[' ? 4 : type - '0'; }
  [[nodiscard]] bool is_text() const { return type == 's' || type == 'b'; }
};

// Reads a layout up to its end or the next unmatched "]", and keeps the fields of one version.
std::vector<LayoutField> read_layout(std::string_view& layout, int version) {
  std::vector<LayoutField> fields;
  while (!layout.empty()) {
    const std::string_view word = layout.substr(0, layout.find(' '));
    layout.remove_prefix(std::min(layout.size(), word.size() + 1));
    if (word == "]") break;
    const auto bound_after = [&](char sign) {
      int bound = version;
      if (const std::size_t at = word.find(sign); at != word.npos)
        std::from_chars(word.data() + at + 1, word.data() + word.size(), bound);
      return bound;
    };
    const std::size_t colon = word.find(':');
    LayoutField field{std::string(word.substr(0, colon)), word.at(colon + 1), word.find('?') != word.npos};
    if (field.type == '[') field.children = read_layout(layout, version);
    if (bound_after('@') <= version && version <= bound_after('-')) fields.push_back(std::move(field));
  }
  return fields;
}

std::int64_t take_integer(std::string_view& bytes, int width) {
  const std::string_view digits = take_bytes(bytes, width);
  std::uint64_t value = static_cast<unsigned char>(digits.front()) < 0x80 ? 0 : ~std::uint64_t{0};
  for (const char digit : digits) value = value << 8U | static_cast<unsigned char>(digit);
  return static_cast<std::int64_t>(value);
}

void put_integer(std::string& bytes, std::int64_t value, int width) {
  while (width-- > 0) bytes += static_cast<char>(value >> (8 * width));
}

Fields take_object(const std::vector<LayoutField>& layout, std::string_view& bytes, std::uint64_t& values) {
  check_limit("a Kafka message", values += layout.size(), limits::kValues);
  Fields object = Fields::object();
  for (const LayoutField& field : layout) {
    const std::int64_t number = take_integer(bytes, field.width());
    Fields& value = object[field.name];
    if (field.is_text()) {
      if (number >= 0) value = std::string(take_bytes(bytes, number));
    } else if (field.type == '[') {
      if (number >= 0) value = Fields::array();
      for (std::int64_t i = 0; i < number; ++i) value.push_back(take_object(field.children, bytes, values));
    } else {
      value = number;
    }
  }
  return object;
}

void put_object(std::string& bytes, const std::vector<LayoutField>& layout, const Fields& object) {
  for (const LayoutField& field : layout) {
    const Fields& value = field_at(object, field.name);
    if (value.is_null()) {
      const bool is_null_array = field.type == '[' && object.contains(field.name);
      put_integer(bytes, field.is_nullable || is_null_array ? -1 : 0, field.width());
    } else if (field.is_text()) {
      const auto& text = value.get_ref<const std::string&>();
      put_integer(bytes, std::ssize(text), field.width());
      bytes += text;
    } else if (field.type == '[') {
      put_integer(bytes, std::ssize(value), field.width());
      for (const Fields& item : value) put_object(bytes, field.children, item);
    } else {
      put_integer(bytes, value.get<std::int64_t>(), field.width());
    }
  }
}

}  // namespace

std::span<const Api> apis() { return kApis; }

const Api* find_api(int key) {
  for (const Api& api : kApis) {
    if (static_cast<int>(api.key) == key) return &api;
  }
  return nullptr;
}

std::string_view take_bytes(std::string_view& bytes, std::int64_t count) {
  if (count < 0 || count > std::ssize(bytes)) throw Malformed();
  const std::string_view taken = bytes.substr(0, static_cast<std::size_t>(count));
  bytes.remove_prefix(taken.size());
  return taken;
}

Fields decode(std::string_view layout, int version, std::string_view& bytes) {
  std::uint64_t values = 0;
  return take_object(read_layout(layout, version), bytes, values);
}

std::string encode(std::string_view layout, int version, const Fields& fields) {
  std::string bytes;
  put_object(bytes, read_layout(layout, version), fields);
  return bytes;
}

std::int64_t number_at(const Fields& object, const char* name) {
  return object.contains(name) ? object.at(name).get<std::int64_t>() : 0;
}

Fields object_with(const char* name, Fields value) { return Fields::object({{name, std::move(value)}}); }

std::optional<std::string> take_message(std::string& buffer) {
  constexpr std::string_view kTlsHandshake = "\x16\x03";
  if (buffer.size() < 4) return std::nullopt;
  std::string_view rest = buffer;
  const std::int64_t size = take_integer(rest, 4);
  if (size < 0 || buffer.starts_with(kTlsHandshake)) throw Malformed();
  check_limit("a Kafka message", static_cast<std::uint64_t>(size), limits::kMessage);
  if (size > std::ssize(rest)) return std::nullopt;
  std::string message(take_bytes(rest, size));
  buffer.erase(0, message.size() + 4);
  return message;
}

std::string with_size(const std::string& message) {
  std::string bytes;
  put_integer(bytes, std::ssize(message), 4);
  return bytes + message;
}

}  // namespace ackboard::trial::kafka
