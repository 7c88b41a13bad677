// Reads the tables of DynamoDB that the consumer writes to, in whichever region it uses.
#pragma once

#include <expected>

#include "try/live/snapshot.hpp"
#include "try/services/aws/emulator.hpp"
#include "try/services/aws/powertools.hpp"

namespace ackboard::trial {

inline constexpr const char* kDynamoStore = "DynamoDB";

class DynamoReader {
 public:
  DynamoReader(Loop& loop, AwsEmulator& emulator, const PowertoolsRecords& powertools)
      : loop_(loop), emulator_(emulator), powertools_(powertools) {}

  // Call this before the emulator gets a write. It reads each table that is new to the trial.
  Task<> discover(const AwsCall& call, const HttpRequest& request);
  Task<> read(Snapshot& snapshot);

 private:
  struct KnownTable {
    StorePlace place;
    std::string name;
    HttpRequest model;  // its signature tells an emulator the region and the account
    PlaceInfo info{};
  };

  // An error is returned as a string.
  Task<Fields> call(const KnownTable& table, const char* action, Fields parameters);
  Task<std::expected<void, std::string>> scan(KnownTable& table, TableWriter& rows, TableWriter& leases);
  Task<> read_table(KnownTable& table, Snapshot& snapshot, TableWriter& leases);

  Loop& loop_;
  AwsEmulator& emulator_;
  const PowertoolsRecords& powertools_;
  std::shared_ptr<RowFile> file_ = std::make_shared<RowFile>();
  std::map<std::string, KnownTable> tables_;  // by "region.name"
  Snapshot initial_;
  bool is_reading_ = false;
};

}  // namespace ackboard::trial
