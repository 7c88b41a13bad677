// The rows of a table at one time. They lie in blocks of a RowFile, and only those that differ are loaded.
#pragma once

#include <functional>
#include <optional>

#include "try/core/facts.hpp"
#include "try/live/row_file.hpp"

namespace ackboard::trial {

// A larger table, Redis database or SQLite file is not read.
inline constexpr std::size_t kMostSnapshotRows = 500'000, kMostSnapshotBytes = std::size_t{160} << 20U;
inline constexpr const char *kTooLarge = "it has more than 500,000 rows or 160 MB",
                            *kTooLargeTogether = "the tables have more than 320 MB together";
// The rows that a run changes stay in memory.
inline constexpr std::size_t kMostChangedRows = 50'000, kMostChangedBytes = std::size_t{16} << 20U;
inline constexpr const char* kTooManyChanges = "one run changed more than 50,000 rows or 16 MB of it";
// Reading this many rows costs no more than asking a server which of them have changed.
inline constexpr std::size_t kFewRows = 200;

// Appends a column that is not null to a packed row. Only rows that change are unpacked.
void pack_column(std::string& row, std::string_view name, std::string_view value);
// The names and values of a packed row, which they refer to.
std::vector<std::pair<std::string_view, std::string_view>> packed_cells(std::string_view row);

struct Table {
  // Rows for which a server computes one checksum, so that they are read again only if it changes.
  struct Part {
    std::string checksum;
    std::vector<RowFile::BlockPointer> blocks;
    std::size_t rows = 0, bytes = 0;
  };
  PlaceInfo info;
  std::map<std::int64_t, Part> parts{};
  std::size_t rows = 0, bytes = 0;
};

class TableWriter {
 public:
  explicit TableWriter(std::shared_ptr<RowFile> file, PlaceInfo info = {})
      : file_(std::move(file)), table_{std::move(info)} {}

  PlaceInfo& info() { return table_.info; }
  // Takes the part from `earlier`, which may be nullptr, if it has this checksum there. Otherwise returns
  // false, and the caller adds the part's rows.
  bool keep_part(std::int64_t part, std::string_view checksum, const Table* earlier);
  void add(std::string_view packed_row, std::int64_t part = 0);
  // Writes the rows that are still in memory.
  void flush();
  [[nodiscard]] std::size_t rows() const { return table_.rows; }
  [[nodiscard]] bool is_too_large() const {
    return table_.rows > kMostSnapshotRows || table_.bytes > kMostSnapshotBytes;
  }
  // Returns nullptr if the file could not be written. kUnwritable says so.
  std::shared_ptr<const Table> finish();

 private:
  void write_block(std::int64_t part, const std::string& bytes);

  std::shared_ptr<RowFile> file_;
  Table table_;
  std::map<std::int64_t, std::string> open_blocks_;  // by part
  std::size_t open_bytes_ = 0;
  bool has_failed_ = false;
};
inline constexpr const char* kUnwritable = "Ackboard cannot write a temporary copy";

void visit_rows(const Table& table, const std::function<void(std::string_view packed_row)>& visit);

// The packed rows that `table` has more often than `other`, sorted. Returns nothing if they are too many.
std::optional<std::vector<std::string>> rows_only_in(const Table& table, const Table& other);

}  // namespace ackboard::trial
