// The rules of conditions, schedulers, compensation, totals and stored offsets.
#include <nlohmann/json.hpp>

#include "io/scenario/scenario.hpp"
#include "sim/report.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/searches.hpp"
#include "tests/support/told.hpp"

namespace ackboard::testing::recovery_test {
namespace {

using Counts = std::map<std::string, std::int64_t>;

std::string design(const std::string& name, const std::string& patch = "{}") {
  return testing::patched(finding("designs/" + name), patch);
}

void check_counts(const std::string& scenario, const std::string& name, const Counts& counts) {
  const std::vector<Variant> variants = variants_of(scenario);
  const auto variant = std::find_if(variants.begin(), variants.end(),
                                    [&name](const Variant& each) { return each.name == name; });
  REQUIRE(variant != variants.end());
  Simulation simulation(variant->board);
  const Tally& tally = simulation.run({});
  INFO(scenario << name);
  CHECK(tally.fault.empty());
  for (const auto& [measure, count] : counts) {
    INFO(measure);
    if (measure == "balance") {
      CHECK(variant->board.users_of(JobId{0}).opening + simulation.state().totals.at(0).change == count);
    } else {
      CHECK((measure == "met"
                 ? std::int64_t{report_of(simulation, variant->goals).met}
                 : find_measure_kind(measure)->value(tally, variant->board).value_or(-1)) == count);
    }
  }
}

// One worker with a database and a provider. The patch is applied last.
std::string shop(const std::string& worker, const std::string& faults = "[]",
                 const std::string& patch = "{}") {
  const std::string plain = design(
      "undo-runs-twice",
      R"({"variants": null, "goals": {"applied": null}, "board": {"worker": {"on_giving_up": null}}})");
  return testing::patched(
      testing::patched(plain, R"({"board": {"worker": {)" + worker + R"(}}, "faults": )" + faults + "}"),
      patch);
}

void check_shop(const std::string& scenario, const Counts& counts) {
  check_counts(scenario, "default", counts);
}

void check_error(const std::string& scenario, const std::string& words) {
  std::string all;
  for (const Problem& problem : read_scenario(scenario, {}).error_or({}))
    all += problem.message + " " + problem.nearest + "\n";
  INFO(all << "should have: " << words);
  CHECK(all.find(words) != std::string::npos);
}

constexpr const char* kRefund =
    R"("on_giving_up": [{"step": "call", "key": "business_id", "undoes": "charge"}])";
constexpr const char* kEffectAlwaysFails =
    R"([{"kind": "fail", "part": "worker", "step": "effect", "from": "0 s"}])";
constexpr const char* kThreeTries = R"({"board": {"queue": {"tries": 3}}})";
constexpr const char* kWallet =
    R"({"board": {"users": {"jobs": 3, "entities": 1, "amount": -40, "opening": 100, "minimum": 0},
  "queue": {"tries": 9}, "worker": {"workers": 3}}})";

}  // namespace

TEST_CASE("the six designs of recovery give their counts") {
  check_counts(design("if-refund-of-the-winner"), "bug",
               {{"effects of order", 1}, {"partially_applied", 1}, {"duplicates", 0}});
  check_counts(design("if-refund-of-the-winner"), "fix",
               {{"applied", 1}, {"partially_applied", 0}, {"met", 1}});
  check_counts(design("scheduler-cancels-a-paid-order"), "bug",
               {{"partially_applied", 1}, {"undone", 0}, {"deliveries", 2}});
  check_counts(design("scheduler-cancels-a-paid-order"), "fix",
               {{"applied", 1}, {"deliveries", 2}, {"met", 1}});
  check_counts(design("scheduler-recovers-a-lost-job"), "bug", {{"applied", 2}, {"lost_writes", 1}});
  check_counts(
      design("scheduler-recovers-a-lost-job", R"({"goals": {"completion_time": "5400 s .. 5401 s"}})"), "fix",
      {{"applied", 3}, {"deliveries", 4}, {"met", 1}});
  check_counts(design("total-lost-update"), "bug", {{"balance", 81}, {"wrong_totals", 1}});
  check_counts(design("total-lost-update"), "fix", {{"balance", 62}, {"met", 1}});
  check_counts(design("undo-after-a-timeout"), "bug",
               {{"applied", 1}, {"undone", 1}, {"partially_applied", 1}});
  check_counts(design("undo-after-a-timeout"), "fix",
               {{"applied", 2}, {"undone", 1}, {"lost_writes", 0}, {"met", 1}});
  check_counts(design("undo-runs-twice"), "bug",
               {{"effects of charge", 1}, {"duplicates", 1}, {"jobs_charged_twice", 0}});
  check_counts(design("undo-runs-twice"), "fix", {{"duplicates", 0}, {"undone", 1}, {"met", 1}});
}

TEST_CASE("a worker gives up on its last attempt or when it refuses, but not in a crash") {
  const std::string refund = kRefund;
  check_shop(shop(refund, kEffectAlwaysFails, kThreeTries), {{"deliveries", 3}, {"undone", 1}, {"met", 0}});
  check_shop(shop(refund, kEffectAlwaysFails, R"({"goals": {"undone": "any"}})"),
             {{"undone", 1}, {"met", 1}});
  check_shop(shop(refund + R"(, "on_failure": "refuse")", kEffectAlwaysFails, kThreeTries),
             {{"deliveries", 1}, {"undone", 1}});
  check_shop(shop(refund, R"([{"kind": "fail", "part": "worker", "step": "effect", "job": 1}])", kThreeTries),
             {{"applied", 1}, {"met", 1}});
  check_shop(shop(refund, R"([{"kind": "crash", "part": "worker", "after": "call", "job": 1}])"),
             {{"partially_applied", 1}});
}

TEST_CASE("a failure inside on_giving_up ends it") {
  const std::string worker =
      R"("on_giving_up": [{"step": "effect", "name": "log"}, {"step": "call", "undoes": "charge"}])";
  check_shop(shop(worker), {{"applied", 1}, {"effects of log", 0}});
  check_shop(shop(worker, kEffectAlwaysFails), {{"partially_applied", 1}});
  check_shop(
      shop(worker, R"([{"kind": "fail", "part": "worker", "step": "effect", "position": 1, "job": 1}])"),
      {{"undone", 1}, {"effects of log", 1}});
}

TEST_CASE("an undo cancels one earlier application and no later one") {
  const std::string undo = R"({"step": "effect", "undoes": "effect"})";
  check_shop(shop(R"("handler": [)" + undo + R"(, "effect", "ack"])"), {{"applied", 1}, {"duplicates", 1}});
  check_shop(shop(R"("handler": ["effect", "effect", )" + undo + R"(, "ack"])"),
             {{"applied", 1}, {"duplicates", 1}});
  check_shop(shop(R"("handler": ["effect", )" + undo + R"(, "effect", "ack"])"),
             {{"applied", 1}, {"duplicates", 0}});
  check_shop(shop(R"("handler": [{"step": "effect", "undoes": "effect", "does": "set"}, "effect", "ack"])"),
             {{"met", 1}});
}

TEST_CASE("a condition sees committed work, and no call in flight") {
  const std::string worker = R"("workers": 2, "handler": [{"step": "call", "unless": "charge"}, "ack"])";
  check_shop(shop(worker, R"([{"kind": "repeat", "job": 1, "after": "1 s"}])"), {{"met", 1}});
  check_shop(shop(worker, R"([{"kind": "repeat", "job": 1, "after": "100 ms"}])"), {{"duplicates", 1}});
  check_shop(shop(worker, R"([{"kind": "lose", "what": "answer", "nth": 1}])"), {{"lost_writes", 1}});
}

TEST_CASE("a webhook attempt that found the endpoint down makes the next one a redelivery") {
  const std::string worker = R"("handler": [{"step": "call", "unless": "redelivered"}, "ack"])";
  const std::string webhook =
      R"({"board": {"users": {"arrivals": ["1 s"]}, "queue": {"redelivery": "webhook", "tries": null}, "db": null},
    "links": [{"from": "users", "to": "queue", "protocol": "http1"}, {"from": "queue", "to": "worker", "protocol": "http1"},
              {"from": "worker", "to": "bank", "protocol": "http1"}]})";
  check_shop(shop(worker, "[]", webhook), {{"applied", 1}});
  check_shop(shop(worker, R"([{"kind": "crash", "part": "worker", "at": "500 ms"}])", webhook),
             {{"lost_writes", 1}});
}

TEST_CASE("only a locked read keeps debits above the minimum") {
  const auto wallet = [](const std::string& lock) {
    return shop(R"("handler": ["begin", {"step": "read", "lock": )" + lock +
                    R"(}, {"step": "effect", "if": "enough"}, "commit", "ack"])",
                "[]", kWallet);
  };
  check_shop(wallet("false"), {{"balance", -20}, {"below_minimum", 1}, {"wrong_totals", 0}, {"met", 0}});
  check_shop(wallet("true"),
             {{"balance", 20}, {"applied", 2}, {"declined", 1}, {"lost_writes", 0}, {"met", 1}});
}

TEST_CASE("a payout whose debit was declined is half done") {
  check_shop(
      shop(
          R"("handler": ["begin", {"step": "read", "lock": true}, {"step": "effect", "if": "enough"}, "commit", "call", "ack"])",
          "[]", kWallet),
      {{"declined", 1}, {"partially_applied", 1}, {"met", 0}});
}

TEST_CASE("a job that a scan will select is pending, and scans that never help do not settle") {
  const std::string name = "scheduler-recovers-a-lost-job";
  check_counts(design(name, R"({"until": "1 h"})"), "fix", {{"lost_writes", 0}, {"settled", 0}});
  check_counts(design(name, R"({"until": "1 min", "faults": []})"), "fix", {{"met", 1}});
  check_counts(design(name, R"({"variants": {"fix": {"board": {"sweeper": {"replicas": 2}}}}})"), "fix",
               {{"deliveries", 5}, {"met", 1}});
  check_counts(
      design(
          name,
          R"({"variants": {"fix": {"more_faults": [{"kind": "crash", "part": "sweeper", "at": "1 min", "restart_after": "never"}]}}})"),
      "fix", {{"lost_writes", 1}});
  const std::string stuck = design(
      name,
      R"({"board": {"worker": {"handler": ["record", "begin", {"step": "effect", "name": "mail"}, "commit"]}}})");
  check_counts(stuck, "fix", {{"applied", 2}, {"settled", 0}});
  check_counts(testing::patched(stuck, R"({"board": {"db": {"record_kept_for": "90 d"}}})"), "fix",
               {{"met", 1}});
}

TEST_CASE("a stored offset stops a redelivery, but not a second publish") {
  const std::string worker = R"("handler": ["begin", "store_offset", "effect", "commit", "ack"])";
  const std::string topic =
      R"({"board": {"users": {"jobs": 2}, "queue": {"redelivery": "offset", "tries": null}}})";
  check_shop(shop(worker, R"([{"kind": "crash", "part": "worker", "after": "commit", "job": 1}])", topic),
             {{"suppressed", 1}, {"met", 1}});
  check_shop(shop(worker + R"(, "auto_ack": true)",
                  R"([{"kind": "crash", "part": "worker", "before": "commit", "job": 2}])", topic),
             {{"met", 1}});
  check_shop(shop(worker, R"([{"kind": "repeat", "job": 1}])", topic), {{"duplicates", 1}});
  check_shop(shop(worker + R"(, "workers": 2)",
                  R"([{"kind": "slow", "part": "worker", "before": "begin", "by": "1 s", "job": 1}])", topic),
             {{"lost_writes", 1}});
}

TEST_CASE("a single cumulative acknowledgment settles an earlier message that is still running") {
  const std::string faults =
      R"([{"kind": "slow", "part": "worker", "before": "call", "by": "1 s", "job": 1}, {"kind": "crash", "part": "worker", "at": "500 ms"}])";
  const std::string each =
      shop(R"("workers": 2)", faults,
           R"({"board": {"users": {"jobs": 2}, "queue": {"redelivery": "lease", "tries": 3}}})");
  check_shop(each, {{"applied", 2}});
  check_shop(testing::patched(each, R"({"board": {"queue": {"ack_covers_earlier": true}}})"),
             {{"applied", 1}});
}

TEST_CASE("a combination of recovery that makes no sense gets an error that says why") {
  check_error(shop(R"("on_giving_up": [{"step": "call", "undoes": "chrage"}])"),
              "no step applies an effect of that name");
  check_error(shop(R"("on_giving_up": ["ack"])"), "`on_failure` settles the delivery");
  check_error(shop(R"("handler": [{"step": "effect", "if": "effect", "unless": "effect"}])"), "never runs");
  check_error(shop(R"("handler": [{"step": "effect", "if": "enough"}])", "[]", kWallet),
              "needs a `read` step");
  check_error(shop(R"("handler": [{"step": "effect", "does": "add_to_read"}])", "[]", kWallet),
              "needs a `read` of `effect`");
  check_error(shop(R"("handler": [{"step": "read", "lock": true}, "effect"])", "[]", kWallet),
              "only a transaction can hold");
  check_error(shop(R"("handler": ["read", "effect"])"), "the producers have none");
  check_error(shop(R"("handler": ["begin", "store_offset", "effect", "commit"])"), "needs offsets");
  check_error(shop(R"("handler": ["condition"])"), "condition");
  check_error(shop(kRefund, "[]", R"({"board": {"users": {"amount": 1.5, "entities": 1}}})"),
              "a whole number");
  check_error(shop(kRefund, "[]", R"({"goals": {"wrong_totals": "none"}})"), "no totals");
  check_error(
      design("scheduler-cancels-a-paid-order", R"({"board": {"cron": {"if": null, "unless": null}}})"),
      "every scan would select every job");
  nlohmann::json unlinked = nlohmann::json::parse(design("scheduler-cancels-a-paid-order"));
  unlinked["links"].erase(7);
  check_error(unlinked.dump(), "add a link from `reaper` to `bank`");
  nlohmann::json shared = nlohmann::json::parse(shop(R"("handler": [{"step": "effect", "unless": "effect"}])",
                                                     "[]", R"({"board": {"other": {"kind": "worker"}}})"));
  shared["links"].push_back({{"from", "queue"}, {"to", "other"}, {"protocol", "amqp"}, {"queue", "second"}});
  check_error(shared.dump(), "several queues apply separately");
}

}  // namespace ackboard::testing::recovery_test
