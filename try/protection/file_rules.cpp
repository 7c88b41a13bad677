#include "try/protection/file_rules.hpp"

#include <unistd.h>

#include <deque>

#include "io/text/shell_words.hpp"
#include "try/process/shared_access.hpp"
#include "try/process/view/file_tree.hpp"
#include "try/process/view/known_caches.hpp"

namespace ackboard::trial {
namespace {

using Change = SystemCall::Change;

bool is_trial_file(const std::string& path) {
  return path.contains(std::string("/") + kTrialFolderPrefix) || TemporaryEntries::has(path);
}

bool is_free_to_change(const std::string& path) {
  return is_within(path, "/proc") || is_within(path, "/sys") || is_trial_file(path) || is_known_cache(path);
}

// Whether the call fails by itself, or leaves the entry as it is. Devices, pipes and sockets store nothing.
bool has_no_effect(const SystemCall& call, const std::optional<struct stat>& status) {
  if (!status) return !call.creates;
  return call.is_exclusive || call.change == Change::create || (call.opens() && !S_ISREG(status->st_mode));
}

bool needs_protection(const struct stat& status) {
  return S_ISREG(status.st_mode) || S_ISLNK(status.st_mode) || S_ISDIR(status.st_mode);
}

// A program may try a place that it cannot write, and then use another.
bool is_forbidden_anyway(const std::string& path, const SystemCall& call, bool exists) {
  if (call.change == Change::attributes) return false;
  const bool changes_contents = exists && (call.opens() || call.change == Change::resize);
  return access(changes_contents ? path.c_str() : fs::path(path).parent_path().c_str(), W_OK) != 0;
}

// The folder, unless it holds much else. A SQLite database brings its journals along.
std::string entry_to_view(const std::string& path, const std::string& home) {
  std::string folder = fs::path(path).parent_path(), file = path;
  if (folder != "/" && folder != home && !is_sticky_folder(folder)) return folder;
  for (const std::string_view ending : {"-journal", "-wal", "-shm"}) {
    if (file.ends_with(ending)) file.resize(file.size() - ending.size());
  }
  return entry_status(file) ? file : folder;
}

}  // namespace

std::string path_of_thread(pid_t thread, const std::string& path, bool follows_last_link) {
  constexpr int kMostLinks = 40;
  const std::string own = "/proc/" + std::to_string(thread), root = own + "/root";
  std::deque<std::string> left;
  const auto push = [&](const fs::path& more) {
    const fs::path relative = more.relative_path();
    left.insert(left.begin(), relative.begin(), relative.end());
  };
  push(path);
  while (!left.empty() && left.back().empty()) left.pop_back();
  std::string done;
  for (int links = 0; !left.empty();) {
    const std::string name = std::move(left.front());
    left.pop_front();
    if (name == "..") done.erase(std::min(done.rfind('/'), done.size()));
    if (name == ".." || name == "." || name.empty()) continue;
    std::string next = (done + "/").append(name);
    if (next == "/proc/self" || next == "/proc/thread-self") next = own;
    std::error_code is_no_link;
    const fs::path target =
        left.empty() && !follows_last_link ? fs::path() : fs::read_symlink(root + next, is_no_link);
    if (target.empty() || ++links > kMostLinks) {
      done = std::move(next);
      continue;
    }
    if (target.is_absolute()) done.clear();
    push(target);
  }
  return done.empty() ? "/" : done;
}

Ruling FileRules::rule(const SystemCall& call, const Caller& caller) {
  if (call.change == Change::none || call.file.starts_with('@')) return {};
  temporary_entries.confirm();
  if (!call.source.empty()) {
    const std::string source = path_of_thread(call.thread, call.source, call.follows_source);
    SystemCall removal = call;
    removal.creates = removal.is_exclusive = false;
    Ruling ruling = call.change == Change::link ? rule_on_link(source) : rule_on(source, removal, caller);
    if (ruling.action != Ruling::Action::allow) return ruling;
    if (view_.owns(source)) view_.before_change(source, true);
  }
  return rule_on(path_of_thread(call.thread, call.file, call.follows_link), call, caller);
}

// A second name would let the trial write to the file. Programs make a copy after EXDEV.
Ruling FileRules::rule_on_link(const std::string& source) {
  const bool is_own = view_.owns(source) || (!is_within_any(source, view_.project.folders) &&
                                             (is_free_to_change(source) || !entry_status(source)));
  return is_own ? Ruling{} : failed_quietly(EXDEV);
}

Ruling FileRules::rule_on(const std::string& path, const SystemCall& call, const Caller& caller) {
  const std::optional<struct stat> status = entry_status(view_.reach(path));
  if (view_.owns(path)) {
    if (has_no_effect(call, status)) return {};
    if (status && call.change != Change::remove && call.change != Change::rename)
      view_.before_change(path, false);
    // A call that must fail is no change, such as the last one of os.removedirs().
    const bool stays =
        status && S_ISDIR(status->st_mode) &&
        (view_.holds_mount(path) || (call.change == Change::remove && !names_in(view_.reach(path)).empty()));
    if (call.change != Change::attributes && !stays &&
        (part_below_project(path) || !is_known_cache(with_real_paths(path))))
      changed_.insert(path);
    return {};
  }
  // Another process may remove the entry before the call is executed, so the call must not run.
  if (status && call.is_exclusive) return failed_quietly(EEXIST);
  if (has_no_effect(call, status)) return {};
  if (is_within_any(path, view_.project.folders)) {
    const std::string rest = part_below_project(path).value();
    if (is_known_cache(rest) || rest.contains("/.cache/") || is_within(rest, "/.git"))
      return failed_quietly(EACCES);
  } else if (is_free_to_change(path)) {
    const bool is_born = !status || (call.creates && !call.opens());  // a rename brings another file
    if (is_born && TemporaryEntries::has(path) && is_sticky_folder(fs::path(path).parent_path()))
      temporary_entries.add(path);
    return {};
  } else if (path.contains("/.git/")) {
    return failed_quietly(EACCES);  // a linked work tree has its index there, which `git status` refreshes
  } else if (status ? !needs_protection(*status) || (caller.is_isolated && is_covered(path, call.thread))
                    : call.change == Change::create && path == view_.project.home + "/.cache") {
    return {};
  } else if (status && S_ISDIR(status->st_mode) && call.change == Change::attributes) {
    return {Ruling::Action::drop};  // programs set the mode of their own folders at each start
  }
  return rule_on_real_entry(path, call, caller, status.has_value());
}

Ruling FileRules::rule_on_real_entry(const std::string& path, const SystemCall& call, const Caller& caller,
                                     bool exists) {
  const std::string parent = fs::path(path).parent_path();
  if (!entry_status(parent)) return failed_quietly(ENOENT);
  if (is_forbidden_anyway(path, call, exists)) return failed_quietly(EACCES);
  const bool is_outside = !is_within_any(path, view_.project.folders);
  if (missing_folder.empty() && is_outside) missing_folder = view_.coverable_folder(path);
  if (exists || !is_outside || !missing_folder.empty() || !is_sticky_folder(parent))
    return denied(denial(path, caller));
  temporary_entries.add(path);
  return {};
}

std::string FileRules::denial(const std::string& path, const Caller& caller) const {
  const std::string start = "Ackboard denied " + caller.title() + "'s change to " + path_for_user(path);
  const auto option_for = [](const std::string& folder) {
    if (folder == "/" || folder.find(',') != std::string::npos)
      return std::string("If the trial may change it, add --unprotected");
    return "To give the trial a private copy, add --view " + shell_word(path_for_user(folder));
  };
  if (!is_within_any(path, view_.project.folders)) {
    const std::string& home = view_.project.home;
    const std::string entry = entry_to_view(path, home);
    return start + ", which lies outside the project. " + option_for(entry) +
           (view_.is_copy() && (home.empty() || !is_within(entry, home))
                ? ", and pass the path in a variable or an argument"
                : "");
  }
  if (const std::string linked = view_.linked_part(path); !linked.empty())
    return start + ". The trial runs in a copy of the project, which only links large folders such as " +
           path_for_user(linked) + ". " + option_for(linked);
  if (view_.inside(path) == path) return start + ", because the project's folder has moved during the trial";
  return start +
         ", which is your real file. The trial runs in a copy of its folder, so use a relative path, or pass "
         "the path in a variable or an argument. If that folder is disposable, add --unprotected";
}

}  // namespace ackboard::trial
