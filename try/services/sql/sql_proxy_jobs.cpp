// Decides to which payment, relay or queue library a statement belongs.
#include <boost/algorithm/string.hpp>

#include "try/core/known_queues.hpp"
#include "try/services/request_log.hpp"
#include "try/services/sql/sql_proxy.hpp"

namespace ackboard::trial {
namespace {

constexpr std::size_t kMostJobLookups = 20;

bool is_table_of_queue_library(const TableName& name) { return is_default_queue_name(name.schema + "."); }

}  // namespace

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

// A statement that also names a table of the application is the application's.
void SqlProxy::note_library(SqlLink& link, const SqlText& text, bool writes_job) {
  const StoreCatalog& stores = history.stores;
  bool is_of_library = false, touches_jobs = false;
  const std::set<std::string> names =
      stores.queue_libraries.empty() ? std::set<std::string>() : names_in_sql(text.statements);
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

Job* SqlProxy::job_of_unnamed_read(const SqlLink& link, const SqlText& text) {
  const bool is_own = (text.query.reads || text.query.writes_unseen) && !link.statement.is_of_library &&
                      !is_housekeeping(text.statements) &&
                      std::ranges::none_of(names_in_sql(text.statements), is_default_queue_name);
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
        std::ranges::none_of(names_in_sql(text.statements), is_default_queue_name))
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

}  // namespace ackboard::trial
