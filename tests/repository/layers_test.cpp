// The folders are layers. A file may include headers of its own folder and of the folders that it builds on.
#include <algorithm>
#include <filesystem>
#include <fstream>
#include <map>
#include <regex>
#include <set>
#include <string>
#include <string_view>
#include <vector>

#include "tests/support/catch.hpp"

namespace ackboard::layers_test {
namespace {

namespace fs = std::filesystem;

const std::map<std::string, std::set<std::string>>& layers() {
  static const std::map<std::string, std::set<std::string>> may_include{
      {"sim", {}},
      {"io", {"sim"}},
      {"explain", {"sim", "io"}},
      {"verdict", {"sim", "io", "explain"}},
      {"levels", {"sim", "io", "explain", "verdict"}},
      {"try", {"sim", "io"}},
      {"api", {"sim", "io", "explain", "verdict", "ackboard"}},
      {"gui", {"sim", "io", "explain", "verdict", "levels"}},
      {"report", {"sim", "io", "explain", "verdict", "levels", "try"}},
      {"cli", {"sim", "io", "explain", "verdict", "levels", "try", "report"}},
      {"web", {"sim", "io", "explain", "verdict", "levels", "report", "gui"}},
  };
  return may_include;
}

// The first component of the path in `#include "path"`, or nothing for any other line.
std::string included_folder(std::string_view line) {
  constexpr std::string_view kInclude = "#include \"";
  if (!line.starts_with(kInclude)) return {};
  line.remove_prefix(kInclude.size());
  return std::string(line.substr(0, line.find_first_of("/\"")));
}

bool is_allowed(const std::string& folder, std::string_view line) {
  const std::string included = included_folder(line);
  if (included.empty()) return true;
  if (line.find("../") != std::string_view::npos) return false;
  return included == folder || layers().at(folder).contains(included);
}

// Fails for each line in a folder that matches the pattern.
void forbid(const std::string& folder, const std::string& pattern, bool is_recursive = true) {
  const std::regex forbidden(pattern);
  const fs::path root = fs::path(ACKBOARD_SOURCE_DIR) / folder;
  std::size_t lines = 0;
  for (const auto& entry : fs::recursive_directory_iterator(root)) {
    if (!entry.is_regular_file() || (!is_recursive && entry.path().parent_path() != root)) continue;
    std::ifstream file(entry.path());
    for (std::string line; std::getline(file, line); ++lines) {
      if (std::regex_search(line, forbidden)) FAIL_CHECK(entry.path().string() << ": " << line);
    }
  }
  CHECK(lines > 0);
}

}  // namespace

TEST_CASE("a trial is planned and judged without sockets, processes, files or a clock") {
  const std::string live =
      R"(^#include ("try/core/net|<(boost/(asio|beast)|sys/|unistd|fstream|filesystem|thread)))";
  for (const char* const folder : {"try/core/compare", "try/core/guess", "try/core/judge", "try/core/plan"})
    forbid(folder, live + R"(|_clock::now|std::time\(|getenv|random_device)");
  forbid("try/core", live, false);
}

TEST_CASE("the comparison and the judge read no word list") {
  for (const char* const folder : {"try/core/compare", "try/core/judge"})
    forbid(folder, R"(has_word|words_in|role_of|role_in|means_\w+\(|guess/names)");
}

TEST_CASE("the folders of try depend in one direction") {
  const std::vector<std::string> order{
      "core",         "process/env", "secrets",    "core/net",   "core/compare", "core/guess", "core/judge",
      "core/plan",    "diagnosis",   "verdict",    "causes",     "problems",     "advice",     "process",
      "sql_or_shell", "live",        "services",   "protection", "sources",      "kinds",      "locations",
      "drive",        "division",    "shorthands", "model"};
  const std::regex layer_name(R"(^(core/\w+(?=/)|process/env|\w+))");
  const auto rank_of = [&](const std::string& path) {
    std::smatch name;
    std::regex_search(path, name, layer_name);
    const auto found = std::find(order.begin(), order.end(), name.str() == "trial" ? "core" : name.str());
    INFO(path);
    REQUIRE(found != order.end());
    return found - order.begin();
  };
  const fs::path root = fs::path(ACKBOARD_SOURCE_DIR) / "try";
  const std::string start = "#include \"try/";
  for (const auto& entry : fs::recursive_directory_iterator(root)) {
    if (!entry.is_regular_file()) continue;
    std::ifstream file(entry.path());
    for (std::string line; std::getline(file, line);) {
      if (line.starts_with(start) &&
          rank_of(line.substr(start.size())) > rank_of(entry.path().lexically_relative(root).string()))
        FAIL_CHECK(entry.path().string() << ": " << line);
    }
  }
}

TEST_CASE("no source or service of a trial knows a fault by name") {
  for (const char* const folder : {"try/sources", "try/services"})
    forbid(folder, R"(FaultAction|WorkloadKind|fault_name|^#include "try/core/plan)");
}

TEST_CASE("the rule on layers rejects an include that points back") {
  CHECK(is_allowed("io", "#include \"sim/board.hpp\""));
  CHECK(is_allowed("io", "#include <vector>"));
  CHECK_FALSE(is_allowed("io", "#include \"levels/level/lesson.hpp\""));
  CHECK_FALSE(is_allowed("io", "#include \"io/../levels/level/lesson.hpp\""));
  CHECK_FALSE(is_allowed("gui", "#include \"cli/console.hpp\""));
  CHECK_FALSE(is_allowed("try", "#include \"explain/story/story.hpp\""));
}

TEST_CASE("no include points to a higher layer") {
  for (const auto& layer : layers()) {
    std::size_t includes = 0;
    for (const auto& entry : fs::recursive_directory_iterator(fs::path(ACKBOARD_SOURCE_DIR) / layer.first)) {
      if (entry.path().extension() != ".cpp" && entry.path().extension() != ".hpp") continue;
      std::ifstream file(entry.path());
      for (std::string line; std::getline(file, line);) {
        if (!included_folder(line).empty()) ++includes;
        if (!is_allowed(layer.first, line)) FAIL_CHECK(entry.path().string() << ": " << line);
      }
    }
    INFO(layer.first);
    CHECK(includes > 0);
  }
}

}  // namespace ackboard::layers_test
