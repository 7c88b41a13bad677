// Files of many megabytes, as programs write them: each of these took minutes while something in the reader
// grew with the square of the file. Here the time limit of the tests is the check.
#include <string>

#include "io/document/error_limit.hpp"
#include "io/document/patch.hpp"
#include "report/text/problems_text.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/scenario_samples.hpp"

namespace ackboard::large_input_test {
namespace {

constexpr std::size_t kMany = 60'000;

// The mini board with a list of many faults on one line.
std::string with_faults(const std::string& fault) {
  std::string list;
  for (std::size_t at = 0; at < kMany; ++at) list += (at == 0 ? "" : ", ") + fault;
  const std::string one =
      R"({"kind": "lose", "what": "acknowledgment", "link": "broker->payments", "job": 4, "delivery": 1})";
  return changed(one, list);
}

}  // namespace

TEST_CASE("very many wrong faults on one line stop the reader after the first hundred", "[large]") {
  const std::string text = with_faults(R"({"kind": "lose", "wat": "confirm", "job": -1})");
  const auto result = read_scenario(text, {});
  REQUIRE_FALSE(result);
  CHECK(result.error().size() == kMostErrors + 1);
  CHECK(result.error().front().message == "The file has more than 100 errors; Ackboard stopped after 100.");
  const std::string told = problems_text("x.json", result.error(), text, {});
  CHECK(told.size() < 20'000);
  CHECK(told.find("x.json: and 81 more ") != std::string::npos);
}

TEST_CASE("very many faults are too many, and nothing else is said of them", "[large]") {
  CHECK(told(with_faults(R"({"kind": "lose", "what": "confirm", "link": "nowhere->anywhere", "job": 1})")) ==
        "16:13 faults: has more than 1,000 faults\n");
}

TEST_CASE("very many links and parts are too many, and their names are not compared with each other",
          "[large]") {
  std::string links, parts;
  for (std::size_t at = 0; at < kMany; ++at) {
    links += R"({"from": "users", "to": "brokr", "protocol": "amqp"}, )";
    parts += "\"part" + std::to_string(at) + R"(": {"kind": "broker"}, )";
  }
  std::string text = changed("\"users\": {\"kind\"", parts + "\"users\": {\"kind\"");
  const std::string first = R"({"from": "users", "to": "broker", "protocol": "amqp"})";
  text.replace(text.find(first), first.size(), links + first);
  CHECK(told(text).find("7:12 board: has more than 1,000 parts\n") == 0);
}

TEST_CASE("comments that are never closed are looked at once") {
  std::string text = "{";
  for (std::size_t at = 0; at < 200'000; ++at) text += "/* /";
  CHECK(told(text) == "1:2 : The comment that begins here is never closed; expected \"*/\".\n");
}

TEST_CASE("a name of a megabyte is not repeated by everything below it", "[slow]") {
  std::string text = "{\"" + std::string(1'000'000, 'x') + "\": [";
  for (std::size_t at = 0; at < kMany; ++at) text += "1e999, ";
  text += "0]}";
  const auto result = read_scenario(text, {});
  REQUIRE_FALSE(result);
  CHECK(result.error().size() == kMostErrors + 1);
  CHECK(result.error().back().path.size() < 300);
  CHECK(told("\"users\": {\"kind\"", '"' + std::string(1'000'000, 'x') + "\": {\"kind\"")
            .find("The name of this part is too long") != std::string::npos);
}

TEST_CASE("variants of a large board are too many, and where much is wrong the first ones tell it",
          "[large]") {
  const auto file = [](std::size_t variants, std::size_t faults, const std::string& fault) {
    std::string text = R"({"version": 1, "name": "many", "board": {"a": {"kind": "users", "jobs": 1},
        "b": {"kind": "broker"}, "c": {"kind": "payment_provider"}}, "links": [
        {"from": "a", "to": "b", "protocol": "amqp"}, {"from": "b", "to": "c", "protocol": "amqp"}],
        "faults": [)" + fault;
    for (std::size_t at = 1; at < faults; ++at) text += ", " + fault;
    text +=
        "],\n"
        R"("variants": {"0": {})";
    for (std::size_t at = 1; at < variants; ++at) text += ", \"" + std::to_string(at) + "\": {}";
    return text + "}}";
  };
  const std::string right = R"({"kind": "lose", "what": "publish", "job": 1})";
  CHECK(told(file(2000, 1000, right)) ==
        "5:13 variants: All variants together have more than the limit of 1,000,000 parts, links and "
        "faults, replicas included.\n");
  CHECK(told(file(200, 1000, right)).empty());
  const auto wrong = read_scenario(file(990, 1000, R"({"kind": "lose", "what": "publish", "job": 0})"), {});
  REQUIRE_FALSE(wrong);
  CHECK(wrong.error().size() == kMostErrors + 1);
  CHECK(wrong.error().back().message.find("variant") == std::string::npos);  // it is wrong in all of them
}

TEST_CASE("a patch of very many members is merged member by member") {
  Node target, patch;
  target.kind = patch.kind = Node::Kind::object;
  for (std::size_t at = 0; at < kMany; ++at) {
    Node value;
    value.kind = at % 2 == 0 ? Node::Kind::boolean : Node::Kind::null;
    target.members.push_back({std::to_string(at), {}, value});
    patch.members.push_back({std::to_string(at + kMany / 2), {}, value});
  }
  // Half of what both have is taken away, half of what only the patch has is added.
  CHECK(merge_patch(target, patch).members.size() == kMany - kMany / 4 + kMany / 4);
}

}  // namespace ackboard::large_input_test
