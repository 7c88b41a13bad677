// Records what the statements show about the consumer, such as deadlines and shared transactions.
#include <boost/algorithm/string.hpp>
#include <cstring>

#include "try/core/net/trial_time.hpp"
#include "try/live/time_zone.hpp"
#include "try/services/sql/sql_proxy.hpp"
#include "try/services/sql/time_conditions.hpp"

namespace ackboard::trial {
namespace {

bool changes_schema(const SqlText& text) {
  return std::ranges::any_of(
      text.statements, [](const SqlTokens& words) { return is_among(words.front(), " alter create drop "); });
}

}  // namespace

void SqlProxy::note_time_conditions(const SqlLink& link, const SqlText& text) {
  constexpr std::size_t kMostColumns = 100, kLongestColumn = 64;
  const StatementContext context{link.parameters, trial_unix_time(), consumer_utc_offset(options)};
  std::optional<std::set<std::string>> names;
  for (const SqlTokens& statement : text.statements) {
    for (const AgedColumn& column : columns_with_age(statement, context)) {
      const std::string name = column.name.substr(0, kLongestColumn);
      if (traits.aged_columns.size() < kMostColumns) traits.aged_columns.insert(name);
      if (!column.age_s || !traits.aged_columns.contains(name) || link.run().is_next_day) continue;
      if (!names) names = names_in_sql(text.statements);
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

void SqlProxy::note_end_of_migration(SqlLink& link) {
  if (!std::exchange(link.migrates_in_pause, false) || link.run().is_duplicating) return;
  traits.doubts["a second process could not start in time for its duplicate"] =
      "The second process changes a table at its start, and so waits for the paused transaction. Create the "
      "tables with --migrate instead (in Hibernate, use validate).";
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
