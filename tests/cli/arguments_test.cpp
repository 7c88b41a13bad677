// Arguments that releases of CLI11 treat differently. Ackboard must give the same result with each release.
#include <string>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::arguments_test {
namespace {

void check_rejected(const std::vector<std::string>& arguments, const std::string& message) {
  CAPTURE(arguments);
  const Answer answer = ackboard_says(arguments);
  CAPTURE(answer.error);
  CHECK(answer.status == 2);
  CHECK(contains(answer.error, message));
}

}  // namespace

// An unset shell variable, as in --baseline "$BASELINE", must not turn a check off.
TEST_CASE("an empty argument is an error, not an absent argument") {
  check_rejected({"catalog", ""}, "the catalog has no entry named \"\"");
  check_rejected({"run", mini_board(), "--baseline", ""}, "the baseline \"\" cannot be read");
  check_rejected({"search", mini_board(), "--faults", "1", "--out", ""}, "--out needs a file name");
}

TEST_CASE("a range error names the value and both limits") {
  check_rejected({"search", mini_board(), "--faults", "9"}, "--faults: Value 9 not in range 1 to 8\n");
  check_rejected({"search", mini_board(), "--faults", ""}, "--faults: Value  not in range 1 to 8\n");
  check_rejected({"search", mini_board(), "--faults", "[2 - 3]x"},
                 "--faults: Value [2 - 3]x not in range 1 to 8\n");
}

}  // namespace ackboard::testing::arguments_test
