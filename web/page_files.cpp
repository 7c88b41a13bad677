// The player's files on a page: what is its own lies in the browser's store, a scenario is handed to the person as a
// download, and one that the address names was fetched before.
//
// It takes the place of io/files/whole_file.cpp.
#include "io/files/whole_file.hpp"

#include <emscripten.h>

#include <cstdlib>
#include <expected>
#include <utility>

// NOLINTBEGIN: what these do is JavaScript
// Empty, or why it is not kept.
EM_JS(char*, page_keep, (const char* name, const char* text), {
  return stringToNewUTF8(Module.page.keep(UTF8ToString(name), UTF8ToString(text)));
});
// Null: there is none.
EM_JS(char*, page_kept, (const char* name), {
  const text = Module.page.kept(UTF8ToString(name));
  return text === null ? 0 : stringToNewUTF8(text);
});
EM_JS(void, page_forget, (const char* name), { Module.page.forget(UTF8ToString(name)); });
EM_JS(void, page_save_file, (const char* name, const char* text), {
  Module.page.saveFile(UTF8ToString(name), UTF8ToString(text));
});
// NOLINTEND

namespace ackboard {

std::expected<void, std::string> write_whole_file(const std::filesystem::path& file, std::string_view text,
                                                  FileKind kind, Authorship) {
  if (kind != FileKind::own) {
    page_save_file(file.filename().c_str(), std::string(text).c_str());
    return {};
  }
  char* fault = page_keep(file.c_str(), std::string(text).c_str());
  std::string words = fault;
  std::free(fault);
  if (words.empty()) return {};
  return std::unexpected(std::move(words));
}

std::expected<void, std::string> check_writable(const std::filesystem::path&, FileKind) { return {}; }

bool is_there(const std::filesystem::path& file) { return read_whole_file(file).has_value(); }

std::optional<std::string> read_whole_file(const std::filesystem::path& file) {
  char* text = page_kept(file.c_str());
  if (text == nullptr) return std::nullopt;
  std::string words = text;
  std::free(text);
  return words;
}

std::filesystem::path set_aside(const std::filesystem::path& file, std::string_view why) {
  const std::optional<std::string> text = read_whole_file(file);
  const std::filesystem::path name = file.string() + "." + std::string(why);
  if (!text || !write_whole_file(name, *text, FileKind::own)) return {};
  page_forget(file.c_str());
  return name;
}

}  // namespace ackboard
