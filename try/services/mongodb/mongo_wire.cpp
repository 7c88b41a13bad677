#include "try/services/mongodb/mongo_wire.hpp"

#include <boost/endian/conversion.hpp>
#include <expected>

#include "try/core/limits.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

constexpr std::uint32_t kOpReply = 1, kOpQuery = 2004, kOpMsg = 2013, kHasChecksum = 1, kMoreToCome = 2;
constexpr std::size_t kOpCodeAt = 12, kMongoHeader = 16, kSectionsAt = 20, kReplyBodyAt = 36;

std::uint32_t mongo_number(std::string_view bytes, std::size_t at) {
  return at + 4 > bytes.size()
             ? 0
             : boost::endian::load_little_u32(reinterpret_cast<const unsigned char*>(&bytes[at]));
}

std::string mongo_number_bytes(std::size_t number) {
  std::string bytes(4, '\0');
  boost::endian::store_little_u32(reinterpret_cast<unsigned char*>(bytes.data()),
                                  static_cast<std::uint32_t>(number));
  return bytes;
}

// A document or a section, which starts with its size. Empty if it does not fit.
std::string_view sized_part(std::string_view bytes, std::size_t at) {
  const std::size_t size = mongo_number(bytes, at);
  return size > 4 && at + size <= bytes.size() ? bytes.substr(at, size) : "";
}

// `budget` is the number of bytes that may still be read.
void add_document_sequence(std::string_view section, Fields& fields, std::size_t& budget) {
  const std::size_t end = section.find('\0', 4);
  if (end == section.npos) return;
  for (std::size_t at = end + 1; budget > 0 && !sized_part(section, at).empty();
       at += mongo_number(section, at)) {
    const std::string_view document = sized_part(section, at);
    fields[std::string(section.substr(4, std::min<std::size_t>(end - 4, 64)))].push_back(
        bson_fields(document));
    budget -= std::min(budget, document.size());
  }
}

// `type` is that of a document or of an array.
std::string with_bson_member(std::string_view document, const std::string& name, const std::string& value,
                             char type = '\3') {
  const std::string element = type + name + '\0' + value + '\0';
  return bson_joined(bson_joined("", document, [&](const std::string& each) { return each != name; }),
                     mongo_number_bytes(4 + element.size()) + element);
}

std::string with_unmatched_filter(std::string_view entry, const char* name) {
  const std::string no_document = bson_of(Fields::parse(R"({"_id": {"$exists": false}})"));
  return with_bson_member(entry, name, bson_joined(bson_document_at(entry, name), no_document));
}

}  // namespace

bool is_mongo_request(std::string_view bytes) {
  const std::uint32_t code = mongo_number(bytes, kOpCodeAt);
  return (code == kOpQuery || code == kOpMsg) && mongo_number(bytes, 8) == 0;
}

std::size_t mongo_message_size(std::string_view bytes) {
  const std::size_t size = std::max<std::size_t>(mongo_number(bytes, 0), kMongoHeader);
  check_limit("a MongoDB message", size, limits::kMessage);
  return size <= bytes.size() ? size : 0;
}

MongoMessage::MongoMessage(std::string_view bytes) : id(mongo_number(bytes, 4)), fields(Fields::object()) {
  const std::uint32_t code = mongo_number(bytes, kOpCodeAt), flags = mongo_number(bytes, kMongoHeader);
  if (code == kOpReply) body = sized_part(bytes, kReplyBodyAt);
  // Two numbers follow the name of a query's collection.
  if (const std::size_t end = bytes.find('\0', kSectionsAt); code == kOpQuery && end != bytes.npos)
    body = sized_part(bytes, end + 9);
  has_more_to_come = code == kOpMsg && (flags & kMoreToCome) != 0;
  std::size_t budget = 1U << 20U;
  // A checksum at the end is too short to be a section.
  for (std::size_t at = kSectionsAt; code == kOpMsg && !sized_part(bytes, at + 1).empty();) {
    const std::string_view section = sized_part(bytes, at + 1);
    if (bytes[at] == 0) body = section;
    if (bytes[at] == 1) add_document_sequence(section, fields, budget);
    at += 1 + section.size();
  }
  name = bson_first_name(body);
  fields.update(bson_fields(body, "cursor"));
}

std::string MongoMessage::error() const {
  const Fields& errors = field_at(fields, "writeErrors");
  return text_at(errors.is_array() && !errors.empty() ? errors.front() : fields, "errmsg");
}

std::expected<void, std::string> MongoMessage::check_reply() const {
  if (std::string message = error(); !message.empty()) return std::unexpected(std::move(message));
  return {};
}

std::vector<std::string_view> MongoMessage::batch() const {
  const std::vector<std::string_view> first = bson_documents_at(body, "cursor.firstBatch");
  return first.empty() ? bson_documents_at(body, "cursor.nextBatch") : first;
}

std::string mongo_message(std::string_view body, std::uint32_t response_to) {
  return (mongo_number_bytes(kSectionsAt + 1 + body.size()) + mongo_number_bytes(1) +
          mongo_number_bytes(response_to) + mongo_number_bytes(kOpMsg) + mongo_number_bytes(0) + '\0')
      .append(body);
}

const Fields& lone_upsert(const MongoMessage& command) {
  static const Fields none;
  const Fields& updates = field_at(command.fields, "updates");
  const Fields& entry = updates.size() == 1 ? updates.front() : command.fields;
  return field_at(entry, "upsert") == true ? entry : none;
}

std::string as_insertion(std::string_view request) {
  const MongoMessage command(request);
  std::string_view entry = bson_document_at(command.body, "updates.0");
  for (std::size_t at = kSectionsAt; !sized_part(request, at + 1).empty();
       at += 1 + mongo_number(request, at + 1)) {
    if (request[at] == 1) entry = sized_part(request, request.find('\0', at + 5) + 1);  // a document sequence
  }
  const std::string body =
      entry.empty() ? with_unmatched_filter(command.body, "query")
                    : with_bson_member(command.body, "updates",
                                       with_bson_member("", "0", with_unmatched_filter(entry, "q")), '\4');
  return mongo_message(body).replace(4, 4, mongo_number_bytes(command.id));
}

std::string hello_at_proxy(std::string_view reply, const std::string& address) {
  const MongoMessage hello(reply);
  if (hello.body.empty()) return std::string(reply);
  Fields own = Fields::object();
  if (hello.fields.contains("hosts"))
    own = {{"hosts", Fields::array({address})}, {"me", address}, {"primary", address}};
  const std::string body = bson_joined(bson_of(own), hello.body, [](const std::string& name) {
    return !is_among(name, " hosts me primary passives arbiters compression ");
  });
  std::string header(reply.substr(4, kReplyBodyAt - 4));
  if (mongo_number(reply, kOpCodeAt) == kOpMsg)
    header = header.substr(0, kMongoHeader - 4) +
             mongo_number_bytes(mongo_number(reply, kMongoHeader) & ~kHasChecksum) + '\0';
  return mongo_number_bytes(4 + header.size() + body.size()) + header + body;
}

}  // namespace ackboard::trial
