// ackboard search, from the command line to the exit status.
#include <algorithm>
#include <filesystem>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "cli/search_progress.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::cli_search_test {
namespace {

Answer search_says(std::vector<std::string> options, const std::string& file = mini_board()) {
  options.insert(options.begin(), {"search", file, "--verbose"});
  return ackboard_says(options);
}

// What a board breaks with, written with --out, breaks the same goal when it is run.
void check_round_trip(const std::vector<std::string>& changes, const std::string& measure, std::size_t jobs) {
  const ackboard::TemporaryFolder folder;
  const std::string scratch = folder.file("broken.json");
  std::vector<std::string> options{"--variant", "id-check", "--out", scratch};
  options.insert(options.end(), changes.begin(), changes.end());
  const Answer answer = search_says(options);
  INFO(answer.out << answer.error);
  CHECK(answer.status == 1);
  CHECK(contains(answer.out, "\nRun it: ackboard run " + scratch + "\n"));
  const Answer run = ackboard_says({"run", "--format", "json", scratch});
  CHECK(run.status == 1);
  const auto document = nlohmann::json::parse(run.out)["files"][0];
  bool misses = false;
  for (const auto& goal : document["variants"][0]["goals"])
    misses = misses || (goal["measure"] == measure && !goal["met"]);
  CHECK(misses);
  const auto file = nlohmann::json::parse(file_text(scratch));
  CHECK(file["board"]["users"]["jobs"] == jobs);
}

const std::string kNoFaults = "faults=[]";

}  // namespace

TEST_CASE("search says that a board holds, and how much was tried") {
  const Answer answer = search_says({});
  CHECK(answer.status == 0);
  CHECK(answer.error == "Searching id-check: 201 single faults, then pairs.\n");
  CHECK(
      says(answer.out, "PASS: mini-board, variant id-check: no violation in all 201 single faults and all"));
  CHECK_FALSE(says(answer.out, "incomplete"));
  CHECK(says(answer.out, "Not searched, because it is expected to fail: \"every-delivery\"."));
}

TEST_CASE("search names the smallest set of faults, its causes and the map") {
  const Answer answer = search_says({"--variant", "every-delivery", "--kinds", "lose"});
  CHECK(answer.status == 1);
  CHECK(says(answer.out, "single faults violate a goal."));
  CHECK(
      says(answer.out, "Duplicates is 1, expected none.\nCounterexample: lose the acknowledgment of job 1"));
  CHECK(says(answer.out, "nothing\n  remembered the first charge"));
  CHECK(says(answer.out, "  lose acknowledgment  broker->payments  10  10\n"));
  CHECK(says(answer.out, "  lose delivery  broker->payments  7  10\n"));
}

TEST_CASE("the bytes of a search depend neither on the threads nor on running it twice", "[large]") {
  for (const std::string format : {"text", "json"}) {
    const auto with_threads = [&](const std::string& threads) {
      return search_says({"--variant", "every-delivery", "--threads", threads, "--format", format}).out;
    };
    const std::string one = with_threads("1");
    CHECK(one == with_threads("1"));
    CHECK(one == with_threads("2"));
    CHECK(one == with_threads("5"));
  }
}

TEST_CASE("the JSON of a search has what the text has, and every place") {
  const Answer answer = search_says({"--variant", "every-delivery", "--format", "json"});
  const auto document = nlohmann::json::parse(answer.out);
  CHECK(document["file"] == mini_board());
  CHECK(document["ended"] == "finished");
  const auto& variant = document["variants"][0];
  CHECK(variant["holds"] == false);
  CHECK(variant["exhausted"] == true);
  CHECK(variant["depths"].size() == 3);
  std::uint64_t broken = 0;
  for (const auto& place : variant["places"]) broken += place["broken"].get<std::uint64_t>();
  CHECK(broken == variant["depths"][1]["broken"].get<std::uint64_t>() +
                      variant["depths"][2]["broken"].get<std::uint64_t>());
  CHECK(variant["breaks"][0]["measure"] == "duplicates");
  CHECK(variant["breaks"][0]["faults"][0]["fault"]["kind"] == "lose");
  CHECK(variant["breaks"][0]["causes"].size() == 1);
  CHECK(variant["depths"][2]["total"] == variant["depths"][2]["schedules"]);
}

TEST_CASE("a counterexample is written with the fewest jobs and misses the same goal", "[slow]") {
  const std::string handler = "board.payments.handler=";
  check_round_trip({"--set", handler + "every_delivery_runs_the_effect", "--faults", "1"}, "duplicates", 1);
  check_round_trip({"--set", handler + "check_then_act", "--set", kNoFaults}, "duplicates", 1);
  check_round_trip({"--set", handler + "record_first", "--set", kNoFaults, "--faults", "1"}, "lost_writes",
                   1);
  check_round_trip({"--set", handler + "ack_first", "--set", "goals={\"lost_writes\": \"none\"}"},
                   "lost_writes", 1);
  // Three jobs pile up while the consumer is down.
  check_round_trip({"--set", "goals={\"queue_peak\": \"< 4\"}", "--set", "board.users.arrivals=every 200 ms"},
                   "queue_peak", 3);
}

TEST_CASE("the faults of the file can be kept") {
  const Answer answer = search_says({"--variant", "every-delivery", "--with-faults", "--faults", "1"});
  CHECK(answer.status == 1);
  CHECK(says(answer.out, "The file's own faults were injected too."));
  CHECK(says(answer.out, "a goal is violated even without an added fault"));
}

TEST_CASE("a budget that ends before an answer is told from one that ends after a break") {
  const Answer nothing = search_says({"--budget", "0s"});
  CHECK(nothing.status == 5);
  CHECK(says(nothing.out, "only the run without faults was tried"));
  CHECK(says(nothing.out, "The search is incomplete: it used up its --budget of 0 s."));
  CHECK(!says(nothing.out, "PASS"));
  const Answer broken = search_says({"--variant", "every-delivery", "--with-faults", "--budget", "0s"});
  CHECK(broken.status == 1);
  CHECK(says(broken.out, "The search is incomplete"));
  const auto document = nlohmann::json::parse(search_says({"--budget", "0s", "--format", "json"}).out);
  CHECK(document["ended"] == "budget");
  CHECK(document["variants"][0]["holds"].is_null());
}

TEST_CASE("a limit of schedules ends a search alike on any number of threads") {
  for (const std::string format : {"text", "json"}) {
    const auto with_threads = [&](const std::string& threads) {
      return search_says(
          {"--faults", "3", "--max-schedules", "2000", "--threads", threads, "--format", format});
    };
    const Answer one = with_threads("1");
    CHECK(one.status == 5);
    CHECK(one.out == with_threads("2").out);
    CHECK(one.out == with_threads("5").out);
  }
  const Answer answer = search_says({"--max-schedules", "2000"});
  CHECK(says(answer.out, "no violation so far, in 201 single faults and 1,798 of 12,700 pairs, nor in"));
  CHECK(says(answer.out, "The search is incomplete: it reached --max-schedules 2000."));
  CHECK(search_says({"--max-schedules", "20000"}).status == 0);
  CHECK(search_says({"--variant", "every-delivery", "--max-schedules", "100"}).status == 1);
  const auto document = nlohmann::json::parse(search_says({"--max-schedules", "9", "--format=json"}).out);
  CHECK(document["ended"] == "max_schedules");
  CHECK(document["variants"][0]["holds"].is_null());
  CHECK(search_says({"--max-schedules", "0"}).status == 2);
  CHECK(search_says({"--max-schedules", "many"}).status == 2);
}

TEST_CASE("variants share a limit of schedules, and what one does not need is left to the next") {
  const auto judged = [](const std::string& limit) {
    const Answer answer = search_says({"--variant", "every-delivery", "--variant", "id-check", "--faults",
                                       "1", "--max-schedules", limit, "--format", "json"});
    const auto document = nlohmann::json::parse(answer.out);
    std::vector<std::uint64_t> counts;
    for (const auto& variant : document["variants"]) counts.push_back(variant["depths"][1]["schedules"]);
    return counts;
  };
  CHECK(judged("100") == std::vector<std::uint64_t>{49, 49});
  CHECK(judged("300") == std::vector<std::uint64_t>{141, 157});
}

TEST_CASE("a set of three faults that breaks a goal is called that") {
  const Answer answer = search_says(
      {"--variant", "id-check", "--faults", "3", "--set", "board.users.jobs=1", "--set", "faults=[]"});
  CHECK(answer.status == 1);
  CHECK(says(answer.out, "sets of 3 faults violate a goal."));
}

TEST_CASE("goals that count on the faults of the file are told to be such", "[slow]") {
  const std::string file = std::string(ACKBOARD_SOURCE_DIR) + "/scenarios/poison.json";
  const std::string hint = "The goals may depend on the file's own faults, which were disabled.";
  CHECK(says(search_says({"--faults", "1", "--set", "search={}"}, file).out, hint));
  CHECK(!says(search_says({"--faults", "1", "--with-faults", "--set", "search={}"}, file).out, hint));
  CHECK(!says(search_says({"--variant", "every-delivery"}).out, hint));
}

TEST_CASE("the budget holds for the looking for fewer jobs too, and the file is written all the same") {
  const ackboard::TemporaryFolder folder;
  const std::string scratch = folder.file("broken.json");
  const Answer answer =
      search_says({"--variant", "every-delivery", "--with-faults", "--budget", "0s", "--out", scratch});
  CHECK(answer.status == 1);
  CHECK(says(answer.out, "Fewer jobs may be enough: the reduction stopped at the end of the budget"));
  CHECK(ackboard_says({"run", scratch}).status == 1);
}

TEST_CASE("what a search cannot do is told as a problem") {
  CHECK(search_says({"--set", "goals={}"}).status == 2);
  CHECK(says(search_says({"--set", "goals={}"}).error, "There are no goals to check"));
  CHECK(search_says({"--out", mini_board()}).status == 2);
  CHECK(says(search_says({"--out", mini_board()}).error, "would overwrite the scenario"));
  CHECK(search_says({"--kinds", "loose"}).status == 2);
  CHECK(says(search_says({"--kinds", "loose"}).error, "did you mean \"lose\"?"));
  CHECK(search_says({"--faults", "0"}).status == 2);
  CHECK(search_says({"--budget", "soon"}).status == 2);
  CHECK(search_says({}, "no-such-file.json").status == 2);
  const auto document = nlohmann::json::parse(search_says({"--set", "goals={}", "--format", "json"}).out);
  CHECK(document["errors"][0]["path"] == "goals");
}

TEST_CASE("a search without the faults that were asked for proves nothing") {
  // Over AMQP a lost message also closes the connection, and the search counts it as a `lose` fault.
  const Answer cut = search_says({"--kinds", "disconnect", "--variant", "id-check"});
  CHECK(cut.status == 3);
  CHECK(says(cut.out, "over amqp a lost message also closes the connection"));
  CHECK(search_says({"--kinds", "disconnect,lose", "--variant", "id-check", "--faults", "1"}).status == 0);
  // A disconnect between two injection points is still tried.
  CHECK(search_says({"--kinds", "disconnect", "--variant", "every-delivery"}).status == 1);
}

TEST_CASE("nothing is written where nothing breaks") {
  const ackboard::TemporaryFolder folder;
  const std::string scratch = folder.file("broken.json");
  const Answer answer = search_says({"--out", scratch, "--faults", "1"});
  CHECK(answer.status == 0);
  CHECK(says(answer.out, "was not written: no counterexample was found."));
  CHECK(!std::filesystem::exists(scratch));
}

TEST_CASE("the progress of a search never runs backwards, and estimates the time left") {
  SearchProgress progress({}, 1);
  progress.text({0, 100, 0, "pairs"}, 0s);
  // The stage needs 10 more minutes, and the later ones get one.
  CHECK(progress.text({50, 100, 0, "pairs"}, 10min) ==
        "[#########...........] pairs, 600 s, about 11 min left");
  CHECK(progress.text({1, 9000, 0, "larger sets"}, 11min).starts_with("[#########.."));
  CHECK(SearchProgress({.budget = 30s}, 2).text({1, 9000, 0, "pairs"}, 7500ms) ==
        "[#####...............] pairs, 7 s, about 23 s left, variant 1 of 2");
}

TEST_CASE("where there is no terminal, progress is a line now and then, without control characters",
          "[large]") {
  const std::string search = "\"$ACKBOARD\" search '" + mini_board() +
                             "' --variant id-check --faults 6 --budget 6s --threads 1 2>&1 >/dev/null";
  const Answer answer =
      shell_says(search + " | sed 's/^/turned off: /' & unset ACKBOARD_NO_PROGRESS; " + search + "; wait");
  INFO(answer.out);
  CHECK(contains(answer.out, "] larger sets, "));
  CHECK_FALSE(contains(answer.out, "turned off: ["));
  CHECK(std::none_of(answer.out.begin(), answer.out.end(),
                     [](char c) { return c != '\n' && c < ' ' && c >= 0; }));
}

TEST_CASE("no line of a search is wider than its terminal, except a command to copy", "[slow]") {
  const Answer answer = terminal_says({"search", mini_board(), "--variant", "every-delivery"}, 50, "1");
  const auto widest_without_command = [](std::string shown) {
    const std::size_t command = std::min(shown.find("Repeat it: "), shown.size());
    return widest_shown(shown.erase(command, shown.find('\n', command) - command));
  };
  CHECK(widest_without_command(answer.out) <= 50);
  const Answer slow = terminal_says(
      {"search", mini_board(), "--variant", "id-check", "--faults", "6", "--budget", "3s", "--threads", "1"},
      50, "1");
  CHECK(contains(slow.out, "\r\x1b[K"));
  CHECK(widest_without_command(slow.out) <= 50);
}

TEST_CASE("a search lets a part hang for longer than the lease, however long that is") {
  // Who looks before it acts is safe as long as nobody else has the same message.
  const auto board = [](const std::string& handler, const std::string& lease) {
    return R"({"version": 1, "name": "hang", "board": {
      "shop": {"kind": "users", "jobs": 3, "arrivals": "every 1 s"},
      "queue": {"kind": "broker", "redelivery": "lease", "lease": ")" +
           lease + R"("},
      "worker": {"kind": "worker", "replicas": 2, "handler": )" +
           handler + R"(},
      "database": {"kind": "database"}},
    "links": [{"from": "shop", "to": "queue", "protocol": "sqs"}, {"from": "queue", "to": "worker", "protocol": "sqs"},
              {"from": "worker", "to": "database", "protocol": "sql"}],
    "goals": {"duplicates": "none"}})";
  };
  const std::string lease = GENERATE(std::string("10 s"), std::string("60 s"), std::string("12 h"));
  const auto status = [&](const std::string& handler) {
    return ackboard_says({"search", "-", "--faults", "1", "--kinds", "slow"}, board(handler, lease)).status;
  };
  CHECK(status(R"(["check", "effect", "record", "ack"])") == 1);
  CHECK(status(R"(["begin", "record", "effect", "commit", "ack"])") == 0);
}

}  // namespace ackboard::testing::cli_search_test
