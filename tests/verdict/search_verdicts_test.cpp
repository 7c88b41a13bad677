// Designs as teams build them, good and bad ones, with what becomes of them in reality.
#include <nlohmann/json.hpp>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/searches.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::search_verdicts_test {

TEST_CASE("a search judges the designs of real teams as reality does", "[large]") {
  const auto designs = nlohmann::json::parse(file_text(source_path("tests/data/designs.json")));
  CHECK(designs.size() > 40);
  for (nlohmann::json design : designs) {
    const int status = design.at("status");
    INFO(design.at("design"));
    design.erase("status");
    design.erase("design");
    design.update({{"version", 1}, {"name", "design"}});
    const Answer answer = ackboard_says({"search", "-", "--faults", "1"}, design.dump());
    INFO(answer.out << answer.error);
    CHECK(answer.status == status);
  }
}

TEST_CASE("a search finds what only a slow job of long traffic suffers", "[large]") {
  CHECK(ackboard_says({"search", "-"}, finding("search/claim-expires-at-a-slow-job")).status == 1);
  CHECK(ackboard_says({"search", "-"}, finding("search/outages-one-lease-apart")).status == 1);
}

}  // namespace ackboard::testing::search_verdicts_test
