// Presents the files that the consumer changes as tables, so that the comparison treats them like any store.
// "lines:to_ship.csv" has a row for each appended line, and "files:receipts/*.pdf" one for each file.
#pragma once

#include <map>
#include <string>
#include <vector>

#include "try/live/service.hpp"
#include "try/process/system_calls.hpp"
#include "try/services/rewritten_files.hpp"

namespace ackboard::trial {

class FileStore : private ServiceContext {
 public:
  explicit FileStore(const ServiceContext& context) : ServiceContext(context) {}

  // Call this while the call is paused. `is_usual` means that it is part of a payment without a fault.
  void note(const SystemCall& call, bool is_usual);
  void read(Snapshot& snapshot);

 private:
  struct File {
    std::string form;  // its path for the user, with * for each part that varies
    JobId owner = 0;   // the payment that its path names
    bool was_there = false, is_there = false, is_appended = false;
    std::size_t last_run = 0;  // the number of runs at the latest call that named it
    std::uintmax_t read_bytes = 0;
    std::vector<JobId> lines{};  // the payment that each appended line names, or 0
    bool is_temporary = false;   // it counts only where it names a payment
    bool has_usual_append = false;
    bool is_of_later_payment = false;  // it has a fixed form, although a payment after the first created it
  };

  File* file_at(const std::string& path);
  [[nodiscard]] JobId owner_in(std::string_view text) const;
  void read_new_lines(const std::string& path, File& file);
  void note_uncounted(const std::string& path, const File& file);

  std::map<std::string, File> files_;  // by the consumer's path
  RewrittenFiles rewritten_{*this};
  std::shared_ptr<RowFile> row_file_ = std::make_shared<RowFile>();
};

}  // namespace ackboard::trial
