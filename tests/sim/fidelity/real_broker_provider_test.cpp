// What a real PostgreSQL, a real RabbitMQ and a payment API with idempotency keys did when a worker died, an
// answer was lost, a row was deleted too early, or a link fell silent.
#include <cmath>
#include <string>

#include "tests/sim/fidelity/fidelity.hpp"
#include "tests/sim/fidelity/real_broker.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/told.hpp"

namespace ackboard::real_broker_provider_test {

using fidelity::agree;
using fidelity::agree_nearly;

namespace {

std::string key_named(const std::string& measured) {
  if (measured == "none") return "none";
  return measured == "random" ? "fresh" : "message_id";
}

// Seconds as a page shows them.
nlohmann::json rounded(double seconds) { return std::round(seconds * 100) / 100; }

}  // namespace

COMPARISON("a retry charges twice unless the provider gets a stable idempotency key") {
  for (const std::string_view id : real_broker::kProviderRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    const bool dies = id.starts_with("I.crash");
    const std::string fault = dies
                                  ? R"({"kind": "crash", "part": "worker", "after": "call", "job": 4})"
                                  : R"({"kind": "lose", "what": "answer", "link": "worker->bank", "job": 4})";
    const Run run(patched(
                      provider_board(), R"({"board": {
        "worker": {"handler": ["begin", "record", {"step": "call", "key": ")" +
                                            key_named(setup.at("key")) +
                                            R"("}, {"step": "effect", "name": "ledger"}, "commit", "ack"]},
        "bank": {"idempotency_keys": )" + setup.at("provider_honours_key").dump() +
                                            R"(}}, "faults": [)" + fault + "]}"),
                  {.keep = Keep::trace});
    agree("deliveries", run.count("deliveries"), observed.at("deliveries"));
    agree("provider calls", run.times(What::called), observed.at("provider_calls"));
    agree("charges begun", run.count("provider_calls"), observed.at("charges"));
    agree("charges", run.count("effects of charge"), observed.at("charges"));
    agree("charged twice", run.charged_twice(), real_broker::words(observed.at("charged_twice")));
    agree("ledger rows", run.count("effects of ledger"), observed.at("ledger_rows"));
  }
}

COMPARISON("a blocked insert of a key proceeds when the first inserter dies") {
  for (const std::string_view id : real_broker::kBlockedRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    // Two workers with one database: the second copy comes while the first works for an hour.
    const Run run = run_board(R"({"version": 1, "name": "blocked", "board": {
        "shop": {"kind": "users", "jobs": 1}, "queue": {"kind": "broker"},
        "worker": {"kind": "worker", "replicas": 2, "prefetch": 1, "handling_time": "1 h", "handler": "id_check"},
        "database": {"kind": "database"}},
      "links": [{"from": "shop", "to": "queue", "protocol": "amqp", "rtt": "0 s"},
                {"from": "queue", "to": "worker", "protocol": "amqp", "rtt": "0 s"},
                {"from": "worker", "to": "database", "protocol": "sql", "rtt": "0 s"}],
      "faults": [{"kind": "repeat", "job": 1, "after": "0 s"},
                 {"kind": "crash", "part": "worker 1", "at": "500 ms", "restart_after": "never"}]})");
    const std::vector<Duration> recorded = run.moments(What::key_recorded);
    REQUIRE(recorded.size() >= 2);
    CHECK(observed.at("rowcount") == 1);
    const auto blocked_ms = std::chrono::duration_cast<std::chrono::milliseconds>(recorded[1]).count();
    const nlohmann::json& real = observed.at("blocked_ms");
    agree_nearly("blocked ms", blocked_ms, real, std::abs(blocked_ms - real.get<std::int64_t>()) <= 10);
    CHECK(run.times(What::waiting_for_key) >= 1);
  }
}

COMPARISON("a deduplication row that is deleted too early stops no duplicate") {
  for (const std::string_view id : real_broker::kPrunedRows) {
    INFO(id);
    const auto [row, observed] = real_broker::row(id);
    const nlohmann::json& setup = row;  // no lambda may take a structured binding
    const auto seconds = [&setup](const char* name) { return setup.at(name).dump() + " s"; };
    const Run run = run_board(
        kBoard, R"({"board": {"users": {"jobs": )" + setup.at("messages").dump() +
                    R"(}, "payments": {"handler": "id_check", "workers": 100, "record_kept_for": ")" +
                    seconds("prune_older_than_s") +
                    R"("}}, "faults": [{"kind": "repeat", "every": 1, "after": ")" +
                    seconds("redelivery_after_s") + R"("}]})");
    agree("double effects", run.count("duplicates"), observed.at("double_effects"));
  }
}

// Measured from the moment at which bytes begin to vanish.
COMPARISON("a silent link is detected after two missed heartbeats") {
  const auto [setup, observed] = real_broker::row("X1.heartbeat_phase.T5");
  for (const nlohmann::json& point : observed.at("noticed_after_s")) {
    INFO(point);
    const double begins = point.at(0), noticed = point.at(1);
    const Run run = run_board(kBoard, R"({"board": {"users": {"arrivals": ["1 h"], "jobs": 1}},
      "links": [{"from": "users", "to": "broker", "protocol": "amqp"},
                {"from": "broker", "to": "payments", "protocol": "amqp", "heartbeat": "5 s"}],
      "faults": [{"kind": "disconnect", "link": "broker->payments", "silent": true, "for": "1 min", "at": ")" +
                                          point.at(0).dump() + R"( s"}]})");
    const std::vector<Duration> lost = run.moments(What::connection_lost);
    REQUIRE(lost.size() == 1);
    const double after = std::chrono::duration<double>(lost.front()).count() - begins;
    agree_nearly("silent from " + point.at(0).dump() + " s, noticed after", rounded(after), rounded(noticed),
                 std::abs(after - noticed) < 0.06);
  }
}

COMPARISON("on a silent link the client keeps working, and its messages are redelivered") {
  const auto [setup, observed] = real_broker::row("B.heartbeat5");
  const Run run = run_board(kBoard, R"({"board": {"payments": {"prefetch": 3}},
    "links": [{"from": "users", "to": "broker", "protocol": "amqp"},
              {"from": "broker", "to": "payments", "protocol": "amqp", "heartbeat": "5 s"}],
    "faults": [{"kind": "disconnect", "link": "broker->payments", "silent": true, "for": "15 s", "at": "0.6 s"}]})");
  const Duration noticed = run.moments(What::connection_lost).front();
  const double after = std::chrono::duration<double>(noticed).count() - 0.6;
  const nlohmann::json& real = observed.at("server_noticed_after_s");
  agree_nearly("noticed after s", rounded(after), real, std::abs(after - real.get<double>()) < 0.5);
  CHECK(run.order(What::applied) == "p1 p2 p3 p4 p5 p6 p7 p8 p9 p10");
  std::string again;
  for (const nlohmann::json& drained : observed.at("drained")) {
    again +=
        (again.empty() ? "" : " ") + drained.at(0).get<std::string>() + (drained.at(1) == true ? "*" : "");
  }
  const std::string sent = run.sent();
  agree("delivered then", sent.substr(sent.size() - again.size()), again);
}

}  // namespace ackboard::real_broker_provider_test
