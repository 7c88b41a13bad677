#include "try/services/mongodb/proxied_mongo.hpp"

#include "try/process/external.hpp"
#include "try/services/mongodb/mongo_statement.hpp"
#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {
namespace {

DatabaseAddress mongo_address_of(const Url& url) {
  DatabaseAddress address("mongodb://" + url.credentials + "localhost" + (url.rest.empty() ? "/" : url.rest));
  address.host = url.host;
  address.port = url.port;
  return address;
}

}  // namespace

ProxiedMongo::ProxiedMongo(const TrialContext& context, const std::string& name, const Url& url)
    : TrialContext(context), store_{name, ""}, client_(loop, mongo_address_of(url)) {}

Task<> ProxiedMongo::before_command(const MongoMessage& command, const Connection& sender) {
  const std::string& database = client_.address().name;
  if (!database.empty() && text_at(command.fields, "$db") != database &&
      read_query(mongo_statement(command, database, 0)).writes)
    traits.uncompared.emplace(store_.store, "it has writes outside the database of its URL");
  co_await transactions_.end_orphans();
  transactions_.note_command(command, sender);
}

// A secondary must still lead the driver to its primary.
std::string ProxiedMongo::pass_reply(const MongoMessage& command, const std::string& bytes,
                                     const Connection& receiver) {
  const MongoMessage reply(bytes);
  transactions_.note_reply(command, reply);
  if (!command.is_hello() || field_at(reply.fields, "secondary") == true) return bytes;
  ErrorCode closed;
  return hello_at_proxy(
      bytes, advertised_host(options) + ":" + std::to_string(receiver.socket.local_endpoint(closed).port()));
}

Task<> ProxiedMongo::read(Snapshot& snapshot) {
  co_await transactions_.end_orphans();
  if (client_.address().name.empty()) {
    snapshot.unread[store_] = kUnknownProtocol;
    co_return;
  }
  history.stores.note_request_write(store_);
  co_await reader_.read(snapshot);
}

}  // namespace ackboard::trial
