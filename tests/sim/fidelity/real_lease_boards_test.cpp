// Consumers with a handler of some seconds and a lease of some seconds, on four real lease brokers: which
// message was delivered when, and what was done twice?
#include <cmath>
#include <map>
#include <set>
#include <string>

#include "tests/sim/fidelity/fidelity.hpp"
#include "tests/sim/fidelity/real_lease_offset.hpp"
#include "tests/support/boards.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::real_lease_boards_test {

using fidelity::agree;
using nlohmann::json;

namespace {

// What each does with an acknowledgment that comes after the lease: JetStream and Redis take any, the others
// only while nobody has read the message again.
const std::map<std::string, std::string> kLateAcks{
    {"JS", "accepted"}, {"RS", "accepted"}, {"BS", "accepted_if_latest"}, {"SQ", "accepted_if_latest"}};

const std::map<std::string, json> kHandlers{{"none", {"effect", "ack"}},
                                            {"unique_first", {"begin", "record", "effect", "commit", "ack"}},
                                            {"check_then_act", {"check", "effect", "record", "ack"}}};

std::string seconds(const json& value) {
  return std::to_string(std::lround(value.get<double>() * 1000)) + " ms";
}

json faults_of(const json& setup) {
  json faults = json::array();
  if (setup.contains("lose_ack"))
    faults.push_back({{"kind", "lose"},
                      {"what", "acknowledgment"},
                      {"job", std::stoi(setup.at("lose_ack").get<std::string>().substr(1))}});
  if (setup.contains("lose_ack_every"))
    faults.push_back({{"kind", "lose"}, {"what", "acknowledgment"}, {"every", setup.at("lose_ack_every")}});
  if (setup.contains("crash_after_effect"))
    faults.push_back({{"kind", "crash"},
                      {"part", "worker"},
                      {"after", "effect"},
                      {"job", std::stoi(setup.at("crash_after_effect").get<std::string>().substr(1))},
                      {"restart_after", seconds(setup.at("restart_s"))}});
  return faults;
}

Run run_row(std::string_view id, const json& setup) {
  json broker{{"kind", "broker"},
              {"redelivery", "lease"},
              {"lease", seconds(setup.at("lease_s"))},
              {"late_ack", kLateAcks.at(std::string(id.substr(0, 2)))},
              {"tries", setup.value("tries", json("unlimited"))}};
  if (id.starts_with("JS")) broker["checks_tries_at_read"] = true;
  if (setup.contains("sweep_s")) broker["sweep"] = seconds(setup.at("sweep_s"));
  if (setup.contains("push")) {
    broker["pushes"] = true;
    broker["requeue_to"] = "front";
    broker["unsettled_limit"] = setup.at("push");
  }
  json worker{{"kind", "worker"},
              {"handling_time", seconds(setup.at("handler_s"))},
              {"handler", kHandlers.at(setup.at("record"))},
              {"prefetch", setup.contains("push") ? json("unlimited") : setup.at("batch")}};
  if (!setup.at("renew_every_s").is_null()) worker["renew_every"] = seconds(setup.at("renew_every_s"));
  if (setup.value("renew", "") == "running") worker["renews"] = "running";
  json users{{"kind", "users"}, {"jobs", setup.at("messages")}};
  if (setup.contains("publish_every_s")) users["arrivals"] = "every " + seconds(setup.at("publish_every_s"));
  json board{{"users", users}, {"broker", broker}, {"worker", worker}, {"database", {{"kind", "database"}}}};
  json links = {{{"from", "users"}, {"to", "broker"}, {"protocol", "amqp"}, {"rtt", "0 s"}},
                {{"from", "broker"}, {"to", "worker"}, {"protocol", "http2"}, {"rtt", "0 s"}},
                {{"from", "worker"}, {"to", "database"}, {"protocol", "sql"}, {"rtt", "0 s"}}};
  json faults = faults_of(setup);
  // The others come when the first has read as much as it takes.
  if (setup.contains("batch_others")) {
    worker["prefetch"] = setup.at("batch_others");
    board["others"] = worker;
    links.push_back({{"from", "broker"}, {"to", "others"}, {"protocol", "http2"}, {"rtt", "0 s"}});
    links.push_back({{"from", "others"}, {"to", "database"}, {"protocol", "sql"}, {"rtt", "0 s"}});
    faults.push_back({{"kind", "crash"}, {"part", "others"}, {"at", "0 s"}, {"restart_after", "50 ms"}});
  } else {
    board["worker"]["replicas"] = setup.at("workers");
  }
  return run_board(json{{"version", 1},
                        {"name", "leases"},
                        {"board", board},
                        {"links", links},
                        {"faults", faults},
                        {"until", seconds(setup.at("until_s").get<double>() + 60)}}
                       .dump());
}

// What was delivered before the record ends, and what came of it.
struct Seen {
  json delivered = json::array(), done_twice = json::array();
  std::size_t deliveries = 0, effects = 0;
};

Seen seen_of(const Run& run, const json& setup) {
  const double grid = setup.at("grid_s");
  const Duration until = std::chrono::milliseconds(std::lround(setup.at("until_s").get<double>() * 1000));
  Seen seen;
  std::set<std::pair<MessageId, std::uint32_t>> in_time;
  std::map<JobId, int> effects;
  // Whoever is pushed to notes a message when its handler takes it out of the buffer.
  const What delivered = setup.contains("push") ? What::attempt_started : What::sent;
  for (const Entry& entry : run.trace()) {
    if (entry.what == delivered && entry.at - kStart < until) {
      in_time.insert({entry.message, entry.delivery});
      const double exact = std::chrono::duration<double>(entry.at - kStart).count();
      const long tenths = std::lround(std::round(exact / grid) * grid * 10);
      seen.delivered.push_back("m" + std::to_string(job_number(entry.job)) + "#" +
                               std::to_string(entry.delivery) + "@" + std::to_string(tenths / 10) + "." +
                               std::to_string(tenths % 10));
    }
    const bool is_effect = entry.what == What::applied || entry.what == What::applied_again;
    if (!is_effect || !in_time.contains({entry.message, entry.delivery})) continue;
    ++seen.effects;
    ++effects[entry.job];
  }
  seen.deliveries = in_time.size();
  for (const auto& [job, count] : effects) {
    if (count > 1) seen.done_twice.push_back("m" + std::to_string(job_number(job)));
  }
  return seen;
}

}  // namespace

COMPARISON("lease expiry, renewal, crashes and lost acknowledgments give the recorded duplicates") {
  for (const std::string_view id : real_lease_offset::kLeaseBoardRows) {
    INFO(id);
    const auto [setup, observed] = real_lease_offset::row(id);
    const Seen seen = seen_of(run_row(id, setup), setup);
    agree("deliveries", seen.deliveries, observed.at("deliveries"));
    agree("effects", seen.effects, observed.at("effects"));
    if (observed.at("done_twice").is_array()) {
      agree("done twice", seen.done_twice, observed.at("done_twice"));
    } else {
      agree("done twice", seen.done_twice.size(), observed.at("done_twice"));
    }
    if (observed.contains("delivered")) agree("delivered", seen.delivered, observed.at("delivered"));
  }
}

COMPARISON("client libraries that stream or fetch handle messages in the recorded order") {
  for (const std::string_view id : real_lease_offset::kLibraryRows) {
    INFO(id);
    const auto [setup, observed] = real_lease_offset::row(id);
    json board = setup;
    board.update({{"lease_s", setup.at("consumer").at("ack_wait_s")},
                  {"workers", 1},
                  {"batch", 1},
                  {"record", "none"},
                  {"renew_every_s", nullptr},
                  {"grid_s", 0.5}});
    const json& client = setup.at("client");
    if (client.contains("fetch")) board["batch"] = client.at("fetch");
    if (client.contains("max_messages")) board["push"] = client.at("max_messages");
    const Run run = run_row(id, board);
    json order = json::array();
    for (const Entry& entry : run.trace()) {
      if (entry.what == What::attempt_started)
        order.push_back("m" + std::to_string(job_number(entry.job)) + "#" + std::to_string(entry.delivery));
    }
    agree("order", order, observed.at("order"));
    agree("duplicates", run.count("duplicates"), observed.at("duplicates"));
  }
}

}  // namespace ackboard::real_lease_boards_test
