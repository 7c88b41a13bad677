#include "try/services/sql/sql_proxy.hpp"

#include <boost/algorithm/string.hpp>
#include <cstring>

#include "try/core/known_queues.hpp"
#include "try/core/net/address.hpp"
#include "try/core/net/trial_time.hpp"
#include "try/live/time_zone.hpp"
#include "try/services/request_log.hpp"
#include "try/services/sql/database_variables.hpp"
#include "try/services/sql/time_conditions.hpp"

namespace ackboard::trial {
namespace {

constexpr std::size_t kMostJobLookups = 20;

bool is_table_of_queue_library(const TableName& name) { return is_default_queue_name(name.schema + "."); }

// The words of a text that can name a table or a function, also with their schemas.
std::set<std::string> names_in_sql(const SqlText& text) {
  std::set<std::string> names;
  for (const SqlTokens& words : text.statements) {
    for (std::size_t i = 0; i < words.size(); ++i) {
      if (words[i].front() == '\'') continue;
      names.insert(unquoted_name(words[i]));
      if (i >= 2 && words[i - 1] == ".") names.insert(unquoted_name(words[i - 2] + "." + words[i]));
    }
  }
  return names;
}

bool changes_schema(const SqlText& text) {
  return std::ranges::any_of(
      text.statements, [](const SqlTokens& words) { return is_among(words.front(), " alter create drop "); });
}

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

std::string SqlProxy::baseline_error() const {
  if (is_used_) return "";
  if (traits.other_servers.empty() &&
      history.fault_free().jobs.front().seen.contains(MomentKind::http_requested))
    return "your consumer did not connect to the database through Ackboard's proxy, and none of its HTTP "
           "requests changed a table there. Check that they succeed, that --setup creates the rows which "
           "they update, and that their server uses the database of --database.";
  return "your consumer did not connect to the database through Ackboard's proxy, so Ackboard cannot see "
         "its commits. Make it read DATABASE_URL, pass the port in another variable with --env "
         "NAME={database_port}, give its port with --listen database=PORT, or remove --database. If it "
         "reaches the database over HTTP, add --proxy NAME=URL.";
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

Job* SqlProxy::job_in(const std::string& text) {
  if (Job* const named = recorder.job_named_in(text)) return named;
  const auto known =
      std::ranges::find_if(queue_ids_, [&](const auto& each) { return boost::contains(text, each.first); });
  return known == queue_ids_.end() ? nullptr : known->second;
}

// A write that names no job, as with a hashed ID, belongs to the job in progress unless it is routine.
Job* SqlProxy::job_of_query(const SqlLink& link, const std::string& sql) {
  if (link.job != nullptr) return link.job;
  if (link.is_library_upkeep) return nullptr;
  Job* const current = link.run().current();
  const bool is_routine = routine_queries_.contains(sql) || early_writes_.contains(sql);
  return current != nullptr && current->is_in_progress() && !is_routine ? current : nullptr;
}

// A commit that names no job belongs to the current one. A relay's routine poll belongs to none, because it
// would create injection points that never recur.
Job* SqlProxy::job_of_commit(const SqlLink& link) {
  if (link.job != nullptr) return link.job;
  if (link.has_library_step && !link.has_own_step && !link.has_job_step) return nullptr;
  Job* const current = link.run().current();
  const std::string& last_write = link.transaction().last_write();
  if (link.transaction().has_changed_rows()) {
    // A write that recurs before the first job is a heartbeat, or the maintenance of a job queue.
    if (current == nullptr && link.run().is_baseline() && !link.run().is_watched)
      early_writes_.insert(last_write);
    const bool is_heartbeat = current != nullptr && !link.has_job_step && unnamed_.has_stored_queue() &&
                              unnamed_.is_heartbeat(*current, "commit " + without_values(last_write));
    return early_writes_.count(last_write) > 1 || is_heartbeat ? nullptr : current;
  }
  const bool is_in_progress = current != nullptr && current->is_in_progress();
  if (!is_in_progress && link.run().is_baseline()) routine_queries_.insert(last_write);
  return is_in_progress && !routine_queries_.contains(last_write) ? current : nullptr;
}

void SqlProxy::note_time_conditions(const SqlLink& link, const SqlText& text) {
  constexpr std::size_t kMostColumns = 100, kLongestColumn = 64;
  const StatementContext context{link.parameters, trial_unix_time(), consumer_utc_offset(options)};
  std::optional<std::set<std::string>> names;
  for (const SqlTokens& statement : text.statements) {
    for (const AgedColumn& column : columns_with_age(statement, context)) {
      const std::string name = column.name.substr(0, kLongestColumn);
      if (traits.aged_columns.size() < kMostColumns) traits.aged_columns.insert(name);
      if (!column.age_s || !traits.aged_columns.contains(name) || link.run().is_next_day) continue;
      if (!names) names = names_in_sql(text);
      for (const auto& [place, info] : history.stores.places) {
        if (!names->contains(boost::to_lower_copy(place.name))) continue;
        double& least = traits.column_ages[place].emplace(name, *column.age_s).first->second;
        least = std::min(least, *column.age_s);
      }
    }
    for (const std::string& column : columns_with_deadline(statement)) {
      if (traits.deadline_columns.size() < kMostColumns)
        traits.deadline_columns.insert(column.substr(0, kLongestColumn));
    }
  }
}

// Records what the trial cannot test about a query, and transactions that miss their writes.
void SqlProxy::note_query(SqlLink& link, const SqlText& text) {
  const std::string& sql = text.sql;
  const Query& query = text.query;
  const bool uses_rows = query.reads || query.writes || query.writes_unseen;
  traits.further.deadlocks = can_deadlock();
  if (const Run& run = link.run();
      run.is_duplicating && link.client->consumer != injector.last_hit() &&
      std::ranges::all_of(run.jobs, [](const Job& each) { return each.seen_of_copy.empty(); }) &&
      changes_schema(text))
    link.migrates_in_pause = true;
  if (uses_rows) traits.last_query_at = loop.now();
  if (has_inequality(sql)) note_time_conditions(link, text);
  traits.further.commits_fail =
      traits.further.commits_fail || strcasestr(sql.c_str(), "serializable") != nullptr;
  if (query.commits && link.empty_since.value_or(lone_writes_) != lone_writes_)
    traits.splits_transactions = true;
  if (query.begins) link.empty_since = lone_writes_;
  if (query.commits || uses_rows) link.empty_since.reset();
  if (query.writes && !query.begins && link.transaction().commits_next_write()) ++lone_writes_;
  if (link.job == nullptr || !link.transaction().is_idle()) return;
  calls_procedure_ = calls_procedure_ || (!text.statements.empty() && text.statements[0][0] == "call");
  if (commits_in_block(text.statements)) doubt_commits();
}

// A statement that also names a table of the application is the application's.
void SqlProxy::note_library(SqlLink& link, const SqlText& text, bool writes_job) {
  const StoreCatalog& stores = history.stores;
  bool is_of_library = false, touches_jobs = false;
  const std::set<std::string> names =
      stores.queue_libraries.empty() ? std::set<std::string>() : names_in_sql(text);
  for (const FoundQueue& queue : stores.queue_libraries) {
    if (std::ranges::count(options.pairs("proxy"), queue.store, &std::pair<std::string, std::string>::first) >
        0)
      continue;
    for (const std::string& name : names) {
      const std::optional<LibraryPlace> place = library_of(stores, {queue.store, name});
      is_of_library = is_of_library || place;
      touches_jobs = touches_jobs || (place && place->has_jobs);
    }
  }
  is_of_library = is_of_library && std::ranges::none_of(stores.places, [&](const auto& each) {
                    return !each.second.is_key_value &&
                           names.contains(boost::to_lower_copy(each.first.name)) &&
                           !library_of(stores, each.first);
                  });
  link.statement = {.is_of_library = is_of_library, .stores_job = is_of_library && writes_job};
  link.is_library_upkeep = is_of_library && !touches_jobs;
  link.notifies = link.notifies && !is_of_library;
  link.continues_transaction = link.has_library_step || link.has_own_step;
  (is_of_library ? link.has_library_step : link.has_own_step) = true;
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

Job* SqlProxy::job_of_unnamed_read(const SqlLink& link, const SqlText& text) {
  const bool is_own = (text.query.reads || text.query.writes_unseen) && !link.statement.is_of_library &&
                      !is_housekeeping(text.statements) &&
                      std::ranges::none_of(names_in_sql(text), is_default_queue_name);
  return is_own || link.notifies ? reads_.job_of(*link.client->consumer, text.form, link.job, loop.now())
                                 : nullptr;
}

// Returns nullptr if the statement needs no point of its own, as during a delivery.
Job* SqlProxy::job_of_unnamed_write(const SqlLink& link, const SqlText& text) {
  const std::string& sql = text.sql;
  const Query& query = text.query;
  if (link.job != nullptr || link.is_library_upkeep || !(query.writes || query.writes_unseen)) return nullptr;
  const UnnamedWrites::Write write{
      .form = text.form,
      .may_be_setup = statement_name(sql).starts_with("insert") && !query.writes_unseen,
      .may_be_claim = true,
      .is_of_library = link.statement.is_of_library};
  Job* const job = unnamed_.job_of(link.run(), write, loop.now());
  const bool is_worker = unnamed_.has_worker() || source_has(options, SourceProperty::pulls_work);
  return is_worker && job_of_query(link, sql) == nullptr ? job : nullptr;
}

void SqlProxy::record_outside_writes(SqlLink& link, const SqlText& text) {
  constexpr const char* kReason = "it is outside the database of --database";
  for (const SqlTokens& statement : text.statements) {
    if (statement.size() == 2 && statement.front() == "use")
      link.database = boost::erase_all_copy(statement.back(), "\"");
    std::vector<TableName> names = written_tables(statement);
    if (names.empty() && text.query.writes_unseen && read_query(boost::join(statement, " ")).writes_unseen &&
        std::ranges::none_of(names_in_sql(text), is_default_queue_name))
      names.push_back({"", "(function)"});
    for (const TableName& name : names) {
      const std::string place = outside_place(link, name);
      if (place.empty() || is_table_of_queue_library(name)) continue;
      if (link.job != nullptr) unnamed_.record_named(place, kReason);
      if (link.job == nullptr) unnamed_.record_unnamed(link.run(), text.form, place, kReason);
    }
  }
}

// A payment's write can have the same text as the consumer's setup. A worker has a point before that write.
void SqlProxy::record_unreached_commit(const SqlLink& link) {
  if (!link.transaction().has_changed_rows() || unnamed_.has_worker() ||
      source_has(options, SourceProperty::pulls_work))
    return;
  const std::string& sql = link.transaction().last_write();
  for (const SqlTokens& statement : statements_of(sql)) {
    for (const TableName& name : written_tables(statement)) {
      if (!is_table_of_queue_library(name))
        unnamed_.record_unnamed(link.run(), without_values(sql), name.table, kUnreachedWrite);
    }
  }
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

// A handler's own query can return its payment too, as when an ORM loads a relation. A relay also sends its
// query outside of a delivery.
void SqlProxy::note_lookup(SqlLink& link, const SqlText& text) {
  constexpr std::size_t kMostLookups = 1'000;
  link.lookup = link.job == nullptr ? text.form : "";
  const Run& run = link.run();
  const bool is_in_delivery = !link.client->consumer->is_starting() &&
                              (!run.is_serial() || std::ranges::any_of(run.jobs, [](const Job& job) {
                                return job.is_in_progress() || !job.seen_of_copy.empty();
                              }));
  if (link.lookup.empty() || is_in_delivery) return;
  if (idle_lookups_.size() == kMostLookups) idle_lookups_.clear();
  idle_lookups_.insert(link.lookup);
  if (finding_lookups_.contains(link.lookup)) note_relay(link);
}

void SqlProxy::note_relay(const SqlLink& link) {
  traits.looks_up_work = true;
  traits.has_own_relay = traits.has_own_relay || !link.statement.is_of_library;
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

Job* SqlProxy::note_row(SqlLink& link, const std::string& values) {
  Job* const found = recorder.job_named_in(values);
  if (found == nullptr) return nullptr;
  const bool is_of_run = found->run == link.run().index, has_queue = unnamed_.has_stored_queue();
  if (link.job == nullptr && is_of_run && has_queue) {
    if (!link.has_job_step || !link.statement.is_of_library)
      count_delivery(link.run(), *found, link.statement.is_of_library);
    if (link.run().is_baseline() && history.stores.job_lookups.size() < kMostJobLookups)
      history.stores.job_lookups.insert(link.lookup);
  }
  if (link.job == nullptr && (found == link.run().current() || !found->missed.empty())) {
    link.job = found;
    if (!has_queue) finding_lookups_.insert(link.lookup);
    const bool is_relay = idle_lookups_.contains(link.lookup) || !found->missed.empty();
    if (!is_relay && !has_queue && found->attempts > 1 && read_query(link.lookup).reads)
      log_request(link.run(), *found, {Request::Kind::read, link.lookup});
    if (is_relay && !has_queue) note_relay(link);
  }
  return is_of_run ? found : nullptr;
}

void SqlProxy::note_error(const SqlLink& link, const std::string& message) {
  const auto [job, index] = link.last_query;
  if (job != nullptr) job->requests.at(index).error = message;
}

void SqlProxy::note_end_of_migration(SqlLink& link) {
  if (!std::exchange(link.migrates_in_pause, false) || link.run().is_duplicating) return;
  traits.doubts["a second process could not start in time for its duplicate"] =
      "The second process changes a table at its start, and so waits for the paused transaction. Create the "
      "tables with --migrate instead (in Hibernate, use validate).";
}

void SqlProxy::note_end_of_response(SqlLink& link) {
  note_end_of_migration(link);
  link.last_query = {};
  if (!link.transaction().is_idle()) return;
  link.job = nullptr;
  link.has_library_step = link.has_own_step = link.has_job_step = false;
}

// Unless the library always sends two BEGINs, two handlers share the connection, and each one commits or
// rolls back the other's work.
void SqlProxy::note_second_begin(const Run& run) {
  always_begins_twice_ = always_begins_twice_ || run.is_baseline();
  if (!always_begins_twice_ && (run.is_duplicating || run.has_race() || (!run.is_serial() && run.hits == 0)))
    traits.shares_transactions = true;
}

void SqlProxy::note_stray_commit(const Run& run) {
  if (!run.is_serial() && run.hits == 0) traits.splits_transactions = true;
}

void SqlProxy::doubt_commits() {
  traits.doubts["a procedure or DO block can commit where Ackboard cannot inject a fault"] =
      "Run it between BEGIN and COMMIT, where it cannot commit by itself, or send each transaction from "
      "your code.";
}

}  // namespace ackboard::trial
