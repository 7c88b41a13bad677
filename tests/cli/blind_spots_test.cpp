// No pass rests on a note: what the simulation leaves out makes a result inconclusive.
#include <string>
#include <vector>

#include "io/files/whole_file.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::blind_spots_test {
namespace {

std::string design(const std::string& name) { return source_path("tests/data/blind-spots/" + name); }

Answer says_of(const std::string& command, const std::string& file,
               const std::vector<std::string>& settings = {}) {
  std::vector<std::string> words{command, file};
  for (const std::string& setting : settings) words.insert(words.end(), {"--set", setting});
  return ackboard_says(words);
}

}  // namespace

TEST_CASE("a provider that is never called makes every command inconclusive", "[slow]") {
  for (const char* command : {"run", "search", "fix"}) {
    const Answer answer = says_of(command, design("never-called.json"), {"board.worker.requeue_after=2 s"});
    CHECK(answer.status == 3);
    CHECK(says(answer.out, "board.bank is never called"));
  }
}

TEST_CASE("an effect that two subscriptions apply in one store is inconclusive") {
  const Answer answer = says_of("run", design("two-subscriptions.json"));
  CHECK(answer.status == 3);
  CHECK(says(answer.out, "each job gets it twice"));
  CHECK(says_of("run", design("two-subscriptions.json"),
                {R"(board.new.handler=[{"step": "effect", "name": "audit"}, "ack"])"})
            .status == 0);
}

TEST_CASE("a stated time that is not simulated makes a run inconclusive") {
  const auto run_with = [](const std::string& steps, const std::string& setting) {
    return says_of("run", design("never-called.json"),
                   {"board.worker.handler=[" + steps + R"(, "ack"])", setting});
  };
  const Answer unspent = run_with(R"("call")", "board.worker.handling_time=1 min");
  CHECK(unspent.status == 3);
  CHECK(says(unspent.out, "board.worker.handling_time is not simulated"));
  const Answer taken = run_with(R"({"step": "call", "takes": "1 min"})", "board.shop.jobs=1");
  CHECK(taken.status == 3);
  CHECK(says(taken.out, "that time is not simulated"));
  CHECK(run_with(R"("call")", "board.worker.handling_time=0 s").status == 0);
  CHECK(run_with(R"("call")", "board.bank.handling_time=1 s").status == 0);
  CHECK(run_with(R"("call", "effect")", "board.worker.handling_time=1 s").status == 0);
}

TEST_CASE("an ignored limit makes a run inconclusive only if the run exceeds it") {
  const std::string file = design("ignored-attempts.json");
  const Answer answer = says_of("run", file);
  CHECK(answer.status == 3);
  CHECK(says(answer.out, "the run exceeded board.topic.max_attempts of 3"));
  // The job fails five times, and its sixth attempt succeeds.
  CHECK(says_of("run", file, {"board.topic.max_attempts=5"}).status == 3);
  CHECK(says_of("run", file, {"board.topic.max_attempts=6"}).status == 0);
  const auto [exceeded, kept] = GENERATE(
      table<std::string, std::string>({{"board.topic.lease=500 ms", "board.topic.lease=1 min"},
                                       {"board.topic.ack_timeout=500 ms", "board.topic.ack_timeout=1 min"},
                                       {"board.topic.length_limit=2", "board.topic.length_limit=3"},
                                       {"board.topic.max_in_flight=1", "board.topic.max_in_flight=3"}}));
  INFO(exceeded);
  const std::string unlimited = "board.topic.max_attempts=unlimited";
  CHECK(says_of("run", file, {unlimited, "board.shop.jobs=3", "board.worker.prefetch=3", exceeded}).status ==
        3);
  CHECK(says_of("run", file, {unlimited, "board.shop.jobs=3", "board.worker.prefetch=3", kept}).status == 0);
}

TEST_CASE("an ignored limit makes a search inconclusive", "[slow]") {
  const std::string file = design("ignored-attempts.json"), earliest = "board.topic.begins_at=earliest";
  const Answer answer = says_of("search", file, {earliest});
  CHECK(answer.status == 3);
  CHECK(says(answer.out, "faults can exceed board.topic.max_attempts of 3"));
  CHECK(says_of("search", file, {earliest, "board.topic.max_attempts=unlimited"}).status == 0);
}

TEST_CASE("a goal that depends on what an import left out is inconclusive until the entry is deleted") {
  const TemporaryFolder folder;
  REQUIRE(ackboard_says({"import", design("delayed.yaml"), "--out", folder.path().string()}).status == 0);
  const auto run_with = [&folder](std::vector<std::string> settings) {
    settings.insert(settings.end(), {"board.Charge.handler=id_check", "board.Charge.handling_time=100ms"});
    return says_of("run", folder.file("Orders.json"), settings);
  };
  const std::string quick = "goals.completion_time=< 1 min",
                    only_time = R"(not_modeled=[{"affects": "time", "what": "a delay"}])";
  const Answer answer = run_with({quick});
  CHECK(answer.status == 3);
  for (const char* setting : {"DelaySeconds", "MaximumBatchingWindowInSeconds", "FilterCriteria"})
    CHECK(contains(answer.out, setting));
  CHECK(run_with({quick, only_time}).status == 3);
  CHECK(run_with({only_time}).status == 0);
  CHECK(run_with({quick, "not_modeled=[]"}).status == 0);
  const Answer misspelled = run_with({R"(not_modeled=[{"affects": "tiem", "what": "a delay"}])"});
  CHECK(misspelled.status == 2);
  CHECK(says(misspelled.error, R"("time")"));
}

TEST_CASE("a verdict without faults says so in its first line") {
  const Answer answer = says_of("run", design("no-faults.json"));
  CHECK(answer.status == 0);
  CHECK(answer.out.starts_with("PASS: no-faults: 1 variant passes without faults.\n"));
}

TEST_CASE("a quorum queue of RabbitMQ 4.3 cancels its consumer at the exact deadline") {
  CHECK(says(says_of("run", design("quorum.json")).out, "Duplicates is 1"));
  CHECK(says_of("run", design("quorum.json"), {"board.worker.handling_time=89 s"}).status == 0);
  CHECK(says_of("run", design("quorum.json"), {"board.queue.product=rabbitmq-3.13-quorum"}).status == 0);
}

TEST_CASE("an import accepts a timeout of 30 min, and large FIFO batches in provisioned mode") {
  const TemporaryFolder folder;
  const Answer answer = ackboard_says({"import", design("lambda.yaml"), "--out", folder.path().string()});
  CHECK(answer.status == 0);
  CHECK_FALSE(says(answer.out, "Lambda's limit"));
  CHECK_FALSE(says(answer.out, "at most 10 messages"));
}

TEST_CASE("a job that a sweeper ends in an allowed outcome has lost no write", "[slow]") {
  CHECK(ackboard_says({"search", design("given-up.json"), "--variant", "fix", "--faults", "1"}).status == 0);
}

TEST_CASE("a search leads with a counterexample of one plain fault", "[slow]") {
  const Answer answer = ackboard_says({"search", design("one-attempt.json"), "--variant", "bug"});
  CHECK(answer.status == 1);
  CHECK(contains(answer.out, "Counterexample: "));
  CHECK_FALSE(contains(answer.out, " and: "));
}

TEST_CASE("a search leads with a duplicate, and not with a deadline", "[slow]") {
  const Answer answer =
      ackboard_says({"search", mini_board(), "--variant", "every-delivery", "--faults", "1", "--set",
                     R"(goals={"completion_time": "< 1 s", "duplicates": "none"})"});
  CHECK(contains(answer.out, "Goal violated: Duplicates"));
}

}  // namespace ackboard::testing::blind_spots_test
