// The full help of `ackboard try`.
#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"

namespace ackboard::testing::try_help_test {

TEST_CASE("the help of try lists the words of fault names alphabetically", "[usage]") {
  const std::string help = ackboard_says({"try", "--help"}).out;
  std::size_t at = help.find("Words in fault names");
  for (const char* const word : {"answer: ", "cut: ", "fail: ", "kill: ", "lockstep: ", "sigterm: "}) {
    INFO(word);
    at = help.find(word, at);
    REQUIRE(at != std::string::npos);
  }
}

}  // namespace ackboard::testing::try_help_test
