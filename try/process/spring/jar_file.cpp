#include "try/process/spring/jar_file.hpp"

#define ZLIB_CONST
#include <zlib.h>

#include <fstream>

#include "try/core/limits.hpp"

namespace ackboard::trial {
namespace {

// The offsets in this file are those of sections 4.3.7, 4.3.12 and 4.3.16 of the ZIP specification.
constexpr std::size_t kZipFileHeader = 30, kZipDirectoryEntry = 46, kZipTail = 22 + 65'535;

std::size_t zip_number(std::string_view bytes, std::size_t at, std::size_t width) {
  std::size_t value = 0;
  if (at + width > bytes.size()) return 0;
  while (width-- > 0) value = value << 8U | static_cast<unsigned char>(bytes[at + width]);
  return value;
}

std::string zip_bytes(std::ifstream& file, std::size_t at, std::size_t size) {
  std::string bytes(std::min<std::size_t>(size, limits::kMessage.most), '\0');
  file.clear();
  file.seekg(static_cast<std::streamoff>(at)).read(bytes.data(), std::ssize(bytes));
  bytes.resize(static_cast<std::size_t>(file.gcount()));
  return bytes;
}

std::string zip_inflated(std::string bytes, std::size_t size) {
  std::string text(size, '\0');
  z_stream stream{};
  if (inflateInit2(&stream, -MAX_WBITS) != Z_OK) throw std::bad_alloc();
  stream.next_in = reinterpret_cast<Bytef*>(bytes.data());
  stream.avail_in = static_cast<uInt>(bytes.size());
  stream.next_out = reinterpret_cast<Bytef*>(text.data());
  stream.avail_out = static_cast<uInt>(size);
  const bool is_whole = inflate(&stream, Z_FINISH) == Z_STREAM_END;
  inflateEnd(&stream);
  return is_whole ? text : "";
}

}  // namespace

std::map<std::string, std::string> files_in_jar(const std::filesystem::path& jar,
                                                const std::function<bool(const std::string&)>& is_wanted) {
  std::error_code error;
  const std::size_t length = std::filesystem::file_size(jar, error);
  if (error) return {};
  std::ifstream file(jar, std::ios::binary);
  const std::size_t tail_at = length - std::min(length, kZipTail);
  const std::string tail = zip_bytes(file, tail_at, kZipTail);
  const std::size_t end = tail.rfind("PK\5\6");
  if (end == std::string::npos) return {};
  const std::size_t directory_size = zip_number(tail, end + 12, 4),
                    directory_at = tail_at + end - directory_size;
  const std::size_t start = directory_at - zip_number(tail, end + 16, 4);  // a launch script may come first
  const std::string directory = zip_bytes(file, directory_at, directory_size);
  std::map<std::string, std::string> files;
  for (std::string_view entry = directory;
       entry.size() > kZipDirectoryEntry && entry.starts_with("PK\1\2");) {
    const std::string name(entry.substr(kZipDirectoryEntry, zip_number(entry, 28, 2)));
    if (const std::size_t size = zip_number(entry, 24, 4);
        is_wanted(name) && size <= limits::kJsonOption.most) {
      const std::size_t at = start + zip_number(entry, 42, 4);
      const std::string header = zip_bytes(file, at, kZipFileHeader);
      const std::string bytes =
          zip_bytes(file, at + kZipFileHeader + zip_number(header, 26, 2) + zip_number(header, 28, 2),
                    zip_number(entry, 20, 4));
      const std::string text = zip_number(entry, 10, 2) == 0 ? bytes : zip_inflated(bytes, size);
      if (text.size() == size) files[name] = text;
    }
    entry.remove_prefix(std::min(entry.size(), kZipDirectoryEntry + name.size() + zip_number(entry, 30, 2) +
                                                   zip_number(entry, 32, 2)));
  }
  return files;
}

}  // namespace ackboard::trial
