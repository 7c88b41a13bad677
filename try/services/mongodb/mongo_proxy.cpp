// Reports MongoDB's commands as queries and commits. A write outside a transaction is both.
#include <ctime>

#include "try/core/net/trial_time.hpp"
#include "try/process/external.hpp"
#include "try/services/mongodb/mongo_snapshot.hpp"
#include "try/services/mongodb/mongo_statement.hpp"
#include "try/services/mongodb/mongo_transactions.hpp"
#include "try/services/mongodb/mongodb.hpp"
#include "try/services/scram.hpp"
#include "try/services/sql/sql_proxy.hpp"

namespace ackboard::trial {
namespace {

constexpr int kMaxTimeExpired = 50, kWriteConflict = 112;

// One transaction, or one command outside of any.
struct MongoWork : SqlSession {
  explicit MongoWork(bool is_transaction) { is_open_ = is_transaction; }
  using SqlSession::record_write;
  void note_change() { has_changed_rows_ = true; }

  Job* job = nullptr;
  int conflicts = 0;  // of the session's transactions in a row
};

struct MongoLink : SqlLink {
  using SqlLink::SqlLink;
  [[nodiscard]] const SqlSession& transaction() const override { return *work; }

  std::shared_ptr<MongoWork> work = std::make_shared<MongoWork>(false);
  MongoMessage command;  // the latest one; a driver sends one at a time
  Query query;
  bool is_at_primary = false, awaits_reply = false, has_other_user = false;
};
using MongoLinkPointer = std::shared_ptr<MongoLink>;

// Returns an empty string at the end of the stream.
Task<std::string> read_mongo_message(tcp::socket& socket, std::string& buffer) {
  while (mongo_message_size(buffer) == 0) {
    const bool has_more = co_await read_more(socket, buffer);
    if (!has_more) co_return std::string();
  }
  const std::string message = buffer.substr(0, mongo_message_size(buffer));
  buffer.erase(0, message.size());
  co_return message;
}

// A driver's withTransaction() starts again after a conflict, and passes a timeout on to its caller.
std::string injected_mongo_error(const MongoMessage& command, bool is_conflict) {
  Fields error{{"ok", 0.0},
               {"code", is_conflict ? kWriteConflict : kMaxTimeExpired},
               {"codeName", is_conflict ? "WriteConflict" : "MaxTimeMSExpired"},
               {"errmsg", is_conflict ? "Write conflict (injected by Ackboard)"
                                      : "operation exceeded time limit (injected by Ackboard)"}};
  if (is_conflict) error["errorLabels"].push_back("TransientTransactionError");
  return mongo_message(bson_of(error), command.id);
}

std::uint64_t matched_documents(const MongoMessage& reply) {
  std::uint64_t sum = 0;
  for (const char* const count : {"n", "lastErrorObject.n", "nInserted", "nMatched", "nUpserted", "nDeleted"})
    sum += static_cast<std::uint64_t>(std::max<std::int64_t>(0, bson_integer_at(reply.body, count)));
  return sum;
}

bool commits_mongo_write(const MongoLink& link) {
  return link.work->is_idle() ? link.query.writes
                              : link.command.name == "commitTransaction" && !link.work->writes().empty();
}

// What a filter or an update gives for the field with this dotted path, as text. Empty if it names none.
std::string mongo_values_for(const std::string& path, const Fields& part) {
  std::string values;
  if (!part.is_structured()) return values;
  for (const auto& member : part.items()) {
    const std::string& name = member.key();
    if (part.is_array() || name.starts_with('$')) {
      values += mongo_values_for(path, member.value());
    } else if (name == path || name.starts_with(path + ".")) {
      values += json_text(member.value());
    } else if (path.starts_with(name + ".")) {
      values += mongo_values_for(path.substr(name.size() + 1), member.value());
    }
  }
  return values;
}

class MongoProxy : public SqlProxy {
 public:
  using SqlProxy::SqlProxy;

  Task<> read_store(Snapshot& snapshot) override {
    co_await find_primary();
    co_await transactions_.end_orphans();
    co_await reader_.read(snapshot);
    traits.aged_columns.insert(reader_.expiring_fields().begin(), reader_.expiring_fields().end());
  }

 private:
  // A driver's monitors connect at any time, so a connection is no injection point.
  SqlLinkPointer make_link(ConnectionPointer client) override {
    const auto link = std::make_shared<MongoLink>(std::move(client), loop);
    link->opened_for = nullptr;
    return link;
  }

  [[nodiscard]] bool rolls_back_all_tables() const override { return true; }
  [[nodiscard]] bool can_deadlock() const override { return false; }  // a conflict aborts at once
  [[nodiscard]] std::string goodbye() const override { return ""; }
  [[nodiscard]] std::string outside_place(const SqlLink& /*link*/, const TableName& name) const override {
    return name.schema.empty() ? "" : name.schema + "." + name.table;
  }

  Task<> find_primary() {
    if (!std::exchange(seeks_primary_, true)) {
      co_await client_.find_primary(options);
      knows_primary_ = true;
    }
    while (!knows_primary_) co_await loop.sleep(Timeouts::kExitPoll);
  }

  Task<> read_client(SqlLinkPointer any) override {
    const auto link = std::static_pointer_cast<MongoLink>(any);
    while (!link->is_at_primary) co_await loop.sleep(Timeouts::kExitPoll);
    link->client->is_logging_in = false;
    std::string buffer;
    for (bool is_open = loop.is_ok(); is_open;) {
      const std::string bytes = co_await read_mongo_message(link->client->socket, buffer);
      if (bytes.empty()) break;
      is_used_ = true;
      is_open = co_await forward_command(link, bytes);
    }
    const Elapsed end = loop.now() + Timeouts::kClose;
    while (link->awaits_reply && !link->has_ended && loop.now() < end)
      co_await loop.sleep(Timeouts::kExitPoll);
    ErrorCode ignored;
    link->server.close(ignored);
  }

  Task<> read_server(SqlLinkPointer any) override {
    const auto link = std::static_pointer_cast<MongoLink>(any);
    co_await find_primary();
    if (const DatabaseAddress& primary = client_.address();
        primary.host != url_.host || primary.port != url_.port) {
      link->server = tcp::socket(loop.io());
      co_await connect_to(link->server, primary.host, static_cast<std::uint16_t>(primary.port.value_or(0)));
    }
    link->is_at_primary = true;
    ErrorCode closed;
    const std::string address =
        advertised_host(options) + ":" + std::to_string(link->client->socket.local_endpoint(closed).port());
    std::string buffer;
    for (bool is_open = true; is_open;) {
      std::string bytes = co_await read_mongo_message(link->server, buffer);
      if (bytes.empty()) break;
      link->awaits_reply = link->client->is_logging_in = false;
      if (link->command.is_hello()) bytes = hello_at_proxy(bytes, address);
      is_open = co_await forward_reply(link, bytes);
    }
  }

  void check_user(MongoLink& link) {
    const Fields& fields = link.command.fields;
    const std::string login =
        text_at(link.command.is_hello() ? field_at(fields, "speculativeAuthenticate") : fields, "payload");
    if (login.starts_with("n,,n="))
      link.has_other_user = !login.starts_with(ScramLogin{database_.user, "", ""}.first_message());
    if (link.has_other_user && link.command.is_in_transaction())
      loop.refuse(
          "your consumer logs in to MongoDB as another user than that of --database, so Ackboard cannot end "
          "its transactions. Give both the same login");
  }

  // The commands of one transaction can use different connections.
  void choose_work(MongoLink& link) {
    const MongoMessage& command = link.command;
    link.work = std::make_shared<MongoWork>(command.is_in_transaction());
    if (command.is_in_transaction()) {
      traits.further.commits_fail = true;
      std::shared_ptr<MongoWork>& known = sessions_[command.session()];
      if (known) link.work->conflicts = known->conflicts;
      if (!known || command.fields.contains("startTransaction")) known = link.work;
      link.work = known;
    }
    link.job = link.work->job;
  }

  // The collection and filter of an upsert outside a transaction, unless a unique index may cover it.
  [[nodiscard]] std::string unguarded_upsert(const MongoMessage& command) const {
    const Fields& entry = lone_upsert(command);
    if (entry.is_null() || command.is_in_transaction() || command.has_more_to_come ||
        text_at(command.fields, "$db") != database_.name)
      return "";
    const auto place = history.stores.places.find({"MongoDB", text_at(command.fields, command.name)});
    const Fields& filter = field_at(entry, entry.contains("q") ? "q" : "query");
    const auto is_in_filter = [&](const std::string& field) {
      return !mongo_values_for(field, filter).empty();
    };
    if (place == history.stores.places.end() || std::ranges::any_of(place->second.unique, is_in_filter))
      return "";
    return place->first.name + " " + json_text(filter);
  }

  static const Fields& update_of(const MongoMessage& upsert) {
    const Fields& entry = lone_upsert(upsert);
    return field_at(entry, entry.contains("u") ? "u" : "update");
  }

  // Two upserts cannot both insert if they set a unique field to one value, such as an _id made from the
  // payment.
  [[nodiscard]] bool collides(const MongoMessage& upsert, const Fields& other_update) const {
    const auto place = history.stores.places.find({"MongoDB", text_at(upsert.fields, upsert.name)});
    return place != history.stores.places.end() &&
           std::ranges::any_of(place->second.unique, [&](const std::string& field) {
             const std::string values = mongo_values_for(field, update_of(upsert));
             return !values.empty() && values == mongo_values_for(field, other_update);
           });
  }

  // An upsert searches and then inserts, and takes no lock in between. No proxy can pause it there. If an
  // equal upsert inserted during the pause, this one's search would have found nothing either.
  std::string overtaken_upsert(const MongoLink& link, std::string_view request) {
    recorder.trace(link.run(), "The paused upsert had found no document, so it inserts one too.");
    traits.notes.insert("Two concurrent upserts into " + text_at(link.command.fields, link.command.name) +
                        " both insert, because no unique index covers their filter. Add that index.");
    return as_insertion(request);
  }

  Task<bool> forward_command(MongoLinkPointer link, std::string bytes) {
    const MongoMessage& command = link->command = MongoMessage(bytes);
    if (const std::string denial = check_.first_request_in ? check_.first_request_in(bytes).denial : "";
        !denial.empty()) {
      loop.refuse(denial);
      co_return false;
    }
    check_user(*link);
    choose_work(*link);
    const std::string sql = mongo_statement(command, database_.name, trial_unix_time());
    const std::string values = sql.empty() ? "" : json_text(command.fields);
    link->query = read_query(sql);
    SqlPassage passage = co_await pass_statement(link, sql, values);
    link->work->job = link->job;
    if (link->query.writes) link->work->record_write(sql);
    const bool commits = passage.is_open && !passage.fails_at && commits_mongo_write(*link);
    const std::string upsert = unguarded_upsert(command);
    const std::uint32_t inserts = upsert_inserts_[upsert].count;
    if (commits) passage = co_await pass_commit(MomentKind::committing, link);
    if (upsert_inserts_[upsert].count > inserts && link->run().is_serial() &&
        !collides(command, upsert_inserts_[upsert].last_update))
      bytes = overtaken_upsert(*link, bytes);
    if (!passage.is_open) co_return false;
    if (passage.fails_at) co_return co_await fail_command(link, commits && command.is_in_transaction());
    co_await transactions_.end_orphans();
    transactions_.note_command(command, *link->client);
    // A monitor and a change stream wait for news, and a write may wait for a transaction's lock.
    link->awaits_reply =
        !command.has_more_to_come && !command.fields.contains("maxAwaitTimeMS") && command.name != "getMore";
    link->client->is_logging_in =
        link->awaits_reply && !(commits && link->work->is_idle() && transactions_.has_open_one());
    if (commits && command.has_more_to_come && link->job != nullptr)
      traits.doubts["your consumer writes to MongoDB without an acknowledgment"] =
          "Use a write concern other than w: 0.";
    co_return co_await write_bytes(link->server, bytes);
  }

  // MongoDB aborts a transaction at any error.
  Task<bool> fail_command(MongoLinkPointer link, bool is_conflict) {
    const std::string session = link->command.session(),
                      reply = injected_mongo_error(link->command, is_conflict);
    if (link->command.is_in_transaction()) co_await transactions_.abort(session);
    if (link->command.has_more_to_come) co_return true;
    co_return co_await forward_reply(link, reply);
  }

  void note_documents(MongoLink& link, const MongoMessage& reply) {
    constexpr std::size_t kMostDocuments = 1'000;
    std::vector<std::string_view> batch = reply.batch();
    batch.resize(std::min(batch.size(), kMostDocuments));
    for (const std::string_view document : batch) note_row(link, json_text(bson_fields(document)));
    note_row(link, text_at(reply.fields, "value"));
    link.work->job = link.job;
    if (link.query.writes && matched_documents(reply) > 0) link.work->note_change();
  }

  // A driver retries a conflict at once. While Ackboard pauses the other transaction, a slow reply keeps that
  // loop from filling the trace.
  Task<> delay_conflict(MongoLinkPointer link) {
    constexpr int kQuickConflicts = 2;
    if (++link->work->conflicts <= kQuickConflicts) co_return;
    const Elapsed end =
        loop.now() + (link->run().is_serial() ? Timeouts::kBlockedInBaseline : Timeouts::kFastPoll);
    while ((link->run().is_duplicating || link->run().is_stalled || !link->run().is_serial()) &&
           loop.now() < end)
      co_await loop.sleep(Timeouts::kRetirePoll);
  }

  Task<bool> forward_reply(MongoLinkPointer link, std::string bytes) {
    const MongoMessage reply(bytes);
    transactions_.note_reply(link->command, reply);
    const bool commits = commits_mongo_write(*link), is_query = link->query.reads || link->query.writes;
    if (is_query) note_documents(*link, reply);
    if (link->transcribed && !reply.error().empty()) add_sql_error(*link->transcribed, reply.error());
    if (link->transcribed && reply.error().empty())
      add_row_count(*link->transcribed,
                    is_query ? std::optional(reply.batch().size() + matched_documents(reply)) : std::nullopt);
    if (reply.fields.contains("upserted") || field_at(reply.fields, "lastErrorObject").contains("upserted")) {
      if (const std::string upsert = unguarded_upsert(link->command); !upsert.empty())
        upsert_inserts_[upsert] = {upsert_inserts_[upsert].count + 1, update_of(link->command)};
    }
    if (!reply.error().empty() && (is_query || commits)) note_error(*link, reply.error());
    if (field_at(reply.fields, "code") == kWriteConflict) co_await delay_conflict(link);
    if (commits && reply.is_ok() && (reply.error().empty() || link->work->has_changed_rows())) {
      link->work->conflicts = 0;
      const SqlPassage passage = co_await pass_commit(MomentKind::committed, link);
      if (!passage.is_open) co_return false;
    }
    note_end_of_response(*link);
    co_return co_await write_bytes(link->client->socket, bytes);
  }

  struct Inserts {
    std::uint32_t count = 0;
    Fields last_update;
  };

  const RequestCheck check_ = rule_ ? kMongoDb.request_check(rule_) : RequestCheck();
  MongoClient client_{loop, database_};
  MongoReader reader_{client_, "MongoDB"};
  MongoTransactions transactions_{loop, traits, client_};
  std::map<std::string, std::shared_ptr<MongoWork>> sessions_;  // the latest transaction of each
  std::map<std::string, Inserts> upsert_inserts_;               // by the result of unguarded_upsert()
  bool seeks_primary_ = false, knows_primary_ = false;
};

}  // namespace

std::unique_ptr<Service> make_mongo_proxy(const ServiceContext& context) {
  return std::make_unique<MongoProxy>(context);
}

}  // namespace ackboard::trial
