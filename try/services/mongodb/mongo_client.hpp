// Ackboard's own session with MongoDB. Several tasks may use it at once.
#pragma once

#include <expected>

#include "try/core/database_address.hpp"
#include "try/services/mongodb/mongo_wire.hpp"
#include "try/services/store_connection.hpp"

namespace ackboard::trial {

// The body of a command. `parameters` is extended JSON.
std::string mongo_command(const char* name, const Fields& value, const std::string& database,
                          Fields parameters = Fields::object());

class MongoClient {
 public:
  // The host must have passed resolve_allowed().
  MongoClient(Loop& loop, DatabaseAddress address)
      : loop_(loop), address_(std::move(address)), connection_(loop) {}

  // Connects and logs in if necessary. A failure of either becomes the reply's error.
  Task<MongoMessage> run(std::string command);
  // Moves to the primary if the address is that of another member of a replica set.
  Task<> find_primary(const TrialOptions& options);
  [[nodiscard]] const DatabaseAddress& address() const { return address_; }

 private:
  Task<MongoMessage> exchange(std::string command);
  Task<std::expected<void, std::string>> log_in();

  Loop& loop_;
  DatabaseAddress address_;
  StoreConnection connection_;
  bool is_busy_ = false;
};

}  // namespace ackboard::trial
