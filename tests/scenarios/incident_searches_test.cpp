// What `ackboard search` finds in scenarios/incidents. tests/sim/fidelity/incidents_test.cpp checks the
// counts.
#include <nlohmann/json.hpp>
#include <set>
#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"

namespace ackboard::testing::incident_searches_test {
namespace {

using Goals = std::set<std::string>;

// The goals that single faults violate. A search ignores the faults in the file.
Goals violated_in_search(const std::string& name, const std::string& variant) {
  const Answer search = ackboard_says({"search", source_path("scenarios/incidents/" + name + ".json"),
                                       "--variant", variant, "--faults", "1", "--format", "json"});
  const nlohmann::json result = nlohmann::json::parse(search.out);
  Goals goals;
  for (const nlohmann::json& violation : result.at("variants").at(0).at("breaks"))
    goals.insert(violation.at("measure").get<std::string>());
  CHECK(search.status == (goals.empty() ? 0 : 1));
  return goals;
}

}  // namespace

TEST_CASE("a search finds the stale write of a retried older event unless the write is conditional") {
  const std::string name = "late-event-restores-a-plan";
  CHECK(violated_in_search(name, "payload") == Goals{"stale"});
  CHECK(violated_in_search(name, "if-newer").empty());
}

TEST_CASE("a search finds the duplicate that Powertools allows, and none with an idempotency key") {
  CHECK(violated_in_search("timeout-ends-the-claim", "powertools").contains("duplicates"));
  CHECK(violated_in_search("timeout-ends-the-claim", "key").empty());
}

TEST_CASE("a search finds each reported duplicate, and the lost write that a claim before the work leaves") {
  struct Report {
    const char* incident;
    const char* broken;
    const char* fixed;
  };
  for (const Report& report : {Report{"claim-expires-before-the-last-retry", "5-min", "10-min"},
                               Report{"cold-start-outlasts-the-sender", "no-key", "insert-first"},
                               Report{"get-then-set-in-redis", "get-then-set", "set-nx"},
                               Report{"seen-ids-in-memory", "in-memory", "stored"}}) {
    INFO(report.incident);
    CHECK(violated_in_search(report.incident, report.broken).contains("duplicates"));
    CHECK(violated_in_search(report.incident, report.fixed) == Goals{"applied", "lost_writes"});
  }
}

TEST_CASE("a search finds the lost top-up, and none under serializable with enough retries") {
  CHECK(violated_in_search("top-ups-overwrite-each-other", "no-lock") == Goals{"wrong_totals"});
  CHECK(violated_in_search("top-ups-overwrite-each-other", "more-retries").empty());
}

TEST_CASE("a search finds the payment of a cancelled order, even with a check before the charge") {
  CHECK(violated_in_search("payment-after-the-cancellation", "pay-always").contains("half_done"));
  CHECK(violated_in_search("payment-after-the-cancellation", "check-first").contains("half_done"));
}

}  // namespace ackboard::testing::incident_searches_test
