#include "try/services/mysql/mysql_snapshot.hpp"

#include <boost/algorithm/string/replace.hpp>
#include <expected>

#include "io/text/percent_coding.hpp"
#include "try/services/mysql/mysql_login.hpp"

namespace ackboard::trial::mysql {
namespace {

constexpr const char* kStoreName = "MySQL";
constexpr const char* kIndexQuery =
    "select table_name, index_name, column_name from information_schema.statistics "
    "where table_schema = database() and non_unique = 0 and column_name is not null";
constexpr const char* kInvisibleQuery =
    "select table_name, column_name from information_schema.columns "
    "where table_schema = database() and extra like '%INVISIBLE%' order by ordinal_position";

std::string in_backticks(const std::string& name) {
  return "`" + boost::replace_all_copy(name, "`", "``") + "`";
}

std::string cell_at(const Row& row, std::size_t column) {
  return column < row.size() ? row[column].value_or("") : "";
}

}  // namespace

Task<std::string> StoreReader::next_packet() {
  while (error_.empty() && packet_size(connection_.pending()) == 0) {
    const bool has_more = co_await connection_.receive();
    if (!has_more) error_ = "the server did not respond";
  }
  if (!error_.empty()) co_return std::string();
  co_return std::string(connection_.take(packet_size(connection_.pending())));
}

Task<> StoreReader::log_in() {
  Login login(url_, percent_decoded(url_.rest.substr(1)));
  co_await connection_.open(url_.host, url_.port.value_or(0));
  for (Response response(kChangeUser, Login::kCapabilities); !response.is_complete();) {
    const std::string bytes = co_await next_packet();
    if (!error_.empty()) co_return;
    const std::string_view payload = std::string_view(bytes).substr(kHeaderSize);
    const std::optional<Result> result = response.read(payload).result;
    const std::optional<std::string> reply = result ? std::nullopt : login.reply_to(payload);
    error_ = result ? result->error : login.error();
    const std::string answer = reply ? packet(*reply, static_cast<std::uint8_t>(bytes[3] + 1)) : "";
    if (error_.empty() && reply) co_await connection_.send(answer);
  }
  const RowHandler none;
  co_await run("set session lock_wait_timeout = 1, time_zone = '+00:00'", none);
  co_await run("set session transaction isolation level repeatable read", none);
}

Task<std::expected<void, std::string>> StoreReader::query(std::string sql, RowHandler on_row) {
  const std::string request = packet(kQuery + sql);
  if (error_.empty()) co_await connection_.send(request);
  std::expected<void, std::string> outcome;
  for (response_ = Response(kQuery, Login::kCapabilities); error_.empty() && !response_.is_complete();) {
    // Most packets have arrived already, and a coroutine for each would double the time.
    std::string bytes(connection_.take(packet_size(connection_.pending())));
    if (bytes.empty()) bytes = co_await next_packet();
    if (bytes.empty()) break;
    const Response::Part part = response_.read(std::string_view(bytes).substr(kHeaderSize));
    if (part.row && on_row) on_row(*part.row);
    if (!part.result) continue;
    outcome = {};
    if (!part.result->error.empty()) outcome = std::unexpected(part.result->error);
  }
  co_return outcome;
}

Task<> StoreReader::run(std::string sql, RowHandler on_row) {
  const auto outcome = co_await query(sql, on_row);
  if (!outcome && error_.empty()) error_ = outcome.error();
}

Task<> StoreReader::read_catalog() {
  std::map<std::string, KnownTable> tables;
  const RowHandler on_table = [&](const Row& row) {
    if (cell_at(row, 1) == "BASE TABLE" || cell_at(row, 1) == "SYSTEM VERSIONED") tables[cell_at(row, 0)];
  };
  co_await run("show full tables", on_table);
  const auto name_of = [](const auto& table) { return table.first; };
  if (std::ranges::equal(tables, tables_, {}, name_of, name_of)) co_return;
  tables_ = tables;
  const RowHandler on_index = [this](const Row& row) {
    const auto table = tables_.find(cell_at(row, 0));
    if (table == tables_.end()) return;
    if (cell_at(row, 1) == "PRIMARY") table->second.info.key.push_back(cell_at(row, 2));
    table->second.info.unique.insert(cell_at(row, 2));
  };
  co_await run(kIndexQuery, on_index);
}

// "select *" leaves out invisible columns. A migration can add one while the list of tables stays the same.
Task<> StoreReader::list_columns() {
  for (auto& each : tables_) each.second.columns = "*";
  const RowHandler on_column = [this](const Row& row) {
    const auto table = tables_.find(cell_at(row, 0));
    if (table != tables_.end()) table->second.columns += ", " + in_backticks(cell_at(row, 1));
  };
  co_await run(kInvisibleQuery, on_column);
}

Task<std::expected<void, std::string>> StoreReader::read_rows(std::string part, std::string columns,
                                                              std::string rest, TableWriter& writer) {
  std::string packed;
  const RowHandler on_row = [&](const Row& row) {
    if (writer.is_too_large()) return;
    packed.clear();
    for (std::size_t i = 0; i + 1 < std::min(row.size(), response_.columns().size()); ++i) {
      if (const auto& value = row[i]) pack_column(packed, response_.columns()[i].name, *value);
    }
    writer.add(packed, std::stoll(cell_at(row, row.size() - 1)));
  };
  const std::string sql = "select " + columns + ", " + part + " from " + rest;
  co_return co_await query(sql, on_row);
}

// MySQL has no reliable sign that a row has changed, so the server sums up a checksum of each row. The outer
// CRC reads the inner ones as decimal text. Otherwise equal changes of two rows could cancel out.
Task<std::expected<void, std::string>> StoreReader::read_changed_parts(std::string name,
                                                                       const KnownTable& table,
                                                                       TableWriter& writer) {
  const RowHandler none;
  const std::string source = in_backticks(name),
                    header = "select " + table.columns + " from " + source + " limit 0";
  auto outcome = co_await query(header, none);
  if (!outcome) co_return outcome;
  std::string checksum = "crc32(concat_ws(','", changed;
  for (const auto& column : response_.columns())
    checksum += ", ifnull(crc32(" + in_backticks(column.name) + "), -1)";
  checksum += "))";
  const std::string form = " " + std::to_string(std::hash<std::string>()(checksum)), to_part = " % 256";
  std::size_t rows = 0;
  const RowHandler on_part = [&](const Row& row) {
    rows += std::stoul(cell_at(row, 2));
    if (!writer.keep_part(std::stoll(cell_at(row, 0)), cell_at(row, 1) + form, table.contents.get()))
      changed += (changed.empty() ? "" : ",") + cell_at(row, 0);
  };
  const std::string sums = "select c" + to_part + ", sum(c), count(*) from (select " + checksum + " c from " +
                           source + " limit " + std::to_string(kMostSnapshotRows + 1) + ") t group by 1";
  outcome = co_await query(sums, on_part);
  if (rows > kMostSnapshotRows) co_return std::unexpected(kTooLarge);
  if (!outcome || changed.empty()) co_return outcome;
  const std::string part = checksum + to_part, rest = source + " where " + part + " in (" + changed + ")";
  outcome = co_await read_rows(part, table.columns, rest, writer);
  // An engine without transactions, such as MyISAM, can change between the two queries.
  if (outcome && writer.rows() != rows && !writer.is_too_large())
    co_return std::unexpected("it changed while it was read");
  co_return outcome;
}

Task<> StoreReader::read_table(std::string name, KnownTable& table) {
  const std::string one_part = "0", few = in_backticks(name) + " limit " + std::to_string(kFewRows + 1),
                    all = in_backticks(name) + " limit " + std::to_string(kMostSnapshotRows + 1);
  TableWriter writer(row_file_, table.info);
  const bool had_many_rows = table.contents && table.contents->rows > kFewRows;
  if (!had_many_rows) table.unread = (co_await read_rows(one_part, table.columns, few, writer)).error_or("");
  if (had_many_rows || writer.rows() > kFewRows) {
    writer = TableWriter(row_file_, table.info);
    table.unread = (co_await read_changed_parts(name, table, writer)).error_or("");
    if (!table.unread.empty() && table.unread != kTooLarge) {
      writer = TableWriter(row_file_, table.info);
      table.unread = (co_await read_rows(one_part, table.columns, all, writer)).error_or("");
    }
  }
  if (writer.is_too_large()) table.unread = kTooLarge;
  table.contents = table.unread.empty() ? writer.finish() : nullptr;
  if (!table.unread.empty()) co_return;
  if (!table.contents) {
    table.unread = kUnwritable;
  } else if (bytes_ + table.contents->bytes > 2 * kMostSnapshotBytes) {
    table.unread = kTooLargeTogether;
    table.contents = nullptr;
  } else {
    bytes_ += table.contents->bytes;
  }
}

Task<> StoreReader::read_all() {
  const RowHandler none;
  error_.clear();
  bytes_ = 0;
  if (!connection_.is_open()) co_await log_in();
  co_await read_catalog();
  co_await list_columns();
  co_await run("start transaction with consistent snapshot, read only", none);
  for (auto& each : tables_) {
    if (each.second.unread != kTooLarge && each.second.unread != kTooLargeTogether)
      co_await read_table(each.first, each.second);
  }
  co_await run("rollback", none);
  if (error_.empty()) co_return;
  connection_.close();
  tables_.clear();
}

Task<> StoreReader::read(Snapshot& snapshot) {
  const bool was_open = connection_.is_open();
  co_await read_all();
  if (was_open && !error_.empty()) co_await read_all();  // the server may have ended an idle session
  if (!error_.empty()) snapshot.unread[{kStoreName, ""}] = error_;
  for (const auto& [name, table] : tables_) {
    if (table.unread.empty()) {
      snapshot.tables[{kStoreName, name}] = table.contents;
    } else {
      snapshot.unread[{kStoreName, name}] = table.unread;
    }
  }
}

}  // namespace ackboard::trial::mysql
