// Judging a player's board: what may be changed, and the stars.
#include <string>

#include "io/document/document.hpp"
#include "tests/levels/level_samples.hpp"

namespace ackboard::level_judge_test {
namespace {

const std::string kUsers = R"("users": {"kind": "users", "jobs": 8, "arrivals": "at once"})";
const std::string kBroker =
    R"("broker": {"kind": "broker", "redelivery": "lease", "lease": "5 s", "tries": 5})";
const std::string kPayments =
    R"("payments": {"kind": "payment_provider", "workers": 4, "prefetch": 8, "handling_time": "1.5 s")";

std::string board(const std::string& handler) {
  return "{" + kUsers + ", " + kBroker + ", " + kPayments + ", \"handler\": " + handler + "}}";
}

std::string refused(const std::string& text) {
  const ReadAnswer read = answer_with(sound_level(), text);
  CHECK_FALSE(read.variant);
  return told(read.problems);
}

Stars stars_of(const Level& level, const ReadAnswer& read) {
  REQUIRE(read.variant);
  return judge(level, *read.variant, {}).stars;
}

}  // namespace

TEST_CASE("a board is judged by what it does, not by how it is written") {
  const Level level = sound_level();
  // The steps of id_check, the parts in another order, and defaults spelled out.
  const ReadAnswer read = answer_with(
      level, "{" + kPayments +
                 R"(, "handler": ["begin", "record", "effect", "commit", "ack"], "vcpu": "2 vCPU"},)" +
                 kBroker + ", " + kUsers + "}");
  CHECK(told(read.problems).empty());
  CHECK(read.changes == changes_between(level, level.solution.board));
  CHECK(stars_of(level, read).count() == 3);
  const RunReport ours = judge(level, *read.variant, {}).report;
  CHECK(ours.fingerprint == judge(level, level.solution, {}).report.fingerprint);
}

TEST_CASE("every offence is told, with its place") {
  CHECK(
      refused(R"({"users": {"kind": "users", "jobs": 9, "arrivals": "at once"},
  "broker": {"kind": "broker", "redelivery": "lease", "lease": "2 s", "tries": 6},
  "payments": {"kind": "payment_provider", "workers": 3, "prefetch": 8, "handling_time": "1.5 s",
               "handler": ["effect", {"step": "ack", "takes": "1 s"}]}})") ==
      "1:47 board.users.jobs: This cannot be changed on this level; expected 8.\n"
      "2:64 board.broker.lease: This level allows 1 s, 5 s or 30 s.\n"
      "2:80 board.broker.max_attempts: This cannot be changed on this level; expected 5.\n"
      "3:55 board.payments.workers: This level allows 1, 2, 4 or 8.\n"
      "4:27 board.payments.handler: The step {\"step\": \"ack\", \"takes\": \"1 s\"} cannot be used on this "
      "level; expected \"begin\", \"check\", \"record\", \"effect\", \"commit\" or \"ack\".\n");
}

TEST_CASE("a step may be offered several times, and each states something else") {
  const std::string text = sound_level_with(
      "\"steps\": [\"begin\", ", "\"steps\": [\"begin\", {\"step\": \"record\", \"key\": \"message_id\"}, ");
  const Level level = *read_level(text);
  const auto told_of = [&](const std::string& key) {
    const std::string record = R"({"step": "record", "key": ")" + key + "\"}";
    return told(answer_with(level, board("[" + record + ", \"effect\", \"ack\"]")).problems);
  };
  CHECK(told_of("message_id").empty());
  CHECK(told_of("delivery_tag").find("cannot be used on this level") != std::string::npos);
}

TEST_CASE("the traffic, the links, the faults and the goals belong to the level") {
  const Level level = sound_level();
  CHECK(told(read_answer(level, std::string_view(R"({"faults": []})")).problems) ==
        "1:12 faults: The faults cannot be changed on this level.\n");
  CHECK(told(read_answer(level, std::string_view(R"({"goals": {"duplicates": "<= 1"}})")).problems) ==
        "1:11 goals: The goals cannot be changed on this level.\n");
  CHECK(told(read_answer(level, std::string_view(R"({"until": "1 s"})")).problems) ==
        "1:11 until: The end of the run cannot be changed on this level.\n");
  CHECK(told(read_answer(level, std::string_view(R"({"bord": {}})")).problems).find("-> board") !=
        std::string::npos);
  CHECK(read_answer(level, std::string_view("{}")).changes.empty());
}

TEST_CASE("a part that is missing, one too many and one of another kind are told") {
  CHECK(refused("{" + kUsers + ", " + kBroker + ", " + kPayments +
                "}, \"more\": {\"kind\": \"users\", \"jobs\": 1}}")
            .find("more") != std::string::npos);
}

TEST_CASE("a file with one variant is judged with it, one with several is not") {
  const Level level = sound_level();
  const std::string one = R"({"variants": {"mine": {"board": {"payments": {"handler": "id_check"}}}},
    "board": )" + board("[\"effect\", \"ack\"]") +
                          "}";
  CHECK(stars_of(level, read_answer(level, std::string_view(one))).count() == 3);
  const ReadAnswer whole_file = read_answer(level, kSoundLevel);
  CHECK(told(whole_file.problems).find("Expected one variant to judge, found 5; leave only one.") !=
        std::string::npos);
}

TEST_CASE("the second and the third star need the first") {
  const Level level = sound_level();
  const Judgement missed = judge(level, level.answers[0], {});
  CHECK(is_at_par(level, level.answers[0].board, missed.report));
  CHECK(missed.stars.count() == 0);
  CHECK_FALSE(missed.search);
}

TEST_CASE("the third star asks for what par asks for: money, steps and goals") {
  const Level level = sound_level();
  const Stars long_lease = judge(level, level.answers[2], {}).stars;
  CHECK(long_lease[Star::goals]);
  CHECK_FALSE(long_lease[Star::par]);
}

TEST_CASE("any board that meets the goals wins, not only the stored solution") {
  const Level level = sound_level();
  const ReadAnswer other =
      answer_with(level, board(R"(["begin", "check", "effect", "record", "commit", "ack"])"));
  const Stars stars = stars_of(level, other);
  CHECK(stars[Star::goals]);
  CHECK(stars[Star::faults]);
  CHECK_FALSE(stars[Star::par]);  // six steps where five do
}

TEST_CASE("values that do not fit together are told, and what is not allowed besides") {
  const Level level = *read_level(sound_level_with("\"board.payments.workers\": {\"one_of\": [1, 2, 4, 8]}",
                                                   "\"board.payments.workers\": {\"one_of\": [1, 2, 4, 8]},\n"
                                                   "\"board.payments.vcpu\": {\"one_of\": [0.1, 2]}"));
  const std::string text = R"({"kind": "payment_provider", "vcpu": 0.1, "workers": 8, "prefetch": 8,
    "handling_time": "1.5 s", "handler": ["effect", "ack"]})";
  const ReadAnswer read = answer_with(
      level, "{" + kUsers +
                 R"(, "broker": {"kind": "broker", "redelivery": "lease", "lease": "9 s", "tries": 5})" +
                 ", \"payments\": " + text + "}");
  CHECK(told(read.problems).find("board.broker.lease: This level allows 1 s, 5 s or 30 s.") !=
        std::string::npos);
  CHECK(told(read.problems).find("board.payments.workers: is 8 workers") != std::string::npos);
}

TEST_CASE("the document of the changes is read back as the same changes") {
  for (const LevelFile& file : level_files()) {
    const Level level = *read_level(file.text);
    INFO(file.name);
    const Changes changes = changes_between(level, level.solution.board);
    const ReadAnswer read = read_answer(level, document_text(document_with(level, changes)));
    CHECK(told(read.problems).empty());
    CHECK(read.changes == changes);
  }
}

}  // namespace ackboard::level_judge_test
