#include "try/services/sqlite/sqlite_snapshot.hpp"

#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/replace.hpp>
#include <filesystem>
#include <fstream>

#include "try/core/limits.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array kSqliteEndings{"", "-wal", "-journal"};

struct SqliteReading {
  std::vector<std::size_t> hashes{};  // of each block, with a zero after each file
  std::string error{};
};

// Also writes the bytes to the files of `copy`, unless that is empty.
SqliteReading read_database_files(const std::string& path, const std::string& copy = "") {
  SqliteReading reading;
  std::string block(std::size_t{64} << 10U, '\0');
  for (const char* const ending : kSqliteEndings) {
    std::error_code missing;
    if (std::filesystem::file_size(path + ending, missing) > kMostSnapshotBytes && !missing)
      return {.error = kTooLarge};
    std::ifstream input(path + ending, std::ios::binary);
    std::ofstream output;
    if (!copy.empty()) {
      std::filesystem::remove(copy + ending);
      if (*ending == '\0' || input.peek() != EOF) output.open(copy + ending, std::ios::binary);
    }
    while (input.read(block.data(), std::ssize(block)).gcount() > 0) {
      const std::string_view bytes(block.data(), static_cast<std::size_t>(input.gcount()));
      reading.hashes.push_back(std::hash<std::string_view>()(bytes));
      if (!copy.empty() && !(output << bytes << std::flush)) return {.error = kUnwritable};
    }
    reading.hashes.push_back(0);
  }
  return reading;
}

std::string_view sqlite_cell(sqlite3_stmt* row, int column) {
  const auto* const bytes = static_cast<const char*>(sqlite3_column_blob(row, column));
  return {bytes, static_cast<std::size_t>(sqlite3_column_bytes(row, column))};
}

class SqliteCopy {
 public:
  SqliteCopy(const std::string& path, std::shared_ptr<RowFile> row_file) : row_file_(std::move(row_file)) {
    sqlite3* opened = nullptr;
    sqlite3_open_v2(path.c_str(), &opened, SQLITE_OPEN_READWRITE, nullptr);
    database_.reset(opened);
    sqlite3_limit(opened, SQLITE_LIMIT_LENGTH, static_cast<int>(limits::kMessage.most));
    sqlite3_exec(opened, "pragma locking_mode = exclusive; pragma synchronous = off", nullptr, nullptr,
                 nullptr);
  }

  Snapshot read(const std::string& store) {
    Snapshot snapshot;
    const std::set<std::string> shadows = shadow_tables();
    const bool is_read = for_each_row(
        "select name from sqlite_master where type = 'table' and rootpage > 0 and name not glob 'sqlite_*'",
        [&](sqlite3_stmt* row) {
          const std::string name(sqlite_cell(row, 0));
          if (!shadows.contains(name)) read_table({store, name}, snapshot);
        });
    if (!is_read) snapshot.unread[{store, ""}] = sqlite3_errmsg(database_.get());
    return snapshot;
  }

 private:
  bool for_each_row(const std::string& sql, const std::function<void(sqlite3_stmt*)>& on_row) {
    sqlite3_stmt* statement = nullptr;
    if (sqlite3_prepare_v2(database_.get(), sql.c_str(), -1, &statement, nullptr) != SQLITE_OK) return false;
    while (sqlite3_step(statement) == SQLITE_ROW) on_row(statement);
    return sqlite3_finalize(statement) == SQLITE_OK;
  }

  // A virtual table, such as a full-text index, keeps its data in tables that start with its name, and its
  // module quotes those names. From 3.37, SQLite can tell which of them are the module's, if it has that
  // module.
  std::set<std::string> shadow_tables() {
    std::map<std::string, std::set<std::string>> candidates;  // by virtual table
    for_each_row(R"(select v.name, t.name from sqlite_master v, sqlite_master t
                    where v.type = 'table' and v.rootpage = 0 and instr(t.name, v.name || '_') = 1
                      and t.sql glob 'CREATE TABLE [''"]*')",
                 [&](sqlite3_stmt* row) {
                   candidates[std::string(sqlite_cell(row, 0))].emplace(sqlite_cell(row, 1));
                 });
    if (candidates.empty()) return {};
    std::set<std::string> confirmed, shadows;
    for_each_row("select name from pragma_table_list where type = 'shadow'",
                 [&](sqlite3_stmt* row) { confirmed.emplace(sqlite_cell(row, 0)); });
    const auto is_confirmed = [&](const std::string& name) { return confirmed.contains(name); };
    for (auto& [owner, names] : candidates) {
      if (std::ranges::any_of(names, is_confirmed)) std::erase_if(names, std::not_fn(is_confirmed));
      shadows.merge(names);
    }
    return shadows;
  }

  PlaceInfo info_of(const std::string& literal) {
    PlaceInfo info;
    for_each_row("select name from pragma_table_info(" + literal + ") where pk",
                 [&](sqlite3_stmt* row) { info.key.emplace_back(sqlite_cell(row, 0)); });
    info.unique.insert(info.key.begin(), info.key.end());
    for_each_row("select c.name from pragma_index_list(" + literal +
                     ") i, pragma_index_info(i.name) c where i.\"unique\"",
                 [&](sqlite3_stmt* row) { info.unique.emplace(sqlite_cell(row, 0)); });
    return info;
  }

  void read_table(const StorePlace& place, Snapshot& snapshot) {
    const std::string literal = "'" + boost::replace_all_copy(place.name, "'", "''") + "'";
    TableWriter writer(row_file_, info_of(literal));
    std::string packed;
    const bool is_read =
        for_each_row("select * from " + literal + " limit " + std::to_string(kMostSnapshotRows + 1),
                     [&](sqlite3_stmt* row) {
                       packed.clear();
                       for (int i = 0; i < sqlite3_column_count(row); ++i) {
                         if (sqlite3_column_type(row, i) != SQLITE_NULL)
                           pack_column(packed, sqlite3_column_name(row, i), sqlite_cell(row, i));
                       }
                       writer.add(packed);
                     });
    if (is_read && writer.rows() <= kMostSnapshotRows) {
      snapshot.add(place, writer);
    } else {
      snapshot.unread[place] = is_read ? kTooLarge : sqlite3_errmsg(database_.get());
    }
  }

  std::shared_ptr<RowFile> row_file_;
  std::unique_ptr<sqlite3, int (*)(sqlite3*)> database_{nullptr, sqlite3_close};
};

}  // namespace

// The consumer may be in the middle of a write, so the files count only when two readings agree.
void SqliteReader::refresh(const std::string& path, File& file) const {
  constexpr int kMostReadings = 20;
  SqliteReading reading = read_database_files(path), earlier;
  if (reading.error.empty() && reading.hashes == file.hashes) return;
  for (int readings = 1; reading.error.empty() && reading.hashes != earlier.hashes; ++readings) {
    earlier = std::exchange(reading, read_database_files(path, copy_));
    if (readings == kMostReadings) reading = {.error = "it never stops changing"};
  }
  file.hashes = std::move(reading.hashes);
  file.contents = reading.error.empty() ? SqliteCopy(copy_, row_file_).read(file.name) : Snapshot();
  if (!reading.error.empty()) file.contents.unread[{file.name, ""}] = reading.error;
}

void SqliteReader::add_file(const std::string& path) {
  if (files_.contains(path)) return;
  const std::string name = std::filesystem::path(path).filename();
  const bool is_taken =
      std::ranges::any_of(files_, [&](const auto& each) { return each.second.name == name; });
  File& file = files_[path] = {is_taken ? path : name};
  refresh(path, file);
  initial_.insert(file.contents.tables.begin(), file.contents.tables.end());
}

const Snapshot& SqliteReader::contents_of(const std::string& path) {
  refresh(path, files_.at(path));
  return files_.at(path).contents;
}

void SqliteReader::read(Snapshot& snapshot) {
  snapshot.initial.insert(initial_.begin(), initial_.end());
  for (auto& [path, file] : files_) {
    refresh(path, file);
    snapshot.tables.insert(file.contents.tables.begin(), file.contents.tables.end());
    snapshot.unread.insert(file.contents.unread.begin(), file.contents.unread.end());
  }
}

}  // namespace ackboard::trial
