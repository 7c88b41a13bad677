#include "try/process/program_parts.hpp"

#include <filesystem>
#include <fstream>

#include "io/files/whole_file.hpp"
#include "try/process/clock/shared_clock.hpp"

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

// A ZIP file ends with the list of its entries, which is not compressed, and then with that list's size.
std::string central_directory(const std::string& path) {
  constexpr std::streamoff kEndRecord = 22, kSizeAt = 12, kMostBytes = 32 << 20;
  std::ifstream file(path, std::ios::binary);
  file.seekg(kSizeAt - kEndRecord, std::ios::end);
  std::streamoff size = 0;
  for (unsigned shift = 0; shift < 32 && file; shift += 8) size += std::streamoff{file.get()} << shift;
  if (size < 0 || size > kMostBytes || !file.seekg(-kEndRecord - size, std::ios::end)) return "";
  std::string directory(static_cast<std::size_t>(size), '\0');
  file.read(directory.data(), size);
  return directory;
}

}  // namespace

Runtime runtime_of(pid_t process) {
  const std::string program = "/proc/" + std::to_string(process) + "/exe";
  std::error_code gone;
  if (std::filesystem::read_symlink(program, gone).filename() == "java") return Runtime::jvm;
  return is_go_file(program) ? Runtime::go : Runtime::other;
}

std::string program_parts(pid_t process) {
  const std::string folder = "/proc/" + std::to_string(process);
  const Runtime runtime = runtime_of(process);
  if (runtime != Runtime::jvm) return runtime == Runtime::go ? go_build_information(folder + "/exe") : "";
  std::string parts;
  for (const auto& [descriptor, path] : open_files(process)) {
    if (path.ends_with(".jar") || path.ends_with(".war")) parts.append(path).append(central_directory(path));
  }
  return parts;
}

}  // namespace ackboard::trial
