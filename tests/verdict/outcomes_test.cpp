// How a job may end: `outcomes`, the obligations of scheduled handlers, and the branches of `enough`.
#include <fstream>
#include <map>

#include "explain/story/story.hpp"
#include "io/json/json.hpp"
#include "sim/report.hpp"
#include "tests/support/called_parts.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/searches.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::outcomes_test {
namespace {

using Counts = std::map<std::string, std::int64_t>;

std::string design(const std::string& name, const std::string& patch = "{}") {
  return patched(finding("outcomes/" + name), patch);
}

std::string with_links(const std::string& scenario, const std::string& links) {
  Json file = parsed_json(scenario);
  for (const Json& link : parsed_json(links))
    file["links"].push_back({{"from", link[0]}, {"to", link[1]}, {"protocol", link[2]}});
  return file.dump();
}

// A key is a measure, an outcome or "met". Each lost write must also have its explanation.
void check_run(const std::string& scenario, const Counts& expected) {
  const auto read = read_scenario(scenario, {});
  INFO(scenario << (read ? "" : read.error().front().message));
  REQUIRE(read.has_value());
  const Variant& variant = read.value().variants.front();
  Simulation simulation(variant.board);
  simulation.run({.keep = Keep::trace});
  const RunReport report = report_of(simulation, variant.goals);
  CHECK(report.outcome.fault.empty());
  Counts found{{"met", report.met}};
  for (const MeasureResult& each : report.measures)
    found[std::string(each.measure->name)] = each.value.value_or(-1);
  for (const OutcomeCount& each : report.outcomes)
    found[each.outcome.name] = static_cast<std::int64_t>(each.jobs);
  for (const auto& count : expected) {
    INFO(count.first);
    CHECK(found.at(count.first) == count.second);
  }
  CHECK(std::ssize(tell_first_stories(variant.board, simulation.trace(), StoryKind::lost_write, 9)) ==
        found.at("lost_writes"));
}

void check_says(const std::vector<std::string>& command, const std::string& scenario, int status,
                const std::string& words) {
  const Answer answer = ackboard_says(command, scenario);
  INFO(scenario << '\n' << answer.out << answer.error << "should say: " << words);
  CHECK(answer.status == status);
  CHECK(says(answer.out + answer.error, words));
}

void check_search(const std::string& scenario, int status, const std::string& words) {
  check_says({"search", "-", "--faults", "1", "--verbose"}, scenario, status, words);
}

std::string biller(const std::string& steps, const std::string& patch = "{}") {
  return patched(design("cron-work-is-never-lost", R"({"board": {"biller": {"handler": [)" + steps + "]}}}"),
                 patch);
}

constexpr const char* kKeepsItsRow =
    R"({"outcomes": {"sold": ["order", "stock", "charge"], "cancelled": ["order", "cancelled"]}})";
const std::string kAckThenBilled = R"("ack", {"step": "effect", "name": "billed", "does": "set"}, )";

}  // namespace

TEST_CASE("an empty outcome does not excuse a stale entity whose newest event has vanished") {
  check_search(R"({"version": 1, "name": "vanished",
    "board": {"shop": {"kind": "producer", "jobs": 2, "entities": 1}, "queue": {"kind": "broker"},
              "worker": {"kind": "worker",
                         "handler": ["ack", {"step": "effect", "name": "status", "does": "set", "only_if": "newer"}]},
              "db": {"kind": "database"}},
    "links": [{"from": "shop", "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "worker", "protocol": "amqp"},
              {"from": "worker", "to": "db", "protocol": "sql"}],
    "outcomes": {"done": ["status"], "none": []}, "goals": {"stale": "none"}})",
               1, "Stale");
}

TEST_CASE("each accepted job must end with exactly the listed effects of one outcome", "[outcomes]") {
  check_run(design("outcomes"), {{"sold", 1},
                                 {"cancelled", 1},
                                 {"wrong_outcomes", 1},
                                 {"dead_lettered", 1},
                                 {"lost_writes", 0},
                                 {"partially_applied", 0},
                                 {"met", 0}});
  check_run(design("outcomes", R"({"outcomes": {"late": ["cancelled", "charge", "order"]}})"),
            {{"late", 1}, {"wrong_outcomes", 0}, {"met", 1}});
  check_run(design("outcomes", R"({"goals": {"wrong_outcomes": "<= 1"}})"), {{"met", 1}});
  check_run(design("outcomes", R"({"outcomes": {"cancelled": ["order"]}})"),
            {{"sold", 2}, {"cancelled", 1}, {"met", 1}});
  check_run(design("outcomes", R"({"outcomes": null})"),
            {{"wrong_outcomes", -1}, {"applied", 2}, {"met", 0}});
  check_run(design("outcomes", R"({"until": "1 min", "goals": {"settled": "any"}})"),
            {{"sold", 1}, {"wrong_outcomes", 2}});
}

TEST_CASE("a dead-lettered job is judged, and an empty list allows one without effects", "[outcomes]") {
  const std::string untouched =
      patched(design("cancelled-order-keeps-its-row", kKeepsItsRow),
              R"({"board": {"worker": {"on_giving_up": null}}, "outcomes": {"cancelled": null},
          "faults": [{"kind": "fail", "part": "worker", "step": "effect", "job": 1}]})");
  check_run(untouched, {{"dead_lettered", 1}, {"wrong_outcomes", 1}, {"met", 0}});
  const std::string allowed = patched(untouched, R"({"outcomes": {"nothing": []}})");
  check_run(allowed, {{"nothing", 1}, {"met", 1}});
  check_run(patched(allowed, R"({"board": {"queue": {"dead_letter_queue": false}}})"),
            {{"nothing", 1}, {"wrong_outcomes", 0}, {"lost_writes", 3}});
}

TEST_CASE("a cancelled order may keep its row once an outcome says so", "[outcomes][slow]") {
  check_says({"run", "-"}, design("cancelled-order-keeps-its-row"), 1, R"(under "outcomes")");
  check_run(design("cancelled-order-keeps-its-row", kKeepsItsRow),
            {{"cancelled", 1}, {"undone", 1}, {"partially_applied", 0}, {"lost_writes", 0}, {"met", 1}});
}

TEST_CASE("outcomes hide neither a duplicate nor the loss of an effect that they do not list", "[outcomes]") {
  const std::string sale = design("cancelled-order-keeps-its-row", R"({"outcomes": {"sold": ["order"]},
      "board": {"worker": {"on_giving_up": null, "handler": [{"step": "effect", "name": "order"}, "ack", {"step": "call", "to": "bank"}]}},
      "faults": [{"kind": "crash", "part": "worker", "before": "call", "job": 1}]})");
  check_run(sale, {{"sold", 1}, {"wrong_outcomes", 0}, {"lost_writes of charge", 1}});
  check_run(patched(sale, R"({"faults": [{"kind": "crash", "part": "worker", "before": "ack", "job": 1}]})"),
            {{"sold", 1}, {"duplicates", 1}});
}

TEST_CASE("an outcome that is a part of another hides no lost write", "[outcomes]") {
  const std::string early_ack = design("cancelled-order-keeps-its-row", R"({
      "outcomes": {"sold": ["order", "charge"], "declined": ["order"]}, "board": {"worker": {"on_giving_up": null,
      "handler": [{"step": "effect", "name": "order", "does": "set"}, "ack", {"step": "call", "to": "bank", "key": "business_id"}]}},
      "faults": [{"kind": "crash", "part": "worker", "before": "call", "job": 1}]})");
  check_run(early_ack, {{"declined", 1}, {"lost_writes of charge", 1}, {"partially_applied", 0}, {"met", 0}});
  check_search(without_uncalled_parts(
                   patched(early_ack, R"({"goals": {"lost_writes": null}, "outcomes": {"nothing": []}})")),
               0, "whether `charge` is missing");
  check_run(design("cancelled-order-keeps-its-row", R"({"board": {"worker": {"on_giving_up": null}},
      "outcomes": {"sold": ["order", "charge"], "declined": ["order"]}})"),
            {{"declined", 1}, {"dead_lettered", 1}, {"met", 1}});
}

TEST_CASE("the jobs of a producer that no outcome mentions must still be applied", "[outcomes]") {
  const std::string two = design("outcomes", R"({"outcomes": {"cancelled": []},
      "board": {"cron": {"kind": "producer", "jobs": 1, "every": null, "older_than": null, "unless": null}}, "faults": null})");
  check_run(two, {{"sold", 3}, {"wrong_outcomes", 0}, {"met", 1}});
  const std::string stuck =
      patched(two, R"({"faults": [{"kind": "fail", "part": "canceller", "step": "effect", "from": "0 s"}]})");
  check_run(stuck, {{"wrong_outcomes", 0}, {"cancelled", 1}});
  check_run(patched(stuck, R"({"outcomes": {"cancelled": null}})"), {{"wrong_outcomes", 1}});
  check_says({"check", "-"}, patched(two, R"({"outcomes": {"both": ["order", "cancelled"]}})"), 2,
             "no job can have them all");
}

TEST_CASE("a failure names the nearest outcome and the difference", "[outcomes][slow]") {
  const std::string extra = "The nearest outcome is `sold`, which does not allow `cancelled`.";
  check_says({"run", "-"}, design("outcomes"), 1,
             "in the end, the nearest outcome is `sold`, which does not allow `cancelled`");
  check_says({"explain", "--verbose", "-"}, design("outcomes"), 0, extra);
  check_says({"explain", "--verbose", "-"}, design("outcomes"), 0,
             "Job 3 ended with `order`, `charge` and `cancelled`");
  check_says({"explain", "--verbose", "-", "--job", "3"}, design("outcomes"), 0, extra);
  check_says({"run", "-"}, design("outcomes", R"({"outcomes": {"cancelled": null}})"), 1,
             "the nearest outcome is `sold`, which also needs `charge`");
}

TEST_CASE("the search finds an order that is paid and cancelled once outcomes forbid it",
          "[outcomes][large]") {
  check_says({"run", "-"}, design("paid-and-cancelled"), 0, R"(under "outcomes")");
  check_search(design("paid-and-cancelled", R"({"goals": null, "outcomes": {"paid": ["charge", "paid"]}})"),
               0, "whether `cancelled` is missing");
  check_search(design("paid-and-cancelled",
                      R"({"outcomes": {"paid": ["charge", "paid"], "cancelled": ["cancelled"]}})"),
               1, "the nearest outcome is");
}

TEST_CASE("a realistic checkout passes with and without outcomes, unless it forgets the refund",
          "[outcomes][long]") {
  for (
      const char* patch :
      {"{}",
       R"({"outcomes": {"sold": ["stock", "charge", "confirmed", "parcel"], "cancelled": ["cancelled"]}})"}) {
    check_says({"search", "-", "--variant", "correct", "--verbose"}, design("checkout", patch), 0,
               "20 of 20 steps, 9 of 9 branches");
    check_says({"search", "-", "--variant", "no-refund"}, design("checkout", patch), 1, "`charge`");
  }
}

TEST_CASE("malformed outcomes are errors with their place", "[outcomes]") {
  const auto check_error = [](const std::string& outcomes, const std::string& path,
                              const std::string& words) {
    const std::vector<Problem> problems =
        read_scenario(design("paid-and-cancelled", R"({"outcomes": )" + outcomes + "}"), {}).error_or({});
    INFO(outcomes);
    REQUIRE(problems.size() == 1);
    CHECK(problems.front().path == path);
    CHECK(problems.front().place.line == 1);
    CHECK(says(problems.front().message + " -> " + problems.front().nearest, words));
  };
  check_error(R"({"sold": ["paid", "chrage"]})", "outcomes.sold.1", "-> charge");
  check_error(R"({"sold": ["paid", "paid"]})", "outcomes.sold.1", "listed twice");
  check_error(R"({"sold": [1]})", "outcomes.sold.0", "the name of an effect");
  check_error(R"({"sold": "paid"})", "outcomes.sold", "a list of effects");
  check_error(R"({"a": ["paid", "charge"], "b": ["charge", "paid"]})", "outcomes.b",
              R"(the same effects as "a")");
  check_error(R"({"none": []})", "outcomes", "No outcome lists an effect");
  check_error(R"([["paid"]])", "outcomes", "an object of outcomes");
  check_says({"check", "-"}, design("paid-and-cancelled", R"({"goals": {"wrong_outcomes": "none"}})"), 2,
             "No outcome can be wrong");
}

TEST_CASE("a scheduled handler that has committed an effect owes its other unconditional ones",
          "[outcomes]") {
  const Counts lost{{"lost_writes of charge", 1}, {"partially_applied", 1}, {"applied", 0}, {"met", 0}};
  check_run(design("cron-work-is-never-lost"), lost);
  check_run(biller(kAckThenBilled + R"({"step": "call", "if": "billed"})"), lost);
  check_run(biller(kAckThenBilled + R"({"step": "call", "if": "due"})"), lost);
  check_run(biller(kAckThenBilled + R"({"step": "call", "unless": "charge"})"), lost);
  check_run(
      biller(R"("ack", {"step": "effect", "undoes": "due"}, "call", {"step": "effect", "name": "billed"})"),
      lost);
  check_run(biller(kAckThenBilled + R"({"step": "call", "if": "redelivered"})", R"({"faults": null})"),
            {{"lost_writes", 0}, {"applied", 1}});
  check_run(biller(kAckThenBilled + R"({"step": "effect", "undoes": "due", "if": "due"}, "call")",
                   R"({"faults": [{"kind": "crash", "part": "biller", "before": "condition", "job": 1}]})"),
            lost);
  check_search(design("cron-work-is-never-lost"), 1, "lacks `charge`");
  // The ordinary handler also sets `closed`, which obliges the canceller to nothing.
  check_run(design("outcomes", R"({"outcomes": null, "faults": null})"), {{"applied", 3}, {"met", 1}});
}

TEST_CASE("a scheduled handler also owes the effects downstream", "[outcomes]") {
  const std::string chain = with_links(
      biller(kAckThenBilled + R"("publish")", R"({"faults": null,
      "board": {"next": {"kind": "broker"}, "charger": {"kind": "worker", "handler": ["ack", "call"]}}})"),
      R"([["biller", "next", "amqp"], ["next", "charger", "amqp"], ["charger", "bank", "http1"]])");
  check_run(chain, {{"applied", 1}, {"met", 1}});
  for (const std::string place : {R"("biller", "before": "publish")", R"("charger", "before": "call")"})
    check_run(patched(chain, R"({"faults": [{"kind": "crash", "job": 1, "part": )" + place + "}]}"),
              {{"lost_writes of charge", 1}, {"met", 0}});
}

TEST_CASE("the effects of the two branches of enough exclude each other", "[outcomes]") {
  check_run(design("debited-and-rejected"), {{"wrong_outcomes", 1}, {"met", 0}});
  check_search(design("debited-and-rejected"), 1, "`balance` and `rejected`, which exclude each other");
  check_run(design("debited-and-rejected", R"({"faults": null, "board": {"app": {"jobs": 2}}})"),
            {{"applied", 1}, {"declined", 1}, {"met", 1}});
  check_run(design("debited-and-rejected", R"({"outcomes": {"debited": ["balance"]}})"),
            {{"wrong_outcomes", 1}});
  check_run(design("debited-and-rejected", R"({"outcomes": {"both": ["balance", "rejected"]}})"),
            {{"both", 1}, {"met", 1}});
}

TEST_CASE("outcomes that allow more than those of the baseline are a regression", "[outcomes]") {
  const TemporaryFolder folder;
  const std::string scenario = design("cancelled-order-keeps-its-row", kKeepsItsRow),
                    baseline = folder.file("baseline.json");
  std::ofstream(baseline) << ackboard_says({"run", "-", "--format", "json"}, scenario).out;
  const auto check_change = [&](const std::string& outcomes, int status, const std::string& words) {
    check_says({"run", "-", "--baseline", baseline, "--fail-on", "regression"},
               patched(scenario, R"({"outcomes": )" + outcomes + "}"), status, words);
  };
  check_change(R"({"sold": null, "done": ["charge", "stock", "order"]})", 0, "no regressions");
  check_change(R"({"stuck": ["order", "stock"]})", 1, R"(the outcome "stuck" allows an end state)");
  check_change(R"({"sold": ["order", "charge"]})", 1, R"(no outcome lists "stock" any more)");
}

}  // namespace ackboard::testing::outcomes_test
