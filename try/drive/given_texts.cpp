#include "try/drive/given_texts.hpp"

#include <boost/algorithm/string.hpp>
#include <filesystem>

#include "io/files/whole_file.hpp"
#include "try/services/sql/migration_files.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial {
namespace {

bool mentions_dump(const std::string& text) {
  return std::ranges::any_of(std::array{"dump", "restore", "backup"},
                             [&](const char* word) { return boost::icontains(text, word); });
}

// A large file is data, whatever its name says.
void allow_source_file(const std::string& path, OlderTexts& texts) {
  constexpr std::uintmax_t kLargestSource = 256U << 10U;
  constexpr std::array kEndings{".py",  ".js", ".mjs",  ".cjs", ".ts", ".rb",
                                ".php", ".go", ".java", ".sh",  ".sql"};
  std::error_code missing;
  if (std::ranges::any_of(kEndings, [&](const char* each) { return path.ends_with(each); }) &&
      !mentions_dump(path) && std::filesystem::file_size(path, missing) <= kLargestSource)
    texts.allow(read_whole_file(path).value_or(""));
}

void allow_with_files(const std::string& text, OlderTexts& texts) {
  texts.allow(text);
  std::vector<std::string> words;
  boost::split(words, text, [](char each) { return each <= ' ' || boost::is_any_of("\"'=<;")(each); });
  for (const std::string& word : words) allow_source_file(word, texts);
}

}  // namespace

void allow_given_texts(const TrialOptions& options) {
  BeforeTrial& before = *options.before;
  if (std::exchange(before.has_given_texts, true)) return;
  before.loads_dump = mentions_dump(options.setting("migrate"));
  before.texts.allow("127.0.0.1");
  before.texts.allow(payload_of(options, 0));
  for (const auto& [name, value] : options.settings) allow_with_files(value, before.texts);
  for (const auto& [name, value] : options.environment) before.texts.allow((name + "=").append(value));
  for (const std::string& word : options.command) allow_with_files(word, before.texts);
  for (const char* const option : {"migrate", "setup"}) {
    if (!is_list_of_sql_files(options.setting(option))) continue;
    for (const std::string& path : sql_files_of(options.setting(option), options.environment).paths)
      allow_source_file(path, before.texts);
  }
}

}  // namespace ackboard::trial
