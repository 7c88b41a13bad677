#include "try/services/proxy/redis_snapshot.hpp"

#include <boost/algorithm/string/predicate.hpp>
#include <unordered_set>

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
  if (name != "XREADGROUP") return;
  // As many IDs as keys follow the word STREAMS, which comes after the group and the consumer.
  for (std::size_t at = 4; at < command.size(); ++at) {
    if (!boost::iequals(command[at], "STREAMS")) continue;
    for (std::size_t key = 1; key <= (command.size() - at - 1) / 2; ++key)
      read_groups_.emplace(redis_key_form(command[at + key]), command[2]);
    return;
  }
}

std::string_view RedisReader::take_value(bool is_header) {
  const std::string_view pending = connection_.pending();
  return connection_.take(is_header ? pending.find('\n') + 1 : resp_size(pending));
}

Task<> RedisReader::receive() {
  const bool has_more = co_await connection_.receive();
  if (!has_more) error_ = "the server did not respond";
}

Task<std::vector<std::string>> RedisReader::execute(std::vector<Command> commands, bool allows_errors) {
  std::string bytes;
  for (const Command& command : commands) bytes += resp_encoded(command);
  if (error_.empty()) co_await connection_.send(bytes);
  std::vector<std::string> replies;
  while (error_.empty() && replies.size() < commands.size()) {
    const std::string_view reply = take_value();
    if (reply.empty()) {
      co_await receive();
      continue;
    }
    replies.emplace_back(reply);
    if (reply.starts_with('-') && !allows_errors) error_ = reply_line(replies.back());
  }
  if (!error_.empty()) replies.assign(commands.size(), "");
  co_return replies;
}

// An entry only moves forward, so none can be missed if a group's position is read first and the entries
// last. A group that the consumer does not read belongs to another service.
Task<> RedisReader::read_groups(std::string key) {
  std::vector<Command> commands(1);
  commands[0] = {"XINFO", "GROUPS", key};
  std::vector<std::string> replies = co_await execute(commands, true);
  std::vector<StreamGroup> groups = stream_groups_in(replies.front());
  std::erase_if(groups, [&](const StreamGroup& each) {
    return !read_groups_.empty() && !read_groups_.contains({redis_key_form(key), each.name});
  });
  if (groups.empty()) co_return;
  commands.clear();
  for (const StreamGroup& group : groups)
    commands.push_back({"XPENDING", key, group.name, "-", "+", std::to_string(kMostSnapshotRows)});
  replies = co_await execute(commands, true);
  for (std::size_t i = 0; i < groups.size(); ++i) {
    if (replies[i].starts_with('*')) streams_[key].add(groups[i], replies[i]);
  }
}

// Takes the replies to PTTL and to the key's read command.
Task<> RedisReader::read_key(const std::string& database, const std::string& key, const std::string& type,
                             TableWriter& table) {
  std::vector<std::int64_t> numbers;
  while (numbers.size() < 2 && error_.empty()) {
    const std::string line(take_value(true));
    if (line.empty()) co_await receive();
    if (line.starts_with('-')) error_ = reply_line(line);
    if (!line.empty()) numbers.push_back(std::strtoll(line.c_str() + 1, nullptr, 10));
  }
  if (!error_.empty()) co_return;
  const std::int64_t left_ms = numbers.front();
  if (left_ms >= 0) table.info().lifetime_s = std::max(table.info().lifetime_s, left_ms / 1000 + 1);
  RedisKeyRows rows(table, type, key, left_ms >= 0);
  const auto stream = streams_.find(key);
  std::optional<RedisKeyRows> backlog;
  if (stream != streams_.end())
    backlog.emplace(backlogs_.try_emplace(redis_key_form(key), row_file_).first->second, type, key, false);
  bytes_ += key.size();
  for (std::int64_t left = numbers.back(); left > 0 && error_.empty();) {
    const std::string_view element = take_value();
    if (element.empty()) {
      co_await receive();
      continue;
    }
    --left;
    bytes_ += element.size();
    if (const std::vector<std::string> id = backlog ? resp_words(element) : Command();
        backlog && !id.empty()) {
      if (const std::string state = stream->second.state_of(id.front()); !state.empty())
        backlog->add_entry(element, state);
    }
    const std::optional<std::string> field = rows.add(element);
    if (field && find_id(key + " " + *field, [this](JobId id) { return id == watched_id_; }))
      watched_fields_.push_back({database, key, *field});
    if (bytes_ > kMostSnapshotBytes || table.rows() > kMostSnapshotRows) error_ = kTooLarge;
  }
  rows.finish();
}

Task<> RedisReader::read_keys(std::string database, std::vector<std::string> keys, Writers& tables) {
  constexpr std::size_t kMostOpenTables = 200;
  std::vector<Command> commands;
  commands.reserve(keys.size());
  for (const std::string& key : keys) commands.push_back({"TYPE", key});
  std::vector<std::string> types = co_await execute(commands);
  std::string requests;
  std::vector<std::size_t> readable;
  streams_.clear();
  for (std::size_t i = 0; i < keys.size() && error_.empty(); ++i) {
    types[i] = reply_line(types[i]);
    const Command command = redis_read_command(types[i], keys[i]);
    if (command.empty() && types[i] != "none") of_modules_.insert(redis_key_form(keys[i]));
    if (command.empty()) continue;
    if (types[i] == "stream") co_await read_groups(keys[i]);
    readable.push_back(i);
    requests += resp_encoded({"PTTL", keys[i]}) + resp_encoded(command);
  }
  if (!requests.empty()) co_await connection_.send(requests);
  for (const std::size_t i : readable) {
    TableWriter& table = tables.try_emplace(redis_key_form(keys[i]), row_file_).first->second;
    database_of_[redis_key_form(keys[i])] = database;
    co_await read_key(database, keys[i], types[i], table);
    if (tables.size() > kMostOpenTables && table.rows() < kFewRows) table.flush();
  }
  check_limit("the number of Redis key patterns", tables.size(), limits::kKeyForms);
}

Task<> RedisReader::read_database(std::string database, Writers& tables) {
  std::unordered_set<std::size_t> seen;  // a scan can return a key twice
  for (std::string cursor; cursor != "0" && error_.empty();) {
    std::vector<Command> commands(2);
    commands[0] = {"SELECT", database};
    commands[1] = {"SCAN", cursor.empty() ? "0" : cursor, "COUNT", "1000"};
    const std::vector<std::string> replies = co_await execute(commands);
    const std::vector<std::string_view> parts = resp_elements(replies[1]);
    const std::vector<std::string> start = resp_words(replies[1]);
    if (error_.empty() && (parts.size() != 2 || start.empty()))
      error_ = "the server does not respond as Redis does";
    if (!error_.empty()) break;
    cursor = start.front();
    std::vector<std::string> keys = resp_words(parts[1]);
    std::erase_if(keys,
                  [&](const std::string& key) { return !seen.insert(std::hash<std::string>()(key)).second; });
    if (seen.size() > kMostSnapshotRows) error_ = kTooLarge;
    co_await read_keys(database, keys, tables);
  }
}

Task<> RedisReader::read_all(Writers& tables) {
  error_.clear();
  bytes_ = 0;
  watched_fields_.clear();
  tables.clear();
  backlogs_.clear();
  database_of_.clear();
  if (!connection_.is_open()) {
    co_await connection_.open(url_.host, url_.port.value_or(0));
    const std::vector<Command> login(login_.empty() ? 0 : 1, login_);
    co_await execute(login);
  }
  for (const std::string& database : databases_) co_await read_database(database, tables);
  is_over_limit_ = error_ == kTooLarge;
  if (!error_.empty()) connection_.close();
}

Task<> RedisReader::read(Snapshot& snapshot) {
  const bool was_open = connection_.is_open();
  Writers tables;
  try {
    if (!is_over_limit_) co_await read_all(tables);
    // The server may have ended an idle connection.
    if (was_open && !error_.empty() && !is_over_limit_) co_await read_all(tables);
  } catch (const LimitExceeded& excess) {
    error_ = excess.what();
    error_.resize(error_.find(". "));
    is_over_limit_ = true;
    connection_.close();
  }
  if (!error_.empty()) {
    snapshot.unread[{name_, ""}] = error_;
    co_return;
  }
  for (const std::string& form : of_modules_) snapshot.unread[{name_, form}] = "its type belongs to a module";
  for (auto& [form, table] : tables) {
    snapshot.add({name_, form}, table);
    snapshot.databases[{name_, form}] = database_of_[form];
  }
  for (auto& [form, table] : backlogs_) {
    if (table.rows() > tables.at(form).rows())
      throw std::logic_error("a stream has more unacknowledged entries than entries");
    snapshot.backlogs[{name_, form}] = table.finish();
  }
  std::erase_if(snapshot.backlogs, [](const auto& each) { return each.second == nullptr; });
}

Task<bool> RedisReader::expire(std::string key) {
  std::vector<Command> commands(2);
  commands[0] = {"SELECT", database_of_[redis_key_form(key)]};
  commands[1] = {"PEXPIRE", key, "0"};
  co_await execute(commands);
  const bool has_expired = error_.empty();
  if (!has_expired) connection_.close();
  co_return has_expired;
}

// Before 7.4, Redis responds to HPTTL with an error, and no field can expire.
Task<std::map<std::string, Millis>> RedisReader::expiring_fields(JobId id) {
  Snapshot unused;
  if (std::exchange(watched_id_, id) != id) co_await read(unused);
  std::vector<Command> commands;
  for (const Field& field : watched_fields_) {
    commands.push_back({"SELECT", field.database});
    commands.push_back({"HPTTL", field.key, "FIELDS", "1", field.name});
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
