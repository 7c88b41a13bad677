// The layouts are those of zend_globals.h and zend_compile.h on 64-bit systems, from PHP 7.3 on. A member
// that has moved between releases is found by its neighbors.
#include "try/locations/php_stack.hpp"

#include <fcntl.h>
#include <unistd.h>

#include "try/process/view/view.hpp"
#ifdef __linux__
#include <elf.h>
#endif

#include <array>
#include <bit>
#include <filesystem>
#include <fstream>
#include <utility>

namespace ackboard::trial {
namespace {

// A program's file, or the memory of a process. Bytes that cannot be read are zeros.
class BinaryFile {
 public:
  explicit BinaryFile(const std::string& path) : descriptor_(open(path.c_str(), O_RDONLY | O_CLOEXEC)) {}
  ~BinaryFile() {
    if (descriptor_ >= 0) close(descriptor_);
  }
  BinaryFile(const BinaryFile&) = delete;
  BinaryFile& operator=(const BinaryFile&) = delete;

  template <class Value = std::uint64_t>
  [[nodiscard]] Value at(std::uint64_t offset) const {
    Value value{};
    return pread(descriptor_, &value, sizeof value, static_cast<off_t>(offset)) < 0 ? Value{} : value;
  }

  [[nodiscard]] std::string text_at(std::uint64_t offset, std::uint64_t size) const {
    constexpr std::uint64_t kLongest = 1U << 22U;
    std::string text(std::min(size, kLongest), '\0');
    return pread(descriptor_, text.data(), text.size(), static_cast<off_t>(offset)) < 0 ? "" : text;
  }

 private:
  int descriptor_;
};

// `base` is where the file is mapped. Returns 0 if it does not export the symbol.
std::uint64_t address_of_php_globals([[maybe_unused]] const BinaryFile& file,
                                     [[maybe_unused]] std::uint64_t base) {
#ifdef __linux__
  const auto header = file.at<Elf64_Ehdr>(0);
  const auto section = [&](std::uint64_t index) {
    return file.at<Elf64_Shdr>(header.e_shoff + (index * sizeof(Elf64_Shdr)));
  };
  for (std::uint64_t index = 0; header.e_ident[EI_CLASS] == ELFCLASS64 && index < header.e_shnum; ++index) {
    const Elf64_Shdr symbols = section(index);
    if (symbols.sh_type != SHT_DYNSYM) continue;
    const Elf64_Shdr names = section(symbols.sh_link);
    const std::size_t name = file.text_at(names.sh_offset, names.sh_size)
                                 .find(std::string("\0executor_globals", sizeof "\0executor_globals"));
    for (std::uint64_t at = 0; name != std::string::npos && at < symbols.sh_size; at += sizeof(Elf64_Sym)) {
      const auto symbol = file.at<Elf64_Sym>(symbols.sh_offset + at);
      if (symbol.st_name == name + 1 && symbol.st_shndx != SHN_UNDEF)
        return symbol.st_value + (header.e_type == ET_DYN ? base : 0);
    }
  }
#endif
  return 0;
}

// current_execute_data follows vm_stack_top, vm_stack_end, vm_stack and vm_stack_page_size.
std::uint64_t current_php_frame(const BinaryFile& memory, std::uint64_t globals) {
  const auto words = memory.at<std::array<std::uint64_t, 128>>(globals);
  for (std::size_t at = 0; at + 4 < words.size(); ++at) {
    const std::uint64_t top = words[at], end = words[at + 1], start = words[at + 2], page = words[at + 3];
    if (start < top && top <= end && page > 1 && std::has_single_bit(page) && (end - start) % page == 0)
      return words[at + 4];
  }
  return 0;
}

// Returns an empty string unless a short zend_string is there.
std::string php_string(const BinaryFile& memory, std::uint64_t address) {
  constexpr std::uint64_t kType = 4, kSize = 16, kText = 24, kLongest = 4'096;
  constexpr unsigned kIsString = 6;
  const std::uint64_t size = memory.at(address + kSize);
  const bool is_string = (memory.at<std::uint32_t>(address + kType) & 0xFU) == kIsString;
  return is_string && size < kLongest ? memory.text_at(address + kText, size) : "";
}

// The file's name is followed by the first and the last line of the function.
std::string file_of_php_function(const BinaryFile& memory, std::uint64_t function, std::uint32_t line) {
  constexpr std::uint64_t kNearest = 96, kFarthest = 224;
  for (std::uint64_t member = function + kNearest; member < function + kFarthest; member += 8) {
    const auto [first, last] = memory.at<std::array<std::uint32_t, 2>>(member + 8);
    std::string file = first <= line && line <= last ? php_string(memory, memory.at(member)) : "";
    if (file.starts_with('/')) return file;
  }
  return "";
}

// A process that sleeps or runs an event loop has left the line that sent the request.
bool can_send_request(const BinaryFile& memory, std::uint64_t function, bool is_sqlite) {
  constexpr std::uint64_t kName = 8, kClassOfFunction = 16;
  const std::string name = php_string(memory, memory.at(function + kName)),
                    type = php_string(memory, memory.at(memory.at(function + kClassOfFunction) + kName));
  return is_sqlite ? type.starts_with("PDO") || type.starts_with("SQLite3")
                   : name != "stream_select" && name != "sleep";
}

}  // namespace

std::optional<PhpStack> PhpStack::of(pid_t process) {
  const std::string folder = "/proc/" + std::to_string(process);
  std::ifstream maps(folder + "/maps");
  std::string previous;
  for (std::string line; std::getline(maps, line);) {
    const std::string path = line.substr(std::min(line.size(), line.find('/'))),
                      name = path.substr(path.rfind('/') + 1);
    if ((!name.starts_with("php") && !name.starts_with("libphp")) || std::exchange(previous, path) == path)
      continue;
    if (const std::uint64_t globals =
            address_of_php_globals(BinaryFile(path), std::stoull(line, nullptr, 16)))
      return PhpStack(process, globals);
  }
  return std::nullopt;
}

CodeLocation PhpStack::read(bool is_sqlite) const {
  constexpr std::uint64_t kFunctionOfFrame = 24, kCallerOfFrame = 48, kLineOfOpcode = 24;
  constexpr std::uint8_t kInternalFunction = 1;
  constexpr std::size_t kMostFrames = 300;
  const BinaryFile memory("/proc/" + std::to_string(process_) + "/mem");
  CodeLocation lines;
  std::uint64_t frame = current_php_frame(memory, globals_);
  for (std::size_t depth = 0; frame != 0 && depth < kMostFrames;
       frame = memory.at(frame + kCallerOfFrame), ++depth) {
    const std::uint64_t function = memory.at(frame + kFunctionOfFrame);
    const bool is_internal = memory.at<std::uint8_t>(function) == kInternalFunction;
    if (depth == 0 && (!is_internal || !can_send_request(memory, function, is_sqlite))) return {};
    if (function == 0 || is_internal) continue;
    const auto line = memory.at<std::uint32_t>(memory.at(frame) + kLineOfOpcode);
    std::string file = path_for_user(file_of_php_function(memory, function, line));
    const bool is_library = ("/" + file).find("/vendor/") != file.npos || file.starts_with("/usr/share/php/");
    if (!file.empty() && !is_library) lines.push_back({std::move(file), line});
  }
  return lines;
}

}  // namespace ackboard::trial
