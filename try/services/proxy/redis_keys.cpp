#include "try/services/proxy/redis_keys.hpp"

#include <boost/algorithm/string.hpp>
#include <expected>
#include <format>

#include "io/text/unit_text.hpp"
#include "try/services/proxy/resp.hpp"
#include "try/services/proxy/temporary_redis.hpp"
#include "try/services/store_connection.hpp"

namespace ackboard::trial {
namespace {

// Each is empty if the server has not responded.
struct KeyReplies {
  std::string keyspace;  // to INFO, which a user may lack the right to send
  std::string size;      // to DBSIZE in the database of the URL, if that names one
};

std::string redis_store_name(const std::string& name) { return "--proxy " + name; }

// It is empty if the URL names none.
std::string database_in_url(const Url& url) { return url.rest.substr(0, url.rest.find('?')).erase(0, 1); }

// The reply has a line such as "db0:keys=2,expires=0" for each database with keys.
std::map<std::string, std::uint64_t> keys_by_database(const std::string& keyspace) {
  constexpr std::string_view kCount = ":keys=";
  std::vector<std::string> lines;
  boost::split(lines, keyspace, boost::is_any_of("\n"));
  std::map<std::string, std::uint64_t> keys;
  for (const std::string& line : lines) {
    if (const std::size_t at = line.find(kCount); line.starts_with("db") && at != line.npos)
      keys[line.substr(2, at - 2)] = std::strtoull(&line[at + kCount.size()], nullptr, 10);
  }
  return keys;
}

std::string temporary_redis_advice(const std::string& name) {
  return "Use " + redis_store_name(can_be_temporary_redis(name) ? name : "redis") + "=temporary, ";
}

std::expected<void, std::string> check_key_count(const std::string& name, const std::string& database,
                                                 std::uint64_t keys) {
  if (keys == 0) return {};
  return std::unexpected(
      std::format("{}the Redis of {} has {}, which the trial could change or delete. {}or add --disposable "
                  "if its keys may be lost",
                  database.empty() ? "" : "database " + database + " of ", redis_store_name(name),
                  counted(keys, "key"), temporary_redis_advice(name)));
}

std::expected<void, std::string> check_key_reply(const std::string& name, const std::string& database,
                                                 const std::string& reply) {
  if (reply.starts_with('-'))
    return std::unexpected(std::format(
        "Ackboard cannot tell whether the Redis of {} has keys ({}). {}put the login in its URL, or add "
        "--disposable if its keys may be lost",
        redis_store_name(name), reply.substr(1, reply.find('\r') - 1), temporary_redis_advice(name)));
  std::uint64_t keys = reply.starts_with(':') ? std::strtoull(&reply[1], nullptr, 10) : 0;
  for (const auto& each : keys_by_database(reply)) keys += each.second;
  return check_key_count(name, database, keys);
}

// The arguments that are empty are left out.
std::string redis_request(const char* command, const std::string& first = "",
                          const std::string& second = "") {
  std::vector<std::string> words{command, first, second};
  std::erase(words, "");
  return resp_encoded(words);
}

Task<std::string> ask_redis(StoreConnection* connection, std::string request) {
  if (connection->is_open()) co_await connection->send(request);
  while (connection->is_open() && resp_size(connection->pending()) == 0) co_await connection->receive();
  co_return std::string(connection->take(resp_size(connection->pending())));
}

// A server without a password rejects the login, and then works all the same.
Task<> count_redis_keys(Loop* loop, Url url, KeyReplies* replies) {
  const std::string database = database_in_url(url),
                    login = redis_request("AUTH", url.user(), url.password()),
                    info = redis_request("INFO", "keyspace"), select = redis_request("SELECT", database),
                    size = redis_request("DBSIZE");
  StoreConnection connection(*loop);
  co_await connection.open(url.host, url.port.value_or(0));
  if (!url.password().empty()) co_await ask_redis(&connection, login);
  replies->keyspace = co_await ask_redis(&connection, info);
  if (database.empty()) co_return;
  replies->size = co_await ask_redis(&connection, select);
  if (!replies->size.starts_with('-')) replies->size = co_await ask_redis(&connection, size);
}

}  // namespace

std::expected<void, std::string> check_redis_is_empty(const TrialOptions& options, const std::string& name,
                                                      const Url& url) {
  if (options.has_disposable_stores() || options.started_servers.contains(name)) return {};
  auto& refusals = options.before->refusals;
  const std::string store = redis_store_name(name), database = database_in_url(url);
  if (const auto known = refusals.find(store); known != refusals.end()) return known->second;
  KeyReplies replies;
  Loop loop;
  loop.run_alone(count_redis_keys(&loop, url, &replies), options.interrupted);
  const std::string& reply = database.empty() ? replies.keyspace : replies.size;
  if (reply.empty()) return {};
  for (const auto& [number, keys] : keys_by_database(replies.keyspace))
    refusals[(store + "/").append(number)] = refusals[store + "/all"] = check_key_count(name, number, keys);
  return refusals[store] = check_key_reply(name, database, reply);
}

std::expected<void, std::string> check_redis_command(const TrialOptions& options, const std::string& name,
                                                     const Url& url, const std::string& command,
                                                     const std::string& database, const Caller& caller) {
  auto& refusals = options.before->refusals;
  const std::string store = redis_store_name(name);
  if (!refusals.contains(store)) refusals.try_emplace(store, check_redis_is_empty(options, name, url));
  // A channel belongs to no database.
  if (!refusals.at(store) || is_resp_housekeeping(command) || command.ends_with("SUBSCRIBE") ||
      command.ends_with("PUBLISH"))
    return refusals.at(store);
  const auto other = refusals.find(store + "/" + (command == "FLUSHALL" ? "all" : database));
  if (other == refusals.end()) return {};
  return std::unexpected(caller.title() + " leaves the database of the URL, and " +
                         other->second.error_or(""));
}

RequestCheck redis_request_check(const TrialOptions& options, const std::string& name, const Url& url,
                                 const Caller& caller) {
  if (!options.before->refusals.contains(redis_store_name(name) + "/all")) return {};
  return {[=, &options, database = std::string("0")](std::string_view bytes) mutable {
    CheckedRequest request{resp_size(bytes)};
    if (request.size == 0) return request;
    const std::string command = resp_command(bytes = bytes.substr(0, request.size));
    if (command == "SELECT") database = resp_words(bytes).back();
    request.denial = check_redis_command(options, name, url, command, database, caller).error_or("");
    return request;
  }};
}

}  // namespace ackboard::trial
