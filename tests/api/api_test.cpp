// The installed library gives the verdicts and counts that the command gives.
#include <ackboard/ackboard.hpp>
#include <string>
#include <vector>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::api_test {
namespace {

std::string mini_board() { return file_text(source_path("scenarios/mini-board.json")); }

std::string mini_board_with(const std::string& old_text, const std::string& new_text) {
  std::string text = mini_board();
  REQUIRE(contains(text, old_text));
  return text.replace(text.find(old_text), old_text.size(), new_text);
}

}  // namespace

TEST_CASE("the library runs the mini board") {
  const std::vector<api::VariantResult> results = api::run(mini_board());
  REQUIRE(results.size() == 2);
  CHECK(results[0].verdict == api::Verdict::fail);
  CHECK(results[0].expected_to_fail);
  CHECK(results[0].reasons == std::vector<std::string>{"duplicates: none"});
  CHECK(results[0].measures.at("duplicates") == 1);
  CHECK(results[0].fingerprint == 0xc807793a67564459U);
  CHECK(results[1].name == "id-check");
  CHECK(results[1].verdict == api::Verdict::pass);
  CHECK(results[1].measures.at("deliveries") == 13);
}

TEST_CASE("the library does not pass a run whose fault never occurred") {
  const std::string text = mini_board_with(
      "\"faults\": [", R"("faults": [{"kind": "lose", "what": "acknowledgment", "job": 1, "delivery": 4},)");
  const api::VariantResult result = api::run(text).at(1);
  CHECK(result.verdict == api::Verdict::inconclusive);
  CHECK(contains(result.reasons.at(0), "was never triggered"));
}

TEST_CASE("the library reports an invalid scenario with its place and the nearest name") {
  std::string message;
  try {
    api::run(mini_board_with("\"goals\"", "\"gaols\""));
  } catch (const api::ScenarioError& error) {
    message = error.what();
  }
  CHECK(contains(message, "gaols"));
  CHECK(contains(message, "Did you mean \"goals\"?"));
}

}  // namespace ackboard::testing::api_test
