#include "try/services/proxy/redis_snapshot.hpp"

#include <boost/algorithm/string/predicate.hpp>

#include "try/core/limits.hpp"
#include "try/services/proxy/redis_tables.hpp"
#include "try/services/proxy/resp.hpp"

namespace ackboard::trial {
namespace {

// "string" for "+string\r\n".
std::string reply_line(const std::string& reply) {
  return reply.empty() ? "" : reply.substr(1, reply.find('\r') - 1);
}

}  // namespace

RedisReader::RedisReader(Loop& loop, std::string name, Url url)
    : name_(std::move(name)), url_(std::move(url)), connection_(loop) {
  const std::string database = url_.rest.substr(0, url_.rest.find('?')).erase(0, 1);
  databases_.insert(database.empty() ? "0" : database);
  if (!url_.password().empty()) login_ = {"AUTH", url_.password()};
  if (!login_.empty() && !url_.user().empty()) login_.insert(login_.begin() + 1, url_.user());
}

void RedisReader::observe(const std::string& name, const Command& command) {
  if (name == "SELECT" && command.size() == 2) databases_.insert(command[1]);
  if (name == "AUTH") login_ = command;
  if (name == "HELLO" && command.size() >= 5 && boost::iequals(command[2], "AUTH"))
    login_ = {"AUTH", command[3], command[4]};
}

Task<std::vector<std::string>> RedisReader::execute(std::vector<Command> commands, bool allows_errors) {
  std::string bytes;
  for (const Command& command : commands) bytes += resp_encoded(command);
  if (error_.empty()) co_await connection_.send(bytes);
  std::vector<std::string> replies;
  while (error_.empty() && replies.size() < commands.size()) {
    const std::size_t size = resp_size(connection_.pending());
    if (size == 0) {
      const bool has_more = co_await connection_.receive();
      if (!has_more) error_ = "the server did not respond";
      continue;
    }
    const std::string& reply = replies.emplace_back(connection_.take(size));
    bytes_ += size;
    if (reply.starts_with('-') && !allows_errors) error_ = reply_line(reply);
    if (bytes_ > kMostSnapshotBytes) error_ = kTooLarge;
  }
  if (!error_.empty()) replies.assign(commands.size(), "");
  co_return replies;
}

Task<std::vector<std::string>> RedisReader::list_keys(std::string database) {
  std::set<std::string> keys;  // a scan can return a key twice
  for (std::string cursor; cursor != "0" && error_.empty();) {
    std::vector<Command> commands(2);
    commands[0] = {"SELECT", database};
    commands[1] = {"SCAN", cursor.empty() ? "0" : cursor, "COUNT", "5000"};
    const std::vector<std::string> replies = co_await execute(commands);
    const std::vector<std::string_view> parts = resp_elements(replies[1]);
    const std::vector<std::string> start = resp_words(replies[1]);
    if (error_.empty() && (parts.size() != 2 || start.empty()))
      error_ = "the server does not respond as Redis does";
    if (!error_.empty()) break;
    cursor = start.front();
    for (std::string& key : resp_words(parts[1])) keys.insert(std::move(key));
    if (keys.size() > kMostSnapshotRows) error_ = kTooLarge;
  }
  co_return std::vector<std::string>(keys.begin(), keys.end());
}

Task<> RedisReader::read_keys(std::string database, std::vector<std::string> keys,
                              std::map<std::string, Table>& tables) {
  std::vector<Command> commands;
  commands.reserve(2 * keys.size());
  for (const std::string& key : keys) commands.push_back({"TYPE", key});
  const std::vector<std::string> types = co_await execute(commands);
  commands.clear();
  std::vector<std::size_t> readable;
  for (std::size_t i = 0; i < keys.size(); ++i) {
    Command command = redis_read_command(reply_line(types[i]), keys[i]);
    if (command.empty() && error_.empty() && reply_line(types[i]) != "none")
      of_modules_.insert(redis_key_form(keys[i]));
    if (command.empty()) continue;
    readable.push_back(i);
    commands.push_back({"PTTL", keys[i]});
    commands.push_back(std::move(command));
  }
  const std::vector<std::string> replies = co_await execute(commands);
  for (std::size_t i = 0; i < readable.size() && error_.empty(); ++i) {
    const std::string& key = keys[readable[i]];
    const std::int64_t left_ms = std::strtoll(reply_line(replies[2 * i]).c_str(), nullptr, 10);
    Table& table = tables[redis_key_form(key)];
    const std::size_t first = table.rows.size();
    add_redis_rows(table, reply_line(types[readable[i]]), key, replies[2 * i + 1]);
    if (table.rows.size() > kMostSnapshotRows) error_ = kTooLarge;
    if (reply_line(types[readable[i]]) == "hash") hashes_.push_back({database, key, replies[2 * i + 1]});
    if (left_ms < 0) continue;
    table.info.lifetime_s = std::max(table.info.lifetime_s, left_ms / 1000 + 1);
    for (std::size_t row = first; row < table.rows.size(); ++row)
      pack_column(table.rows[row], kExpiryColumn, "set");
  }
}

Task<std::map<std::string, Table>> RedisReader::read_all() {
  error_.clear();
  bytes_ = 0;
  hashes_.clear();
  if (!connection_.is_open()) {
    co_await connection_.open(url_.host, url_.port.value_or(0));
    const std::vector<Command> login(login_.empty() ? 0 : 1, login_);
    co_await execute(login);
  }
  std::map<std::string, Table> tables;
  for (const std::string& database : databases_) {
    const std::vector<std::string> keys = co_await list_keys(database);
    co_await read_keys(database, keys, tables);
  }
  if (!error_.empty()) connection_.close();
  co_return tables;
}

Task<> RedisReader::read(Snapshot& snapshot) {
  const bool was_open = connection_.is_open();
  std::map<std::string, Table> tables;
  try {
    if (error_ != kTooLarge) tables = co_await read_all();
    // The server may have ended an idle connection.
    if (was_open && !error_.empty() && error_ != kTooLarge) tables = co_await read_all();
  } catch (const LimitExceeded&) {
    error_ = kTooLarge;
    connection_.close();
  }
  if (!error_.empty()) {
    snapshot.unread[{name_, ""}] = error_;
    co_return;
  }
  for (const std::string& form : of_modules_) snapshot.unread[{name_, form}] = "its type belongs to a module";
  for (auto& [form, table] : tables) snapshot.tables[{name_, form}] = sorted_table(std::move(table));
}

// Before 7.4, Redis responds to HPTTL with an error, and no field can expire.
Task<std::map<std::string, Millis>> RedisReader::expiring_fields(JobId id) {
  std::vector<Command> commands;
  for (const Hash& hash : hashes_) {
    const std::vector<std::string> words = resp_words(hash.contents);
    for (std::size_t i = 0; i < words.size(); i += 2) {
      if (!find_id(hash.key + " " + words[i], [id](JobId each) { return each == id; })) continue;
      commands.push_back({"SELECT", hash.database});
      commands.push_back({"HPTTL", hash.key, "FIELDS", "1", words[i]});
    }
  }
  std::map<std::string, Millis> fields;
  if (commands.empty()) co_return fields;
  const std::vector<std::string> replies = co_await execute(commands, true);
  if (!error_.empty()) connection_.close();
  for (std::size_t i = 0; i < replies.size(); ++i) {
    for (const std::string_view element : resp_elements(replies[i])) {
      const Millis left(std::strtoll(reply_line(std::string(element)).c_str(), nullptr, 10));
      if (left > Millis(0)) fields[commands[i][1] + " (field " + commands[i].back() + ")"] = left;
    }
  }
  co_return fields;
}

}  // namespace ackboard::trial
