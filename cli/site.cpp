#include "cli/site.hpp"

#include <algorithm>
#include <expected>
#include <optional>
#include <system_error>
#include <utility>

#include "cli/file_conflicts.hpp"
#include "io/files/whole_file.hpp"

namespace ackboard {
namespace {

namespace fs = std::filesystem;

BrowserFiles files_in(const fs::path& folder) {
  std::error_code failed;
  BrowserFiles files;
  for (const char* name : {"runner", "engine"}) {
    const bool is_there = fs::is_regular_file(folder / (std::string(name) + ".wasm"), failed);
    if (is_there && files.engine.empty()) files.engine = name;
  }
  files.has_player = fs::is_regular_file(folder / "play.html", failed);
  files.has_playground = fs::is_regular_file(folder / "playground.html", failed);
  if (!files.engine.empty() || files.has_player) files.folder = folder;
  return files;
}

// Any other page in the folder is the user's own.
bool is_copied(const fs::path& file) {
  return file.extension() != ".html" || file.stem() == "play" || file.stem() == "playground";
}

}  // namespace

BrowserFiles find_browser_files(const fs::path& given) {
  if (!given.empty()) return files_in(given);
  std::error_code failed;
  const fs::path program = fs::read_symlink("/proc/self/exe", failed).parent_path();
  if (program.empty()) return {};
  const BrowserFiles installed = files_in(program / "../share/ackboard/web");
  return installed.folder.empty() ? files_in(program / "../web/site") : installed;
}

void embed_engine(const BrowserFiles& files, PageOptions& options) {
  if (files.engine.empty()) return;
  const fs::path binary = files.folder / (files.engine + ".wasm");
  const std::optional<std::string> packed = read_whole_file(binary.string() + ".gz");
  options.engine_module = read_whole_file(files.folder / (files.engine + ".js")).value_or("");
  options.engine_binary = packed ? *packed : read_whole_file(binary).value_or("");
}

std::expected<void, PageError> check_page_file(const fs::path& file, FileKind kind) {
  if (auto checked = check_writable(file, kind); !checked)
    return std::unexpected(PageError{status_of_unwritable(file.string()), std::move(checked.error())});
  return {};
}

std::expected<void, PageError> write_page_file(const fs::path& file, std::string_view bytes, FileKind kind) {
  if (auto checked = check_page_file(file, kind); !checked) return checked;
  if (auto written = write_whole_file(file, bytes, kind); !written)
    return std::unexpected(PageError{ExitStatus::internal_fault, std::move(written.error())});
  return {};
}

std::expected<void, PageError> check_ownership(const fs::path& file, bool is_ours) {
  if (is_ours || !is_there(file)) return {};
  return std::unexpected(
      PageError{ExitStatus::bad_input,
                file.string() + " exists and is not from a page of Ackboard; choose another folder."});
}

std::expected<void, PageError> copy_browser_files(const BrowserFiles& files, const fs::path& to,
                                                  bool is_ours) {
  std::vector<fs::path> names;
  std::error_code failed;
  for (const fs::directory_entry& entry : fs::directory_iterator(files.folder, failed)) {
    if (entry.is_regular_file(failed) && is_copied(entry.path())) names.push_back(entry.path().filename());
  }
  for (const fs::directory_entry& entry : fs::recursive_directory_iterator(files.folder / "manual", failed)) {
    if (entry.is_regular_file(failed))
      names.push_back("manual" / entry.path().lexically_relative(files.folder / "manual"));
  }
  std::sort(names.begin(), names.end());
  // All is looked at before the first is written.
  std::vector<std::pair<fs::path, std::string>> changed;
  for (const fs::path& name : names) {
    std::optional<std::string> bytes = read_whole_file(files.folder / name);
    if (!bytes)
      return std::unexpected(
          PageError{ExitStatus::bad_input, (files.folder / name).string() + " cannot be read."});
    if (read_whole_file(to / name) == bytes) continue;
    if (auto checked = check_ownership(to / name, is_ours); !checked) return checked;
    changed.emplace_back(to / name, std::move(*bytes));
  }
  for (const auto& [target, bytes] : changed) {
    if (auto created = create_folder_of(target); !created)
      return std::unexpected(PageError{ExitStatus::internal_fault, std::move(created.error())});
    if (auto written = write_page_file(target, bytes, FileKind::own); !written) return written;
  }
  return {};
}

}  // namespace ackboard
