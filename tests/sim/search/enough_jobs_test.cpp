// A search adds jobs to a scenario that has too few to fill a batch or to reuse a counter.
#include "verdict/enough_jobs.hpp"

#include <string>

#include "tests/support/catch.hpp"
#include "tests/support/searches.hpp"

namespace ackboard::testing::search_enough_jobs_test {
namespace {

Variant one_job(const std::string& patch) {
  return searched(patched(R"({"version": 1, "name": "one-job",
    "board": {"shop": {"kind": "users", "jobs": 1}, "queue": {"kind": "broker", "tries": 20},
              "worker": {"kind": "worker", "handler": "id_check"}},
    "links": [{"from": "shop", "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "worker", "protocol": "amqp"}],
    "goals": {"duplicates": "none", "lost_writes": "none"}})",
                          patch));
}

std::optional<Variant> with_enough_jobs(const Variant& variant, std::uint64_t seed) {
  const std::optional<Scope> scope = scope_with_enough_jobs(variant, seed);
  return scope ? variant_in(variant, *scope) : std::nullopt;
}

// Zero if the search adds no jobs.
std::uint32_t jobs_of_burst(const std::string& patch) {
  const std::optional<Variant> burst = with_enough_jobs(one_job(patch), 1);
  return burst ? burst->board.jobs : 0;
}

}  // namespace

TEST_CASE("a burst fills every batch and reuses every counter") {
  CHECK(jobs_of_burst("{}") == 0);
  CHECK(jobs_of_burst(R"({"board": {"worker": {"batch": 10}}})") == 10);
  CHECK(jobs_of_burst(R"({"board": {"worker": {"ack_every": 4}}})") == 4);
  CHECK(jobs_of_burst(R"({"board": {"shop": {"content": "alike"}}})") == 2);
  CHECK(jobs_of_burst(R"({"goals": {"order_kept": true}})") == 2);
  CHECK(jobs_of_burst(R"({"board": {"worker": {"replicas": 3,
                          "handler": [{"step": "record", "key": "delivery_tag"}, "effect", "ack"]}}})") == 4);
  CHECK(jobs_of_burst(R"({"board": {"worker": {"batch": 5000}}})") == kMostAddedJobs);
}

TEST_CASE("jobs count towards a batch only if they are in the queue at once") {
  CHECK(jobs_of_burst(R"({"board": {"shop": {"jobs": 3}, "worker": {"batch": 3}}})") == 0);
  CHECK(jobs_of_burst(
            R"({"board": {"shop": {"jobs": 50, "arrivals": "every 1 s"}, "worker": {"batch": 3}}})") == 3);
}

TEST_CASE("a burst fills a batch of every replica") {
  CHECK(jobs_of_burst(R"({"board": {"shop": {"jobs": 10}, "worker": {"replicas": 3, "batch": 10}}})") == 30);
  CHECK(jobs_of_burst(R"({"board": {"shop": {"jobs": 30}, "worker": {"replicas": 3, "batch": 10}}})") == 0);
}

TEST_CASE("a burst is added if the broker holds a batch's worth, but no full batch forms") {
  CHECK(jobs_of_burst(R"({"board": {"shop": {"jobs": 4, "arrivals": "every 10 ms"},
                          "worker": {"workers": 4, "batch": 3, "handling_time": "1 s"}}})") == 3);
}

TEST_CASE("a burst does not fail a goal on speed or on the number of jobs") {
  const Variant variant = one_job(R"({"board": {"worker": {"batch": 4, "handling_time": "1 s"}},
    "goals": {"applied": 1, "effects": 1}, "search": {"assume": {"pause": "1 s"}}})");
  const JudgedSearch judged = judge_search(variant, usual_search(1));
  CHECK(conclusion_of(judged) == Conclusion::pass);
  CHECK(judged.coverage.jobs_at_once == 4);
  CHECK(searched_variant(judged, variant).board.jobs == 1);
  const Variant burst =
      with_enough_jobs(one_job(R"({"board": {"worker": {"batch": 4}}, "goals": {"latency_max": "< 20 ms"}})"),
                       1)
          .value();
  CHECK(passes_with(burst, {}));
}

TEST_CASE("a counterexample that needs the burst refers to the burst's board") {
  const Variant variant = searched(finding("search/gate-one-job"));
  CHECK(search(variant.board, variant.goals, options_for(variant, usual_search(1))).breaks.empty());
  const JudgedSearch judged = judge_search(variant, usual_search(1));
  REQUIRE(conclusion_of(judged) == Conclusion::fail);
  const Variant& burst = searched_variant(judged, variant);
  CHECK(burst.board.jobs == 2);
  CHECK(!passes_with(burst, judged.result.breaks.front().faults));
}

}  // namespace ackboard::testing::search_enough_jobs_test
