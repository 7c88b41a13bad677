// A view without namespaces. The copy of /home/ann/shop is PREFIX/home/ann/shop, and links beside it keep a
// relative path such as ../shared working. $HOME is PREFIX/home/ann, whose entries are such links too.
#include <fnmatch.h>
#include <unistd.h>

#include <boost/algorithm/string/join.hpp>
#include <fstream>

#include "io/files/embedded.hpp"
#include "io/files/whole_file.hpp"
#include "try/process/preloads.hpp"
#include "try/process/view/copy_plan.hpp"
#include "try/process/view/file_tree.hpp"
#include "try/process/view/launchers.hpp"
#include "try/process/view/path_translation.hpp"
#include "try/process/view/view.hpp"

namespace ackboard {
std::span<const EmbeddedFile> view_files();  // has into_copy.py
}

namespace ackboard::trial {
namespace {

// Other files stay as they are, because "/app/orders" in a source file may be a URL.
constexpr std::array kFilesWithPaths{"*.pth",    "*.egg-link", "__editable__*", "pyvenv.cfg",
                                     "activate", ".env",       ".env.*"};

constexpr std::size_t kMostNeighbors = 1'000;  // a folder such as /tmp is no part of a workspace

// Programs create their own folders in these parts of the home folder. Each precedes its contents.
constexpr std::array<std::pair<const char*, const char*>, 6> kFoldersOfHome{
    {{"", "HOME"},
     {"/.cache", "XDG_CACHE_HOME"},
     {"/.config", "XDG_CONFIG_HOME"},
     {"/.local", ""},
     {"/.local/share", "XDG_DATA_HOME"},
     {"/.local/state", "XDG_STATE_HOME"}}};

// How many bytes at the start of a file may name the project.
std::size_t part_with_paths(const fs::path& file) {
  const std::string name = file.filename(), folder = file.parent_path().filename();
  if (std::ranges::any_of(kFilesWithPaths,
                          [&](const char* each) { return fnmatch(each, name.c_str(), 0) == 0; }))
    return std::string::npos;
  if (access(file.c_str(), X_OK) != 0) return 0;
  std::string header(PATH_MAX, '\0');
  std::ifstream(file, std::ios::binary).read(header.data(), std::ssize(header));
  if (!header.starts_with("#!")) return 0;
  return folder == "bin" || folder == ".bin" ? std::string::npos
                                             : header.find('\n');  // pip and pnpm write wrappers
}

class CopyView : public View {
 public:
  CopyView(const Project& given, const std::string& folder, Variables defaults)
      : View(given),
        prefix_(folder + "/copy"),
        python_folder_(folder + "/python"),
        defaults_(std::move(defaults)) {
    note_copy_prefix(prefix_);
    write_trial_file(python_folder_ + "/sitecustomize.py", view_files().front().text);
  }

  void fill(const std::vector<CopyStep>& steps, const std::function<bool()>& interrupted) {
    std::set<std::string> parents = add_home();
    for (fs::path each : project.folders) {
      fs::create_directories(prefix_ + each.parent_path().string());
      while (each.has_relative_path()) parents.insert(each = each.parent_path());
    }
    for (const CopyStep& step : steps) {
      if (interrupted()) return;
      if (entry_status(step.path)) take(step);  // the developer may have removed it meanwhile
    }
    for (const std::string& parent : parents) link_neighbors(parent);
    std::for_each(steps.rbegin(), steps.rend(), [this](const CopyStep& step) {
      if (step.kind == CopyStep::Kind::folder) copy_attributes(step.path, prefix_ + step.path);
    });
  }

  void prepare(Launch& launch) const override {
    for (std::string& word : launch.command) word = inside(word);
    Variables given(launch.environment.rbegin(), launch.environment.rend());  // the last value counts
    for (const auto& [name, value] : given_variables({})) {
      if (name == "PYTHONPATH" || inside(value) != value) given.emplace(name, value);
    }
    for (auto& variable : given) variable.second = inside(variable.second);
    given.insert(defaults_.begin(), defaults_.end());
    given["PWD"] = working_folder_;
    given["ACKBOARD_VIEW"] = prefix_ + "\n" + boost::join(project.folders, "\n");
    std::string& python_path = given["PYTHONPATH"];
    if (!python_path.starts_with(python_folder_))
      python_path.insert(0, python_folder_ + (python_path.empty() ? "" : ":"));
    launch.environment.assign(given.begin(), given.end());
    launch.before_exec = [this, next = std::move(launch.before_exec)] {
      if (chdir(working_folder_.c_str()) != 0) end_before_exec("cannot enter the copy of the project");
      if (next) next();
    };
  }

  [[nodiscard]] std::string inside(const std::string& real) const override {
    return with_prefixed_paths(real, project.folders, prefix_);
  }
  [[nodiscard]] std::string reach(const std::string& path) const override { return path; }
  [[nodiscard]] bool owns(const std::string& path) const override { return is_within(path, prefix_); }

  [[nodiscard]] bool is_copy() const override { return true; }

  [[nodiscard]] std::string linked_part(const std::string& real) const override {
    for (fs::path each = real; each.has_relative_path(); each = each.parent_path()) {
      if (links_.contains(each)) return each;
    }
    return "";
  }

 private:
  // Returns the folders that the copy has in the place of the home folder's.
  std::set<std::string> add_home() {
    std::set<std::string> folders;
    for (const auto& [part, variable] : kFoldersOfHome) {
      const fs::path real = project.home + part;
      std::error_code missing;
      if (project.home.empty() || (*part != '\0' && !folders.contains(real.parent_path())) ||
          is_within_any(real.string(), project.folders) || !is_directory(fs::symlink_status(real, missing)) ||
          names_in(real).size() > kMostNeighbors)
        continue;
      fs::create_directories(prefix_ + real.string());
      folders.insert(real);
      const char* const value = std::getenv(variable);
      if (value != nullptr && fs::equivalent(value, real, missing))
        defaults_[variable] = prefix_ + real.string();
    }
    return folders;
  }

  void take(const CopyStep& step) {
    const std::string copy = prefix_ + step.path;
    switch (step.kind) {
      case CopyStep::Kind::folder:
        fs::create_directory(copy);
        return;
      case CopyStep::Kind::link:
        links_.insert(step.path);
        return fs::create_symlink(step.path, copy);
      case CopyStep::Kind::symlink:
        return fs::create_symlink(target_in_copy(step.path), copy);
      case CopyStep::Kind::file:
        return copy_with_new_paths(step.path, copy);
    }
  }

  // A link can also reach the project through another one, as after `npm link`.
  [[nodiscard]] std::string target_in_copy(const fs::path& link) const {
    const fs::path target = fs::read_symlink(link);
    const std::string written = (link.parent_path() / target).lexically_normal();
    if (is_within_any(written, project.folders))
      return target.is_relative() ? target.string() : prefix_ + written;
    std::error_code broken;
    const std::string real = fs::canonical(link, broken);
    return is_within_any(real, project.folders) ? prefix_ + real : written;
  }

  void copy_with_new_paths(const std::string& file, const std::string& copy) const {
    const std::size_t part = part_with_paths(file);
    std::optional<std::string> text = part == 0 ? std::nullopt : read_whole_file(file);
    if (!text) return copy_tree(file, copy);
    write_trial_file(copy, text->replace(0, part, inside(text->substr(0, part))));
    copy_attributes(file, copy);
  }

  // The copy stays as private as the folders around the project are.
  void link_neighbors(const std::string& parent) const {
    const std::vector<std::string> names = names_in(parent);
    for (std::size_t each = 0; each < names.size() && names.size() <= kMostNeighbors; ++each) {
      const std::string real = fs::path(parent) / names[each];
      std::error_code is_copied;
      fs::create_symlink(real, prefix_ + real, is_copied);
    }
    copy_attributes(parent, prefix_ + parent);
  }

  std::string prefix_, python_folder_, working_folder_ = inside(project.working_folder);
  Variables defaults_;           // --env overrides them
  std::set<std::string> links_;  // real paths
};

}  // namespace

std::unique_ptr<View> copy_view(const Project& project, const std::set<std::string>& ignored,
                                const ProcessGuard& guard, const std::function<bool()>& interrupted) {
  const std::vector<CopyStep> steps = plan_copy(project, ignored);
  auto view = std::make_unique<CopyView>(project, fs::canonical(guard.folder()),
                                         launcher_variables(project, steps, guard, interrupted));
  view->fill(steps, interrupted);
  return view;
}

}  // namespace ackboard::trial
