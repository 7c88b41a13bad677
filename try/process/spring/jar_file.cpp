#include "try/process/spring/jar_file.hpp"

#define ZLIB_CONST  // as in the other files that may share this unit
#include <minizip/unzip.h>

#include <array>
#include <memory>
#include <optional>

#include "try/core/limits.hpp"

namespace ackboard::trial {
namespace {

// Returns nothing if the entry is damaged.
std::optional<std::string> current_zip_entry(unzFile archive, unsigned size) {
  if (unzOpenCurrentFile(archive) != UNZ_OK) return std::nullopt;
  std::string text(size, '\0');
  const bool is_whole = size == 0 || unzReadCurrentFile(archive, text.data(), size) == std::ssize(text);
  const bool has_right_checksum = unzCloseCurrentFile(archive) == UNZ_OK;
  return is_whole && has_right_checksum ? std::optional(std::move(text)) : std::nullopt;
}

}  // namespace

std::map<std::string, std::string> files_in_jar(const std::filesystem::path& jar,
                                                const std::function<bool(const std::string&)>& is_wanted) {
  std::error_code missing;
  if (!std::filesystem::is_regular_file(jar, missing)) return {};  // opening a pipe would block
  const std::unique_ptr<void, int (*)(unzFile)> archive(unzOpen64(jar.c_str()), unzClose);
  if (!archive) return {};
  std::map<std::string, std::string> files;
  for (int status = unzGoToFirstFile(archive.get()); status == UNZ_OK;
       status = unzGoToNextFile(archive.get())) {
    unz_file_info64 entry{};
    std::array<char, 4096> name{};
    if (unzGetCurrentFileInfo64(archive.get(), &entry, name.data(), name.size() - 1, nullptr, 0, nullptr,
                                0) != UNZ_OK ||
        !is_wanted(name.data()) || entry.uncompressed_size > limits::kJsonOption.most)
      continue;
    if (auto text = current_zip_entry(archive.get(), static_cast<unsigned>(entry.uncompressed_size)))
      files[name.data()] = std::move(*text);
  }
  return files;
}

}  // namespace ackboard::trial
