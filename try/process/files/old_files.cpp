#include "try/process/files/old_files.hpp"

#include <unistd.h>

#include <csignal>

#include "try/core/limits.hpp"
#include "try/process/files/file_copy.hpp"
#include "try/process/processes.hpp"
#include "try/process/shared_access.hpp"

namespace ackboard::trial {
namespace {

// Opening a symbolic link changes its target, but removing or renaming it does not.
std::string changed_path(std::string path, bool follows_link) {
  namespace fs = std::filesystem;
  if (is_stateless(path)) return path;  // /dev/stdout would lead to Ackboard's own output
  while (path.size() > 1 && path.ends_with('/')) path.pop_back();
  std::error_code failed;
  const fs::path given = path,
                 real = follows_link ? fs::weakly_canonical(given, failed)
                                     : fs::weakly_canonical(given.parent_path(), failed) / given.filename();
  return failed ? path : real.string();
}

bool is_write_denied(const std::string& path) { return access(path.c_str(), W_OK) != 0 && errno != ENOENT; }

// Neither a second Ctrl-C nor the time limit of the first may end Ackboard between a database and its
// journal.
class IgnoredInterrupts {
 public:
  IgnoredInterrupts() {
    struct sigaction ignore {};
    ignore.sa_handler = SIG_IGN;
    for (const int signal : {SIGINT, SIGTERM, SIGHUP, SIGALRM}) sigaction(signal, &ignore, &before_[signal]);
  }
  ~IgnoredInterrupts() {
    for (const auto& [signal, action] : before_) sigaction(signal, &action, nullptr);
  }
  IgnoredInterrupts(const IgnoredInterrupts&) = delete;
  IgnoredInterrupts& operator=(const IgnoredInterrupts&) = delete;

 private:
  std::map<int, struct sigaction> before_;
};

}  // namespace

OldFiles::OldFiles(std::function<void(const std::string&)> say) : say_(std::move(say)) {
  for (const std::string& folder : originals_.earlier_folders())
    say_("warning: an earlier trial did not put back the files in " + folder +
         ". Take what you need, and delete that folder.");
}

void OldFiles::warn_unprotected(const std::string& changer, const std::string& reason) {
  if (unwatched_.insert(changer).second)
    say_("warning: your files are unprotected, because " + reason + ". What " + changer +
         " deletes or overwrites does not come back.");
}

std::string OldFiles::before(const SystemCall& call) {
  using Change = SystemCall::Change;
  if (!first_call_) first_call_ = std::chrono::system_clock::now();
  if (call.change == Change::none) return "";
  const std::string path = changed_path(call.file, call.opens() || call.change == Change::resize);
  const std::string stop = "Ackboard stopped the trial before it changed " +
                           path_for_user(call.change == Change::rename ? call.source : path) + ", because ";
  if (!originals_.path().empty() && (path + "/").starts_with(originals_.path() + "/"))
    return stop + "that folder has the copies of your files. Set XDG_STATE_HOME to another folder";
  const char* const advice =
      ". Run the trial in a folder without such files, or point your consumer at test files";
  try {
    before_change(call, path);
  } catch (const LimitExceeded& excess) {
    const std::string reason = excess.what();
    return stop + reason.substr(0, reason.rfind(". ")) + advice;
  } catch (const std::filesystem::filesystem_error& error) {
    if (error.code() == std::errc::no_such_file_or_directory) return "";  // another process was faster
    return stop + "it cannot keep a copy (" + error.code().message() + ")" + advice;
  }
  return "";
}

void OldFiles::withdraw(const SystemCall& call) {
  if (call.id == last_writer_.first && !last_writer_.second.empty())
    others_.withdraw_writer(last_writer_.second);
}

void OldFiles::before_change(const SystemCall& call, const std::string& path) {
  using Change = SystemCall::Change;
  if (call.change == Change::rename) return before_rename(call, path);
  if (call.change == Change::remove) return before_removal(path, false);
  const std::optional<struct stat> status = entry_status(path);
  const bool is_known = files_.contains(path);
  if (!status && !call.creates) return;
  if (!status) new_paths_.insert(path);
  if (status && (call.is_exclusive || call.change == Change::create || !S_ISREG(status->st_mode) ||
                 is_write_denied(path)))
    return;
  OldFile* const file = call.change == Change::append && !is_known ? nullptr : protect(path);
  if (file == nullptr) return;
  // A file that is first seen at ftruncate() was opened for appending.
  if (call.opens() || (call.kind == SystemCall::Kind::resize_open_file && !is_known && file->path == path)) {
    others_.expect_writer(path);
    last_writer_ = {call.id, path};
  }
  if (call.change == Change::resize && call.kind == SystemCall::Kind::change_file)
    others_.expect_resize(path);
  if (file->path != path) return;
  file->is_removed = false;
  file->is_rewritten = file->is_rewritten || call.change == Change::rewrite || call.change == Change::resize;
}

void OldFiles::before_rename(const SystemCall& call, const std::string& target) {
  const std::string source = changed_path(call.source, false);
  if (source == target || !entry_status(source) || (call.is_exclusive && entry_status(target))) return;
  before_removal(source, true);
  before_removal(target, true);
  new_paths_.insert(target);
  OldFile* const file = protect(target);
  if (file == nullptr) return;
  if (file->path == target) file->is_removed = false;
  others_.expect_rename(target);
  if (is_open_for_writing(source)) others_.expect_writer(target);
}

void OldFiles::before_removal(const std::string& path, bool takes_contents) {
  const std::optional<struct stat> status = entry_status(path);
  if (!status || is_write_denied(std::filesystem::path(path).parent_path())) return;
  OldFile* const file = protect(path);
  if (file == nullptr || file->path != path) return;
  if (!S_ISDIR(status->st_mode) && !file->has_edit && file->is_changed_by(others_)) {
    copy_parts(*file, edits_);
    file->has_edit = true;
  }
  file->is_removed = file->is_rewritten = true;
  if (!takes_contents || !S_ISDIR(status->st_mode)) return;
  for (const auto& entry : std::filesystem::directory_iterator(path)) before_removal(entry.path(), true);
}

OldFile* OldFiles::protect(const std::string& path) {
  others_.update();
  const std::string database = database_of_journal(path);
  std::error_code missing;
  const bool is_journal = files_.contains(database)
                              ? S_ISREG(files_.at(database).mode)
                              : is_regular_file(std::filesystem::symlink_status(database, missing));
  OldFile* const file = save(is_journal ? database : path);
  if (file == nullptr) return nullptr;
  file->has_journal = file->has_journal || is_journal;
  others_.watch(path);
  return file;
}

OldFile* OldFiles::save(const std::string& path) {
  if (files_.contains(path)) return &files_.at(path);
  const std::optional<struct stat> status = entry_status(path);
  if (!status || is_stateless(path) || path.starts_with("/sys/") || is_new(path)) return nullptr;
  if (!S_ISREG(status->st_mode) && !S_ISLNK(status->st_mode) && !S_ISDIR(status->st_mode)) return nullptr;
  const OldFile file{path, status->st_mode};
  check_limit("the number of older files that it must copy", files_.size() + 1, limits::kCopiedFiles);
  for (const std::string& part : file.parts()) {
    if (entry_status(part) || has_sqlite_header(path)) others_.watch(part);
  }
  copy_parts(file, originals_);
  return &files_.emplace(path, file).first->second;
}

void OldFiles::copy_parts(const OldFile& file, CopyFolder& folder) {
  std::uint64_t total = copied_bytes_;
  for (const std::string& part : file.parts()) {
    if (const auto status = entry_status(part)) total += static_cast<std::uint64_t>(status->st_size);
  }
  check_limit("the size of the older files that it must copy", total, limits::kCopiedBytes);
  for (const std::string& part : file.parts()) {
    if (part == file.path || entry_status(part)) folder.add(part);
  }
  copied_bytes_ = total;
}

// Ackboard and --migrate are not watched, so their files are known by place and time. A file that another
// process has created since then is protected like an older one.
bool OldFiles::is_new(const std::string& path) const {
  for (std::filesystem::path each = path; each.has_relative_path(); each = each.parent_path()) {
    if (new_paths_.contains(each)) return true;
  }
  const bool is_in_trial_folder = path.find(kTrialFolderPrefix) != std::string::npos;
  if (is_in_trial_folder && !is_created_after(path, {}))
    return path_for_user(path) == path;  // no birth times here
  return is_created_after(path, start_) &&
         (is_in_trial_folder || !is_created_after(path, first_call_.value()));
}

void OldFiles::before_skip() {
  if (std::exchange(has_skipped_, true)) return;
  for (auto& [path, file] : files_)
    file.is_output =
        !S_ISDIR(file.mode) && entry_status(path) && !file.is_database() && file.is_overwritten(originals_);
}

std::vector<FileOutcome> OldFiles::put_back() {
  if (files_.empty()) return {};
  const IgnoredInterrupts ignored;
  others_.update();
  CopyFolder trial_versions(CopyFolder::Contents::trial_versions);
  std::vector<FileOutcome> outcomes;
  for (const auto& [path, file] : std::exchange(files_, {})) {
    const std::optional<FileOutcome> outcome =
        file.put_back({originals_, edits_, trial_versions, others_, has_skipped_});
    if (outcome) outcomes.push_back(*outcome);
    if (outcome && !outcome->obstacle.empty()) continue;
    for (const std::string& part : file.parts()) {
      originals_.remove(part);
      edits_.remove(part);
    }
  }
  for (const std::string& line : file_outcome_lines(outcomes, originals_, trial_versions)) say_(line);
  return outcomes;
}

TrialAnswer with_old_files(TrialOptions options, const std::function<TrialAnswer(const TrialOptions&)>& run) {
  if (options.old_files != nullptr) return run(options);
  OldFiles files(options.say);
  options.old_files = &files;
  TrialAnswer answer;
  try {
    answer = run(options);
  } catch (const std::exception&) {
    files.put_back();
    throw;
  }
  answer.files = files.put_back();
  return answer;
}

}  // namespace ackboard::trial
