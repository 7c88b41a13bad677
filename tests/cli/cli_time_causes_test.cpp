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
  CHECK(contains(answer.out, "payments has too few workers"));
  CHECK(contains(answer.out, "Queue length (peak: ") == (format == "html"));
}

TEST_CASE("a large run has its cause, or says which command gives it", "[slow]") {
  const auto run_with = [](const std::string& jobs) {
    return ackboard_says({"run", idempotent_consumer(), "--id-check", "off", "--set",
                          "goals.completion_time=any", "--set", "board.users.jobs=" + jobs})
        .out;
  };
  const std::string traced = run_with("5001"), untraced = run_with("20001");
  CHECK(contains(traced, "Cause: "));
  CHECK(says(traced, "`ackboard fix` looks for a repair"));
  CHECK(says(untraced, "`ackboard explain` gives the cause"));
}

TEST_CASE("the price of a service counts in the monthly cost") {
  const std::string out = ackboard_says({"run", source_path("tests/data/pull-request/orders-topic.json"),
                                         "--id-check", "on", "--set", "board.mail.price=20 USD"})
                              .out;
  CHECK(contains(out, "42 USD/mo"));
}

TEST_CASE("explain has one sentence for each duplicated effect and its cause") {
  const std::string out = ackboard_says({"explain", source_path("tests/data/check-then-record.json")}).out;
  INFO(out);
  CHECK(contains(out, "`ticket` was applied twice"));
  CHECK(contains(out, "was charged twice"));
  CHECK(out.find("was charged twice") == out.rfind("was charged twice"));
}

}  // namespace ackboard::testing::cli_time_causes_test
