#include "try/process/files/old_file.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>

#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "try/process/files/file_copy.hpp"

namespace ackboard::trial {
namespace {

constexpr std::array<std::string_view, 3> kJournalEndings{"-wal", "-journal", "-shm"};

// SQLite itself deletes a journal, but only after it has moved the contents into the database.
bool has_lost_journal(const OldFile& file, const CopyFolder& originals) {
  const auto is_lost = [&](const std::string& part) {
    const auto copy = entry_status(originals.copy_of(part));
    return !part.ends_with("-shm") && copy && copy->st_size > 0 && !entry_status(part);
  };
  return std::ranges::any_of(file.parts(), is_lost) &&
         file_difference(originals.copy_of(file.path), file.path) == FileDifference::none;
}

bool must_come_back(const OldFile& file, const OldFile::Restoration& restoration) {
  const bool has_future_contents = restoration.has_skipped && (file.is_database() || !file.is_output);
  if (file.is_removed && !entry_status(file.path)) return true;
  if (file.has_journal && has_lost_journal(file, restoration.originals)) return true;
  const bool is_replaced_by_other = file.is_removed && restoration.others.have_changed(file.path);
  return (has_future_contents || is_replaced_by_other) && file.is_overwritten(restoration.originals);
}

std::string obstacle_to_restoring(const OldFile& file, const OldFile::Restoration& restoration) {
  const bool exists = entry_status(file.path).has_value();
  const bool is_database = file.is_database() || has_sqlite_header(restoration.originals.copy_of(file.path));
  if (is_database ? std::ranges::any_of(file.parts(), is_open_anywhere) : is_open_for_writing(file.path))
    return "open in another process";
  if (!exists && !file.is_removed) return "deleted by another process";
  if (exists && file.is_changed_by(restoration.others)) return "another process may have written there";
  return has_sqlite_header(database_of_journal(file.path)) ? "the journal of another database" : "";
}

// All copying comes first, so that a full disk changes nothing. A journal never lies beside the wrong
// database.
void replace_with_copy(const OldFile& file, const CopyFolder& copies, CopyFolder& trial_versions) {
  namespace fs = std::filesystem;
  const bool is_database = file.is_database() || has_sqlite_header(copies.copy_of(file.path));
  const std::vector<std::string> parts = is_database ? file.parts() : std::vector{file.path};
  std::vector<std::pair<std::string, std::string>> staged;
  try {
    for (const std::string& part : parts) {
      if (entry_status(part)) trial_versions.add(part);
      if (!entry_status(copies.copy_of(part))) continue;
      const std::string name = ".ackboard-" + std::to_string(getpid()) + "-" + std::to_string(staged.size());
      staged.emplace_back(fs::path(part).parent_path() / name, part);
      copy_entry(copies.copy_of(part), staged.back().first);
    }
    for (std::size_t journal = 1; journal < parts.size(); ++journal) fs::remove(parts[journal]);
    for (const auto& [copy, part] : staged) fs::rename(copy, part);
  } catch (const fs::filesystem_error&) {
    for (const auto& [copy, part] : staged) unlink(copy.c_str());
    throw;
  }
}

std::string first_paths_of(const std::vector<FileOutcome>& files) {
  constexpr std::size_t kMostNames = 3;
  std::vector<std::string> names;
  for (const FileOutcome& each : files) {
    if (names.size() < kMostNames) names.push_back(each.path);
  }
  if (files.size() > kMostNames) names.push_back(counted(files.size() - kMostNames, "other file"));
  return listed(names);
}

std::string place_of_copies(const std::vector<FileOutcome>& files, const CopyFolder& folder) {
  return files.size() == 1 ? "version is " + files.front().copy : "versions are in " + folder.path();
}

}  // namespace

std::string database_of_journal(const std::string& path) {
  for (const std::string_view ending : kJournalEndings) {
    if (path.ends_with(ending)) return path.substr(0, path.size() - ending.size());
  }
  return "";
}

std::vector<std::string> OldFile::parts() const {
  if (S_ISDIR(mode)) return {};
  std::vector<std::string> all{path};
  for (const std::string_view ending : kJournalEndings) {
    if (S_ISREG(mode)) all.push_back(path + std::string(ending));
  }
  return all;
}

bool OldFile::is_database() const { return has_journal || has_sqlite_header(path); }

bool OldFile::is_changed_by(const OtherWriters& others) const {
  return others.have_changed(path) || others.have_changed(path + "-wal");
}

bool OldFile::is_overwritten(const CopyFolder& originals) const {
  const FileDifference difference = file_difference(originals.copy_of(path), path);
  if (!is_database())
    return difference == FileDifference::other || (difference == FileDifference::appended && is_rewritten);
  const auto log = entry_status(path + "-wal");
  return difference != FileDifference::none ||
         (log && log->st_size > 0 &&
          file_difference(originals.copy_of(path + "-wal"), path + "-wal") != FileDifference::none);
}

std::optional<FileOutcome> OldFile::put_back(const Restoration& restoration) const {
  if (S_ISDIR(mode)) {
    if (is_removed && mkdir(path.c_str(), S_IRWXU) == 0) chmod(path.c_str(), mode | S_IRWXU);
    return std::nullopt;
  }
  if (!must_come_back(*this, restoration)) return std::nullopt;
  FileOutcome outcome{path_for_user(path), obstacle_to_restoring(*this, restoration),
                      restoration.originals.copy_of(path)};
  if (!outcome.obstacle.empty()) return outcome;
  try {
    const bool exists = entry_status(path).has_value();
    replace_with_copy(*this, has_edit ? restoration.edits : restoration.originals,
                      restoration.trial_versions);
    for (const std::string& part : parts()) restoration.edits.remove(part);
    if (has_edit) {
      outcome.obstacle = "a later version is back instead, which another process may have saved";
    } else {
      outcome.copy = exists ? restoration.trial_versions.copy_of(path) : "";
    }
  } catch (const std::filesystem::filesystem_error& error) {
    outcome.obstacle = error.code().message();
  }
  return outcome;
}

std::vector<std::string> file_outcome_lines(const std::vector<FileOutcome>& outcomes,
                                            const CopyFolder& originals, const CopyFolder& trial_versions) {
  std::vector<FileOutcome> deleted, changed;
  std::map<std::string, std::vector<FileOutcome>> kept;
  for (const FileOutcome& each : outcomes)
    (!each.obstacle.empty() ? kept[each.obstacle] : each.copy.empty() ? deleted : changed).push_back(each);
  std::string restored = deleted.empty() ? "" : "deleted (" + first_paths_of(deleted) + ")";
  if (!changed.empty())
    restored += (deleted.empty() ? "changed (" : " or changed (") + first_paths_of(changed) +
                "). The trial's " + place_of_copies(changed, trial_versions);
  std::vector<std::string> lines;
  if (!restored.empty())
    lines.push_back("note: Ackboard put back what the trial " + restored + (changed.empty() ? "." : ""));
  for (const auto& [obstacle, files] : kept)
    lines.push_back("warning: Ackboard did not put back " + first_paths_of(files) + " (" + obstacle +
                    "). The earlier " + place_of_copies(files, originals));
  return lines;
}

}  // namespace ackboard::trial
