// What can be wrong with a level file, each with its place.
#include <string>

#include "levels/level/changes.hpp"
#include "tests/levels/level_samples.hpp"

namespace ackboard::level_reader_test {
namespace {

constexpr std::string_view kLevel = R"({
  "version": 1,
  "name": "sample",
  "board": {
    "users": {"kind": "users", "jobs": 3},
    "broker": {"kind": "broker"},
    "payments": {"kind": "payment_provider", "prefetch": 2, "handler": ["effect", "ack"]}
  },
  "links": [
    {"from": "users", "to": "broker", "protocol": "amqp"},
    {"from": "broker", "to": "payments", "protocol": "amqp"}
  ],
  "faults": [{"kind": "lose", "what": "acknowledgment", "link": "broker->payments", "job": 2}],
  "goals": {"duplicates": "none"},
  "level": {
    "title": "Sample",
    "task": "A task.",
    "story": "A story.",
    "idea": "An idea.",
    "may_change": {
      "board.payments.handler": {"steps": ["begin", {"step": "check", "takes": "1 ms"}, "record", "effect", "commit", "ack"]},
      "board.payments.prefetch": {"one_of": [1, 2, 10]},
      "board.broker.redelivery": {}
    },
    "fault_kinds": ["lose"],
    "hints": ["One.", "Two.", "Three."],
    "prediction": {
      "question": "How many?", "measure": "duplicates", "choices": [0, 3, 1],
      "because": "{deliveries} deliveries of 3 payments, {redeliveries} too many."
    },
    "debrief": {"why": "Because.", "where": "There.", "source": "A source"},
    "par": {"steps": 5, "goals": {"monthly_cost": "<= 12 USD", "redeliveries": "<= 1"}},
    "answers": {
      "less": {"misses": ["duplicates"], "why": "Not that."},
      "first": {"loses": ["faults"], "broken_by": {"kind": "lose", "what": "delivery", "job": 1}, "why": "Nor that."}
    }
  },
  "variants": {
    "untouched": {"expect": "miss"},
    "less": {"expect": "miss", "board": {"payments": {"prefetch": 1}}},
    "first": {"board": {"payments": {"handler": ["record", "effect", "ack"]}}},
    "solution": {"board": {"payments": {"handler": "id_check"}}}
  }
}
)";

// The level with one text in the place of another.
std::string spoilt(std::string_view from, std::string_view to) {
  std::string text(kLevel);
  const std::size_t at = text.find(from);
  REQUIRE(at != std::string::npos);
  const auto read = read_level(text.replace(at, from.size(), to));
  CHECK((read.has_value() || !read.error().empty()));
  return told(read.error_or({}));
}

// The same for a change that leaves the level valid.
Lesson lesson_with(std::string_view from, std::string_view to) {
  const auto read = read_level(sound_level_with(from, to, std::string(kLevel)));
  INFO(told(read.error_or({})));
  REQUIRE(read);
  return read->lesson;
}

std::string advised(std::string_view from, std::string_view to) { return told(lesson_with(from, to).advice); }

}  // namespace

TEST_CASE("a level is read with all that it says") {
  const auto read = read_level(kLevel);
  CHECK(told(read.error_or({})).empty());
  REQUIRE(read);
  const Lesson& lesson = read->lesson;
  CHECK(lesson.title == "Sample");
  CHECK(lesson.hints[2] == "Three.");
  CHECK(lesson.prediction->measure == find_measure_kind("duplicates"));
  CHECK(lesson.prediction->choices == std::vector<std::int64_t>{0, 3, 1});
  CHECK(lesson.par.steps == std::size_t{5});
  REQUIRE(lesson.par.goals.size() == 2);
  CHECK(lesson.par.goals[0].most == 12'000'000);
  CHECK(lesson.par.goals[1].most == 1);
  REQUIRE(lesson.may_change.size() == 3);
  CHECK(lesson.may_change[0].steps.size() == 6);
  CHECK(lesson.may_change[0].steps[1].takes == fixed_delay(1ms));
  CHECK(amount_of(lesson.may_change[1].one_of[2]) == 10);
  CHECK(lesson.may_change[2].one_of.size() == lesson.may_change[2].spec->choices.size());
  CHECK(read->answers[1].name == "first");
  CHECK(lesson.answers[1].broken_by.has_value());
}

TEST_CASE("a level may name its concept, with a snippet that keeps its indentation") {
  CHECK_FALSE(read_level(kLevel)->lesson.at_work);
  const auto with = [](const std::string& snippet) {
    return R"("concept": {"term": "Outbox", "meaning": "A table.", "snippet_for": "SQL", "snippet": )" +
           snippet + R"(}, "debrief")";
  };
  const Lesson lesson = lesson_with("\"debrief\"", with(R"(["BEGIN;", "  COMMIT;"])"));
  REQUIRE(lesson.at_work);
  CHECK(lesson.at_work->term == "Outbox");
  CHECK(lesson.at_work->snippet == std::vector<std::string>{"BEGIN;", "  COMMIT;"});
  CHECK(spoilt("\"debrief\"", with("[]")).ends_with("level.concept.snippet: Expected at least one line.\n"));
  CHECK(advised("\"debrief\"", with("[\"" + std::string(47, 'x') + "\"]"))
            .ends_with("Expected at most 8 lines of 46 characters.\n"));
}

TEST_CASE("a scenario without a level is no level") {
  std::string text(kLevel);
  const std::size_t at = text.find("\"level\": {"), end = text.find("\"variants\"");
  text.erase(at, end - at);
  CHECK(told(read_level(text).error_or({})) ==
        "0:0 : \"level\" is missing: this is a scenario, not a level.\n");
}

TEST_CASE("what a level lacks is told with the place of the level") {
  CHECK(spoilt("\"title\": \"Sample\",\n", "\n") ==
        "15:12 level: \"title\" is missing; expected a short title.\n");
  CHECK(spoilt("\"idea\": \"An idea.\",\n", "\n") ==
        "15:12 level: \"idea\" is missing; expected the one idea that it teaches.\n");
  CHECK(spoilt("\"source\": \"A source\"", "\"sauce\": \"A source\"") ==
        "31:16 level.debrief: \"source\" is missing; expected a public source.\n"
        "31:55 level.debrief.sauce: The name \"sauce\" is unknown here; expected \"why\", \"where\", "
        "\"source\" or \"limit\". -> source\n");
  CHECK(spoilt("\"par\": {\"steps\"", "\"bar\": {\"steps\"") ==
        "15:12 level: \"par\" is missing; expected what the third star asks for.\n"
        "32:5 level.bar: The name \"bar\" is unknown here. -> par\n");
  CHECK(spoilt(R"({"steps": 5, "goals": {"monthly_cost": "<= 12 USD", "redeliveries": "<= 1"}})", "{}") ==
        "32:12 level.par: Expected goals, or a number of steps; found neither.\n");
}

TEST_CASE("names that a level does not know are told with the nearest right one") {
  CHECK(spoilt("\"hints\"", "\"hins\"") ==
        "15:12 level: \"hints\" is missing; expected three hints.\n"
        "26:5 level.hins: The name \"hins\" is unknown here. -> hints\n");
  CHECK(spoilt("\"fault_kinds\": [\"lose\"]", "\"fault_kinds\": [\"loose\"]") ==
        "25:21 level.fault_kinds.0: There is no kind of fault named \"loose\". -> lose\n");
  CHECK(spoilt("\"misses\": [\"duplicates\"]", "\"misses\": [\"duplicate\"]").find("-> duplicates") !=
        std::string::npos);
  const std::string told = spoilt("board.payments.prefetch", "board.payments.prefech");
  CHECK(
      told.starts_with("22:7 level.may_change.board.payments.prefech: There is no parameter named "
                       "\"prefech\"; expected \"workers\", \"prefetch\", "));
  CHECK(told.ends_with(" -> prefetch\n"));
  CHECK(spoilt("board.broker.redelivery", "board.brokr.redelivery") ==
        "23:7 level.may_change.board.brokr.redelivery: There is no part named \"brokr\"; expected \"users\", "
        "\"broker\" or \"payments\". -> broker\n");
}

TEST_CASE("a text that does not fit where it is shown gets advice") {
  const std::string title(24, 'x'), task = std::string(55, 'x') + '.';
  CHECK(advised("\"Sample\"", '"' + title + '"').empty());
  CHECK(advised("\"Sample\"", "\"\xC3\xA9" + title + '"') ==
        "16:14 level.title: Expected at most 24 characters, found 25.\n");
  CHECK(advised("A task.", task).empty());
  CHECK(advised("A task.", "x" + task) == "17:13 level.task: Expected at most 56 characters, found 57.\n");
  CHECK(advised("A task.", "Be done in 1.5 s. Now!") ==
        "17:13 level.task: Expected at most 1 sentence, found 2.\n");
  std::string words;
  for (int word = 0; word < 30; ++word) words += " word";
  CHECK(advised("A story.", words).empty());
  CHECK(advised("A story.", words + " more") == "18:14 level.story: Expected at most 30 words, found 31.\n");
  CHECK(advised("A story.", "One. Two. Three") ==
        "18:14 level.story: Expected at most 2 sentences, found 3.\n");
}

TEST_CASE("a parameter is chosen from a short list that grows") {
  const std::string path = "22:45 level.may_change.board.payments.prefetch.one_of";
  CHECK(spoilt("[1, 2, 10]", "[0, 2, 10]") ==
        "22:46 level.may_change.board.payments.prefetch.one_of.0: Expected 1 to 1000000 or \"unlimited\", "
        "found 0.\n");
  CHECK(advised("[1, 2, 10]", "[2, 1]") ==
        "22:49 level.may_change.board.payments.prefetch.one_of.1: Expected the smaller amounts first.\n");
  CHECK(advised("[1, 2, 10]", "[1, 1]") ==
        "22:49 level.may_change.board.payments.prefetch.one_of.1: This value is listed already.\n");
  CHECK(spoilt("[1, 2, 10]", "[1]") == path + ": Expected 2 to 8 values to choose from, found 1.\n");
  CHECK(advised("[1, 2, 10]", "[1, 2, 3, 4, 5, 6, 7, 8, 9]") ==
        path + ": Expected 2 to 8 values to choose from, found 9.\n");
}

TEST_CASE("a parameter may be allowed a range, of which the player is offered a sample") {
  constexpr std::string_view kRule = R"({"one_of": [1, 2, 10]})";
  const ChangeRule rule = lesson_with(kRule, R"({"least": 2, "most": 60})").may_change[1];
  std::vector<std::int64_t> offered;
  for (const Value& value : rule.one_of) offered.push_back(*amount_of(value));
  CHECK(offered == std::vector<std::int64_t>{2, 3, 4, 5, 6, 7, 8, 9, 10, 20, 50, 60});
  CHECK(check_allowed(rule, std::int64_t{37}));
  CHECK(check_allowed(rule, std::int64_t{1}).error_or({}) == "This level allows 2 to 60.");
  CHECK(check_allowed(rule, std::int64_t{61}).error_or({}) == "This level allows 2 to 60.");
  CHECK(check_allowed(lesson_with(kRule, "{}").may_change[1], std::int64_t{5000}));
  CHECK(spoilt(kRule, R"({"least": 3, "most": 2})").ends_with("\"least\" is above \"most\".\n"));
  CHECK(spoilt(kRule, R"({"least": 1, "one_of": [1, 2]})")
            .ends_with("Expected bounds or \"one_of\", not both.\n"));
}

TEST_CASE("a cost in par does not change the scoring of a level that has a task") {
  const Lesson lesson = lesson_with("\"steps\": 5", "\"monthly_cost\": \"9 USD\"");
  CHECK_FALSE(lesson.is_first_format);
  CHECK(lesson.par.goals.back().most == 9'000'000);
}

TEST_CASE("a prediction is chosen from three or four amounts, and explained") {
  CHECK(spoilt("[0, 3, 1]", "[0, 1]") ==
        "28:68 level.prediction.choices: Expected 3 or 4 amounts to choose from, found 2.\n");
  CHECK(spoilt("[0, 3, 1]", "[0, 3, 0]") ==
        "28:75 level.prediction.choices.2: This amount is listed already.\n");
  CHECK(spoilt("[0, 3, 1]", "[0, 3, \"< 5\"]") ==
        "28:75 level.prediction.choices.2: Expected one amount, nothing to compare with.\n");
  CHECK(spoilt("{redeliveries}", "{redelivery}") ==
        "29:18 level.prediction.because: There is no measure named \"redelivery\". -> redeliveries\n");
}

TEST_CASE("the sentence that explains a prediction has the counts of the run") {
  const Level level = *read_level(kLevel);
  const RunReport report = run_and_judge(level.untouched.board, level.seed, {});
  CHECK(because_words(*level.lesson.prediction, report) == "5 deliveries of 3 payments, 2 too many.");
}

TEST_CASE("a handler is built of steps or chosen from a list") {
  CHECK(spoilt("{\"steps\": [\"begin\", {\"step\": \"check\", \"takes\": \"1 ms\"}, \"record\", \"effect\", "
               "\"commit\", \"ack\"]}",
               "{}") ==
        "21:33 level.may_change.board.payments.handler: Expected \"steps\", of which a handler is built, or "
        "\"one_of\", a list of handlers.\n");
  CHECK(spoilt("\"commit\", \"ack\"]}", "\"commit\", \"ack\", \"begin\"]}") ==
        "21:126 level.may_change.board.payments.handler.steps.6: This step is listed already.\n");
  CHECK(spoilt("\"commit\", \"ack\"]}", "\"commit\", \"ack\", \"check\"]}")
            .empty());  // they differ in what they state
}

TEST_CASE("a level is no board of services, and no change makes it one") {
  CHECK(spoilt(R"("jobs": 3)", R"("jobs": 3, "topic": "orders")").contains("A level cannot have topics"));
  CHECK(spoilt("board.broker.redelivery", "board.broker.delay")
            .contains("A level cannot let this be changed."));
  CHECK(spoilt(R"("commit", "ack"]})", R"("commit", "ack", {"step": "publish", "delay": "1 s"}]})")
            .contains("A level cannot offer a step with"));
}

TEST_CASE("a level has three hints") {
  CHECK(spoilt(", \"Three.\"", "") ==
        "26:14 level.hints: Expected three hints (a question, the place, the answer), found 2.\n");
}

TEST_CASE("the variants of a level are the untouched board, the solution and explained answers") {
  CHECK(spoilt("\"solution\": {\"board\"", "\"solved\": {\"board\"") ==
        "15:12 level: A level needs a variant named \"solution\".\n"
        "42:5 variants.solved: This variant is not explained in \"answers\" of the level.\n");
  CHECK(spoilt("\"untouched\": {\"expect\": \"miss\"}",
               "\"untouched\": {\"expect\": \"miss\", \"until\": \"9 s\"}") ==
        "39:37 variants.untouched.until: The untouched board is that of the file; nothing may be changed "
        "here.\n");
  CHECK(spoilt("\"less\": {\"expect\": \"miss\", ", "\"less\": {") ==
        "34:15 level.answers.less: A wrong answer needs \"expect\": \"fail\" in its variant.\n");
  CHECK(spoilt("\"less\": {\"misses\"", "\"lass\": {\"misses\"") ==
        "34:7 level.answers.lass: There is no variant for an answer named \"lass\". -> less\n"
        "40:5 variants.less: This variant is not explained in \"answers\" of the level.\n");
}

TEST_CASE("the fault that breaks an answer is read as one of the board's") {
  constexpr std::string_view kFault = R"({"kind": "lose", "what": "delivery", "job": 1})";
  CHECK(spoilt(kFault, R"({"kind": "lose", "what": "delivry", "job": 1})") ==
        "35:76 level.answers.first.broken_by.what: Expected \"publish\", \"confirm\", \"delivery\", "
        "\"acknowledgment\", \"request\" or \"response\", found \"delivry\". -> delivery\n");
  CHECK(spoilt(kFault, R"({"kind": "crash", "part": "payments", "at": "1 s"})") ==
        "35:51 level.answers.first.broken_by: The kind of this fault is none of the level's "
        "\"fault_kinds\".\n");
  CHECK(spoilt("\"misses\": [\"duplicates\"], \"why\"",
               "\"misses\": [\"duplicates\"], \"broken_by\": " + std::string(kFault) + ", \"why\"") ==
        "34:55 level.answers.less.broken_by: Only an answer that loses the star for faults is broken by "
        "one.\n");
}

}  // namespace ackboard::level_reader_test
