#include "try/services/postgres/postgres_snapshot.hpp"

#include <boost/algorithm/string/case_conv.hpp>
#include <sstream>

namespace ackboard::trial {
namespace {

constexpr const char* kPostgresStore = "PostgreSQL";

// A write gives a row a new xmin or ctid, so this changes with the rows and costs far less than reading them.
constexpr const char* kRowVersions = "sum(hashtext(xmin::text || ctid::text))";
constexpr std::int64_t kPagesInPart = 4;

std::string part_of_row() { return "(ctid::text::point)[0]::bigint / " + std::to_string(kPagesInPart); }

std::string version_query(const std::string& source) {
  return std::string("select count(*), ") + kRowVersions + " from (select xmin, ctid from " + source +
         " limit " + std::to_string(kMostSnapshotRows + 1) + ") t;";
}

constexpr const char* kBeginSnapshot =
    "begin isolation level repeatable read read only; set local lock_timeout = '1s';"
    "select txid_current_snapshot()";

// An extension's table can hold the user's data, as a queue does. One that is closed to the user is left out.
// An hstore or a composite value is selected as JSON, and an interval in minutes, because many seconds would
// look like a Unix time. PostgreSQL gives a year 5.25 days more than twelve months, which would make equal
// steps differ.
constexpr const char* kCatalogQuery = R"(
select case when n.nspname = 'public' then '' else n.nspname || '.' end || c.relname,
  format('%s %I.%I', case when c.relkind = 'r' then 'only' end, n.nspname, c.relname),
  case when not has_schema_privilege(n.oid, 'usage') or not has_table_privilege(c.oid, 'select')
    then 'the user of --database may not read it'
    when row_security_active(c.oid) then 'row-level security hides its rows from the user of --database' end,
  (select string_agg(i.indisprimary::int || a.attname::text, chr(10))
    from pg_index i join pg_attribute a on a.attrelid = c.oid and a.attnum = any(i.indkey)
    where i.indrelid = c.oid and i.indisunique),
  (select string_agg(format(case
      when t.typcategory = 'T' then
        '((extract(epoch from %1$I) - extract(year from %1$I) * 5.25 * 86400) / 60)::numeric(30, 4)::float8 as %1$I'
      when t.typcategory = 'C' or t.typoutput::text ~ 'hstore_out$' then 'to_json(%1$I) as %1$I'
      else '%I' end, a.attname), ', ' order by a.attnum)
    from pg_attribute a join pg_type t on t.oid = a.atttypid
    where a.attrelid = c.oid and a.attnum > 0 and not a.attisdropped),
  c.relkind
from pg_class c join pg_namespace n on n.oid = c.relnamespace
where c.relkind in ('r', 'p', 'f') and not c.relispartition and n.nspname !~ '^(pg_|information_schema$)'
  and (has_schema_privilege(n.oid, 'usage') and has_table_privilege(c.oid, 'select') and not row_security_active(c.oid)
    or not exists (select from pg_depend d
      where d.classid = 'pg_class'::regclass and d.objid = c.oid and d.deptype = 'e')))";

std::string cell_of(const std::vector<std::optional<std::string_view>>& row, std::size_t column) {
  return column < row.size() ? std::string(row[column].value_or("")) : "";
}

// Each line has 1 for a column of the primary key or else 0, and the column's name.
PlaceInfo info_from_indexes(const std::string& text) {
  PlaceInfo info;
  std::istringstream lines(text);
  for (std::string line; std::getline(lines, line) && !line.empty();) {
    if (line.front() == '1') info.key.push_back(line.substr(1));
    info.unique.insert(line.substr(1));
  }
  return info;
}

}  // namespace

Task<bool> PostgresReader::begin_snapshot() {
  std::string visible;
  const RowHandler on_row = [&](const Row& row) { visible = cell_of(row, 0); };
  co_await client_.query(kBeginSnapshot, on_row);
  co_return std::exchange(visible_transactions_, visible) != visible || catalog_version_.empty();
}

Task<> PostgresReader::read_catalog() {
  std::string version;
  const RowHandler on_version = [&](const Row& row) { version = cell_of(row, 1); };
  const std::string sql = version_query("pg_class");
  co_await client_.query(sql, on_version);
  if (std::exchange(catalog_version_, version) == version) co_return;
  tables_.clear();
  const RowHandler on_table = [this](const Row& row) {
    if (cell_of(row, 5) == "f") {
      foreign_tables_.insert(boost::to_lower_copy(cell_of(row, 0)));
      return;
    }
    tables_[cell_of(row, 0)] = {cell_of(row, 4), cell_of(row, 1), info_from_indexes(cell_of(row, 3)),
                                cell_of(row, 2)};
  };
  co_await client_.query(kCatalogQuery, on_table);
}

// An insert or an update leaves a row of a newer transaction, and a delete alone lowers the count. This costs
// a fraction of the versions.
Task<std::set<const PostgresReader::KnownTable*>> PostgresReader::untouched_tables(std::uint32_t oldest) {
  std::string sql;
  std::vector<const KnownTable*> asked;
  for (const auto& [name, table] : tables_) {
    if (!table.unread.empty() || !table.has_many_rows) continue;
    sql += "select count(*), min(age(xmin)) > age('" + std::to_string(oldest) + "'::xid) from " +
           table.source + ";";
    asked.push_back(&table);
  }
  std::set<const KnownTable*> untouched;
  std::size_t next = 0;
  const RowHandler on_table = [&](const Row& row) {
    if (next == asked.size()) return;
    const KnownTable* const table = asked[next++];
    if (cell_of(row, 0) == table->rows && cell_of(row, 1) == "t") untouched.insert(table);
  };
  if (!asked.empty()) co_await client_.query(sql, on_table);
  co_return untouched;
}

Task<> PostgresReader::find_changed_tables(std::uint32_t oldest) {
  const std::set<const KnownTable*> untouched = co_await untouched_tables(oldest);
  std::string sql;
  std::vector<KnownTable*> asked;
  for (auto& [name, table] : tables_) {
    if (!table.unread.empty() || untouched.contains(&table)) continue;
    sql += version_query(table.source);
    asked.push_back(&table);
  }
  std::size_t next = 0;
  const RowHandler on_version = [&](const Row& row) {
    if (next == asked.size()) return;
    KnownTable& table = *asked[next++];
    if (cell_of(row, 0) == std::to_string(kMostSnapshotRows + 1)) table.unread = kTooLarge;
    if (std::exchange(table.version, cell_of(row, 1)) != cell_of(row, 1)) table.is_stale = true;
    table.rows = cell_of(row, 0);
    table.has_many_rows = std::stoul(table.rows) > kFewRows;
  };
  co_await client_.query(sql, on_version);
}

Task<std::string> PostgresReader::keep_unchanged_pages(const KnownTable& table, TableWriter& writer) {
  std::set<std::int64_t> changed;
  const RowHandler on_part = [&](const Row& row) {
    const std::int64_t part = std::stoll(cell_of(row, 0));
    if (!writer.keep_part(part, cell_of(row, 1), table.contents.get())) changed.insert(part);
  };
  const std::string sql =
      "select " + part_of_row() + ", " + kRowVersions + " from " + table.source + " group by 1";
  co_await client_.query(sql, on_part);
  if (changed.empty()) co_return "false";
  if (writer.rows() == 0) co_return "true";
  std::string list;
  for (const std::int64_t part : changed) list += (list.empty() ? "" : ",") + std::to_string(part);
  // From version 14, the server skips the pages outside of this range.
  co_return "ctid >= '(" + std::to_string(*changed.begin() * kPagesInPart) + ",0)' and ctid < '(" +
      std::to_string((*changed.rbegin() + 1) * kPagesInPart) + ",0)' and " + part_of_row() + " in (" + list +
      ")";
}

Task<> PostgresReader::read_table(KnownTable& table) {
  TableWriter writer(row_file_, table.info);
  std::string condition = "true", packed;
  if (table.has_many_rows) condition = co_await keep_unchanged_pages(table, writer);
  const RowHandler on_row = [&](const Row& row) {
    if (writer.is_too_large()) return;
    packed.clear();
    for (std::size_t i = 1; i < std::min(row.size(), client_.columns().size()); ++i) {
      if (const auto& value = row[i]) pack_column(packed, client_.columns()[i], *value);
    }
    writer.add(packed, std::stoll(cell_of(row, 0)));
  };
  const std::string sql = "select " + part_of_row() + (table.columns.empty() ? "" : ", ") + table.columns +
                          " from " + table.source + " where " + condition;
  if (!table.version.empty()) co_await client_.query(sql, on_row);
  table.is_stale = false;
  if (writer.is_too_large()) table.unread = kTooLarge;
  table.contents = writer.finish();
  if (!table.contents) table.unread = kUnwritable;
  std::size_t bytes = 0;
  for (const auto& each : tables_) bytes += each.second.contents ? each.second.contents->bytes : 0;
  if (table.unread.empty() && bytes > 2 * kMostSnapshotBytes) table.unread = kTooLargeTogether;
  if (!table.unread.empty()) table.contents = nullptr;
}

Task<> PostgresReader::read_all() {
  co_await client_.connect();
  // The text of a snapshot begins with the oldest open transaction, whose epoch is in the upper bits.
  const auto oldest = static_cast<std::uint32_t>(std::strtoull(visible_transactions_.c_str(), nullptr, 10));
  const bool may_differ = co_await begin_snapshot();
  if (may_differ) {
    co_await read_catalog();
    co_await find_changed_tables(oldest);
  }
  for (auto& each : tables_) {
    if (each.second.is_stale && each.second.unread.empty()) co_await read_table(each.second);
  }
  const RowHandler none;
  co_await client_.query("rollback", none);
  if (client_.error().empty()) co_return;
  client_.close();
  catalog_version_.clear();
  tables_.clear();
}

Task<> PostgresReader::read(Snapshot& snapshot) {
  const bool was_open = client_.is_open();
  co_await read_all();
  if (was_open && !client_.error().empty()) co_await read_all();  // the server may have ended an idle session
  if (!client_.error().empty()) snapshot.unread[{kPostgresStore, ""}] = client_.error();
  for (const auto& [name, table] : tables_) {
    if (table.unread.empty()) {
      snapshot.tables[{kPostgresStore, name}] = table.contents;
    } else {
      snapshot.unread[{kPostgresStore, name}] = table.unread;
    }
  }
}

}  // namespace ackboard::trial
