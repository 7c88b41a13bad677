#include "try/process/shared_access.hpp"

#include <expected>
#include <filesystem>

#include "try/process/clock/shared_clock.hpp"
#include "try/process/view/view.hpp"

namespace ackboard::trial {
namespace {

// Devices, the system's name and log services, and what runtimes name after one process.
constexpr std::array kStatelessStarts{"/proc/",        "/dev/null",       "/dev/zero",     "/dev/tty",
                                      "/dev/pt",       "/dev/std",        "/dev/fd/",      "/dev/urandom",
                                      "/dev/log",      "/dev/shm/sem.",   "/dev/shm/pym-", "/run/nscd/",
                                      "/run/systemd/", "/tmp/hsperfdata_"};
// The caches of compilers and package managers.
constexpr std::array kCacheFolders{"/__pycache__/",     "/.npm/",      "/node_modules/.cache/",
                                   "/.cache/go-build/", "/.cache/uv/", "/bootsnap/"};

// Returns an empty string for a path that copies cannot share state in.
std::string shared_path(const std::string& file, const SystemCall& call, const TrialOptions& options) {
  if (file.empty() || file.starts_with('@')) return file;
  if (is_stateless(file)) return "";
  std::error_code failed;
  std::string path = std::filesystem::weakly_canonical(file, failed);
  if (failed) path = file;
  const bool is_log = call.change == SystemCall::Change::append && call.only_writes && path.ends_with(".log");
  // Programs create folders that exist already, and nameless files in them.
  const bool keeps_folder = call.opens() || call.change == SystemCall::Change::create;
  const bool is_harmless =
      is_log || is_stateless(path) || (keeps_folder && std::filesystem::is_directory(path, failed));
  const bool is_own = (path + "/").starts_with(options.copy->folder + "/") ||
                      (View::current() != nullptr && View::current()->owns(path)) ||
                      (!options.setting("isolate").empty() && is_covered(path, call.thread));
  return is_harmless || is_own ? "" : path;
}

}  // namespace

bool is_covered(const std::string& path, pid_t thread) {
  const std::string inside = "/proc/" + std::to_string(thread) + "/root" + path;
  std::error_code failed;
  return std::filesystem::exists(inside, failed) && !std::filesystem::equivalent(inside, path, failed) &&
         !failed;
}

bool is_stateless(const std::string& path) {
  if (const SharedClock* const clock = SharedClock::current();
      clock != nullptr && path.ends_with(clock->name()))
    return true;
  const std::string rest = part_below_project(path).value_or(path) + "/";  // a project may lie in a cache
  return path.ends_with(kLookupLog) ||
         std::ranges::any_of(kStatelessStarts, [&](const char* each) { return path.starts_with(each); }) ||
         std::ranges::any_of(kCacheFolders, [&](const char* each) { return rest.contains(each); });
}

std::expected<void, std::string> check_stays_in_copy(const SystemCall& call, const TrialOptions& options,
                                                     std::uint16_t port) {
  using Kind = SystemCall::Kind;
  if (call.kind == Kind::bind && options.setting("isolate").empty() && call.server.port() != 0 &&
      call.server.port() != port)
    return std::unexpected("listens on the fixed port " + std::to_string(call.server.port()) +
                           ". With --isolate, each copy has its own ports");
  if ((call.kind != Kind::change_file && call.kind != Kind::unix_socket) ||
      call.change == SystemCall::Change::attributes)
    return {};
  std::string path = shared_path(call.file, call, options);
  if (path.empty()) path = shared_path(call.source, call, options);
  if (path.empty()) return {};
  if (call.kind == Kind::unix_socket)
    return std::unexpected("uses the Unix socket " + path + ", which its copies would share");
  return std::unexpected(
      "writes to " + path +
      ", which its copies would share. Each copy has its own $TMPDIR, and its own view of the project and "
      "of --view");
}

}  // namespace ackboard::trial
