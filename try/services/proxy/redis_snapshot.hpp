// Reads the keys of the Redis databases that the consumer uses, with read commands only.
#pragma once

#include "try/live/snapshot.hpp"
#include "try/services/store_connection.hpp"

namespace ackboard::trial {

class RedisReader {
 public:
  using Command = std::vector<std::string>;

  // The URL's host must be numeric, and it must have a port.
  RedisReader(Loop& loop, std::string name, Url url);

  // Learns the login and the database from a command of the consumer, whose name is in capitals.
  void observe(const std::string& name, const Command& command);
  [[nodiscard]] bool reads(const std::string& database) const { return databases_.contains(database); }
  Task<> read(Snapshot& snapshot);
  // The time that each hash field has left, if it names the payment and expires. A name reads "KEY (field
  // FIELD)". Call this after read().
  Task<std::map<std::string, Millis>> expiring_fields(JobId id);

 private:
  struct Hash {
    std::string database, key;
    std::string contents;  // the reply to HGETALL
  };

  // Returns one reply for each command. After a failure it sets error_, and the replies are empty.
  Task<std::vector<std::string>> execute(std::vector<Command> commands, bool allows_errors = false);
  Task<std::vector<std::string>> list_keys(std::string database);
  Task<> read_keys(std::string database, std::vector<std::string> keys, std::map<std::string, Table>& tables);
  Task<std::map<std::string, Table>> read_all();

  std::string name_;
  Url url_;
  StoreConnection connection_;
  Command login_;
  std::set<std::string> databases_;
  std::set<std::string> of_modules_;  // the forms of keys with a type such as RedisJSON
  std::vector<Hash> hashes_;          // of this snapshot
  std::string error_;
  std::size_t bytes_ = 0;  // of this snapshot
};

}  // namespace ackboard::trial
