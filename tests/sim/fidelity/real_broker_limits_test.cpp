// What a real RabbitMQ did by itself: closed a channel that held a message for too long, dropped what was too
// old or too much, and gave up a client that sent no heartbeats.
#include <algorithm>
#include <string>

#include "tests/sim/fidelity/fidelity.hpp"
#include "tests/sim/fidelity/real_broker.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::real_broker_limits_test {

using fidelity::agree;
using nlohmann::json;

namespace {

std::string words(const json& list) { return real_broker::words(list); }

std::string prefetch_of(const json& setup) {
  const int prefetch = setup.value("prefetch", 3);
  return prefetch == 0 ? R"("unlimited")" : std::to_string(prefetch);
}

// The first job takes for ever; each other one so long.
Run run_with_timeout(const json& setup, Duration others, const std::string& arrivals) {
  const std::string timeout = std::to_string(setup.at("consumer_timeout_ms").get<int>()) + " ms";
  const std::string taken = std::to_string(others / 1s) + " s";
  return run_board(kBoard,
                   R"({"until": "170 s", "board": {"users": {)" + arrivals +
                       R"(}, "broker": {"tries": "unlimited", "ack_timeout": ")" + timeout +
                       R"("}, "payments": {"workers": 2, "handling_time": ")" + taken + R"(", "prefetch": )" +
                       prefetch_of(setup) +
                       R"(}}, "faults": [{"kind": "slow", "part": "payments", "job": 1, "by": "1 h"}]})");
}

// To whole seconds.
json closed_after(const Run& run) {
  const std::vector<Duration> closed = run.moments(What::given_up_on);
  if (closed.empty()) return nullptr;
  return (closed.front() - run.moments(What::sent, 1).front()) / 1s;
}

std::size_t returned_at_first(const Run& run) {
  const std::vector<Duration> all = run.moments(What::returned);
  return static_cast<std::size_t>(std::count(all.begin(), all.end(), all.front()));
}

json in_whole_seconds(const json& seconds) { return static_cast<int>(seconds.get<double>()); }

}  // namespace

COMPARISON("the acknowledgment timeout closes a channel at the next 60 s check") {
  for (const std::string_view id : real_broker::kAckTimeoutRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    const std::string action = setup.value("action", "");
    const bool is_busy = action.find("another message acked every") != std::string::npos;
    if (is_busy) {
      const Duration every = action.find("every 25s") != std::string::npos ? 25s : 5s;
      const Run run = run_with_timeout(setup, every, R"("jobs": 40)");
      agree("closed after", closed_after(run), in_whole_seconds(observed.at("closed_after_s")));
      continue;
    }
    if (setup.contains("ack_after_s")) {
      const Run run = run_board(kBoard, R"({"board": {"users": {"jobs": 1}, "broker": {"ack_timeout": "10 s"},
                                            "payments": {"handling_time": "20 s"}}})");
      agree("channel is open", run.times(What::given_up_on) == 0, observed.at("channel_open_after_100s"));
      continue;
    }
    const int waits = setup.value("delivered_at_s_after_consume", 0);
    const std::string arrivals =
        waits == 0 ? R"("jobs": 10)" : R"("jobs": 1, "arrivals": [")" + std::to_string(waits) + R"( s"])";
    const Run run = run_with_timeout(setup, 3600s, arrivals);
    const char* after = observed.contains("closed_after_s")            ? "closed_after_s"
                        : observed.contains("closed_s_after_delivery") ? "closed_s_after_delivery"
                                                                       : "s_after_delivery";
    agree("closed after", closed_after(run), in_whole_seconds(observed.at(after)));
    if (observed.contains("delivered")) agree("came back", returned_at_first(run), observed.at("delivered"));
  }
}

namespace {

// Whoever consumes is down until `up`.
std::string absent_until(const std::string& up) {
  return R"({"kind": "crash", "part": "payments", "at": "0 s", "restart_after": ")" + up + R"("})";
}

// The delay counts from the last publish, or from the round trip after the last acknowledgment. The records
// of the second kind state it only in their ID.
int killed_at_ms(std::string_view id, const json& setup) {
  constexpr int kAllAcknowledgedMs = 3;
  if (setup.contains("kill9_after_last_byte_written_ms")) return setup.at("kill9_after_last_byte_written_ms");
  const std::size_t delay = id.find("delay");
  if (delay == std::string_view::npos) return 90'000;  // the broker was idle
  return kAllAcknowledgedMs + std::stoi(std::string(id.substr(delay + 5)));
}

std::string limit_of(const json& setup) {
  const bool refuses = setup.at("overflow") == "reject-publish";
  const std::string overshoot = refuses && setup.at("queue") == "quorum" ? R"("overshoot": 1, )" : "";
  return overshoot + R"("length_limit": )" + setup.at("max_length").dump() + R"(, "overflow": ")" +
         (refuses ? "refuses" : "drops_oldest") + '"';
}

}  // namespace

COMPARISON("an unroutable message is confirmed and lost, or returned if it is mandatory") {
  for (const std::string_view id : real_broker::kUnroutableRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    const Run run =
        run_board(kBoard, R"({"board": {"users": {"jobs": 1, "confirms": )" + setup.at("confirms").dump() +
                              R"(, "mandatory": )" + setup.at("mandatory").dump() +
                              R"(}}, "faults": [{"kind": "unroute", "part": "broker", "job": 1}]})");
    const bool is_returned = setup.at("mandatory");
    CHECK(run.count("lost_writes") == (is_returned ? 0 : 1));
    if (setup.at("confirms"))
      agree("client", is_returned && run.times(What::told_failed) == 1 ? "UnroutableError" : "ack",
            observed.at("client"));
    else
      agree("returns", run.times(What::told_failed), observed.at("returns"));
  }
}

COMPARISON("a full queue drops its oldest messages or rejects new ones") {
  for (const std::string_view id : real_broker::kLengthLimitRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    const std::string confirms = setup.at("confirms").dump();
    const Run run = run_board(
        kBoard, R"({"board": {"users": {"arrivals": )" + json(std::vector<std::string>(10, "10 ms")).dump() +
                    R"(, "confirms": )" + confirms + R"(}, "broker": {)" + limit_of(setup) +
                    R"(}}, "faults": [)" + absent_until("1 s") + "]}");
    agree("remaining", run.sent(), words(observed.at("remaining")));
    if (!setup.at("confirms")) continue;
    agree("refused", run.times(What::refused), observed.at("publisher").value("nack", 0));
  }
}

COMPARISON("a full queue drops requeued messages first, unless it rejects publishes") {
  for (const std::string_view id : real_broker::kFullWhenItReturnsRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    // Three are held, three more are published, and then the client dies.
    const std::string patch =
        R"({"board": {"users": {"jobs": 8, "arrivals": ["0 s", "0 s", "0 s", "0 s", "0 s", "1 s", "1 s", "1 s"]},
            "broker": {)" +
        limit_of(setup) + R"(}, "payments": {"prefetch": 3, "handling_time": "3 s"}},
            "faults": [{"kind": "crash", "part": "payments", "at": "2 s", "restart_after": "1 s"}]})";
    const Run run = run_board(kBoard, patch);
    const std::string held = "p1 p2 p3 ";
    agree("remaining", run.sent(), held + words(observed.at("remaining")));
  }
}

COMPARISON("an expired message is dropped or dead-lettered") {
  for (const std::string_view id : real_broker::kExpiredRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    const Run run =
        run_board(kBoard, R"({"board": {"users": {"jobs": 5}, "broker": {"time_to_live": "200 ms",
                                          "dead_letter_queue": )" +
                              setup.at("dlx").dump() + R"(}}, "faults": [)" + absent_until("600 ms") + "]}");
    agree("delivered", run.times(What::sent), observed.at("count_after_600ms"));
    agree("dead-lettered", run.order(What::dead_lettered), words(observed.at("in_dlq")));
  }
}

COMPARISON("with auto-ack, a crash loses the messages that the client had received") {
  for (const std::string_view id : real_broker::kAutomaticAckRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    const Run run = run_board(kBoard, R"({"board": {"payments": {"auto_ack": true}}, "faults": [)" +
                                          crash_once("after", "effect", 4) + "]}");
    agree("effects", run.order(What::applied), words(observed.at("effects")));
    agree("lost", run.count("lost_writes"), observed.at("lost"));
  }
}

COMPARISON("the broker disconnects a client whose handler blocks its heartbeats") {
  for (const std::string_view id : real_broker::kBlockedHeartbeatRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    json scenario = json::parse(kBoard);
    scenario["links"][1]["heartbeat"] = std::to_string(setup.at("heartbeat_s").get<int>()) + " s";
    const std::string handler = setup.at("dedup") ? "id_check" : "every_delivery_runs_the_effect";
    const Run run =
        run_board(scenario.dump(), R"({"board": {"users": {"jobs": 1}, "payments": {"handler": ")" + handler +
                                       R"(", "blocks_connection": true, "handling_time": ")" +
                                       setup.at("handler_s").dump() + R"( s"}}})");
    agree("deliveries", run.count("deliveries"), observed.at("deliveries"));
    agree("effects", run.count("effects"), observed.at("effects"));
  }
}

COMPARISON("durability settings and confirms decide which messages survive a broker restart") {
  for (const std::string_view id : real_broker::kKilledRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    const bool was_consumed = observed.contains("redelivered_after_restart");
    const int jobs = setup.value("n", setup.value("published", 10));
    const bool is_kept = setup.value("queue", "") == "quorum" ||
                         (setup.value("delivery_mode", 2) == 2 && setup.value("durable", true));
    const std::string users = R"("jobs": )" + std::to_string(jobs) + R"(, "persistent": )" +
                              (is_kept ? "true" : "false") + R"(, "confirms": )" +
                              (setup.value("confirms", true) ? "true" : "false");
    const std::string death = R"({"kind": "crash", "part": "broker", "at": ")" +
                              std::to_string(killed_at_ms(id, setup)) + R"( ms", "restart_after": "1 s"})";
    const std::string product =
        was_consumed ? R"("product": "rabbitmq-3.13-)" + setup.at("queue").get<std::string>() + '"' : "";
    const Run run = run_board(kBoard, R"({"board": {"users": {)" + users + R"(}, "broker": {)" + product +
                                          R"(}, "payments": {"handling_time": "0 s"}}, "faults": [)" + death +
                                          (was_consumed ? "" : ", " + absent_until("100 s")) + "]}");
    if (was_consumed) {
      agree("delivered again", run.count("redeliveries"), observed.at("redelivered_after_restart"));
    } else {
      agree("survived", run.times(What::applied),
            observed.contains("survived") ? observed.at("survived") : observed.at("recovered"));
    }
  }
}

COMPARISON("a closed channel's messages are redelivered in their original order") {
  for (const std::string_view id : real_broker::kClosedChannelRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    if (observed.contains("after_close")) {
      const Run run =
          run_board(kBoard, R"({"board": {"users": {"jobs": 3}, "payments": {"prefetch": 3}}, "faults": [)" +
                                crash_once("after", "ack", 1) + "]}");
      agree("after it", run.sent(), "p1 p2 p3 " + words(observed.at("after_close")));
    } else if (observed.contains("order")) {
      const Run run = run_board(kBoard, R"({"board": {"users": {"jobs": 6}, "payments": {"prefetch": 3}},
                                            "faults": [{"kind": "crash", "part": "broker", "at": "50 ms"}]})");
      agree("after it", run.sent(), "p1 p2 p3 " + words(observed.at("order")));
    } else {
      const Run run = run_board(kBoard, R"({"board": {"payments": {"prefetch": 3}}, "faults": [)" +
                                            crash_once("after", "effect", 4) + "]}");
      const std::string counts = "deliveries " + std::to_string(run.count("deliveries")) + " effects " +
                                 std::to_string(run.count("effects"));
      agree("always", counts, observed.items().begin().key());
    }
  }
}

}  // namespace ackboard::real_broker_limits_test
