// A page as files: where its engine and its player are found, and how a folder is filled with them.
#pragma once

#include <expected>
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "io/files/whole_file.hpp"
#include "report/html/page.hpp"
#include "verdict/exit_status.hpp"

namespace ackboard {

// What ./dev web --build makes for browsers. Empty paths: it is not there.
struct BrowserFiles {
  std::filesystem::path folder;
  std::string engine;  // the name of the smallest that runs scenarios: runner or engine; empty: there is none
  bool has_player = false;
  bool has_playground = false;
};

// In `given`; if that is empty in ../share/ackboard/web beside the program, else in the build folder that the
// program lies in.
BrowserFiles find_browser_files(const std::filesystem::path& given);

// Puts the engine into a page that is one file, where it is there.
void embed_engine(const BrowserFiles& files, PageOptions& options);

// Why a page was not written. Refusing to replace somebody else's file is bad usage (status 2); any other
// failure to write is status 4.
struct PageError {
  ExitStatus status;
  std::string message;
};

// Checks that the file can be written and is not of another kind. Changes nothing.
std::expected<void, PageError> check_page_file(const std::filesystem::path& file, FileKind kind);

std::expected<void, PageError> write_page_file(const std::filesystem::path& file, std::string_view bytes,
                                               FileKind kind);

// Refuses to replace a file unless `is_ours` says that its folder has a page of Ackboard.
std::expected<void, PageError> check_ownership(const std::filesystem::path& file, bool is_ours);

// Copies the browser files, except other pages, into the folder of a page.
std::expected<void, PageError> copy_browser_files(const BrowserFiles& files, const std::filesystem::path& to,
                                                  bool is_ours);

}  // namespace ackboard
