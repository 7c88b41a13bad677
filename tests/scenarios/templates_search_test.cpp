// Each template of `ackboard new` has a variant that passes its search, and states how the others fail.
#include <nlohmann/json.hpp>
#include <set>
#include <string>
#include <vector>

#include "io/files/embedded.hpp"
#include "io/scenario/scenario.hpp"
#include "io/text/older_names.hpp"
#include "sim/measure_kind.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"

namespace ackboard::testing::templates_search_test {
namespace {

std::vector<std::string> template_paths() {
  std::vector<std::string> paths{source_path("cli/starter.json")};
  for (const EmbeddedFile& design : design_files())
    paths.push_back(source_path("scenarios/designs/" + std::string(design.name) + ".json"));
  return paths;
}

std::set<std::string> violated_goals(const Answer& search) {
  const nlohmann::json result = nlohmann::json::parse(search.out);
  std::set<std::string> goals;
  for (const nlohmann::json& violation : result.at("variants").at(0).at("breaks"))
    goals.insert(violation.at("measure").get<std::string>());
  return goals;
}

}  // namespace

TEST_CASE("single faults violate exactly the goals that each variant of a template names", "[large]") {
  for (const std::string& path : template_paths()) {
    const auto read = read_scenario(file_text(path), {});
    REQUIRE(read.has_value());
    bool has_safe_variant = false;
    for (const Variant& variant : read.value().variants) {
      CAPTURE(path, variant.name);
      std::set<std::string> expected;
      for (const MeasureKind* measure : variant.search_expected_misses)
        expected.emplace(report_name(*measure));
      if (expected.contains("lost_writes") && variant.board.outcomes.empty())
        expected.emplace("applied");  // a lost job is not applied
      const Answer search =
          ackboard_says({"search", path, "--variant", variant.name, "--faults", "1", "--format", "json"});
      CHECK(search.status == (variant.search_expects_miss ? 1 : 0));
      CHECK(violated_goals(search) == expected);
      has_safe_variant = has_safe_variant || !variant.search_expects_miss;
    }
    CAPTURE(path);
    CHECK(has_safe_variant);
  }
}

TEST_CASE("every template passes its default search, which includes pairs of faults", "[long]") {
  for (const std::string& path : template_paths()) {
    const Answer search = ackboard_says({"search", path});
    INFO(search.out << search.error);
    CHECK(search.status == 0);
  }
}

}  // namespace ackboard::testing::templates_search_test
