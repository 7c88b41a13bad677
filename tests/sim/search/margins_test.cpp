// The margins of a search that passes, against plain runs and against searches that assume them.
#include <algorithm>
#include <map>
#include <string>

#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/searches.hpp"

namespace ackboard::testing::search_margins_test {
namespace {

// The provider keeps its keys for an hour, and the queue has dead letters, so each assumption has a limit.
Variant shop(const std::string& patch) {
  return searched(patched(R"({"version": 1, "name": "shop",
    "board": {"shop": {"kind": "users", "jobs": 4, "arrivals": "every 1 s"},
              "queue": {"kind": "broker", "tries": 20, "dead_letter_queue": true},
              "worker": {"kind": "worker", "requeue_after": "2 s",
                         "handler": ["begin", {"step": "effect", "name": "status", "does": "set"}, "commit",
                                     {"step": "call", "key": "business_id"}, "ack"]},
              "db": {"kind": "database"}, "bank": {"kind": "payment_provider", "keys_kept_for": "1 h"}},
    "links": [{"from": "shop", "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "worker", "protocol": "amqp"},
              {"from": "worker", "to": "db", "protocol": "sql"}, {"from": "worker", "to": "bank", "protocol": "http1"}],
    "goals": {"duplicates": "none", "lost_writes": "none"}})",
                          patch));
}

Conclusion conclusion_assuming(Variant variant, Assumption assumption, Duration duration) {
  Assumptions assume = variant.assume;
  assume.*assumption = duration;
  variant.assume = assume;
  return conclusion_of(judge_search(variant, usual_search(1)));
}

// Returns the lowest margin of each assumption that has a limit.
std::map<std::string_view, Margin> check_margins_replay(const Variant& variant) {
  const JudgedSearch judged = judge_search(variant, usual_search(1));
  REQUIRE(conclusion_of(judged) == Conclusion::pass);
  std::map<std::string_view, Margin> lowest;
  for (const ExplainedMargin& margin : judged.margins) {
    if (margin.limit.faults.empty()) continue;
    INFO(margin_sentence(margin));
    const Duration breaks_at = margin.limit.faults.back().amount;
    CHECK(passes_with(variant, with_duration(margin.limit.faults, margin.safe_up_to)));
    CHECK(!passes_with(variant, margin.limit.faults));
    CHECK(breaks_at > margin.safe_up_to);
    CHECK(breaks_at - margin.safe_up_to <= std::max<Duration>(1s, margin.safe_up_to / 5));
    Margin& known = lowest.try_emplace(assumption_name(margin.assumption), margin).first->second;
    if (margin.safe_up_to < known.safe_up_to) known = margin;
  }
  return lowest;
}

void check_margins_are_exact(const Variant& variant) {
  const std::map<std::string_view, Margin> lowest = check_margins_replay(variant);
  CHECK(lowest.size() == 4);
  for (const auto& [name, margin] : lowest) {
    INFO(name << " is safe up to " << margin.safe_up_to.count() << " ns");
    CHECK(conclusion_assuming(variant, margin.assumption, margin.safe_up_to) == Conclusion::pass);
    CHECK(conclusion_assuming(variant, margin.assumption, margin.limit.faults.back().amount) ==
          Conclusion::fail);
  }
}

}  // namespace

TEST_CASE("each margin on a connection broker is the boundary for a run and for an assumption", "[large]") {
  check_margins_are_exact(shop("{}"));
}

TEST_CASE("each margin on a lease broker is the boundary for a run and for an assumption", "[large]") {
  check_margins_are_exact(shop(R"({"board": {"queue": {"product": "sqs-standard"}}})"));
}

TEST_CASE("each margin of the RabbitMQ design is the boundary for a run") {
  const std::string design = text_of_file("scenarios/designs/rabbitmq-postgres-card.json");
  CHECK(check_margins_replay(searched(design, "payment-id")).contains("outage"));
}

TEST_CASE("the margin of a slow database is that of one slow statement") {
  const std::string inbox =
      patched(finding("search/gate-record-kept-a-minute"), R"({"board": {"shop": {"jobs": 4},
    "worker": {"replicas": 2, "prefetch": 1}, "db": {"record_kept_for": "1 h"}}})");
  CHECK(check_margins_replay(searched(inbox)).contains("pause"));
}

TEST_CASE("margins follow from the timers of the board") {
  const std::map<std::string_view, Margin> lowest = check_margins_replay(shop("{}"));
  // Twenty deliveries are 19 pauses of 2 s apart.
  CHECK(lowest.at("outage").safe_up_to >= 37s);
  CHECK(lowest.at("outage").safe_up_to <= 38s);
  CHECK(lowest.at("retry_within").safe_up_to == 1h);
  // The key is about 40 s old when its message is dead-lettered.
  CHECK(lowest.at("redrive_within").safe_up_to == 59min);
}

TEST_CASE("the margin of a stalled request holds at every job of long traffic", "[large]") {
  const Variant variant = searched(finding("search/stall-at-a-middle-job"));
  const SearchOptions options = usual_search(2);
  const JudgedSearch judged = judge_search(variant, options);
  const auto margin = std::find_if(judged.margins.begin(), judged.margins.end(), [](const Margin& each) {
    return each.where == "db" && each.assumption == &Assumptions::pause;
  });
  REQUIRE(margin != judged.margins.end());
  REQUIRE(margin->limit.faults.size() == 1);
  Injection stall = margin->limit.faults.front();
  stall.point.job = JobId{155};
  CHECK(!passes_with(variant, with_duration({stall}, 30'690ms)));
  CHECK(margin->safe_up_to > 25s);
  RunJudge judge(variant.board, variant.goals, options);
  for (std::uint32_t job = 0; job < variant.board.jobs; ++job) {
    INFO("job " << job + 1);
    stall.point.job = JobId{job};
    REQUIRE(judge.judge(with_duration({stall}, margin->safe_up_to)) == MissedGoals{0});
  }
}

TEST_CASE("a search that fails has no margins") {
  CHECK(judge_search(searched(finding("search/double-click")), usual_search(1)).margins.empty());
}

}  // namespace ackboard::testing::search_margins_test
