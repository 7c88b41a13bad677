#include "try/services/sqlite/sqlite_snapshot.hpp"

#include <sqlite3.h>

#include <algorithm>
#include <array>
#include <boost/algorithm/string/replace.hpp>
#include <filesystem>
#include <fstream>

#include "try/core/limits.hpp"
#include "try/process/view/view.hpp"

namespace ackboard::trial {
namespace {

// Source: "Database File Format" at sqlite.org.
std::size_t sqlite_number_at(std::ifstream& file, std::size_t offset) {
  std::array<char, 4> bytes{};
  file.seekg(static_cast<std::streamoff>(offset)).read(bytes.data(), bytes.size());
  std::size_t number = 0;
  for (const char each : bytes) number = number << 8U | static_cast<unsigned char>(each);
  return number;
}

void add_blocks_of_page(std::vector<std::size_t>& blocks, std::size_t page, std::size_t page_size) {
  if (page == 0) return;
  for (std::size_t at = 0; at < page_size; at += FileMirror::kBlock)
    blocks.push_back(((page - 1) * page_size + at) / FileMirror::kBlock);
}

// Includes the frames that are uncommitted or out of date.
std::vector<std::size_t> blocks_in_log(const std::string& path) {
  constexpr std::size_t kPageSizeOffset = 8, kHeader = 32, kFrameHeader = 24, kLargestPage = 65'536;
  std::ifstream log(path, std::ios::binary);
  const std::size_t page_size = std::min(sqlite_number_at(log, kPageSizeOffset), kLargestPage);
  std::vector<std::size_t> blocks;
  for (std::size_t at = kHeader; log && page_size > 0; at += kFrameHeader + page_size)
    add_blocks_of_page(blocks, sqlite_number_at(log, at), page_size);
  return blocks;
}

std::string_view sqlite_cell(sqlite3_stmt* row, int column) {
  const auto* const bytes = static_cast<const char*>(sqlite3_column_blob(row, column));
  return {bytes, static_cast<std::size_t>(sqlite3_column_bytes(row, column))};
}

class SqliteCopy {
 public:
  SqliteCopy(const std::string& path, std::shared_ptr<RowFile> row_file) : row_file_(std::move(row_file)) {
    sqlite3* opened = nullptr;
    sqlite3_open_v2(path.c_str(), &opened, SQLITE_OPEN_READWRITE | SQLITE_OPEN_NOMUTEX, nullptr);
    database_.reset(opened);
    sqlite3_db_config(opened, SQLITE_DBCONFIG_NO_CKPT_ON_CLOSE, 1, nullptr);  // the copy must stay as it is
    sqlite3_limit(opened, SQLITE_LIMIT_LENGTH, static_cast<int>(limits::kMessage.most));
    sqlite3_exec(opened, "pragma locking_mode = exclusive; pragma synchronous = off", nullptr, nullptr,
                 nullptr);
  }

  // Takes each table from `earlier` unless one of its blocks is among the changed ones, which are sorted.
  SqliteTables read(const std::string& store, SqliteTables earlier, const std::vector<std::size_t>& changed) {
    SqliteTables now;
    Snapshot& snapshot = now.contents;
    for_each_row("select rootpage || ' ' || sql from sqlite_master",
                 [&](sqlite3_stmt* row) { now.schema += sqlite_cell(row, 0); });
    const auto is_changed = [&](std::size_t block) { return std::ranges::binary_search(changed, block); };
    const std::set<std::string> shadows = shadow_tables();
    const bool is_read = for_each_row(
        "select name from sqlite_master where type = 'table' and rootpage > 0 and name not glob 'sqlite_*'",
        [&](sqlite3_stmt* row) {
          const std::string name(sqlite_cell(row, 0));
          if (shadows.contains(name)) return;
          std::vector<std::size_t>& blocks = now.blocks[name] = std::move(earlier.blocks[name]);
          if (now.schema == earlier.schema && !blocks.empty() && std::ranges::none_of(blocks, is_changed)) {
            snapshot.tables.insert(earlier.contents.tables.extract({store, name}));
            snapshot.unread.insert(earlier.contents.unread.extract({store, name}));
          } else {
            read_table({store, name}, snapshot);
            blocks = blocks_of(name);
          }
        });
    if (!is_read) snapshot.unread[{store, ""}] = sqlite3_errmsg(database_.get());
    return now;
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

  static std::string literal_of(const std::string& name) {
    return "'" + boost::replace_all_copy(name, "'", "''") + "'";
  }

  // Some builds of SQLite have no dbstat.
  std::vector<std::size_t> blocks_of(const std::string& table) {
    std::vector<std::size_t> blocks;
    const bool is_read =
        for_each_row("select pageno, pgsize from dbstat('main') where name = " + literal_of(table),
                     [&](sqlite3_stmt* row) {
                       add_blocks_of_page(blocks, static_cast<std::size_t>(sqlite3_column_int64(row, 0)),
                                          static_cast<std::size_t>(sqlite3_column_int64(row, 1)));
                     });
    if (!is_read) blocks.clear();
    return blocks;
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
    const std::string literal = literal_of(place.name);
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
void SqliteReader::refresh(File& file) const {
  constexpr int kMostReadings = 20;
  std::vector<std::size_t> changed;
  int readings = 0;
  for (bool differs = true; differs; ++readings) {
    differs = false;
    for (FileMirror* const mirror : {&file.database, &file.log, &file.journal}) {
      const FileMirror::Update update = mirror->update();
      if (!update.error.empty() || readings == kMostReadings) {
        file.tables = {};
        file.tables.contents.unread[{file.name, ""}] =
            update.error.empty() ? "it never stops changing" : update.error;
        return;
      }
      differs = differs || !update.blocks.empty();
      if (mirror == &file.database) changed.insert(changed.end(), update.blocks.begin(), update.blocks.end());
    }
  }
  if (readings == 1 && !file.tables.schema.empty()) return;
  // SQLite rolls the copy back if the journal has a header.
  if (std::ifstream(file.journal.copy(), std::ios::binary).get() > 0) {
    file.tables = {};
    file.database.distrust_copy();
  }
  file.journal.distrust_copy();
  changed.insert(changed.end(), file.logged_blocks.begin(), file.logged_blocks.end());
  file.logged_blocks = blocks_in_log(file.log.copy());
  changed.insert(changed.end(), file.logged_blocks.begin(), file.logged_blocks.end());
  std::ranges::sort(changed);
  file.tables = SqliteCopy(file.database.copy(), row_file_).read(file.name, std::move(file.tables), changed);
}

void SqliteReader::add_file(const std::string& path) {
  if (files_.contains(path)) return;
  const std::string name = std::filesystem::path(path).filename();
  const bool is_taken =
      std::ranges::any_of(files_, [&](const auto& each) { return each.second.name == name; });
  const std::string copy = copy_ + std::to_string(files_.size());
  const std::string original = path_in_view(path);
  File& file = files_
                   .emplace(path, File{is_taken ? with_real_paths(path) : name,
                                       {original, copy},
                                       {original + "-wal", copy + "-wal"},
                                       {original + "-journal", copy + "-journal"}})
                   .first->second;
  refresh(file);
  initial_.insert(file.tables.contents.tables.begin(), file.tables.contents.tables.end());
}

const Snapshot& SqliteReader::contents_of(const std::string& path) {
  refresh(files_.at(path));
  return files_.at(path).tables.contents;
}

void SqliteReader::read(Snapshot& snapshot) {
  snapshot.initial.insert(initial_.begin(), initial_.end());
  for (auto& [path, file] : files_) {
    refresh(file);
    snapshot.tables.insert(file.tables.contents.tables.begin(), file.tables.contents.tables.end());
    snapshot.unread.insert(file.tables.contents.unread.begin(), file.tables.contents.unread.end());
  }
}

}  // namespace ackboard::trial
