#include "try/process/program_parts.hpp"

#include <filesystem>

#include "io/files/whole_file.hpp"
#include "try/process/clock/shared_clock.hpp"
#include "try/process/spring/jar_file.hpp"

namespace ackboard::trial {
namespace {

// The linker puts these marks around the text: infoStart and infoEnd in cmd/go/internal/modload.
std::string go_build_information(const std::string& program) {
  constexpr std::string_view kStart =
                                 "\x30\x77\xaf\x0c\x92\x74\x08\x02\x41\xe1\xc1\x07\xe6\xd6\x18\xe6path\t",
                             kEnd = "\xf9\x32\x43\x31\x86\x18\x20\x72";
  const std::string bytes = read_whole_file(program).value_or("");
  const std::size_t start = bytes.find(kStart), end = bytes.find(kEnd, start);
  return end == bytes.npos ? "" : bytes.substr(start + kStart.size(), end - start - kStart.size());
}

}  // namespace

Runtime runtime_of(pid_t process) {
  const std::string program = "/proc/" + std::to_string(process) + "/exe";
  std::error_code gone;
  if (std::filesystem::read_symlink(program, gone).filename() == "java") return Runtime::jvm;
  return is_go_file(program) ? Runtime::go : Runtime::other;
}

bool runs_scripts(pid_t process) {
  std::error_code unknown;
  const std::string program =
      std::filesystem::read_symlink("/proc/" + std::to_string(process) + "/exe", unknown).filename();
  if (!std::filesystem::exists("/proc/self/exe", unknown)) return true;  // this system does not tell
  return program.starts_with("node") || program.starts_with("python") || program.starts_with("uwsgi") ||
         program.starts_with("ruby");
}

std::string program_parts(pid_t process) {
  const std::string folder = "/proc/" + std::to_string(process);
  const Runtime runtime = runtime_of(process);
  if (runtime != Runtime::jvm) return runtime == Runtime::go ? go_build_information(folder + "/exe") : "";
  std::string parts;
  for (const auto& [descriptor, path] : open_files(process)) {
    if (!path.ends_with(".jar") && !path.ends_with(".war")) continue;
    parts += path;
    files_in_jar(path, [&](const std::string& entry) {
      (parts += '\n') += entry;
      return false;
    });
  }
  return parts;
}

}  // namespace ackboard::trial
