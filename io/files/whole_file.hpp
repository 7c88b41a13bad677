// The one way in which Ackboard writes files: whole or not at all, whatever moment the program dies at, and
// never over something that it would not write itself.
#pragma once

#include <cstdint>
#include <expected>
#include <filesystem>
#include <optional>
#include <string>
#include <string_view>

namespace ackboard {

// What is written. A file that is there is replaced only by one of its kind.
enum class FileKind : std::uint8_t {
  scenario,
  counterexample,  // a scenario that a search wrote, by its summary
  picture,         // PNG
  page,            // HTML that says that Ackboard wrote it
  report,          // of a run, in one of the forms that Ackboard writes
  trial_settings,
  own,  // settings and progress: whoever writes them has read what was there, or has set it aside
};

enum class Authorship : std::uint8_t {
  generated,  // the text replaces the file; see backup.hpp
  edited,     // the text is the user's own file with a change that they asked for
  created,    // like `generated`, but it fails if the file exists, even if another process has just made it
};

// How the summary of a counterexample begins.
inline constexpr std::string_view kSignOfCounterexample = "Found by ackboard search";

// Writes the text to a temporary file in the same folder, forces it to the disk and renames it. Links stay
// and are followed, also to a file that is not there yet; a file that is there keeps its rights. Makes the
// folder of a file of our own. Fails with a sentence that says what went wrong.
std::expected<void, std::string> write_whole_file(const std::filesystem::path& file, std::string_view text,
                                                  FileKind kind,
                                                  Authorship authorship = Authorship::generated);

// Fails if write_whole_file() would, as far as that is known without writing. Touches nothing.
std::expected<void, std::string> check_writable(const std::filesystem::path& file, FileKind kind);

// Creates the missing folders above a file. Fails with the reason why the file cannot be written.
std::expected<void, std::string> create_folder_of(const std::filesystem::path& file);

// Whether there is anything of this name, readable or not.
bool is_there(const std::filesystem::path& file);

// Nothing if it cannot be read, or is no file but a folder, a pipe or a device.
std::optional<std::string> read_whole_file(const std::filesystem::path& file);

// Gives the file, or the one that a link leads to, another name, which says why, and returns that; a file of
// that name is never replaced. Empty if it could not be renamed.
std::filesystem::path set_aside(const std::filesystem::path& file, std::string_view why);

}  // namespace ackboard
