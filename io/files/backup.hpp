// Keeps a copy of a file that a command replaces, if the user may have edited it, or if it is a finished
// report and the new one is not.
//
// Each file that a command writes gets a checksum in an extended attribute, so its content stays as it is.
// Copying the file, a Git checkout and some file systems lose the attribute.
#pragma once

#include <expected>
#include <filesystem>
#include <functional>
#include <string>
#include <string_view>

#include "io/files/whole_file.hpp"

namespace ackboard {

// While this lives, write_whole_file() makes such copies on this thread. The player has none, because it
// asks.
class Backups {
 public:
  // `why` continues the name of the file: "may have had your edits".
  using Announce = std::function<void(const std::filesystem::path& file, std::string_view why,
                                      const std::filesystem::path& copy)>;

  explicit Backups(Announce announce);
  ~Backups();
  Backups(const Backups&) = delete;
  Backups& operator=(const Backups&) = delete;

  // Call this before `text` replaces the file. Fails if a copy is needed and cannot be made.
  static std::expected<void, std::string> protect(const std::filesystem::path& file, std::string_view text,
                                                  FileKind kind);
  // Records that Ackboard generated `text`, which is the content of the open file.
  static void seal(int descriptor, std::string_view text);

 private:
  Announce announce_;
  const Backups* outer_;
};

}  // namespace ackboard
