// Copies each file from before a trial when the trial is about to change it, and puts it back at the end.
// An empty temporary database or a skipped week can wake the cleanups of an application.
//
// A file that another process creates during the trial is protected too, unless it appears before the first
// watched start or in a folder that the trial made.
#pragma once

#include "try/process/files/copy_folder.hpp"
#include "try/process/files/old_file.hpp"
#include "try/process/files/other_writers.hpp"
#include "try/process/system_calls.hpp"

namespace ackboard::trial {

class OldFiles {
 public:
  // `say` receives whole lines for the user.
  explicit OldFiles(std::function<void(const std::string&)> say);

  // Call this while the call is paused. Returns why it must not be executed, or an empty string.
  [[nodiscard]] std::string before(const SystemCall& call);
  // Call this if the call was not executed after all, because its thread no longer waited.
  void withdraw(const SystemCall& call);
  void before_skip();
  // Call this several times a second.
  void poll() { others_.update(); }
  // Warns once that `changer` is not watched.
  void warn_unprotected(const std::string& changer, const std::string& reason);
  [[nodiscard]] bool watches_all() const { return unwatched_.empty(); }
  // Call this when all processes of the trial have ended.
  std::vector<FileOutcome> put_back();

 private:
  void before_change(const SystemCall& call, const std::string& path);
  void before_rename(const SystemCall& call, const std::string& target);
  void before_removal(const std::string& path, bool takes_contents);
  // Returns null for a file that needs no protection. A journal gets the record of its database.
  OldFile* protect(const std::string& path);
  OldFile* save(const std::string& path);
  void copy_parts(const OldFile& file, CopyFolder& folder);
  [[nodiscard]] bool is_new(const std::string& path) const;

  std::function<void(const std::string&)> say_;
  std::chrono::system_clock::time_point start_ = std::chrono::system_clock::now();
  std::optional<std::chrono::system_clock::time_point> first_call_;
  std::pair<std::uint64_t, std::string> last_writer_;  // the ID of its call, and the path
  CopyFolder originals_{CopyFolder::Contents::originals}, edits_{CopyFolder::Contents::originals};
  OtherWriters others_;
  std::map<std::string, OldFile> files_;  // by path, so a folder precedes its contents
  std::set<std::string> new_paths_;       // the trial has created them, or renamed something to them
  std::uint64_t copied_bytes_ = 0;
  bool has_skipped_ = false;
  std::set<std::string> unwatched_;
};

// Calls `run` with TrialOptions::old_files set, unless a caller has set it already.
TrialAnswer with_old_files(TrialOptions options, const std::function<TrialAnswer(const TrialOptions&)>& run);

}  // namespace ackboard::trial
