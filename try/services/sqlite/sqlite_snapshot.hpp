// Reads the SQLite databases that the consumer writes. It opens a copy, so it takes no lock that could make
// the consumer wait or fail, and it leaves the recovery after a crash to the consumer.
#pragma once

#include "try/live/snapshot.hpp"

namespace ackboard::trial {

class SqliteReader {
 public:
  // The copies go into `folder`.
  explicit SqliteReader(const std::string& folder) : copy_(folder + "/snapshot.sqlite") {}

  // Call this before each write to the file.
  void add_file(const std::string& path);
  void read(Snapshot& snapshot);
  // Reads one of the added files.
  const Snapshot& contents_of(const std::string& path);

 private:
  struct File {
    std::string name;
    std::vector<std::size_t> hashes{};  // of the database, its write-ahead log and its journal
    Snapshot contents{};
  };
  void refresh(const std::string& path, File& file) const;

  std::string copy_;
  std::map<std::string, File> files_;  // by path
  Tables initial_;
  std::shared_ptr<RowFile> row_file_ = std::make_shared<RowFile>();
};

}  // namespace ackboard::trial
