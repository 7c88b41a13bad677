// Verdicts, product terms, definitions and stated simplifications in the text of the commands.
#include <filesystem>
#include <string>
#include <string_view>
#include <vector>

#include "explain/product_terms.hpp"
#include "io/scenario/scenario.hpp"
#include "report/text/result_text.hpp"
#include "sim/queues/products.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::cli_wording_test {
namespace {

// The consumer's name is one of the words that product terms replace.
std::string product_board(std::string_view product) {
  return R"({"version": 1, "name": "terms", "board": {
      "users": {"kind": "users", "jobs": 1}, "queue": {"kind": "broker", "product": ")" +
         std::string(product) + R"("}, "lease": {"kind": "worker", "handler": ["effect", "ack"]}},
    "links": [{"from": "users", "to": "queue", "protocol": "http2"},
              {"from": "queue", "to": "lease", "protocol": "http2"}],
    "faults": [{"kind": "crash", "part": "lease", "after": "effect", "job": 1}], "goals": {"duplicates": "none"}})";
}

}  // namespace

TEST_CASE("the first word of a result agrees with the exit status") {
  const auto verdict = [](const std::string& command, std::vector<std::string> options) {
    options.insert(options.begin(), {command, mini_board()});
    const Answer answer = ackboard_says(options);
    return answer.out.substr(0, answer.out.find(':')) + " " + std::to_string(answer.status);
  };
  CHECK(verdict("run", {}) == "PASS 0");
  CHECK(verdict("run", {"--set", "goals.deliveries=1"}) == "FAIL 1");
  CHECK(verdict("run", {"--variant", "id-check", "--set", "goals={}"}) == "INCONCLUSIVE 3");
  CHECK(verdict("search", {"--faults", "1"}) == "PASS 0");
  CHECK(verdict("search", {"--faults", "1", "--variant", "id-check", "--variant", "every-delivery"}) ==
        "FAIL 1");
  CHECK(verdict("search", {"--kinds", "disconnect"}) == "INCONCLUSIVE 3");
  CHECK(verdict("search", {"--max-schedules", "9"}) == "INCONCLUSIVE 5");
  CHECK(verdict("check", {}) == "PASS 0");
}

TEST_CASE("explanations use the terms of the product and keep the user's names") {
  for (const std::string command : {"run", "explain"}) {
    const Answer answer = ackboard_says({command, "-"}, product_board("sqs-standard"));
    INFO(answer.out << answer.error);
    CHECK(says(answer.out, "it was redelivered after lease crashed"));
    CHECK(says(answer.out, "after a gap of 30 s, the visibility timeout of job 1 expired"));
    CHECK(says(answer.out, "send the delete request after the commit"));
  }
}

TEST_CASE("every broker product has terms of its own") {
  for (const std::string_view product : queue_product_names()) {
    CAPTURE(product);
    const auto read = read_scenario(product_board(product), {});
    REQUIRE(read);
    CHECK_FALSE(terms_of(read.value().variants.front().board).family.empty());
  }
}

TEST_CASE("measures that do not explain themselves are defined") {
  const std::vector<std::string> definitions =
      measure_definitions({find_measure_kind("duplicates"), find_measure_kind("partially_applied"),
                           find_measure_kind("duplicates of charge")});
  REQUIRE(definitions.size() == 2);
  CHECK(definitions[0].starts_with("Partially applied: "));
  CHECK(definitions[1] ==
        R"(Duplicates of charge: counts only the effect "charge". "Duplicates" counts every effect.)");
}

TEST_CASE("a provider that hosts the handler is stated once, but not when quiet or as an annotation") {
  const std::string line =
      " Provider \"payments\" hosts the handler, so a rollback undoes its charge, unlike a real charge.\n";
  for (const std::string command : {"run", "search", "check"}) {
    const Answer answer = ackboard_says({command, mini_board()});
    CHECK(answer.status == 0);
    CHECK(contains(answer.out, line));
    CHECK(answer.out.find("rollback") == answer.out.rfind("rollback"));
  }
  CHECK_FALSE(
      contains(ackboard_says({"check", source_path("scenarios/charge-at-a-provider.json")}).out, "rollback"));
  const Answer quiet =
      ackboard_says({"run", mini_board(), "--quiet", "--report", "github=-", "--set", "goals.deliveries=1"});
  CHECK(quiet.status == 1);
  CHECK_FALSE(contains(quiet.out + quiet.error, "hosts the handler"));
  const TemporaryFolder folder;
  std::filesystem::copy_file(mini_board(), folder.file("a.json"));
  std::filesystem::copy_file(mini_board(), folder.file("b.json"));
  for (const std::string command : {"run", "check"})
    CHECK(says(ackboard_says({command, folder.path().string()}).out,
               "and 1 other file, a provider hosts the handler"));
}

TEST_CASE("reports that would overwrite each other or the baseline are rejected before anything is written") {
  const TemporaryFolder folder;
  const std::string scenario = folder.file("scenario.json"), report = folder.file("report");
  std::filesystem::copy_file(mini_board(), scenario);
  std::filesystem::create_symlink("report", folder.file("link"));
  for (const std::string& other : {report, folder.file("./report"), folder.file("link")}) {
    CAPTURE(other);
    CHECK(ackboard_says({"run", scenario, "--report", "csv=" + report, "--report", "json=" + other}).status ==
          2);
    CHECK_FALSE(std::filesystem::exists(report));
  }
  REQUIRE(ackboard_says({"run", scenario, "--report", "json=" + report}).status == 0);
  CHECK(ackboard_says({"run", scenario, "--baseline", report, "--report", "csv=" + report}).status == 2);
  CHECK(ackboard_says({"run", scenario, "--baseline", report, "--report", "json=" + report}).status == 0);
}

}  // namespace ackboard::testing::cli_wording_test
