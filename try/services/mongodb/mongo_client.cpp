#include "try/services/mongodb/mongo_client.hpp"

#include <expected>
#include <format>
#include <random>

#include "try/core/limits.hpp"
#include "try/services/scram.hpp"

namespace ackboard::trial {
namespace {

MongoMessage failed_mongo_reply(const std::string& error) {
  MongoMessage reply;
  reply.fields["errmsg"] = error;
  return reply;
}

}  // namespace

std::string mongo_command(const char* name, const Fields& value, const std::string& database,
                          Fields parameters) {
  parameters["$db"] = database;
  return bson_joined(bson_of(Fields::object({{name, value}})), bson_of(parameters));
}

Task<MongoMessage> MongoClient::exchange(std::string command) {
  const std::string request = mongo_message(command);
  co_await connection_.send(request);
  try {
    while (connection_.is_open()) {
      if (const std::size_t size = mongo_message_size(connection_.pending()))
        co_return MongoMessage(connection_.take(size));
      co_await connection_.receive();
    }
  } catch (const LimitExceeded& excess) {
    connection_.close();
    co_return failed_mongo_reply(excess.what());
  }
  co_return failed_mongo_reply("the server does not respond");
}

Task<std::expected<void, std::string>> MongoClient::log_in() {
  co_await connection_.open(address_.host, address_.port.value_or(0));
  if (address_.user.empty()) co_return std::expected<void, std::string>();
  std::string source = address_.name.empty() ? "admin" : address_.name;
  for (const auto& [name, value] : address_.parameters) {
    if (strcasecmp(name.c_str(), "authSource") == 0) source = value;
  }
  const ScramLogin login{address_.user, address_.password, std::to_string(std::random_device()())};
  Fields start, next;
  start["mechanism"] = "SCRAM-SHA-256";
  start["options"]["skipEmptyExchange"] = true;
  std::string command = bson_joined(mongo_command("saslStart", 1, source, start),
                                    bson_of_binary("payload", login.first_message()));
  MongoMessage reply = co_await exchange(command);
  if (reply.is_ok()) {
    next["conversationId"] = field_at(reply.fields, "conversationId");
    const std::string proof = login.final_message(text_at(reply.fields, "payload")).value_or("");
    command = bson_joined(mongo_command("saslContinue", 1, source, next), bson_of_binary("payload", proof));
    reply = co_await exchange(command);
  }
  if (reply.is_ok() || !connection_.is_open()) co_return reply.check_reply();
  connection_.close();
  co_return std::unexpected(
      std::format("the login of {} with authSource={} failed: {}", address_.user, source, reply.error()));
}

Task<MongoMessage> MongoClient::run(std::string command) {
  while (is_busy_) co_await loop_.sleep(Timeouts::kExitPoll);
  is_busy_ = true;
  std::expected<void, std::string> logged_in;
  if (!connection_.is_open()) logged_in = co_await log_in();
  MongoMessage reply;
  if (!logged_in) reply = failed_mongo_reply(logged_in.error());
  if (logged_in) reply = co_await exchange(command);
  is_busy_ = false;
  co_return reply;
}

Task<> MongoClient::find_primary(const TrialOptions& options) {
  const std::string command = mongo_command("isMaster", 1, "admin");
  const MongoMessage reply = co_await run(command);
  const std::string start =
      "cannot use MongoDB at " + address_.host + ":" + std::to_string(address_.port.value_or(0)) + ": ";
  if (!reply.is_ok()) co_return loop_.refuse(start + reply.error());
  if (field_at(reply.fields, "ismaster") == true) co_return;
  const Url primary("://" + text_at(reply.fields, "primary"));
  if (primary.host.empty())
    co_return loop_.refuse(start + "its replica set has no primary. A new one needs rs.initiate()");
  const std::string host = resolve_allowed("the primary", primary.host, options, loop_);
  if (!loop_.is_ok()) co_return;
  address_.host = host;
  address_.port = primary.port;
  connection_.close();
}

}  // namespace ackboard::trial
