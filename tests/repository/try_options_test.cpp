// How the code reads the options of `try`. These tests also cover lines that no other test runs.
#include <filesystem>
#include <fstream>
#include <regex>
#include <set>

#include "tests/support/catch.hpp"
#include "try/kinds.hpp"

namespace ackboard::try_options_test {

struct CodeMatch {
  std::string file, text;  // the text of the pattern's first group
};

// Regular expressions are slow, so only the lines that contain one of `words` are searched.
std::vector<CodeMatch> matches_in_code(const std::vector<std::string>& words, const std::regex& pattern) {
  const std::filesystem::path root(ACKBOARD_SOURCE_DIR);
  std::vector<CodeMatch> matches;
  for (const char* const folder : {"try", "cli", "report"}) {
    for (const auto& entry : std::filesystem::recursive_directory_iterator(root / folder)) {
      if (entry.path().extension() != ".cpp" && entry.path().extension() != ".hpp") continue;
      std::ifstream file(entry.path());
      for (std::string line; std::getline(file, line);) {
        const auto is_in_line = [&](const std::string& word) { return line.find(word) != std::string::npos; };
        if (std::none_of(words.begin(), words.end(), is_in_line)) continue;
        for (std::sregex_iterator each(line.begin(), line.end(), pattern), end; each != end; ++each)
          matches.push_back({entry.path().lexically_relative(root).string(), each->str(1)});
      }
    }
  }
  return matches;
}

TEST_CASE("options: each name that the code of try uses is declared") {
  std::set<std::string_view> declared;
  for (const trial::OptionSpec& option : trial::text_options()) declared.insert(option.name);
  const std::vector<CodeMatch> uses = matches_in_code(
      {"setting", "pair"}, std::regex(R"re([.>](?:setting\(|pairs\(|add_pair\(|settings\[)"([^"]*)")re"));
  CHECK(uses.size() > 200);  // the pattern still fits the code
  for (const CodeMatch& use : uses) {
    if (!declared.contains(use.text)) FAIL_CHECK(use.file << " uses the undeclared option " << use.text);
  }
}

// What remains checks the options, depends on a broker's protocol, or asks for --worker, which any source can
// have.
TEST_CASE("options: few places outside try/sources ask for the kind of the source") {
  const std::string kind = R"re("(?:webhook|worker|queue|sqs|enqueue|kafka|lambda|cron)")re";
  const std::regex test(R"((setting\()" + kind + R"(\)\)?\.empty|has\()" + kind +
                        R"(|selector\.name [!=]=))");
  std::vector<std::string> files;
  for (const CodeMatch& each : matches_in_code({"setting(", "has(", "selector"}, test)) {
    if (!each.file.starts_with("try/sources/")) files.push_back(each.file);
  }
  INFO("Ask for a SourceProperty of try/core/fault_table.hpp instead.");
  CAPTURE(files);
  CHECK(!files.empty());  // the pattern still fits the code
  CHECK(files.size() < 30);
}

}  // namespace ackboard::try_options_test
