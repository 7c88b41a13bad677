// Sources: "Overlay Filesystem" in the kernel's documentation, user_namespaces(7) and mount_namespaces(7).
#include "try/process/view/view.hpp"

#ifdef __linux__
#include <fcntl.h>
#include <mntent.h>
#include <sched.h>
#include <sys/mount.h>
#include <sys/socket.h>
#include <sys/wait.h>
#include <sys/xattr.h>
#include <unistd.h>

#include <csignal>
#include <deque>
#include <ranges>

#include "io/fork_lock.hpp"
#include "try/process/preloads.hpp"
#include "try/process/view/file_tree.hpp"
#include "try/process/view/known_caches.hpp"

namespace ackboard::trial {
namespace {

// An overlay would hide such a mount, and the kernel refuses that to an ordinary user.
bool has_mount_below(const std::string& folder) {
  const std::unique_ptr<FILE, int (*)(FILE*)> table(setmntent("/proc/self/mounts", "r"), endmntent);
  while (const mntent* const each = table ? getmntent(table.get()) : nullptr) {
    if (is_within(each->mnt_dir, folder) && each->mnt_dir != folder) return true;
  }
  return false;
}

// An ordinary user's namespace knows only one user and one group, so the kernel cannot copy such an entry up.
bool is_foreign(const struct stat& status) {
  return geteuid() != 0 && (status.st_uid != geteuid() || status.st_gid != getegid());
}

// An edit of the lower layer shows in the overlay, so the upper layer gets its own copy of these. Their paths
// begin after `lower`.
std::vector<std::string> files_to_freeze(const std::string& lower, const std::vector<SourceFile>& sources) {
  constexpr std::size_t kMostFiles = 2'000;
  constexpr std::uintmax_t kLargestFile = 1U << 20U, kMostBytes = 32U << 20U;
  std::vector<std::string> files;
  std::uintmax_t bytes = 0;
  for (const SourceFile& each : sources) {
    if (files.size() == kMostFiles || bytes > kMostBytes) break;
    if (!is_within(each.path, lower) || each.size > kLargestFile || access(each.path.c_str(), R_OK) != 0)
      continue;
    files.push_back(each.path.substr(lower.size()));
    bytes += each.size;
  }
  return files;
}

// Puts the files and the foreign folders into the upper layer, with their parents. A change in a foreign
// folder that the search does not reach fails with EOVERFLOW.
void prepare_upper_layer(const std::string& lower, const std::string& upper,
                         const std::vector<std::string>& files, std::size_t most_folders) {
  std::set<std::string> needed{""};
  const auto need = [&](fs::path folder) {
    while (folder != "/" && needed.insert(folder).second) folder = folder.parent_path();
  };
  for (const fs::path file : files) need(file.parent_path());
  std::deque<std::string> open{""};
  for (std::size_t seen = 0; geteuid() != 0 && !open.empty() && seen < most_folders; open.pop_front()) {
    std::error_code failed;
    for (fs::directory_iterator each(lower + open.front(), failed); each != end(each);
         each.increment(failed)) {
      if (each->is_symlink(failed) || !each->is_directory(failed)) continue;
      ++seen;
      const std::string& folder = open.emplace_back(each->path().string().substr(lower.size()));
      const std::optional<struct stat> status = entry_status(each->path());
      if (status && is_foreign(*status) && access(each->path().c_str(), R_OK | X_OK) == 0) need(folder);
    }
  }
  for (const std::string& each : needed) {
    fs::create_directories(upper + each);
    std::ignore = lchown((upper + each).c_str(), geteuid(), getegid());  // TMPDIR may pass on its group
  }
  for (const std::string& each : files) {
    if (entry_status(lower + each)) copy_tree(lower + each, upper + each);  // an editor may be replacing it
  }
  std::for_each(needed.rbegin(), needed.rend(),
                [&](const std::string& each) { copy_attributes(lower + each, upper + each); });
}

bool write_proc_file(const char* path, std::string_view text) {
  return write(open(path, O_WRONLY | O_CLOEXEC), text.data(), text.size()) == std::ssize(text);
}

// The kernel renames no folder of the lower layer for an ordinary user, so its entries move one by one.
void move_in_overlay(const std::string& from, const std::string& to, const View& view) {
  if (std::rename(view.reach(from).c_str(), view.reach(to).c_str()) == 0) return;
  if (!is_directory(fs::symlink_status(view.reach(from)))) {
    copy_tree(view.reach(from), view.reach(to));
  } else {
    fs::create_directory(view.reach(to));
    for (const std::string& name : names_in(view.reach(from)))
      move_in_overlay(fs::path(from) / name, fs::path(to) / name, view);
    copy_attributes(view.reach(from), view.reach(to));
  }
  fs::remove(view.reach(from));
}

class OverlayView : public View {
 public:
  using View::View;
  ~OverlayView() override {
    for (const int descriptor : {users_, namespace_, root_}) close(descriptor);
  }

  // Returns false if the system refuses any step.
  bool mount_in(const std::string& trial_folder, const std::vector<SourceFile>& sources) {
    constexpr std::size_t kFoldersOfProject = 20'000, kFoldersAround = 200;
    folder_ = trial_folder + "/overlay";
    fs::create_directory(folder_);
    chmod(folder_.c_str(), 0700);
    // Without such attributes, an overlay cannot replace a folder.
    if (setxattr(folder_.c_str(), "user.ackboard", "", 0, 0) != 0 || !plan_mounts(trial_folder)) return false;
    for (std::size_t number = 0; auto& [target, each] : mounts_) {
      each.folder = std::to_string(number++);
      each.staged = each.folder + "/staged";
      const std::string layers = folder_ + "/" + each.folder;
      fs::create_directories(layers + "/work");
      if (each.kind == Mount::Kind::socket) {
        write_trial_file(layers + "/staged", "");
      } else {
        fs::create_directory(layers + "/staged");
      }
      if (!each.is_overlay()) continue;
      fs::create_symlink(target, layers + "/lower");  // a path could contain the separators of mount options
      const bool is_project = each.kind == Mount::Kind::project;
      prepare_upper_layer(target, layers + "/upper",
                          is_project ? files_to_freeze(target, sources) : std::vector<std::string>(),
                          is_project ? kFoldersOfProject : kFoldersAround);
    }
    if (!open_namespaces()) return false;
    for (auto& [target, each] : mounts_) each.device = device_of(target);
    std::erase_if(mounts_, [](const auto& each) {  // the kernel has refused these
      const std::optional<struct stat> real = entry_status(each.first);
      return each.second.is_overlay() && real && real->st_dev == each.second.device;
    });
    return true;
  }

  void prepare(Launch& launch) const override {
    launch.before_exec = [this, next = std::move(launch.before_exec)] {
      if (!join() || chdir(project.working_folder.c_str()) != 0)
        end_before_exec("cannot enter the private view of the project");
      if (next) next();
    };
  }

  [[nodiscard]] std::string reach(const std::string& path) const override {
    return "/proc/self/fd/" + std::to_string(root_) + path;
  }

  // The overlay moves with a project that is renamed, and another folder may take its place.
  [[nodiscard]] bool owns(const std::string& path) const override {
    for (const auto& [target, each] : mounts_ | std::views::reverse) {
      if (is_within(path, target)) return each.is_overlay() && device_of(target) == each.device;
    }
    return false;
  }

  [[nodiscard]] std::string coverable_folder(const std::string& real) const override {
    bool is_private = false;
    fs::path folder = "/";
    for (const fs::path& name : fs::path(real).parent_path().relative_path()) {
      folder /= name;
      is_private = is_private || folder == project.home || is_sticky_folder(folder);
      if (is_private && !project.surroundings.contains(folder) && !has_mount_below(folder)) return folder;
    }
    return "";
  }

  [[nodiscard]] bool holds_mount(const std::string& path) const override {
    return std::ranges::any_of(mounts_, [&](const auto& each) { return is_within(each.first, path); });
  }

  // If this fails, the consumer's own call fails too, and gives the reason.
  void before_change(const std::string& path, bool is_moved) const override {
    const std::optional<struct stat> status = entry_status(reach(path));
    if (!status || holds_mount(path)) return;
    const std::string aside = fs::path(path).replace_filename(".ackboard-" + std::to_string(getpid()));
    try {
      if (S_ISDIR(status->st_mode) && is_moved && entry_status(path)) {
        move_in_overlay(path, aside, *this);
        fs::rename(reach(aside), reach(path));
      } else if (!S_ISDIR(status->st_mode) && is_foreign(*status)) {
        replace_with_own_copy(reach(path), reach(aside));
      }
    } catch (const fs::filesystem_error&) {
      if (entry_status(reach(aside)) && S_ISDIR(status->st_mode))
        throw ViewError("Ackboard cannot rename " + path_for_user(path) +
                        " in the trial's private view, because you cannot change all that it holds");
    }
  }

  [[nodiscard]] bool join() const override {
    return (users_ < 0 || setns(users_, CLONE_NEWUSER) == 0) && setns(namespace_, CLONE_NEWNS) == 0;
  }
  [[nodiscard]] bool has_user_namespace() const override { return users_ >= 0; }

 private:
  // The last three kinds show a real entry inside an overlay. No connection, lock or shared memory passes
  // through one.
  struct Mount {
    enum class Kind : std::uint8_t { project, surroundings, trial_folder, cache, socket };
    Kind kind;
    std::string folder{}, staged{};  // relative to `folder_`; it is mounted at the latter first
    dev_t device = 0;

    [[nodiscard]] bool is_overlay() const { return kind <= Kind::surroundings; }
    [[nodiscard]] bool is_required() const { return kind == Kind::project || kind == Kind::trial_folder; }
  };

  // Returns false if a folder of the project can have no overlay.
  bool plan_mounts(const std::string& trial_folder) {
    using Kind = Mount::Kind;
    for (const fs::path each : project.folders) {
      const std::string folder = fs::is_directory(each) ? each : each.parent_path();
      if (has_mount_below(folder) || folder == "/") return false;
      mounts_.emplace(folder, Kind::project);
    }
    const auto is_hidden = [this](const std::string& path) {
      return std::ranges::any_of(mounts_, [&](const auto& each) { return is_within(path, each.first); });
    };
    for (const std::string& each : project.surroundings) {
      if (!is_within_any(each, project.folders) && !has_mount_below(each))
        mounts_.emplace(each, Kind::surroundings);
    }
    for (const std::string& each : existing_caches(project.home)) {
      if (is_hidden(each) && !is_within_any(each, project.folders)) mounts_.emplace(each, Kind::cache);
    }
    for (const std::string& each : project.sockets) {
      if (is_hidden(each)) mounts_.emplace(each, Kind::socket);
    }
    if (is_hidden(trial_folder)) mounts_.emplace(trial_folder, Kind::trial_folder);
    return true;
  }

  // The file may be writable in a folder that is not.
  static void replace_with_own_copy(const fs::path& file, const fs::path& aside) {
    const fs::perms of_folder = fs::status(file.parent_path()).permissions();
    fs::permissions(file.parent_path(), of_folder | fs::perms::owner_write);
    copy_tree(file, aside);
    fs::rename(aside, file);
    fs::permissions(file.parent_path(), of_folder);
  }

  [[nodiscard]] dev_t device_of(const std::string& folder) const {
    const std::optional<struct stat> status = entry_status(reach(folder));
    return status ? status->st_dev : 0;
  }

  // Runs after a fork, so it is async-signal-safe. Root keeps all users, so that it can switch to another.
  [[nodiscard]] bool mount_overlays(const std::string& user_map, const std::string& group_map) const {
    const bool is_root = geteuid() == 0;
    if (unshare(is_root ? CLONE_NEWNS : CLONE_NEWUSER | CLONE_NEWNS) != 0) return false;
    if (!is_root && !(write_proc_file("/proc/self/setgroups", "deny") &&
                      write_proc_file("/proc/self/uid_map", user_map) &&
                      write_proc_file("/proc/self/gid_map", group_map)))
      return false;
    if (mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) != 0 || chdir(folder_.c_str()) != 0)
      return false;
    // Each mount is made while all paths are still real. They then move to their places, the outer ones
    // first.
    for (const auto& [target, each] : mounts_) {
      if (chdir(each.folder.c_str()) != 0) return false;
      const int result = each.is_overlay()
                             ? mount("overlay", "staged", "overlay", 0,
                                     "lowerdir=lower,upperdir=upper,workdir=work,userxattr,volatile")
                             : mount(target.c_str(), "staged", nullptr, MS_BIND, nullptr);
      if ((result != 0 && each.is_required()) || chdir("..") != 0) return false;
    }
    return std::ranges::all_of(mounts_, [](const auto& each) {
      return mount(each.second.staged.c_str(), each.first.c_str(), nullptr, MS_MOVE, nullptr) == 0 ||
             !each.second.is_required();
    });
  }

  // A child creates the namespaces, and their descriptors keep them alive after it.
  bool open_namespaces() {
    const auto map_of = [](unsigned id) { return std::to_string(id) + " " + std::to_string(id) + " 1"; };
    const std::string user_map = map_of(geteuid()), group_map = map_of(getegid());
    std::array<int, 2> ends{};
    if (socketpair(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0, ends.data()) != 0) return false;
    const pid_t child = fork_while_others_sleep();
    char byte = 0;
    if (child == 0) {
      close(ends[0]);
      _exit(mount_overlays(user_map, group_map) && write(ends[1], &byte, 1) == 1 &&
                    read(ends[1], &byte, 1) == 0
                ? 0
                : 1);
    }
    close(ends[1]);
    if (TEMP_FAILURE_RETRY(read(ends[0], &byte, 1)) == 1) {
      const std::string folder = "/proc/" + std::to_string(child);
      if (geteuid() != 0) users_ = open((folder + "/ns/user").c_str(), O_RDONLY | O_CLOEXEC);
      namespace_ = open((folder + "/ns/mnt").c_str(), O_RDONLY | O_CLOEXEC);
      root_ = open((folder + "/root").c_str(), O_PATH | O_CLOEXEC);
    }
    close(ends[0]);
    if (child > 0) TEMP_FAILURE_RETRY(waitpid(child, nullptr, 0));
    return namespace_ >= 0 && root_ >= 0 && (geteuid() == 0 || users_ >= 0);
  }

  std::string folder_;
  std::map<std::string, Mount> mounts_;  // by real path, so a folder precedes its contents
  int users_ = -1, namespace_ = -1, root_ = -1;
};

}  // namespace

std::unique_ptr<View> overlay_view(const Project& project, const std::vector<SourceFile>& sources,
                                   const ProcessGuard& guard) {
  auto view = std::make_unique<OverlayView>(project);
  return view->mount_in(fs::canonical(guard.folder()), sources) ? std::move(view) : nullptr;
}

}  // namespace ackboard::trial

#else

namespace ackboard::trial {

std::unique_ptr<View> overlay_view(const Project& /*project*/, const std::vector<SourceFile>& /*sources*/,
                                   const ProcessGuard& /*guard*/) {
  return nullptr;
}

}  // namespace ackboard::trial

#endif
