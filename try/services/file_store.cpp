#include "try/services/file_store.hpp"

#include <filesystem>
#include <fstream>

#include "io/text/quoted_text.hpp"
#include "try/process/shared_access.hpp"
#include "try/process/view/file_tree.hpp"
#include "try/process/view/view.hpp"

namespace ackboard::trial {
namespace {

std::string folder_of_consumer() {
  return View::current() != nullptr ? View::current()->inside(fs::current_path())
                                    : fs::current_path().string();
}

bool holds_no_effect(const std::string& path) {
  const std::optional<std::string> rest = part_below_project(path);
  return is_stateless(path) || rest.value_or(path).contains("/.cache/") ||
         (!rest && is_within(path, "/dev") && !is_within(path, "/dev/shm"));
}

// The project itself may lie in the temporary folder.
bool is_temporary(const std::string& path) {
  return !part_below_project(path) &&
         is_within_any(with_real_paths(path), {"/tmp", "/var/tmp", "/dev/shm", fs::temp_directory_path()});
}

// As in wallets/*.json or wallets/*/balance. A number further up belongs to the place, and not to a customer.
bool is_one_of_many(const fs::path& form) {
  return (form.parent_path().filename() / form.filename()).string().contains('*');
}

bool is_file_in_view(const std::string& path) {
  std::error_code missing;
  return fs::is_regular_file(path_in_view(path), missing);
}

std::string start_of_file(const std::string& path) {
  constexpr std::size_t kLength = 4'096;
  std::string start(kLength, ' ');
  // Opening a named pipe would block.
  if (is_file_in_view(path))
    std::ifstream(path_in_view(path), std::ios::binary).read(start.data(), std::ssize(start));
  return start;
}

bool is_of_sqlite(const std::string& path) {
  return start_of_file(path).starts_with("SQLite format 3") || path.ends_with("-wal") ||
         path.ends_with("-shm") || path.ends_with("-journal");
}

// An ID or a serial number has digits, and a library gives its temporary files random letters after "tmp".
std::string form_of_path(const std::string& path) {
  const std::string folder = folder_of_consumer();
  fs::path form;
  for (const fs::path& part : is_within(path, folder) ? fs::path(path).lexically_relative(folder)
                                                      : fs::path(with_real_paths(path))) {
    const std::string name = part.stem();
    const std::size_t word = name.find_last_not_of("0123456789");
    const bool is_numbered = !name.empty() && word + 1 < name.size() &&
                             (word == name.npos || name[word] == '-' || name[word] == '_');
    const bool varies = is_numbered || std::ranges::count_if(name, boost::is_digit()) > 2 ||
                        (name.starts_with("tmp") && name.size() > 7);
    form /= varies ? "*" + (std::ranges::any_of(part.extension().string(), boost::is_digit())
                                ? ""
                                : part.extension().string())
                   : part.string();
  }
  return valid_utf8(form.string());
}

std::uintmax_t size_in_view(const std::string& path) {
  std::error_code missing;
  const std::uintmax_t size = fs::file_size(path_in_view(path), missing);
  return missing ? 0 : size;
}

}  // namespace

JobId FileStore::owner_in(std::string_view text) const {
  const auto is_known = [this](JobId id) {
    return std::any_of(history.runs.rbegin(), history.runs.rend(), [id](const Run& run) {
      return std::ranges::count(run.jobs, id, &Job::id) > 0 || (run.account && run.account->id == id);
    });
  };
  return find_id(text, is_known).value_or(0);
}

// Returns null for a file that is not compared.
FileStore::File* FileStore::file_at(const std::string& path) {
  if (const auto known = files_.find(path); known != files_.end()) {
    known->second.last_run = history.runs.size();
    return &known->second;
  }
  if (path.empty() || holds_no_effect(path) || is_within(path, folder) || is_of_sqlite(path)) return nullptr;
  // The folders of a temporary file differ between trials.
  const bool is_outside = is_temporary(path);
  const std::string form =
      is_outside ? "/tmp/" + form_of_path(fs::path(folder_of_consumer()) / fs::path(path).filename())
                 : form_of_path(path);
  if (path.ends_with(".log")) {
    traits.ignored_files.insert(form);
    return nullptr;
  }
  const bool is_there = is_file_in_view(path);
  File& file = files_[path];
  file = {form, owner_in(path), is_there, is_there, false, history.runs.size(), size_in_view(path)};
  file.is_temporary = is_outside;
  return &file;
}

void FileStore::note(const SystemCall& call, bool is_usual) {
  using Change = SystemCall::Change;
  if (call.kind != SystemCall::Kind::change_file || call.change == Change::none ||
      call.change == Change::attributes)
    return;
  if (call.change == Change::rename) file_at(fs::path(call.source).lexically_normal());
  const std::string path = fs::path(call.file).lexically_normal();
  const bool is_new = !files_.contains(path) && history.runs.back().last_delivered > 1;
  File* const file = file_at(path);
  if (file == nullptr) return;
  const bool overwrites =
      call.change == Change::rename || call.change == Change::resize || call.change > Change::append;
  if (overwrites && (file->owner != 0 || (!file->is_temporary && is_one_of_many(file->form))) &&
      !is_of_sqlite(path))
    rewritten_.before_write(path, file->form, file->owner);
  if (file->is_temporary) {
    file->is_appended = file->is_appended || call.change == Change::append;
    if (is_usual && file->is_appended)
      traits.ignored_files.insert(file->form + " (lines that name no payment)");
    return;
  }
  if (is_usual && is_new && !file->was_there && !boost::contains(file->form, "*"))
    file->is_of_later_payment = true;
  file->has_usual_append = file->has_usual_append || (is_usual && call.change == Change::append);
  file->is_appended = file->is_appended || call.change == Change::append;
  if (is_usual && overwrites && file->owner == 0 && size_in_view(path) > 0 && !is_of_sqlite(path))
    traits.uncompared["files:" + file->form] =
        "each payment overwrites that file, and Ackboard compares no contents";
}

// A line counts once it is complete.
void FileStore::read_new_lines(const std::string& path, File& file) {
  const std::uintmax_t size = size_in_view(path);
  if (size < file.read_bytes) file.read_bytes = 0;  // another file has taken its place
  if (size == file.read_bytes) return;
  std::ifstream text(path_in_view(path), std::ios::binary);
  text.seekg(static_cast<std::streamoff>(file.read_bytes));
  for (std::string line; std::getline(text, line) && !text.eof() && file.lines.size() <= kMostSnapshotRows;) {
    file.read_bytes += line.size() + 1;
    file.lines.push_back(file.owner != 0 ? file.owner : owner_in(line));
  }
}

// A later reading of the first run replaces the result, because a file may be temporary or half written.
void FileStore::note_uncounted(const std::string& path, const File& file) {
  const auto note = [this](const std::string& name, bool applies, const char* reason) {
    if (applies) traits.uncompared[name] = reason;
    if (!applies && traits.uncompared.contains(name) && traits.uncompared.at(name) == reason)
      traits.uncompared.erase(name);
  };
  if (file.has_usual_append)
    note("lines:" + file.form, file.lines.empty() && size_in_view(path) > file.read_bytes,
         "what your consumer appends there has no line breaks");
  if (file.is_of_later_payment && !is_of_sqlite(path))
    note("files:" + (fs::path(file.form).parent_path() / "*").string(), file.is_there,
         "a later payment creates a file there whose name has no number");
}

// A file with a fixed name is created only once, so its presence says nothing about a payment.
void FileStore::read(Snapshot& snapshot) {
  rewritten_.update_questions();
  std::map<std::string, TableWriter> tables;
  const auto add = [&](const std::string& name, const char* change, JobId owner) {
    std::string row;
    pack_column(row, "change", change);
    if (owner != 0) pack_column(row, "payment", id_text(owner));
    tables.try_emplace(name, row_file_).first->second.add(row);
  };
  for (auto& [path, file] : files_) {
    if (traits.sqlite_files.contains(path)) continue;
    // A file may stay open, but a payment's own one changes only soon after a call.
    const bool is_recent = file.last_run + 1 >= history.runs.size();
    if (is_recent) file.is_there = is_file_in_view(path);
    if (file.is_appended && (is_recent || file.owner == 0)) read_new_lines(path, file);
    if (history.runs.size() == 1) note_uncounted(path, file);
    if (file.is_temporary && is_recent && file.is_there && !file.is_appended && file.owner == 0)
      file.owner = owner_in(start_of_file(path));
    for (const JobId owner : file.lines) {
      if (owner != 0 || !file.is_temporary) add("lines:" + file.form, "appended", owner);
    }
    if (boost::contains(file.form, "*") && file.is_there != file.was_there &&
        (file.owner != 0 || !file.is_temporary))
      add("files:" + file.form, file.was_there ? "removed" : "created", file.owner);
  }
  for (auto& [name, table] : tables) {
    if (table.is_too_large()) snapshot.unread[{kFileStore, name}] = kTooLarge;
    if (!table.is_too_large()) snapshot.add({kFileStore, name}, table);
  }
}

}  // namespace ackboard::trial
