// What real lease brokers did step by step, and what a simulated one does when the same clients read,
// acknowledge and give back at the same moments.
#include <algorithm>
#include <cmath>
#include <map>
#include <string>

#include "tests/sim/fidelity/fidelity.hpp"
#include "tests/sim/fidelity/lease_clients.hpp"
#include "tests/sim/fidelity/real_lease_offset.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::real_lease_steps_test {

using nlohmann::json;

namespace {

std::string ms(const json& seconds) {
  return std::to_string(std::lround(seconds.get<double>() * 1000)) + " ms";
}

json jetstream(const json& setup) {
  const json stream = setup.at("stream"), consumer = setup.at("consumer");
  json broker{{"late_ack", "accepted"},
              {"requeue_to", "front"},
              {"checks_tries_at_read", true},
              {"tries", consumer.value("max_deliver", json("unlimited"))}};
  broker["lease"] = ms(consumer.contains("ack_wait_s")  ? consumer.at("ack_wait_s")
                       : consumer.contains("backoff_s") ? consumer.at("backoff_s").at(0)
                                                        : json(30));
  if (consumer.contains("backoff_s")) {
    for (const json& lease : consumer.at("backoff_s")) broker["backoff"].push_back(ms(lease));
  }
  if (consumer.contains("max_ack_pending")) broker["unsettled_limit"] = consumer.at("max_ack_pending");
  broker["ack_policy"] = consumer.at("ack_policy");
  broker["ack_covers_earlier"] = consumer.at("ack_policy") == "all";
  for (const json& step : setup.at("steps")) {
    if (step.at(2) == "nak" && step.size() > 4) broker["returns_after"] = ms(step.at(4));
  }
  if (stream.contains("duplicate_window_s"))
    broker["drops_repeats_for"] = ms(stream.at("duplicate_window_s"));
  if (stream.at("retention") == "workqueue" && stream.contains("duplicate_window_s"))
    broker["forgets_settled"] = true;
  if (stream.contains("max_age_s")) broker["time_to_live"] = ms(stream.at("max_age_s"));
  if (stream.contains("max_msgs")) {
    broker["length_limit"] = stream.at("max_msgs");
    broker["overflow"] = stream.at("discard") == "new" ? "refuses" : "drops_oldest";
  }
  return broker;
}

json beanstalkd(const json& setup) {
  const double time_to_run = std::max(setup.at("ttr_s").get<double>(), 1.0);  // it takes 0 for 1
  return {{"late_ack", "accepted_if_latest"},
          {"lease", ms(time_to_run)},
          {"tries", "unlimited"},
          {"returns_at_disconnect", true}};
}

json sqs(const json& setup) {
  json broker{{"late_ack", "accepted_if_latest"}, {"lease", ms(setup.at("lease_s"))}, {"tries", "unlimited"}};
  if (setup.value("fifo", false)) broker.update({{"late_ack", "refused"}, {"drops_repeats_for", "5 min"}});
  if (!setup.value("fifo", false)) broker["requeue_to"] = "end";  // so this emulator has it
  return broker;
}

// What has been idle for long enough can be claimed. That is a lease, which nobody but a claimer notices.
json redis(const json& setup) {
  double idle = 0;
  for (const json& step : setup.at("steps")) {
    if (step.at(2) == "claim") idle = std::max(idle, step.at(4).get<double>());
  }
  return {{"late_ack", "accepted"},
          {"requeue_to", "front"},
          {"lease", ms(idle == 0 ? 1 : idle)},
          {"tries", "unlimited"}};
}

const std::map<std::string, json (*)(const json&)> kBrokers{
    {"JS", jetstream}, {"BS", beanstalkd}, {"SQ", sqs}, {"RS", redis}};

// Of the steps that read.
json reads_of(const json& steps, const json& results) {
  json reads = json::array();
  for (std::size_t at = 0; at < steps.size(); ++at) {
    const std::string what = steps.at(at).at(2);
    const json& result = results.at(at);
    if (what == "read" || what == "pull_until" || what == "got" || what == "claim") reads.push_back(result);
    if (what == "read_count") reads.push_back(result.is_array() ? json(result.size()) : result);
  }
  return reads;
}

}  // namespace

COMPARISON("a scripted sequence of reads and acknowledgments gets the recorded messages") {
  for (const std::string_view id : real_lease_offset::kStepRows) {
    INFO(id);
    const auto [setup, observed] = real_lease_offset::row(id);
    const json& steps = setup.at("steps");
    const json simulated = run_clients(steps, kBrokers.at(std::string(id.substr(0, 2)))(setup));
    fidelity::agree("read", reads_of(steps, simulated).dump(),
                    reads_of(steps, observed.at("results")).dump());
  }
}

}  // namespace ackboard::real_lease_steps_test
