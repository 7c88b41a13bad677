// Notes on standard error, the counts of faults, and goals that are required.
#include <nlohmann/json.hpp>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/scenario_samples.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::cli_notes_test {
namespace {

const std::string kFault =
    R"({"kind": "lose", "what": "acknowledgment", "link": "broker->payments", "job": 4, "delivery": 1})";

// The mini board with two faults: one that hits, and this one.
std::string with_fault(const std::string& fault) { return changed(kFault, kFault + ", " + fault); }

}  // namespace

TEST_CASE("a fault that hit nothing in any variant is noted where it stands") {
  const std::string text = with_fault(R"({"kind": "lose", "what": "delivery", "nth": 500})");
  const Answer answer = ackboard_says({"run", "-"}, text);
  CHECK(answer.status == 3);
  CHECK(answer.error == "standard input:16:111: note: faults.1: was never triggered in any variant\n");
  CHECK(ackboard_says({"run", "-", "--quiet"}, text).error.empty());
  CHECK(contains(ackboard_says({"run", "-", "--variant", "id-check"}, text).error,
                 "was never triggered in this run"));
  CHECK(ackboard_says({"check", "-"}, text).error.empty());
}

TEST_CASE("the JSON of a run says of each fault how often it hit") {
  const std::string text = with_fault(R"({"kind": "crash", "part": "payments", "at": "1 s"})");
  const auto json =
      nlohmann::json::parse(ackboard_says({"run", "-", "--format", "json"}, text).out)["files"][0];
  for (const auto& variant : json["variants"]) {
    REQUIRE(variant["faults"].size() == 2);
    CHECK(variant["faults"][0]["hits"] == 1);
    CHECK(variant["faults"][1] ==
          nlohmann::json::parse(
              R"({"place": "faults.1", "hits": 1, "fault": "crash: part payments, at 1 s"})"));
  }
  CHECK(json["notes"].empty());
  const auto with = [](const std::string& fault) {
    const Answer answer =
        ackboard_says({"run", "-", "--format", "json", "--set", "until=10 s"}, with_fault(fault));
    return nlohmann::json::parse(answer.out)["files"][0]["variants"][0]["faults"][1]["hits"].get<int>();
  };
  CHECK(with(R"({"kind": "lose", "what": "delivery", "nth": 3})") == 1);
  CHECK(with(R"({"kind": "lose", "what": "delivery", "nth": 500})") == 0);
  CHECK(with(R"({"kind": "crash", "part": "payments", "at": "1 h"})") == 0);
  CHECK(with(R"({"kind": "lose", "what": "publish", "every": 5})") == 2);
}

TEST_CASE("a note of the file says why a fault never comes, so the run says no more") {
  const std::string text = with_fault(R"({"kind": "lose", "what": "publish", "probability": 0})");
  const std::string note =
      "standard input:16:162: note: faults.1.probability: is 0, so this fault never happens\n";
  CHECK(ackboard_says({"run", "-"}, text).error == note);
  const Answer check = ackboard_says({"check", "-"}, text);
  CHECK(check.status == 0);
  CHECK(check.error == note);
  const auto json = nlohmann::json::parse(ackboard_says({"check", "-", "--format", "json"}, text).out);
  CHECK(json["notes"][0]["path"] == "faults.1.probability");
}

TEST_CASE("a variant that takes the goals of the file away proves nothing, and says so") {
  const std::string text = changed("\"id_check\"}}", "\"id_check\"}}, \"goals\": null");
  const Answer answer = ackboard_says({"run", "-"}, text);
  CHECK(answer.status == 3);
  CHECK(contains(answer.out, "1 variant is inconclusive"));
  CHECK(says(answer.out, "\"duplicates\" and \"completion_time\" were "));
}

TEST_CASE("check names no variant where the file has none") {
  std::string text(kMiniBoard);
  const std::size_t variants = text.find(",\n  \"variants\"");
  text.erase(variants, text.rfind('}') - variants);
  CHECK(ackboard_says({"check", "-"}, text).out.starts_with("PASS: standard input is valid.\n"));
  CHECK(
      ackboard_says({"check", "-"}, std::string(kMiniBoard))
          .out.starts_with("PASS: standard input is valid, with 2 variants: every-delivery and id-check.\n"));
}

TEST_CASE("a standard input that is closed is one clear error") {
  const Answer answer = shell_says("$ACKBOARD run - <&-");
  CHECK(answer.status == 2);
  CHECK(answer.out == "standard input: The file cannot be read: it is closed.\n");
}

TEST_CASE("standard input can be given once") {
  const Answer answer = ackboard_says({"check", "-", "-"}, std::string(kMiniBoard));
  CHECK(answer.status == 2);
  CHECK(contains(answer.error, "standard input (-) can be read only once"));
}

}  // namespace ackboard::testing::cli_notes_test
