// Keeps the numbers of docs/limits.md true: input just beyond each one is rejected with that number.
#include <cstddef>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "cli/input.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/scenario_samples.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::limits_test {
namespace {

using nlohmann::json;

std::string without_commas(std::string text) {
  std::erase(text, ',');
  return text;
}

// The number in the row of the page that starts with `row`.
std::size_t limit_of(const std::string& row) {
  const std::string page = file_text(source_path("docs/limits.md"));
  const std::size_t start = page.find("\n| " + row);
  REQUIRE(start != std::string::npos);
  return std::stoul(without_commas(page.substr(page.find(" | ", start) + 3, 20)));
}

std::string beyond(const std::string& row) { return std::to_string(limit_of(row) + 1); }

void check_rejected(const std::string& row, const json& scenario,
                    std::vector<std::string> command = {"check"}) {
  command.insert(command.begin() + 1, "-");
  const Answer answer = ackboard_says(command, scenario.dump());
  CAPTURE(row, answer.error);
  CHECK(answer.status == 2);
  const std::string error = without_commas(answer.error), number = ' ' + std::to_string(limit_of(row));
  bool is_named = false;
  for (const char end : {' ', '.', ';', '\n'}) is_named = is_named || contains(error, number + end);
  CHECK(is_named);
}

json board() { return json::parse(kMiniBoard, nullptr, true, true); }

json with(const std::string& pointer, const json& value, json scenario = board()) {
  scenario[json::json_pointer(pointer)] = value;
  return scenario;
}

json repeated(const json& item, std::size_t count) { return std::vector<json>(count, item); }

// Adds `count` members to the object at `pointer`.
json with_more(const std::string& pointer, const json& value, std::size_t count, json scenario = board()) {
  for (std::size_t at = 0; at < count; ++at)
    scenario[json::json_pointer(pointer)]["n" + std::to_string(at)] = value;
  return scenario;
}

}  // namespace

TEST_CASE("the limits of a file are those on the page") {
  CHECK((limit_of("Size of an input") << 20U) == kLargestInput);
  const std::size_t depth = limit_of("Nesting");
  check_rejected("Nesting", with("/summary", json::parse(std::string(depth, '[') + std::string(depth, ']'))));
  check_rejected("Length of",
                 with("/board/" + std::string(limit_of("Length of") + 1, 'x'), board()["board"]["broker"]));
  check_rejected("Parts on", with_more("/board", board()["board"]["broker"], limit_of("Parts on")));
  check_rejected("Links on", with("/links", repeated(board()["links"][0], limit_of("Links on") + 1)));
  check_rejected("Faults on", with("/faults", repeated(board()["faults"][0], limit_of("Faults on") + 1)));
  check_rejected("Steps in", with("/board/payments/handler", repeated("effect", limit_of("Steps in") + 1)));
  check_rejected("Jobs of one", with("/board/users/jobs", limit_of("Jobs of one") + 1));
  check_rejected("A duration", with("/until", beyond("A duration") + " d"));
  check_rejected("Variants in", with_more("/variants", json::object(), limit_of("Variants in")));
  check_rejected("Parts, links", with_more("/variants", json::object(), limit_of("Parts, links") / 1000,
                                           with("/faults", repeated(board()["faults"][0], 1000))));
  check_rejected("Parts, links", with_more("/variants", json::object(), limit_of("Parts, links") / 200,
                                           with("/board/payments", {{"kind", "worker"}, {"replicas", 100}})));
  check_rejected("Errors", with("/show", repeated("nothing", limit_of("Errors") + 1)));
}

TEST_CASE("the limits of a board's queues and jobs are those on the page") {
  json queues = board();
  for (std::size_t at = 0; at <= limit_of("Queues on"); ++at) {
    const std::string name = "n" + std::to_string(at);
    queues["board"][name] = queues["board"]["payments"];
    queues["links"].push_back({{"from", "broker"}, {"to", name}, {"protocol", "amqp"}, {"queue", name}});
  }
  check_rejected("Queues on", queues);
  json jobs = board();
  for (std::size_t at = 0; at <= limit_of("Jobs on a") / limit_of("Jobs of one"); ++at) {
    const std::string name = "n" + std::to_string(at);
    jobs["board"][name] = {{"kind", "users"}, {"jobs", limit_of("Jobs of one")}};
    jobs["links"].push_back({{"from", name}, {"to", "broker"}, {"protocol", "amqp"}});
  }
  check_rejected("Jobs on a", jobs);
}

TEST_CASE("a worker may have as many handlers as the page says") {
  json chain = with("/board/payments", json{{"kind", "worker"}});
  chain.erase("variants");
  chain.erase("faults");
  chain["board"]["users"]["topic"] = "t1";
  chain["links"].push_back({{"from", "payments"}, {"to", "broker"}, {"protocol", "amqp"}});
  json& handlers = chain["board"]["payments"]["handlers"];
  const std::size_t most = limit_of("Handlers of a worker");
  for (std::size_t number = 1; number <= most; ++number)
    handlers["t" + std::to_string(number)] = {
        {{"step", "publish"}, {"topic", "t" + std::to_string(number + 1)}}, "ack"};
  const auto checked = ackboard_says({"check", "-"}, chain.dump());
  INFO(checked.error);
  CHECK(checked.status == 0);
  handlers["t" + std::to_string(most + 1)] = {"effect", "ack"};
  check_rejected("Handlers of a worker", chain);
}

TEST_CASE("the limits of the commands are those on the page") {
  check_rejected("Seeds in", board(), {"run", "--seeds", beyond("Seeds in")});
  check_rejected("Faults in one", board(), {"search", "--faults", beyond("Faults in one")});
  check_rejected("Shards in", board(), {"search", "--shard", "1/" + beyond("Shards in")});
  check_rejected("Threads in", board(), {"search", "--threads", beyond("Threads in")});
  for (const char* command : {"trace", "compare"})
    check_rejected("Jobs in `trace`", with("/board/users/jobs", limit_of("Jobs in `trace`") + 1), {command});
}

}  // namespace ackboard::testing::limits_test
