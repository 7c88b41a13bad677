#include "try/services/mongodb/mongo_snapshot.hpp"

#include <expected>
#include <tuple>

#include "io/text/spelling.hpp"
#include "try/core/limits.hpp"
#include "try/core/values.hpp"

namespace ackboard::trial {
namespace {

// Decoding costs more than reading, so a batch with the same bytes as before keeps its rows.
void add_document_batch(const std::vector<std::string_view>& batch, std::int64_t part, const Table* earlier,
                        TableWriter& writer) {
  std::size_t checksum = 0;
  for (const std::string_view document : batch) checksum += std::hash<std::string_view>()(document);
  if (writer.keep_part(part, std::to_string(checksum), earlier)) return;
  for (const std::string_view document : batch) {
    const Fields fields = bson_fields(document);
    std::string row;
    for (const auto& field : fields.items()) {
      if (!field.value().is_null()) pack_column(row, field.key(), plain_text(field.value()));
    }
    writer.add(row, part);
  }
}

}  // namespace

Task<std::expected<void, std::string>> MongoReader::read_cursor(std::string command, std::string collection,
                                                                BatchVisitor visit) {
  constexpr int kBatchSize = 500;
  for (std::expected<void, std::string> visited;;) {
    const MongoMessage reply = co_await client_.run(command);
    if (!visited) co_return visited;
    if (!reply.is_ok()) co_return reply.check_reply();
    try {
      if (!visit(reply.batch())) visited = std::unexpected(kTooLarge);
    } catch (const LimitExceeded& excess) {
      visited = std::unexpected(excess.what());
    }
    const std::int64_t id = bson_integer_at(reply.body, "cursor.id");
    if (id == 0) co_return visited;
    Fields cursor, more, end;
    cursor["$numberLong"] = std::to_string(id);
    more["collection"] = collection;
    more["batchSize"] = kBatchSize;
    end["cursors"].push_back(cursor);
    const std::string& database = client_.address().name;
    command = visited ? mongo_command("getMore", cursor, database, more)
                      : mongo_command("killCursors", collection, database, end);
  }
}

void MongoReader::add_index(const Fields& index, PlaceInfo& info) {
  const Fields& lifetime_s = field_at(index, "expireAfterSeconds");
  for (const auto& field : field_at(index, "key").items()) {
    if (field_at(index, "unique") == true) info.unique.insert(field.key());
    if (lifetime_s.is_number() && lifetime_s.get<double>() <= kHourSeconds)
      expiring_fields_.insert(lower_case(field.key()));
  }
}

Task<std::expected<void, std::string>> MongoReader::read_collection(StorePlace place, TableWriter& writer) {
  writer.info().key.emplace_back("_id");
  writer.info().unique.emplace("_id");
  const BatchVisitor add_indexes = [&](const Batch& batch) {
    for (const std::string_view index : batch) add_index(bson_fields(index), writer.info());
    return true;
  };
  std::string command = mongo_command("listIndexes", place.name, client_.address().name);
  std::ignore = co_await read_cursor(command, place.name, add_indexes);
  std::int64_t part = 0;
  const BatchVisitor add_documents = [&](const Batch& batch) {
    add_document_batch(batch, part++, last_.contains(place) ? last_.at(place).get() : nullptr, writer);
    return !writer.is_too_large();
  };
  command = mongo_command("find", place.name, client_.address().name);
  co_return co_await read_cursor(command, place.name, add_documents);
}

Task<> MongoReader::read(Snapshot& snapshot) {
  std::set<std::string> names;
  const BatchVisitor add_names = [&](const Batch& batch) {
    for (const std::string_view each : batch) {
      const Fields collection = bson_fields(each);
      const std::string name = text_at(collection, "name");
      if (text_at(collection, "type") != "view" && !name.starts_with("system.")) names.insert(name);
    }
    return true;
  };
  Fields parameters;
  parameters["nameOnly"] = parameters["authorizedCollections"] = true;
  const std::string command = mongo_command("listCollections", 1, client_.address().name, parameters);
  const auto listing = co_await read_cursor(command, "$cmd.listCollections", add_names);
  if (!listing) snapshot.unread[{store_, ""}] = listing.error();
  std::size_t bytes = 0;
  for (const std::string& name : names) {
    const StorePlace place{store_, name};
    TableWriter writer(file_);
    std::expected<void, std::string> result = std::unexpected(kTooLargeTogether);
    if (bytes <= 2 * kMostSnapshotBytes) result = co_await read_collection(place, writer);
    if (result) snapshot.add(place, writer);
    if (!result) snapshot.unread[place] = result.error();
    if (snapshot.tables.contains(place)) bytes += (last_[place] = snapshot.tables.at(place))->bytes;
  }
}

}  // namespace ackboard::trial
