// Reads the keys of the Redis databases that the consumer uses. Only expire() changes anything.
#pragma once

#include "try/live/snapshot.hpp"
#include "try/services/proxy/stream_backlog.hpp"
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
  // Ends the lifetime of a key of the last snapshot. Returns false after an error.
  Task<bool> expire(std::string key);

 private:
  using Writers = std::map<std::string, TableWriter>;  // by the form of their keys
  struct Field {
    std::string database, key, name;
  };

  // Takes a value that has arrived, or with `is_header` only its first line. Returns nothing if it has not.
  std::string_view take_value(bool is_header = false);
  Task<> receive();
  // Returns one reply for each command. After a failure it sets error_, and the replies are empty.
  Task<std::vector<std::string>> execute(std::vector<Command> commands, bool allows_errors = false);
  Task<> read_groups(std::string key);
  Task<> read_key(const std::string& database, const std::string& key, const std::string& type,
                  TableWriter& table);
  Task<> read_keys(std::string database, std::vector<std::string> keys, Writers& tables);
  Task<> read_database(std::string database, Writers& tables);
  Task<> read_all(Writers& tables);

  std::string name_;
  Url url_;
  StoreConnection connection_;
  Command login_;
  std::set<std::string> databases_;
  std::set<std::string> of_modules_;                // the forms of keys with a type such as RedisJSON
  std::map<std::string, std::string> database_of_;  // by the form of a key
  std::set<std::pair<std::string, std::string>> read_groups_;  // by the consumer: a key's form, and a group
  std::map<std::string, StreamBacklog> streams_;               // of the keys that are being read
  Writers backlogs_;
  JobId watched_id_ = 0;
  std::vector<Field> watched_fields_;  // the hash fields of this snapshot that name that payment
  std::shared_ptr<RowFile> row_file_ = std::make_shared<RowFile>();
  std::string error_;
  std::size_t bytes_ = 0;  // of the keys and values of this snapshot
  bool is_over_limit_ = false;
};

}  // namespace ackboard::trial
