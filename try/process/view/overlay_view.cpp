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

#include "io/fork_lock.hpp"
#include "try/process/preloads.hpp"
#include "try/process/view/file_tree.hpp"

namespace ackboard::trial {
namespace {

// An overlay would hide such a mount, and the kernel refuses that to an ordinary user.
bool has_mount_below(const std::vector<std::string>& folders) {
  const std::unique_ptr<FILE, int (*)(FILE*)> table(setmntent("/proc/self/mounts", "r"), endmntent);
  while (const mntent* const each = table ? getmntent(table.get()) : nullptr) {
    if (is_within_any(each->mnt_dir, folders) && std::ranges::count(folders, each->mnt_dir) == 0) return true;
  }
  return false;
}

// An ordinary user's namespace knows only one user and one group, so the kernel cannot copy such an entry up.
bool is_foreign(const struct stat& status) {
  return geteuid() != 0 && (status.st_uid != geteuid() || status.st_gid != getegid());
}

// Puts the foreign folders into the upper layer, with their parents. A change in one that the search does not
// reach fails with EOVERFLOW.
void prepare_upper_layer(const std::string& lower, const std::string& upper) {
  constexpr std::size_t kMostFolders = 20'000;
  std::set<std::string> needed{""};
  std::deque<std::string> open{""};
  for (std::size_t seen = 0; geteuid() != 0 && !open.empty() && seen < kMostFolders; open.pop_front()) {
    std::error_code failed;
    for (fs::directory_iterator each(lower + open.front(), failed); each != end(each);
         each.increment(failed)) {
      if (each->is_symlink(failed) || !each->is_directory(failed)) continue;
      ++seen;
      fs::path folder = open.emplace_back(each->path().string().substr(lower.size()));
      const std::optional<struct stat> status = entry_status(each->path());
      if (!status || !is_foreign(*status) || access(each->path().c_str(), R_OK | X_OK) != 0) continue;
      while (folder != "/" && needed.insert(folder).second) folder = folder.parent_path();
    }
  }
  for (const std::string& each : needed) {
    fs::create_directories(upper + each);
    std::ignore = lchown((upper + each).c_str(), geteuid(), getegid());  // TMPDIR may pass on its group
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
    for (const int descriptor : {users_, mounts_, root_}) close(descriptor);
  }

  // Returns false if the system refuses any step.
  bool mount_in(const std::string& folder) {
    // Without such attributes, an overlay cannot replace a folder.
    if (has_mount_below(project.folders) || setxattr(folder.c_str(), "user.ackboard", "", 0, 0) != 0)
      return false;
    for (const std::string& lower : project.folders) {
      const std::string& layers = layers_.emplace_back(folder + "/" + std::to_string(layers_.size()));
      fs::create_directories(layers + "/work");
      fs::create_symlink(lower, layers + "/lower");  // a path could contain the separators of mount options
      prepare_upper_layer(lower, layers + "/upper");
    }
    for (const std::string& socket : project.sockets)
      sockets_[socket] = write_trial_file(folder + "/socket" + std::to_string(sockets_.size()), "");
    if (!open_namespaces()) return false;
    for (const std::string& each : project.folders) devices_.push_back(device_of(each));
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
    for (std::size_t each = 0; each < devices_.size(); ++each) {
      if (is_within(path, project.folders[each])) return device_of(project.folders[each]) == devices_[each];
    }
    return false;
  }

  // If this fails, the consumer's own call fails too, and gives the reason.
  void before_change(const std::string& path, bool is_moved) const override {
    const std::optional<struct stat> status = entry_status(reach(path));
    if (!status || std::ranges::count(project.folders, path) > 0) return;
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
    return (users_ < 0 || setns(users_, CLONE_NEWUSER) == 0) && setns(mounts_, CLONE_NEWNS) == 0;
  }
  [[nodiscard]] bool has_user_namespace() const override { return users_ >= 0; }

 private:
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
    bool is_mounted = mount(nullptr, "/", nullptr, MS_REC | MS_SLAVE, nullptr) == 0;
    // No connection passes through an overlay, so each allowed socket is mounted on top of it.
    for (const auto& [socket, aside] : sockets_)
      is_mounted = is_mounted && mount(socket.c_str(), aside.c_str(), nullptr, MS_BIND, nullptr) == 0;
    for (std::size_t each = 0; is_mounted && each < layers_.size(); ++each)
      is_mounted = chdir(layers_[each].c_str()) == 0 &&
                   mount("overlay", project.folders[each].c_str(), "overlay", 0,
                         "lowerdir=lower,upperdir=upper,workdir=work,userxattr,volatile") == 0;
    for (const auto& [socket, aside] : sockets_)
      is_mounted = is_mounted && mount(aside.c_str(), socket.c_str(), nullptr, MS_BIND, nullptr) == 0;
    return is_mounted;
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
      mounts_ = open((folder + "/ns/mnt").c_str(), O_RDONLY | O_CLOEXEC);
      root_ = open((folder + "/root").c_str(), O_PATH | O_CLOEXEC);
    }
    close(ends[0]);
    if (child > 0) TEMP_FAILURE_RETRY(waitpid(child, nullptr, 0));
    return mounts_ >= 0 && root_ >= 0 && (geteuid() == 0 || users_ >= 0);
  }

  std::vector<std::string> layers_;             // for each folder of the project
  std::vector<dev_t> devices_;                  // of their overlays
  std::map<std::string, std::string> sockets_;  // each with a mount point outside the overlays
  int users_ = -1, mounts_ = -1, root_ = -1;
};

}  // namespace

std::unique_ptr<View> overlay_view(const Project& project, const std::string& folder) {
  auto view = std::make_unique<OverlayView>(project);
  return view->mount_in(folder) ? std::move(view) : nullptr;
}

}  // namespace ackboard::trial

#else

namespace ackboard::trial {

std::unique_ptr<View> overlay_view(const Project& /*project*/, const std::string& /*folder*/) {
  return nullptr;
}

}  // namespace ackboard::trial

#endif
