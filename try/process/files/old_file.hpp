// A file, link or folder from before the trial, and the rules by which it comes back.
#pragma once

#include <sys/types.h>

#include <optional>

#include "try/core/file_outcome.hpp"
#include "try/process/files/copy_folder.hpp"
#include "try/process/files/other_writers.hpp"

namespace ackboard::trial {

struct OldFile {
  struct Restoration {
    const CopyFolder& originals;
    const CopyFolder& edits;
    CopyFolder& trial_versions;
    const OtherWriters& others;
    bool has_skipped;
  };

  std::string path;
  mode_t mode = 0;
  bool is_removed = false;    // by the trial's last change
  bool is_rewritten = false;  // the trial has truncated, removed or replaced it
  bool is_output = false;     // the trial overwrote it before any skip, so a skip is not the reason
  bool has_journal = false;
  bool has_edit = false;  // another process changed it before the trial removed it, so it has a second copy

  // The paths that are copied together: the file, and the journals that SQLite would give it.
  [[nodiscard]] std::vector<std::string> parts() const;
  [[nodiscard]] bool is_database() const;
  [[nodiscard]] bool is_changed_by(const OtherWriters& others) const;
  [[nodiscard]] bool is_overwritten(const CopyFolder& originals) const;
  // Returns nothing if there is nothing to tell the user.
  [[nodiscard]] std::optional<FileOutcome> put_back(const Restoration& restoration) const;
};

// "shop.db" for "shop.db-wal". The result is empty for any other name than a journal's.
std::string database_of_journal(const std::string& path);

// One line for all that was put back, and one for each reason why something was not.
std::vector<std::string> file_outcome_lines(const std::vector<FileOutcome>& outcomes,
                                            const CopyFolder& originals, const CopyFolder& trial_versions);

}  // namespace ackboard::trial
