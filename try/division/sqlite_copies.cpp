// Copies the SQLite files that a variable or an argument of the consumer names.
#include <filesystem>
#include <fstream>

#include "try/division/store_copies.hpp"

extern char** environ;  // NOLINT(readability-redundant-declaration): macOS does not declare it

namespace ackboard::trial {
namespace {

// A file that the consumer has yet to create is known by its ending.
bool is_sqlite_file(const std::filesystem::path& path) {
  constexpr std::string_view kHeader = "SQLite format 3";
  std::error_code missing;
  if (std::filesystem::is_regular_file(path, missing) && !std::filesystem::is_empty(path, missing)) {
    std::string start(kHeader.size(), '\0');
    std::ifstream(path, std::ios::binary).read(start.data(), kHeader.size());
    return start == kHeader;
  }
  const std::string ending = path.extension();
  return (ending == ".db" || ending == ".sqlite" || ending == ".sqlite3") &&
         path.string().find(' ') == std::string::npos && !std::filesystem::is_directory(path, missing) &&
         std::filesystem::is_directory(std::filesystem::absolute(path, missing).parent_path(), missing);
}

// Handles "shop.db", "--database=shop.db", "file:shop.db?mode=rwc" and "sqlite:///shop.db".
std::string with_copied_file(std::string text, const std::string& folder) {
  std::size_t start = text.find('=') < text.find('?') ? text.find('=') + 1 : 0;
  for (const std::string_view scheme : {"jdbc:", "sqlite:///", "sqlite:", "file:"}) {
    if (std::string_view(text).substr(start).starts_with(scheme)) start += scheme.size();
  }
  const std::string path = text.substr(start, text.find('?', start) - start);
  if (!is_sqlite_file(path)) return text;
  // The copy keeps the file's name, which the results show.
  const std::string original = std::filesystem::weakly_canonical(std::filesystem::absolute(path)),
                    copy = folder + "/sqlite" + original;
  std::filesystem::create_directories(std::filesystem::path(copy).parent_path());
  for (const char* const ending : {"", "-wal", "-journal"}) {
    if (std::filesystem::exists(original + ending))
      std::filesystem::copy_file(original + ending, copy + ending,
                                 std::filesystem::copy_options::skip_existing);
  }
  return text.replace(start, path.size(), copy);
}

}  // namespace

std::string copy_sqlite(TrialOptions& copy) {
  const std::string& folder = copy.copy->folder;
  try {
    for (std::string& word : copy.command) word = with_copied_file(word, folder);
    for (auto& variable : copy.environment) variable.second = with_copied_file(variable.second, folder);
    for (char** entry = environ; *entry != nullptr; ++entry) {
      const std::string text = *entry, name = text.substr(0, text.find('=')),
                        value = text.substr(text.find('=') + 1);
      const bool is_replaced =
          (name == "DATABASE_URL" && !copy.setting("database").empty()) ||
          std::ranges::any_of(copy.environment, [&](const auto& each) { return each.first == name; });
      const std::string own = is_replaced ? value : with_copied_file(value, folder);
      if (own != value) copy.environment.emplace_back(name, own);
    }
    return "";
  } catch (const std::filesystem::filesystem_error& error) {
    return "Ackboard cannot copy " + error.path1().string() + ": " + error.code().message();
  }
}

}  // namespace ackboard::trial
