#include "try/process/clock/shared_clock.hpp"

#include <fcntl.h>
#include <sys/mman.h>
#include <sys/stat.h>
#include <unistd.h>

#include <algorithm>
#include <expected>
#include <random>

#include "io/files/embedded.hpp"
#include "try/core/net/trial_time.hpp"
#include "try/core/require.hpp"
#include "try/process/blocking_command.hpp"
#include "try/process/clock/go_file.hpp"
#include "try/process/preloads.hpp"
#include "try/process/view/view.hpp"

namespace ackboard {
std::span<const EmbeddedFile> clock_preload_files();
}

namespace ackboard::trial {
namespace {

SharedClock* current_clock = nullptr;

}  // namespace

std::string write_clock_preload([[maybe_unused]] const std::string& folder) {
#ifdef ACKBOARD_HAS_PRELOADS
  // These characters separate the entries of LD_PRELOAD.
  if (folder.find_first_of(" :") != folder.npos) return "";
  return write_trial_file(folder + kClockPreload, clock_preload_files().front().text);
#else
  return "";
#endif
}

bool is_go_file(const std::string& path) {
  const int file = open(path.c_str(), O_RDONLY | O_CLOEXEC | O_NONBLOCK);
  if (file < 0) return false;
  const bool is_go = is_go_image([file](void* bytes, std::size_t size, std::uint64_t offset) {
    return pread(file, bytes, size, static_cast<off_t>(offset));
  });
  close(file);
  return is_go;
}

SharedClock::SharedClock() {
  require(current_clock == nullptr, "a process can have only one clock");
  require(skipped_time == Elapsed(0), "time was skipped without a clock");
  current_clock = this;
  try {
    error_ = open().error_or("");
  } catch (const std::system_error&) {
    current_clock = nullptr;
    close(file_descriptor_);
    throw;
  }
  if (!error_.empty()) current_clock = nullptr;
}

SharedClock::~SharedClock() {
  if (file_ != nullptr) munmap(file_, sizeof(ClockFile));
  close(file_descriptor_);
  current_clock = nullptr;
  skipped_time = Elapsed(0);
}

SharedClock* SharedClock::current() { return current_clock; }

// On a full disk, the first use of a mapped page without its block would end the process with SIGBUS.
void SharedClock::reserve(std::size_t offset, std::size_t size) const {
  const int error = posix_fallocate(file_descriptor_, static_cast<off_t>(offset), static_cast<off_t>(size));
  if (error == ENOSPC || error == EDQUOT) throw std::system_error(error, std::generic_category());
}

// A temporary server may run as another user. Other users cannot list the folder, or guess the file's name.
std::expected<void, std::string> SharedClock::open() {
  preload_ = write_clock_preload(guard_.folder());
  if (preload_.empty()) return std::unexpected(kNoClockPreload);
  std::random_device random;
  name_ = "clock-" + std::to_string(random()) + std::to_string(random()) + std::to_string(random());
  const int file =
      ::open((guard_.folder() + "/" + name_).c_str(), O_RDWR | O_CREAT | O_EXCL | O_CLOEXEC, 0600);
  file_descriptor_ = file;
  reserve(0, offsetof(ClockFile, steps));
  const bool is_made = ftruncate(file, sizeof(ClockFile)) == 0 && fchmod(file, 0666) == 0 &&
                       chmod(preload_.c_str(), 0755) == 0 && chmod(guard_.folder().c_str(), 0711) == 0;
  void* const address =
      is_made ? mmap(nullptr, sizeof(ClockFile), PROT_READ | PROT_WRITE, MAP_SHARED, file, 0) : MAP_FAILED;
  if (address == MAP_FAILED) return std::unexpected("Ackboard cannot create the file of its clock");
  file_ = static_cast<ClockFile*>(address);
  const char* const script =
      R"(cd /proc/$$ && grep -q "$0" maps && test -r task/$$/children -a -r schedstat)";
  const CommandResult test = run_to_end({{"/bin/sh", "-c", script, name_}, {}}, guard_, [] { return false; });
  if (test.succeeded) return {};
  return std::unexpected("this system does not load Ackboard's clock, or does not show idle threads");
}

// Only a process with the preload can give a Go program the clock, so a shell executes it.
Launch SharedClock::with_clock(Launch what) const {
  require(current_clock == this && file_ != nullptr, "a process was given a clock that does not work");
  add_library(what, preload_);
  variable_of(what, kClockVariable) = guard_.folder() + "/" + name_;
  const std::string& program = what.command.front();
  if (is_go_file(path_in_view(program_path(program))))
    what.command.insert(what.command.begin(), {"/bin/sh", "-c", R"(exec "$0" "$@")"});
  return what;
}

const std::map<pid_t, bool>& SharedClock::launched() {
  // Each leads its own group until it has been reaped.
  std::erase_if(launched_, [](const auto& each) {
    return getpgid(each.first) != each.first || parent_of(each.first) != getpid();
  });
  return launched_;
}

void SharedClock::advance(Elapsed step) {
  require(current_clock == this, "time was skipped on a clock that does not work");
  require(step > Elapsed(0), "the trial's clock must go forward");
  require(!is_full(), "the trial's clock has no room for another step");
  require(skipped_time == offset_, "the skipped time has changed without the clock");
  constexpr std::size_t kStepsAtOnce = 4'096;
  if (const std::size_t count = file_->step_count; count % kStepsAtOnce == 0)
    reserve(offsetof(ClockFile, steps) + count * sizeof(ClockStep), kStepsAtOnce * sizeof(ClockStep));
  offset_ += step;
  skipped_time = offset_;
  const Elapsed real_time = std::chrono::system_clock::now().time_since_epoch();
  file_->steps[file_->step_count] = {real_time.count(), skipped_time.count()};
  ++file_->step_count;
  file_->offset = skipped_time.count();
}

}  // namespace ackboard::trial
