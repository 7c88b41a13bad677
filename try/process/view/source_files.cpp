#include "try/process/view/source_files.hpp"

#include <deque>

#include "try/process/view/view.hpp"

namespace ackboard::trial {
namespace {

// Data, such as a log or a database, changes whenever the developer's own server runs.
constexpr std::string_view kSourceEndings =
    " .py .js .cjs .mjs .jsx .ts .cts .mts .tsx .rb .ru .rake .erb .php .go .mod .java .kt .scala .class "
    ".jar "
    ".cs .dll .rs .c .cc .cpp .h .hpp .ex .exs .sh .sql .prisma .toml .ini .cfg .yml .yaml .xml .properties "
    ".gradle .env ";

bool is_source(const fs::directory_entry& file) {
  std::error_code gone;
  const std::string name = file.path().filename(), ending = file.path().extension();
  if (name.starts_with(".env") || name == "package.json") return true;
  if (!ending.empty()) return kSourceEndings.contains(" " + ending + " ");
  return (file.status(gone).permissions() & fs::perms::owner_exec) != fs::perms::none;
}

class SourceSearch {
 public:
  explicit SourceSearch(const std::set<std::string>& ignored) : ignored_(ignored) {}

  void add_file(const fs::directory_entry& file) {
    std::error_code gone;
    const SourceFile source{file.path(), file.file_size(gone), file.last_write_time(gone)};
    if (!gone && seen_.insert(source.path).second) files.push_back(source);
  }

  void add_folder(const std::string& top) {
    constexpr std::size_t kMostEntries = 100'000;
    for (std::deque<std::string> open{top}; !open.empty() && entries_ < kMostEntries; open.pop_front()) {
      if (!seen_.insert(open.front()).second) continue;
      std::error_code failed;
      for (fs::directory_iterator each(open.front(), failed); each != end(each); each.increment(failed)) {
        ++entries_;
        if (each->is_symlink(failed)) continue;
        if (each->is_directory(failed) && may_hold_sources(each->path())) open.push_back(each->path());
        if (each->is_regular_file(failed) && is_source(*each)) add_file(*each);
      }
    }
  }

  std::vector<SourceFile> files;

 private:
  [[nodiscard]] bool may_hold_sources(const fs::path& folder) const {
    const std::string name = folder.filename();
    return !name.starts_with('.') && name != "__pycache__" && !holds_dependencies(folder) &&
           !(ignored_.contains(folder) && is_large_folder(folder));
  }

  const std::set<std::string>& ignored_;
  std::set<std::string> seen_;
  std::size_t entries_ = 0;
};

}  // namespace

bool SourceFile::differs_from(const std::string& other) const {
  std::error_code missing;
  return fs::last_write_time(other, missing) != written_at;
}

std::vector<SourceFile> source_files_of(const Project& project, const std::set<std::string>& ignored,
                                        const std::vector<std::string>& command) {
  if (project.root == "/") return {};
  SourceSearch search(ignored);
  for (const std::string& word : command) {
    std::error_code missing;
    const fs::directory_entry file(fs::canonical(word, missing), missing);
    if (is_within(file.path().string(), project.root) && file.is_regular_file(missing) && is_source(file))
      search.add_file(file);
  }
  search.add_folder(project.working_folder);
  search.add_folder(project.root);
  return std::move(search.files);
}

std::string error_for_edit(const SourceFile& file) {
  return path_for_user(file.path) +
         " was changed during the trial, so the runs may have tested different code. Run the trial again";
}

}  // namespace ackboard::trial
