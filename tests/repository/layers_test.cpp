// The folders are layers. A file may include headers of its own folder and of the folders that it builds on.
#include <filesystem>
#include <fstream>
#include <map>
#include <set>
#include <string>
#include <string_view>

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

}  // namespace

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
