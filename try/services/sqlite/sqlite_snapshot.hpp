// Reads the SQLite databases that the consumer writes. It opens a copy, so it takes no lock that could make
// the consumer wait or fail, and it leaves the recovery after a crash to the consumer.
#pragma once

#include "try/live/snapshot.hpp"
#include "try/services/sqlite/file_mirror.hpp"

namespace ackboard::trial {

// The tables of one reading, and where they lie in the file. A table changes only with one of its pages: a
// new page needs a pointer in an old one. That holds for any writer, so it includes triggers.
struct SqliteTables {
  Snapshot contents;
  std::string schema;
  std::map<std::string, std::vector<std::size_t>> blocks;  // by table; empty if SQLite cannot list its pages
};

class SqliteReader {
 public:
  // The copies go into `folder`.
  explicit SqliteReader(const std::string& folder) : copy_(folder + "/snapshot-") {}

  // Call this before each write to the file.
  void add_file(const std::string& path);
  void read(Snapshot& snapshot);
  // Reads one of the added files.
  const Snapshot& contents_of(const std::string& path);

 private:
  struct File {
    std::string name;
    FileMirror database, log, journal;
    std::vector<std::size_t> logged_blocks{};  // of the database, which its write-ahead log may replace
    SqliteTables tables{};
  };
  void refresh(File& file) const;

  std::string copy_;
  std::map<std::string, File> files_;  // by path
  Tables initial_;
  std::shared_ptr<RowFile> row_file_ = std::make_shared<RowFile>();
};

}  // namespace ackboard::trial
