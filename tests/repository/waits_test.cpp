// The manual states each wait of a trial once, in a table whose figures are those of timeouts.hpp.
#include <regex>

#include "tests/support/catch.hpp"
#include "tests/support/source_files.hpp"
#include "try/core/timeouts.hpp"

namespace ackboard::testing::waits_test {

TEST_CASE("the table of waits has the durations that a trial uses") {
  using trial::Timeouts;
  const std::string page = file_text(source_path("docs/try-time.md"));
  const std::size_t start = page.find("| Ackboard waits for |");
  REQUIRE(start != std::string::npos);
  const std::string table = page.substr(start, page.find("\n\n", start) - start);
  const std::regex seconds(R"((\d+) s\b)");
  std::vector<trial::Millis> stated;
  for (std::sregex_iterator each(table.begin(), table.end(), seconds), end; each != end; ++each)
    stated.emplace_back(std::chrono::seconds(std::stoi(each->str(1))));
  const std::vector used{Timeouts::kLease,      Timeouts::kUnknownRelay, Timeouts::kMessageRelay,
                         Timeouts::kStalledJob, Timeouts::kHold,         Timeouts::kWatch};
  CHECK(stated == used);
}

}  // namespace ackboard::testing::waits_test
