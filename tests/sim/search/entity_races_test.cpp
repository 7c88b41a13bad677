// The search makes two jobs meet at their entity, whatever the file's traffic is.
#include <bit>

#include "tests/support/catch.hpp"
#include "tests/support/entity_designs.hpp"

namespace ackboard::testing::entity_races_test {
namespace {

// The first goal that fails, or "pass". The counterexample must also fail in `run`.
std::string result_of(const std::string& scenario, const std::string& name = {}) {
  const Variant file = searched(scenario, name);
  const JudgedSearch judged = judge_search(file, usual_search(1));
  if (judged.result.breaks.empty())
    return conclusion_of(judged) == Conclusion::pass ? "pass" : "inconclusive";
  const Variant& variant = searched_variant(judged, file);
  const Break& found = judged.result.breaks.front();
  CHECK_FALSE(passes_with(variant, found.faults));
  return std::string(variant.goals.at(static_cast<std::size_t>(std::countr_zero(found.bit))).measure->name);
}

const std::string kAtomicCredit =
    R"("credit": {"handler": ["begin", "record", {"step": "effect", "name": "balance"}, "commit", "ack"]})";
const std::string kFetchAndSet = R"({"step": "fetch", "to": "source"}, {"step": "effect", "does": "set"})";

}  // namespace

TEST_CASE("the search races the jobs of two producers that arrive far apart, in either order") {
  for (const std::string late : {"topups", "buyers"})
    CHECK(result_of(shared_wallet(R"({"board": {")" + late + R"(": {"arrivals": ["9 h"]}}})")) ==
          "wrong_totals");
  CHECK(result_of(shared_wallet(R"({"board": {)" + kAtomicCredit + "}}")) == "pass");
}

TEST_CASE("two producers race although no pause makes up for the longer way of one") {
  CHECK(
      result_of(shared_wallet(
          R"({"search": {"assume": {"pause": "1 ms"}}, "board": {"buyers": {"arrivals": ["9 h"]}, "credit": {"handler": [
    {"step": "begin", "takes": "77 s"}, "record", {"step": "read", "name": "balance"}, {"step": "effect", "name": "balance", "does": "add_to_read"}, "commit", "ack"]}}})")) ==
      "wrong_totals");
}

TEST_CASE("a large credit does not hide a race between debits") {
  CHECK(result_of(shared_wallet(R"({"board": {"topups": {"amount": 9000}, )" + kAtomicCredit +
                                R"(, "debit": {"workers": 2, "handler": [
    {"step": "begin", "takes": "2 min"}, "record", {"step": "read", "name": "balance"}, {"step": "effect", "name": "balance", "if": "enough"}, "commit", "ack"]}}})")) ==
        "below_minimum");
}

TEST_CASE("a large opening does not hide a debit that never tests the minimum") {
  CHECK(result_of(shared_wallet(R"({"board": {)" + kAtomicCredit + R"(, "debit": {"handler": [
    "begin", "record", {"step": "effect", "name": "balance"}, "commit", "ack"]}}})")) == "below_minimum");
}

TEST_CASE("a credit lands between a declined debit and its redelivery") {
  CHECK(result_of(shared_wallet(R"({"board": {"topups": {"arrivals": ["1 h"]}, "buyers": {"opening": 0}, )" +
                                kAtomicCredit + R"(, "debit": {"handler": [
    "begin", {"step": "read", "name": "balance", "lock": true}, {"step": "effect", "name": "balance", "if": "enough", "unless": "balance"},
    {"step": "effect", "name": "rejected", "does": "set", "unless": "balance"}, "commit", "ack"]}},
    "goals": {"stale": "any"}, "outcomes": {"paid": ["balance"], "refused": ["rejected"]}})")) ==
        "wrong_outcomes");
}

TEST_CASE("a mutex fails only if a pause can outlast it", "[slow]") {
  const std::string design = finding("designs/shared-entities");
  CHECK(result_of(design, "mutex") == "wrong_totals");
  CHECK(result_of(patched(design, R"({"search": {"assume": {"pause": "10 s"}}})"), "mutex") == "pass");
}

TEST_CASE("the search lets an entity change between a fetch and its write") {
  for (const std::string traffic : {R"("jobs": 1)", R"("jobs": 3)", R"("jobs": 2, "entities": 2)"})
    CHECK(result_of(event_endpoint(kFetchAndSet, R"({"board": {"events": {"arrivals": "at once", )" +
                                                     traffic + "}}}")) == "stale");
  CHECK(result_of(event_endpoint(kMutex + ", " + kFetchAndSet,
                                 R"({"search": {"assume": {"pause": "5 s"}}})")) == "pass");
  CHECK(result_of(event_endpoint(
            R"({"step": "fetch", "to": "source"}, {"step": "effect", "does": "set", "only_if": "newer"})")) ==
        "pass");
}

TEST_CASE("`newer` alone does not keep two calls in order") {
  CHECK(
      result_of(event_endpoint(
          R"({"step": "effect", "does": "set", "only_if": "newer"}, {"step": "call", "to": "market", "does": "set", "if": "newer"})")) ==
      "stale");
}

}  // namespace ackboard::testing::entity_races_test
