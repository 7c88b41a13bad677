#include "try/services/sql/sql_proxy.hpp"

#include <boost/algorithm/string.hpp>
#include <expected>

#include "try/core/net/address.hpp"
#include "try/services/request_log.hpp"
#include "try/services/sql/database_variables.hpp"

namespace ackboard::trial {
namespace {

void take_injected_error(Connection& client, std::size_t offset, SqlPassage& passage) {
  const ServiceError* const error = std::exchange(client.error, {});
  if (error == nullptr) return;
  passage.fails_at = offset;
  passage.is_deadlock = error->kind == ErrorKind::deadlock;
}

}  // namespace

SqlProxy::SqlProxy(const ServiceContext& context)
    : ServiceContext(context),
      database_(checked_database(options, loop)),
      url_(login_url(database_, options)) {
  traits.sees_commits = true;
}

void SqlProxy::attach(const ConsumerPointer& consumer) {
  DatabaseAddress proxied = database_;
  proxied.host = "127.0.0.1";
  const int port = ports.listen("database", consumer, [this](const auto& each) { return serve(each); });
  proxied.port = port;
  // Channel binding exists to detect a proxy that ends TLS.
  for (const std::string name : {"channel_binding", "channelBinding"}) {
    boost::replace_all(proxied.query, name + "=require", name + "=prefer");
    if (proxied.parameters.contains(name)) boost::replace_all(proxied.parameters[name], "require", "prefer");
  }
  if (options.copy && !options.copy->has_own_servers) proxied.name = options.copy->database;
  for (const auto& [name, value] : database_variables(proxied, options)) consumer->variables[name] = value;
  consumer->placeholders["{database}"] = proxied.text_as_given();
  consumer->placeholders["{database_port}"] = std::to_string(port);
}

void SqlProxy::inspect(const Consumer& /*consumer*/) {
  const std::string port = ":" + std::to_string(url_.port.value_or(0));
  const auto is_database = [&](const std::string& server) { return server.ends_with(port); };
  const auto found = history.stores.after.find(kProxiedRequest);
  if (is_used_ || found == history.stores.after.end() ||
      std::ranges::any_of(traits.other_servers, is_database))
    return;
  // An HTTP server may use the database for the consumer.
  is_used_ =
      std::ranges::any_of(found->second.columns, [](const auto& each) { return !each.first.name.empty(); });
  traits.sees_commits = !is_used_;
}

std::expected<void, std::string> SqlProxy::check_baseline() const {
  if (is_used_) return {};
  if (traits.other_servers.empty() &&
      history.fault_free().jobs.front().seen.contains(MomentKind::http_requested))
    return std::unexpected(
        "your consumer did not connect to the database through Ackboard's proxy, and none of its HTTP "
        "requests changed a table there. Check that they succeed, that --setup creates the rows which "
        "they update, and that their server uses the database of --database.");
  return std::unexpected(
      "your consumer did not connect to the database through Ackboard's proxy, so Ackboard cannot see "
      "its commits. Make it read DATABASE_URL, pass the port in another variable with --env "
      "NAME={database_port}, give its port with --listen database=PORT, or remove --database. If it "
      "reaches the database over HTTP, add --proxy NAME=URL.");
}

Task<> SqlProxy::serve(ConnectionPointer client) {
  const SqlLinkPointer link = make_link(client);
  client->is_logging_in = true;
  while (ending_sessions_ > 0) co_await loop.changed();  // a dead consumer's transaction rolls back first
  const auto port = static_cast<std::uint16_t>(url_.port.value_or(0));
  ErrorCode error = co_await connect_to(link->server, url_.host, port);
  if (error && link->run().is_baseline())
    loop.refuse("cannot connect to the database at " + url_.host + ":" + std::to_string(port) + ": " +
                error.message());
  if (!error) {
    loop.spawn(serve_responses(link));
    co_await read_client(link);
  }
  client->close();
  if (link->has_ended) co_return;
  ++ending_sessions_;
  const std::string last_message = goodbye();
  co_await write_bytes(link->server, last_message);
  const Elapsed end = loop.now() + Timeouts::kClose;
  while (!link->has_ended && loop.now() < end) co_await loop.changed(end - loop.now());
  link->server.close(error);
  --ending_sessions_;
  loop.notify();
}

Task<> SqlProxy::serve_responses(SqlLinkPointer link) {
  co_await read_server(link);
  note_end_of_migration(*link);
  link->has_ended = true;
  link->client->close();
  loop.notify();
}

// Pools and relays connect at any time, so a connection becomes an event only with its first query for the
// job. A fault at that event, however, must hit at the login.
Task<bool> SqlProxy::refuses_login(SqlLinkPointer link) {
  Job* const job = link->opened_for;
  if (job == nullptr) co_return false;
  const Moment next{MomentKind::connecting, job->number, count_of(job->seen, MomentKind::connecting) + 1};
  if (recorder.run_of(*job).is_duplicating || !recorder.run_of(*job).hits_at(next) ||
      link->client->consumer->is_starting())
    co_return false;
  co_await injector.at(MomentKind::connecting, job, link->client);
  co_return true;
}

Task<SqlPassage> SqlProxy::pass_statement(SqlLinkPointer link, std::string sql, std::string values) {
  Job* const named = job_in(values + " " + sql);
  if (named != nullptr) link->job = named;
  link->transcribed = nullptr;
  const SqlText text(sql);
  const Query& query = text.query;
  note_query(*link, text);
  if (query.reads || query.writes || query.writes_unseen)
    note_library(*link, text, named != nullptr && (query.writes || query.writes_unseen));
  if (!sql.empty()) {
    const bool is_routine =
        link->statement.is_of_library && link->has_library_step && !link->statement.stores_job;
    if (is_transcribed(history))
      link->transcribed = transcribe_statement(*this, sql, link->parameters, is_routine);
    note_lookup(*link, text);
  }
  const bool is_event = query.writes || (named != nullptr && (query.reads || query.writes_unseen));
  Job* const unnamed_job = job_of_unnamed_write(*link, text);
  const bool has_point = unnamed_job != nullptr || (is_event && job_of_query(*link, sql) != nullptr);
  link->has_job_step = link->has_job_step || has_point;
  record_outside_writes(*link, text);
  SqlPassage passage;
  if (is_event) passage = co_await pass_query(link, text);
  if (passage.is_open && unnamed_job != nullptr)
    passage = co_await pass_unnamed(MomentKind::unnamed_query, link, text, unnamed_job);
  Job* const reader = is_event || unnamed_job != nullptr ? nullptr : job_of_unnamed_read(*link, text);
  if (reader != nullptr) passage = co_await pass_unnamed(MomentKind::unnamed_read, link, text, reader);
  if (!has_point && reader == nullptr && !sql.empty() && !query.commits && link->run().is_baseline()) {
    const bool is_routine = !(query.reads || query.writes || query.writes_unseen) ||
                            link->statement.is_of_library || is_housekeeping(text.statements);
    // The text of a statement such as SET may hold a secret.
    injector.pass_over(*link->client->consumer, is_routine ? statement_name(sql) : text.form, is_routine);
  }
  passage.reader = reader;
  co_return passage;
}

// A duplicate at a worker's claim makes two processes race for the row that both have selected.
Task<SqlPassage> SqlProxy::pass_unnamed(MomentKind point, SqlLinkPointer link, const SqlText& text,
                                        Job* job) {
  const Sight sight = sight_of(point, *link, text);
  const std::string detail = ": " + statement_summary(text.sql);
  SqlPassage passage;
  passage.is_open = co_await injector.at(sight.kind, job, link->client, &sight, detail);
  take_injected_error(*link->client, 0, passage);
  co_return passage;
}

Sight SqlProxy::sight_of(MomentKind point, const SqlLink& link, const SqlText& text) const {
  Sight sight{.kind = point,
              .operation = text.form,
              .durability = point == MomentKind::unnamed_query ? Durability::lasting : durability_of(text),
              .queue = link.statement};
  if (!std::ranges::all_of(link.run().faults, is_extra, &TrialFault::action)) return sight;
  sight.continues_transaction = link.continues_transaction;
  // A table without transactions ignores FOR UPDATE.
  const bool holds_locks = rolls_back_all_tables() && !link.transaction().commits_next_write();
  if (text.statements.size() == 1)
    sight.unlocked_reads = unlocked_tables(text.statements.front(), holds_locks);
  return sight;
}

// A statement that commits by itself has the points of a commit too.
Durability SqlProxy::durability_of(const SqlText& text) const {
  const Query& query = text.query;
  const std::vector<SqlTokens>& statements = text.statements;
  if (query.writes_unseen || statements.size() != 1 || (query.writes && !rolls_back_all_tables()))
    return Durability::lasting;
  const auto may_lock = [](const std::string& word) {
    return is_among(word, " for lock get_lock release_lock into ") || word.starts_with("pg_");
  };
  return query.writes || std::ranges::any_of(statements.front(), may_lock) ? Durability::uncommitted
                                                                           : Durability::read;
}

// Each transaction in the query's text is an injection point.
Task<SqlPassage> SqlProxy::pass_query(SqlLinkPointer link, const SqlText& text) {
  const std::string& sql = text.sql;
  Job* const job = job_of_query(*link, sql);
  const bool is_opened_for_job = std::exchange(link->opened_for, nullptr) == job;
  if (is_opened_for_job) co_await injector.at(MomentKind::connecting, job, link->client);
  std::vector<std::size_t> starts = writes_after_commit(sql, link->transaction().commits_each_statement());
  if (job != nullptr && !starts.empty())
    traits.gaps.insert("races between the transactions of one query string");
  starts.insert(starts.begin(), 0);
  const Sight sight = sight_of(MomentKind::queried, *link, text);
  const std::string detail = ": " + statement_summary(sql);
  if (job != nullptr && !link->statement.is_of_library) {
    const Query& query = text.query;
    Request request{
        query.writes || query.writes_unseen ? Request::Kind::write : Request::Kind::read,
        without_long_strings(query.writes || query.writes_unseen ? sql : without_long_select_list(sql))};
    request.is_in_transaction = query.begins || !link->transaction().commits_next_write();
    link->last_query = {job, log_request(recorder.run_of(*job), *job, std::move(request))};
  }
  SqlPassage passage;
  for (const std::size_t start : starts) {
    passage.is_open = co_await injector.at(MomentKind::queried, job, link->client, &sight, detail);
    if (passage.is_open) take_injected_error(*link->client, start, passage);
    if (!passage.is_open || passage.fails_at) break;
  }
  co_return passage;
}

Task<SqlPassage> SqlProxy::pass_commit(MomentKind point, SqlLinkPointer link) {
  const std::vector<std::string>& writes = link->transaction().writes();
  const bool asks = point == MomentKind::committing;
  const std::string detail = asks && !writes.empty() ? ": " + boost::join(writes, ", ") : "";
  Job* const job = job_of_commit(*link);
  if (job == nullptr && !asks) record_unreached_commit(*link);
  SqlPassage passage;
  Sight sight{point};
  if (link->has_library_step && !link->has_own_step) sight.queue = link->statement;
  passage.is_open = co_await injector.at(point, job, link->client, &sight, detail);
  if (asks) take_injected_error(*link->client, 0, passage);
  co_return passage;
}

void SqlProxy::note_error(const SqlLink& link, const std::string& message) {
  const auto [job, index] = link.last_query;
  if (job != nullptr) job->requests.at(index).error = message;
}

void SqlProxy::note_end_of_response(SqlLink& link) {
  note_end_of_migration(link);
  link.last_query = {};
  if (!link.transaction().is_idle()) return;
  link.job = nullptr;
  link.has_library_step = link.has_own_step = link.has_job_step = false;
}

}  // namespace ackboard::trial
