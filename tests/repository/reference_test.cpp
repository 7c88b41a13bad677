// docs/reference.md is what the declarations say.
#include "report/reference/catalog.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"

namespace ackboard::reference_test {

TEST_CASE("the reference page is current") {
  const bool is_current =
      testing::file_text(testing::source_path("docs/reference.md")) == catalog_markdown(catalog());
  INFO(
      "docs/reference.md is stale. To refresh it: ./dev ackboard catalog --format markdown > "
      "docs/reference.md");
  CHECK(is_current);
}

}  // namespace ackboard::reference_test
