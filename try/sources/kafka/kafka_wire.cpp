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
    Api{ApiKey::metadata, 0, 12, "topics:[ id:u@10 name:s ] creates:1@4 cluster_rights:1@8-10 rights:1@8",
        "throttle:4@3 brokers:[ node:4 host:s port:4 rack:s?@1 ] cluster:s?@2 controller:4@1 "
        "topics:[ error:2 name:s id:u@10 internal:1@1 partitions:[ error:2 index:4 leader:4 epoch:4?@7 "
        "replicas:( node:4 ] in_sync:( node:4 ] offline:(@5 node:4 ] ] rights:4@8 ] rights:4@8-10",
        9},
    Api{ApiKey::offset_commit, 1, 9,
        "group:s generation:4 member:s instance:s?@7 retention:8@2-4 "
        "topics:[ name:s partitions:[ index:4 offset:8 epoch:4@6 time:8@1-1 metadata:s ] ]",
        "throttle:4@3 topics:[ name:s partitions:[ index:4 error:2 ] ]", 8},
    Api{ApiKey::offset_fetch, 1, 9,
        "group:s@0-7 topics:[@0-7 name:s partitions:( index:4 ] ] "
        "groups:[@8 group:s member:s?@9 generation:4@9 topics:[ name:s partitions:( index:4 ] ] ] stable:1@7",
        "throttle:4@3 topics:[@0-7 name:s partitions:[ index:4 offset:8? epoch:4?@5 metadata:s error:2 ] ] "
        "error:2@2-7 groups:[@8 group:s "
        "topics:[ name:s partitions:[ index:4 offset:8? epoch:4? metadata:s error:2 ] ] error:2 ]",
        6},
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
    Api{ApiKey::init_producer_id, 0, 4, "transaction:s? timeout:4 producer:8?@3 epoch:2?@3",
        "throttle:4 error:2 producer:8? epoch:2?", 2},
    Api{ApiKey::add_partitions, 0, 3,
        "transaction:s producer:8 epoch:2 topics:[ name:s partitions:( index:4 ] ]",
        "throttle:4 topics:[ name:s partitions:[ index:4 error:2 ] ]", 3},
    Api{ApiKey::add_offsets, 0, 3, "transaction:s producer:8 epoch:2 group:s", "throttle:4 error:2", 3},
    Api{ApiKey::end_transaction, 0, 3, "transaction:s producer:8 epoch:2 commits:1", "throttle:4 error:2", 3},
    Api{ApiKey::transaction_offsets, 0, 3,
        "transaction:s group:s producer:8 epoch:2 generation:4@3 member:s@3 instance:s?@3 "
        "topics:[ name:s partitions:[ index:4 offset:8 epoch:4@2 metadata:s ] ]",
        "throttle:4 topics:[ name:s partitions:[ index:4 error:2 ] ]", 3},
    Api{ApiKey::group_heartbeat, 0, 1,
        "group:s member:s generation:4 instance:s? rack:s? rebalance_timeout:4 topics:( name:s ] "
        "pattern:s?@1 assignor:s? owned:[ id:u partitions:( index:4 ] ]",
        "throttle:4 error:2 message:s? member:s? generation:4 interval:4 "
        "assignment:{ topics:[ id:u partitions:( index:4 ] ] ]",
        0}};

struct LayoutField {
  std::string name;
  char type = 0;
  bool is_nullable = false;
  std::vector<LayoutField> children{};

  // The size of an integer, or of the length that precedes any other type.
  [[nodiscard]] int width() const {
    return type == 's' ? 2 : type == '{' ? 1 : has_length() ? 4 : type - '0';
  }
  [[nodiscard]] bool has_length() const { return is_text() || is_array(); }
  [[nodiscard]] bool is_array() const { return type == '[' || type == '('; }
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
    if (field.is_array() || field.type == '{') field.children = read_layout(layout, version);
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

struct MessageReader {
  std::string_view& bytes;
  bool is_flexible;
  std::uint64_t values = 0;

  Fields object(const std::vector<LayoutField>& layout, bool may_have_tags = true) {
    check_limit("a Kafka message", values += layout.size(), limits::kValues);
    Fields result = Fields::object();
    for (const LayoutField& field : layout) result[field.name] = value(field);
    if (is_flexible && may_have_tags) skip_tagged_fields(bytes);
    return result;
  }

  Fields value(const LayoutField& field) {
    if (field.type == 'u') return std::string(take_bytes(bytes, kUuidBytes));
    const std::int64_t number = is_flexible && field.has_length()
                                    ? static_cast<std::int64_t>(take_unsigned_varint(bytes) - 1)
                                    : take_integer(bytes, field.width());
    if (field.type == '{') return number < 0 ? Fields() : object(field.children);
    if (!field.has_length()) return number;
    if (number < 0) return nullptr;
    if (field.is_text()) return std::string(take_bytes(bytes, number));
    Fields items = Fields::array();
    for (std::int64_t i = 0; i < number; ++i) items.push_back(object(field.children, field.type == '['));
    return items;
  }
};

struct MessageWriter {
  bool is_flexible;
  std::string bytes{};

  void object(const std::vector<LayoutField>& layout, const Fields& given, bool may_have_tags = true) {
    for (const LayoutField& field : layout) value(field, given);
    if (is_flexible && may_have_tags) bytes += '\0';
  }

  void number(const LayoutField& field, std::int64_t given) {
    if (!is_flexible || !field.has_length()) return put_integer(bytes, given, field.width());
    bytes += unsigned_varint(static_cast<std::uint64_t>(given + 1));
  }

  void value(const LayoutField& field, const Fields& parent) {
    const Fields& given = field_at(parent, field.name);
    if (field.type == 'u') {
      bytes += given.is_null() ? std::string(kUuidBytes, '\0') : given.get<std::string>();
    } else if (given.is_null()) {
      const bool is_null =
          field.is_nullable || field.type == '{' || (field.is_array() && parent.contains(field.name));
      number(field, is_null ? -1 : 0);
    } else if (field.is_text()) {
      const auto& text = given.get_ref<const std::string&>();
      number(field, std::ssize(text));
      bytes += text;
    } else if (field.is_array()) {
      number(field, std::ssize(given));
      for (const Fields& item : given) object(field.children, item, field.type == '[');
    } else if (field.type == '{') {
      number(field, 1);
      object(field.children, given);
    } else {
      number(field, given.get<std::int64_t>());
    }
  }
};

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

std::uint64_t take_unsigned_varint(std::string_view& bytes) {
  std::uint64_t value = 0;
  for (unsigned shift = 0; shift < 64; shift += 7) {
    const std::uint64_t next = static_cast<unsigned char>(take_bytes(bytes, 1).front());
    value |= (next & 0x7FU) << shift;
    if (next < 0x80) return value;
  }
  throw Malformed();
}

std::string unsigned_varint(std::uint64_t number) {
  std::string bytes;
  for (; number >= 0x80; number >>= 7U) bytes += static_cast<char>(number | 0x80U);
  return bytes + static_cast<char>(number);
}

void skip_tagged_fields(std::string_view& bytes) {
  for (std::uint64_t left = take_unsigned_varint(bytes); left > 0; --left) {
    take_unsigned_varint(bytes);  // the tag
    take_bytes(bytes, static_cast<std::int64_t>(take_unsigned_varint(bytes)));
  }
}

Fields decode(std::string_view layout, int version, std::string_view& bytes, bool is_flexible) {
  return MessageReader{bytes, is_flexible}.object(read_layout(layout, version));
}

std::string encode(std::string_view layout, int version, const Fields& fields, bool is_flexible) {
  MessageWriter writer{is_flexible};
  writer.object(read_layout(layout, version), fields);
  return std::move(writer.bytes);
}

std::vector<PartitionFields> partitions_in(Fields& message) {
  std::vector<PartitionFields> all;
  if (message["topics"].is_null()) message["topics"] = Fields::array();
  for (Fields& topic : message["topics"]) {
    for (Fields& each : topic["partitions"])
      all.push_back({{text_at(topic, "name"), number_at(each, "index")}, each});
  }
  return all;
}

Fields with_error(Fields message, int error) {
  for (const PartitionFields& each : partitions_in(message)) each.fields["error"] = error;
  return message;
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
