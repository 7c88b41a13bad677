#include "io/files/whole_file.hpp"

#include <fcntl.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <array>
#include <atomic>
#include <cerrno>
#include <csignal>
#include <cstdio>
#include <cstring>
#include <expected>
#include <fstream>
#include <iterator>
#include <random>
#include <system_error>
#include <utility>

#include "io/document/document.hpp"
#include "io/document/strict_json.hpp"
#include "io/document/try_settings.hpp"
#include "io/files/backup.hpp"
#include "io/json/json.hpp"
#include "io/text/encoding.hpp"
#include "io/text/say.hpp"

namespace ackboard {
namespace {

namespace fs = std::filesystem;

constexpr std::string_view kStartOfPicture = "\x89PNG\r\n\x1A\n";
// As web/page/page.html has it, before anything that a scenario says.
constexpr std::string_view kSignOfPage = "<meta name=\"generator\" content=\"ackboard";
constexpr std::size_t kStartOfPage = 400;
// How each format starts, and a sign near that start: JSON, JUnit, Markdown, GitHub's annotations and CSV.
constexpr std::pair<std::string_view, std::string_view> kSignsOfReport[] = {
    {"{", "\"engine\": \"ackboard"},
    {"[", "\"engine\": \"ackboard"},
    {"<?xml", "<testsuites name=\"ackboard\""},
    {"<!-- ackboard report -->", ""},
    {"::", "title=ackboard"},
    {"engine,file,scenario,variant", ""}};
constexpr std::uintmax_t kLargestScenario = std::uintmax_t{64} << 20;  // more than one will ever have
constexpr int kMostLinks = 40;                                         // as Linux has it

std::atomic<int> held_signal{0};
static_assert(std::atomic<int>::is_always_lock_free);

extern "C" void hold_signal(int signal) { held_signal = signal; }

// While it lives, a signal that may end the program waits: a temporary file would stay behind. By handlers
// and not by a mask, which holds for one thread only.
class HeldSignals {
 public:
  HeldSignals() {
    held_signal = 0;
    struct sigaction holding {};
    holding.sa_handler = hold_signal;
    holding.sa_flags = SA_RESTART;
    sigemptyset(&holding.sa_mask);
    for (std::size_t at = 0; at < kEnding.size(); ++at) sigaction(kEnding[at], &holding, &before_[at]);
  }
  ~HeldSignals() {
    for (std::size_t at = 0; at < kEnding.size(); ++at) sigaction(kEnding[at], &before_[at], nullptr);
    if (held_signal != 0) std::raise(held_signal);
  }
  HeldSignals(const HeldSignals&) = delete;
  HeldSignals& operator=(const HeldSignals&) = delete;

 private:
  static constexpr std::array kEnding{SIGHUP, SIGINT, SIGQUIT, SIGTERM, SIGALRM};
  std::array<struct sigaction, kEnding.size()> before_{};
};

std::string unwritable(const fs::path& file) {
  return say("{1} cannot be written: {2}.", {file.string(), std::strerror(errno)});
}

// Where the links end. What the last one names need not be there.
fs::path end_of_links(fs::path file) {
  std::error_code failed;
  for (int links = 0; links < kMostLinks && fs::is_symlink(fs::symlink_status(file, failed)); ++links)
    file = file.parent_path() / fs::read_symlink(file, failed);
  return file;
}

fs::path folder_of(const fs::path& file) { return file.has_parent_path() ? file.parent_path() : "."; }

// A baseline may have been sorted, minified, commented or saved in another encoding.
bool is_json_report(const std::string& text) {
  const Json report = parsed_json(strict_json(as_utf8(text)), true);
  return report.is_object() && report.contains("engine") && report["engine"].is_string() &&
         report["engine"].get<std::string>().starts_with("ackboard");
}

// An empty file is of every kind: there is nothing to lose.
bool is_of_kind(const fs::path& file, FileKind kind) {
  std::error_code failed;
  const std::uintmax_t size = fs::file_size(file, failed);
  if (kind == FileKind::own || size == 0) return true;
  if (kind == FileKind::picture) {
    std::array<char, kStartOfPicture.size()> start{};
    std::ifstream(file, std::ios::binary).read(start.data(), start.size());
    return std::string_view(start.data(), start.size()) == kStartOfPicture;
  }
  if (kind == FileKind::page || kind == FileKind::report) {
    std::string start(kStartOfPage, '\0');
    std::ifstream(file, std::ios::binary).read(start.data(), static_cast<std::streamsize>(start.size()));
    const auto has_sign = [&start](std::string_view sign) { return start.find(sign) != std::string::npos; };
    if (kind == FileKind::page) return has_sign(kSignOfPage);
    const auto fits = [&](const auto& sign) {
      return start.starts_with(sign.first) && has_sign(sign.second);
    };
    return std::any_of(std::begin(kSignsOfReport), std::end(kSignsOfReport), fits) ||
           (size <= kLargestScenario && is_json_report(read_whole_file(file).value_or("")));
  }
  const std::optional<std::string> text = size <= kLargestScenario ? read_whole_file(file) : std::nullopt;
  if (kind == FileKind::trial_settings) return is_settings_file(text.value_or(""));
  const ParsedDocument parsed = parse_document(text.value_or(""));
  const Node* board = parsed.root ? parsed.root->find("board") : nullptr;
  if (board == nullptr || board->kind != Node::Kind::object) return false;
  const Node* summary = parsed.root->find("summary");
  return kind == FileKind::scenario ||
         (summary != nullptr && summary->text.starts_with(kSignOfCounterexample));
}

const char* why_no_other_kind(FileKind kind) {
  if (kind == FileKind::picture) return later("{1} exists and is not a PNG image; choose another name.");
  if (kind == FileKind::page)
    return later("{1} exists and is not a page that Ackboard wrote; choose another name.");
  if (kind == FileKind::trial_settings) return "{1} exists and is not a settings file; choose another name.";
  if (kind == FileKind::counterexample)
    return "{1} exists and was not written by a search; choose another name.";
  if (kind == FileKind::report)  // the player writes none, so no catalog needs it
    return "{1} exists and is not a report that Ackboard wrote; choose another name.";
  return later("{1} exists and is not a scenario; choose another name.");
}

bool write_all(int descriptor, std::string_view text) {
  while (!text.empty()) {
    const ssize_t written = ::write(descriptor, text.data(), text.size());
    if (written < 0 && errno == EINTR) continue;
    if (written <= 0) return false;
    text.remove_prefix(static_cast<std::size_t>(written));
  }
  return true;
}

// A device (/dev/null, a terminal) keeps nothing that could be lost. One that takes nothing now is not waited
// for, because a command that was told to stop would not.
std::expected<void, std::string> write_to_device(const fs::path& file, std::string_view text) {
  const int descriptor = ::open(file.c_str(), O_WRONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
  std::expected<void, std::string> written;
  if (descriptor < 0 || !write_all(descriptor, text)) written = std::unexpected(unwritable(file));
  if (descriptor >= 0) ::close(descriptor);
  return written;
}

// The owner and the group too, where we may. Rights of a group are not handed to another one.
bool give_rights(int descriptor, const struct stat& like) {
  const bool same_group = ::fchown(descriptor, like.st_uid, like.st_gid) == 0 ||
                          ::fchown(descriptor, static_cast<uid_t>(-1), like.st_gid) == 0;
  return ::fchmod(descriptor, like.st_mode & (same_group ? 0777U : 0707U)) == 0;
}

// The new name of a file is on the disk only when its folder is.
void force_folder(const fs::path& folder) {
  const int descriptor = ::open(folder.c_str(), O_RDONLY | O_DIRECTORY | O_CLOEXEC);
  if (descriptor < 0) return;
  ::fsync(descriptor);
  ::close(descriptor);
}

// Of 64 random bits, so that nobody who may write to the folder can be there first.
fs::path temporary_name(const fs::path& folder) {
  std::random_device random;
  return folder / (".ackboard-" + std::to_string(random()) + "-" + std::to_string(random()));
}

// Unlike rename(), link() fails if the name is taken. Some file systems have no hard links.
bool take_free_name(const fs::path& temporary, const fs::path& target) {
  if (::link(temporary.c_str(), target.c_str()) == 0) return ::unlink(temporary.c_str()) == 0;
  return errno != EEXIST && std::rename(temporary.c_str(), target.c_str()) == 0;
}

}  // namespace

std::expected<void, std::string> check_writable(const fs::path& file, FileKind kind) {
  struct stat there {};
  if (::stat(file.c_str(), &there) == 0) {
    if (S_ISCHR(there.st_mode)) return {};
    if (!S_ISREG(there.st_mode))
      return std::unexpected(say("{1} is not a regular file; choose another name.", {file.string()}));
    if (::access(file.c_str(), W_OK) != 0) return std::unexpected(unwritable(file));
    if (!is_of_kind(file, kind)) {
      return std::unexpected(say(why_no_other_kind(kind), {file.string()}));
    }
  } else if (errno != ENOENT) {
    return std::unexpected(unwritable(file));
  }
  if (::access(folder_of(end_of_links(file)).c_str(), W_OK | X_OK) != 0)
    return std::unexpected(unwritable(file));
  return {};
}

std::expected<void, std::string> create_folder_of(const fs::path& file) {
  std::error_code failed;
  fs::create_directories(folder_of(file), failed);
  // If a file or a broken link has a folder's name, check_writable() gives the clearer reason.
  if (!failed || failed == std::errc::file_exists) return {};
  errno = failed.value();
  return std::unexpected(unwritable(file));
}

std::expected<void, std::string> write_whole_file(const fs::path& file, std::string_view text, FileKind kind,
                                                  Authorship authorship) {
  const fs::path target = end_of_links(file);
  const fs::path folder = folder_of(target);
  const bool is_generated = authorship != Authorship::edited, is_created = authorship == Authorship::created;
  const bool gets_folder = kind == FileKind::own || kind == FileKind::trial_settings;
  if (gets_folder) {
    if (auto created = create_folder_of(target); !created) return created;
  }
  if (auto checked = check_writable(file, kind); !checked) return checked;
  struct stat there {};
  const bool is_there = ::stat(file.c_str(), &there) == 0;
  if (is_there && S_ISCHR(there.st_mode)) return write_to_device(file, text);
  if (is_generated && !is_created) {
    if (auto saved = Backups::protect(target, text, kind); !saved) return saved;
  }

  const fs::path temporary = temporary_name(folder);
  const HeldSignals until_it_is_gone;
  const int descriptor =
      ::open(temporary.c_str(), O_WRONLY | O_CREAT | O_EXCL | O_NOFOLLOW | O_CLOEXEC, is_there ? 0600 : 0666);
  if (descriptor < 0) return std::unexpected(unwritable(file));
  if (is_generated) Backups::seal(descriptor, text);
  const bool written = (!is_there || give_rights(descriptor, there)) && write_all(descriptor, text) &&
                       ::fsync(descriptor) == 0;
  const bool closed = ::close(descriptor) == 0;
  if (written && closed &&
      (is_created ? take_free_name(temporary, target)
                  : std::rename(temporary.c_str(), target.c_str()) == 0)) {
    force_folder(folder);
    return {};
  }
  std::string fault = unwritable(file);
  ::unlink(temporary.c_str());
  return std::unexpected(std::move(fault));
}

bool is_there(const fs::path& file) {
  std::error_code failed;
  return fs::exists(file, failed);
}

std::optional<std::string> read_whole_file(const fs::path& file) {
  std::error_code failed;
  if (!fs::is_regular_file(file, failed)) return std::nullopt;
  std::ifstream stream(file, std::ios::binary);
  if (!stream) return std::nullopt;
  std::string text{std::istreambuf_iterator<char>(stream), std::istreambuf_iterator<char>()};
  return stream.bad() ? std::nullopt : std::optional(std::move(text));
}

fs::path set_aside(const fs::path& file, std::string_view why) {
  const fs::path target = end_of_links(file);
  for (int number = 1; number < 10'000; ++number) {
    const fs::path name = target.string() + "." + std::string(why) + "-" + std::to_string(number);
    // A hard link fails where the name is taken, so nothing is replaced, whoever else does the same now.
    if (::link(target.c_str(), name.c_str()) == 0) {
      ::unlink(target.c_str());
      return name;
    }
    if (errno != EEXIST) break;
  }
  return {};
}

}  // namespace ackboard
