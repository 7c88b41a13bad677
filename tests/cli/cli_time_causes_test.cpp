// The causes that `run` and `explain` give for slow runs and for several kinds of duplicates.
#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::cli_time_causes_test {

TEST_CASE("a run that is too large to trace says where its time went, in each report", "[time][slow]") {
  const std::string format = GENERATE("", "junit", "markdown", "html");
  std::vector<std::string> arguments{
      "run",   idempotent_consumer(),      "--variant", "id-check",
      "--set", "board.payments.workers=5", "--set",     "board.users.jobs=21000"};
  if (!format.empty()) arguments.insert(arguments.end(), {"--report", format + "=-"});
  const Answer answer = ackboard_says(arguments);
  CHECK(answer.status == 1);
  CHECK(contains(answer.out, "for a worker: 5 workers finish 33 jobs a second"));
  CHECK(contains(answer.out, "Queue length (peak: ") == (format == "html"));
}

TEST_CASE("explain has one sentence for each duplicated effect and its cause") {
  const std::string out = ackboard_says({"explain", source_path("tests/data/check-then-record.json")}).out;
  INFO(out);
  CHECK(contains(out, "`ticket` was applied twice"));
  CHECK(contains(out, "was charged twice"));
  CHECK(out.find("was charged twice") == out.rfind("was charged twice"));
}

}  // namespace ackboard::testing::cli_time_causes_test
