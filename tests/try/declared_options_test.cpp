// A misspelled option must not read as one that is not set.
#include "tests/support/catch.hpp"
#include "try/kinds.hpp"
#include "try/model/required.hpp"

namespace ackboard::trial::declared_options_test {

TEST_CASE("options: reading an undeclared option is an internal error") {
  const TrialOptions options;
  CHECK_THROWS_AS(options.setting("databse"), std::logic_error);
  CHECK_THROWS_AS(options.pairs("proxies"), std::logic_error);
  CHECK_THROWS_AS(options.setting(""), std::logic_error);
  for (const OptionSpec& option : text_options()) CHECK(options.setting(option.name).empty());
  CHECK(required_of(options).empty());
}

}  // namespace ackboard::trial::declared_options_test
