// What a real RabbitMQ did with messages that a handler gave back, refused, or acknowledged several at a
// time.
#include <string>

#include "tests/sim/fidelity/fidelity.hpp"
#include "tests/sim/fidelity/real_broker.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::real_broker_refusing_test {

using fidelity::agree;
using fidelity::agree_nearly;
using nlohmann::json;

namespace {

// `what` fails once, or each time.
std::string failing(int job, const std::string& more = "") {
  return R"({"kind": "fail", "part": "payments", "step": "effect", "job": )" + std::to_string(job) + more +
         "}";
}

// One of several that wait with a prefetch is slow by this, so that it fails after the others.
std::string slow(int job, const std::string& by) {
  return R"({"kind": "slow", "part": "payments", "job": )" + std::to_string(job) + R"(, "by": ")" + by +
         R"("})";
}

// A quorum queue without a delivery limit puts what is given back behind all others.
std::string queue_of(const json& setup) {
  if (setup.at("queue") == "classic") return R"("product": "rabbitmq-3.13-classic")";
  return setup.contains("x_delivery_limit") ? R"("product": "rabbitmq-4.0-quorum")"
                                            : R"("product": "rabbitmq-3.13-quorum")";
}

// In which order "nack 3,1,2" names them: job 3 fails first, then 1, then 2.
std::string failures_in_order(const std::string& action) {
  const std::string order = action.substr(action.find(' ') + 1);
  std::string faults;
  for (int place = 0; place < 3; ++place) {
    const int job = order[static_cast<std::size_t>(2 * place)] - '0';
    faults += (place == 0 ? "" : ", ") + failing(job);
    if (place > 0) faults += ", " + slow(job, std::to_string(place) + " ms");
  }
  return faults;
}

}  // namespace

COMPARISON("a nacked message returns to its old place, or to the back of a quorum queue") {
  for (const std::string_view id : real_broker::kRequeuedRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    const std::string action = setup.at("action");
    const bool holds_three = setup.contains("held");
    const bool at_once = action == "nack multiple up to 3";
    const std::string prefetch = holds_three ? "3" : setup.at("prefetch").dump();
    const std::string workers = holds_three && !at_once ? "3" : "1";
    const std::string batch = at_once ? R"(, "batch": 3)" : "";
    const std::string faults = holds_three && !at_once ? failures_in_order(action) : failing(1);
    const Run run = run_board(kBoard, R"({"board": {"users": {"jobs": 6}, "broker": {)" + queue_of(setup) +
                                          R"(}, "payments": {"prefetch": )" + prefetch + R"(, "workers": )" +
                                          workers + batch + R"(}}, "faults": [)" + faults + "]}");
    const std::string sent = run.sent();
    const std::string held = holds_three ? "p1 p2 p3 " : "";
    agree("delivered", sent,
          held + real_broker::words(observed.at(holds_three ? "order" : "delivery_order")));
  }
}

COMPARISON("a rejected message is dead-lettered, or lost without a dead-letter queue") {
  for (const std::string_view id : real_broker::kRefusedRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    const Run run = run_board(
        kBoard,
        R"({"board": {"users": {"jobs": 3}, "broker": {"dead_letter_queue": )" + setup.at("dlx").dump() +
            R"(}, "payments": {"on_failure": "refuse", "prefetch": 1}}, "faults": [)" + failing(1) + "]}");
    agree("dead-lettered", run.order(What::dead_lettered), real_broker::words(observed.at("in_dlq")));
    agree("applied", run.order(What::applied), real_broker::words(observed.at("in_queue")));
    CHECK(run.count("lost_writes") == (setup.at("dlx") == true ? 0 : 1));
  }
}

COMPARISON("a delivery limit of L allows L + 1 deliveries that end in a nack") {
  for (const std::string_view id : real_broker::kRefusedToTheLimitRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    const int tries = setup.at("x_delivery_limit").get<int>() + 1;
    const Run run = run_board(kBoard, R"({"board": {"users": {"jobs": 1}, "broker": {"dead_letter_queue": )" +
                                          setup.at("dlx").dump() + R"(, "tries": )" + std::to_string(tries) +
                                          R"(}}, "faults": [)" + failing(1, R"(, "delivery": "any")") + "]}");
    agree("deliveries", run.count("deliveries"), observed.at("deliveries"));
    agree("dead-lettered", run.count("dead_lettered"), observed.at("in_dlq").size());
    CHECK(observed.at("left") == 0);
    CHECK(run.exists("drain_time"));
  }
}

COMPARISON("without a delivery limit, a nacked message is redelivered indefinitely") {
  for (const std::string_view id : real_broker::kRefusedWithoutEndRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    const std::int64_t deliveries = observed.at("deliveries");
    // Each try takes 10 ms, and the links no time.
    const Run run =
        run_board(kTimelessBoard, R"({"board": {"payments": {"handling_time": "10 ms"}}, "until": ")" +
                                      std::to_string(10 * deliveries) + R"( ms", "faults": [)" +
                                      failing(1, R"(, "delivery": "any")") + "]}");
    agree("deliveries", run.count("deliveries"), deliveries);
    CHECK(observed.at("left") == 1);
    CHECK_FALSE(run.exists("drain_time"));
  }
}

COMPARISON("a crash before a cumulative acknowledgment redelivers the batch and the prefetch") {
  for (const std::string_view id : real_broker::kBatchRows) {
    INFO(id);
    const auto [setup, observed] = real_broker::row(id);
    const int killed_after = setup.at("killed_after_effect");
    const Run run =
        run_board(kBoard, R"({"board": {"users": {"jobs": )" + setup.at("messages").dump() +
                              R"(}, "payments": {"batch": )" + setup.at("ack_multiple_every").dump() +
                              R"(, "prefetch": )" + setup.at("prefetch").dump() + R"(}}, "faults": [)" +
                              crash_once("after", "effect", killed_after) + "]}");
    agree("deliveries", run.count("deliveries"), observed.at("deliveries"));
    agree("effects", run.count("effects"), observed.at("effects"));
    agree("applied twice", run.charged_twice(), real_broker::words(observed.at("applied_twice")));
  }
}

}  // namespace ackboard::real_broker_refusing_test
