// Reads the collections of one database as tables. Each top-level field is a column.
#pragma once

#include <expected>

#include "try/live/snapshot.hpp"
#include "try/services/mongodb/mongo_client.hpp"

namespace ackboard::trial {

class MongoReader {
 public:
  MongoReader(MongoClient& client, std::string store) : client_(client), store_(std::move(store)) {}

  Task<> read(Snapshot& snapshot);
  // The fields, in lower case, by which a TTL index deletes documents within an hour.
  [[nodiscard]] const std::set<std::string>& expiring_fields() const { return expiring_fields_; }

 private:
  using Batch = std::vector<std::string_view>;
  using BatchVisitor = std::function<bool(const Batch&)>;  // returns false to stop

  Task<std::expected<void, std::string>> read_cursor(std::string command, std::string collection,
                                                     BatchVisitor visit);
  Task<std::expected<void, std::string>> read_collection(StorePlace place, TableWriter& writer);
  void add_index(const Fields& index, PlaceInfo& info);

  MongoClient& client_;
  std::string store_;
  std::shared_ptr<RowFile> file_ = std::make_shared<RowFile>();
  Tables last_;
  std::set<std::string> expiring_fields_;
};

}  // namespace ackboard::trial
