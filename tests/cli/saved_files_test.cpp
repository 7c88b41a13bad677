// Scenario files as editors, shells and word processors save them.
#include <cstdlib>
#include <filesystem>
#include <fstream>
#include <nlohmann/json.hpp>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "io/document/document.hpp"
#include "io/text/encoding.hpp"
#include "io/text/shell_words.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/scenario_samples.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::saved_files_test {
namespace {

std::string saved(const std::string& name) { return source_path("tests/data/saved/" + name); }

std::string clean_text() { return as_utf8(file_text(saved("saved-utf16.json"))); }

std::string encoded(const std::u16string& units, bool is_big_endian) {
  std::string bytes;
  for (const char16_t unit : units) {
    const char high = static_cast<char>(unit >> 8U), low = static_cast<char>(unit & 0xFFU);
    bytes += is_big_endian ? std::string{high, low} : std::string{low, high};
  }
  return bytes;
}

}  // namespace

TEST_CASE("UTF-8 and UTF-16 with a byte order mark are read") {
  const std::string expected = "{\"a\": \"\u00E9\u2603\U0001F600\"}";
  const std::u16string marked = u"\uFEFF{\"a\": \"\u00E9\u2603\U0001F600\"}";
  for (const bool is_big_endian : {false, true}) CHECK(as_utf8(encoded(marked, is_big_endian)) == expected);
  CHECK(as_utf8("\xEF\xBB\xBF" + expected) == expected);
}

TEST_CASE("a file in another encoding is an error, whose iconv command converts it") {
  const auto [encoding, place] = GENERATE(table<std::string, std::string>(
      {{"WINDOWS-1250", "2:12"}, {"UTF-16LE", "1:2"}, {"UTF-16BE", "1:1"}, {"UTF-32", "1:1"}}));
  CAPTURE(encoding);
  const TemporaryFolder folder;
  const std::string file = folder.file("my orders.json"), name = "\u0141\u00F3d\u017A";
  std::ofstream(folder.file("original")) << "{\n  \"name\": \"" + name + R"(", "version": 1,
    "board": {"shop": {"kind": "producer", "jobs": 1}, "queue": {"kind": "broker"}, "worker": {"kind": "worker"}},
    "links": [{"from": "shop", "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "worker", "protocol": "amqp"}],
    "goals": {"duplicates": "none"}})";
  // NOLINTNEXTLINE(bugprone-command-processor): the command is our own
  const auto shell = [](const std::string& command) { return std::system(command.c_str()); };
  REQUIRE(shell("iconv -f UTF-8 -t " + encoding + " " + shell_word(folder.file("original")) + " > " +
                shell_word(file)) == 0);

  const Answer refused = ackboard_says({"run", file});
  CHECK(refused.status == 2);
  CHECK(contains(refused.error, "json:" + place));
  const auto report = nlohmann::json::parse(ackboard_says({"check", file, "--format", "json"}).out);
  const std::string message = report.at("errors").at(0).at("message");
  const std::size_t start = message.find("iconv");
  std::string command = message.substr(start, message.rfind('`') - start);
  CHECK(contains(refused.error, command));
  REQUIRE(shell(command.replace(command.find("ENCODING"), 8, encoding)) == 0);
  CHECK(contains(ackboard_says({"run", file}).out, name));
}

TEST_CASE("damaged text is an error at the position of the damage") {
  CHECK(parse_document("{\"a\": \"\xC3\xA9 \xE9\"}").problems.at(0).place == Place{1, 10});
  const std::u16string half_pair{u'\uFEFF', u'{', char16_t{0xD83D}, u'}'};
  CHECK(parse_document(encoded(half_pair, true)).problems.at(0).place == Place{1, 2});
  const std::string cut = encoded(std::u16string(u"\uFEFF{\n\"a\": 1}"), false) + '\n';
  CHECK(parse_document(cut).problems.at(0).place == Place{2, 8});
  CHECK(parse_document(as_utf8(cut)).problems.at(0).place == Place{2, 8});
  // No conversion can repair these files.
  for (const std::string& damaged : {encoded(half_pair, true), cut}) {
    const Answer refused = ackboard_says({"run", "-"}, damaged);
    CHECK(contains(refused.error, "half a character"));
    CHECK_FALSE(contains(refused.error, "iconv"));
  }
  CHECK(contains(ackboard_says({"run", "-"}, "{} \xFF").error, "iconv"));
}

TEST_CASE("a saved file gives the result of a clean one, also on standard input", "[slow]") {
  const Answer clean = ackboard_says({"run", "-"}, clean_text());
  REQUIRE(contains(clean.out, "Duplicates"));
  for (const char* name : {"saved-utf16.json", "saved-nbsp.json", "saved-trailing-comma.jsonc"}) {
    CAPTURE(name);
    const Answer piped = ackboard_says({"run", "-"}, file_text(saved(name)));
    CHECK(piped.out == clean.out);
    CHECK(ackboard_says({"run", saved(name)}).status == clean.status);
  }
}

TEST_CASE("invisible spaces and trailing commas keep positions, and strings keep them") {
  const ParsedDocument document =
      parse_document("{\u00A0\"a\":\u200B[1, /* x */],\u3000\"b\": \",]\u00A0\",}");
  REQUIRE(document.problems.empty());
  CHECK(document.root->find("a")->items.size() == 1);
  CHECK(document.root->find("b")->place == Place{1, 27});
  CHECK(document.root->find("b")->text == ",]\u00A0");
  CHECK(contains(told("\"tries\"", "\"tries\u00A0\""), "\"tries\\u00a0\" is unknown here. -> max_attempts"));
}

TEST_CASE("a lease without a unit gets the unit that suits it", "[slow]") {
  const Answer answer = ackboard_says({"check", saved("saved-units.json")});
  CHECK(answer.status == 2);
  CHECK(says(answer.error, "write \"30 s\""));
  const auto with_lease = [](const std::string& lease) {
    return ackboard_says({"run", saved("saved-units.json"), "--set", "board.queue.lease=" + lease});
  };
  CHECK(says(with_lease("30000").error, "write \"30000 ms\""));
  CHECK(with_lease("PT30S").out == with_lease("30 s").out);
  CHECK(with_lease("PT30S").status == 1);  // it runs, and the lost acknowledgments cause duplicates
}

TEST_CASE("a range with one unit gets that unit at both ends") {
  const Answer answer = ackboard_says({"run", mini_board(), "--set", "goals.completion_time=1 .. 2 min"});
  CHECK(answer.status == 2);
  CHECK(says(answer.error, "write \"1 min .. 2 min\""));
}

TEST_CASE("fault kinds on the command line are read in any letter case") {
  CHECK(ackboard_says({"search", mini_board(), "--faults", "1", "--kinds", "CRASH"}).out ==
        ackboard_says({"search", mini_board(), "--faults", "1", "--kinds", "crash"}).out);
}

TEST_CASE("a curly quote is named, whether it opens or closes a string") {
  CHECK(contains(told(file_text(saved("saved-smart-quotes.json"))), "\u201C is a curly quote"));
  CHECK(told("{\"a\": \"x\u201D, \"b\": 1}").starts_with("1:9 : \u201D is a curly quote"));
  CHECK(told("{\"a\": \"x\u201D\n}").starts_with("1:9 a: \u201D is a curly quote"));
  CHECK(parse_document("{\"a\": \"say \u201Cx\u201D, twice\"}").problems.empty());
}

TEST_CASE("a scenario in YAML is an error, also in a folder, unless it was converted") {
  CHECK(says(ackboard_says({"run", saved("saved-as.yaml")}).error, "scenarios are JSON"));
  const TemporaryFolder folder;
  std::ofstream(folder.file("a.json")) << clean_text();
  std::ofstream(folder.file("a.yaml")) << file_text(saved("saved-as.yaml"));
  std::ofstream(folder.file("compose.yml")) << "version: 3\nservices:\n";
  CHECK(ackboard_says({"check", folder.path().string()}).status == 0);
  std::ofstream(folder.file("b.yml")) << file_text(saved("saved-as.yaml"));
  const Answer answer = ackboard_says({"check", folder.path().string()});
  CHECK(answer.status == 2);
  CHECK(says(answer.error, "scenarios are JSON"));
}

TEST_CASE("a page that cannot be written is status 4, and refusing to replace a file is status 2") {
  const TemporaryFolder folder;
  std::ofstream(folder.file("notes")) << "mine";
  CHECK(ackboard_says({"page", mini_board(), "--single", folder.file("missing/page.html")}).status == 4);
  CHECK(ackboard_says({"page", mini_board(), "--out", folder.file("notes/site")}).status == 4);
  CHECK(ackboard_says({"page", mini_board(), "--single", folder.file("notes")}).status == 2);
  CHECK(file_text(folder.file("notes")) == "mine");
}

TEST_CASE("the same mistake in an output file has the same status in every command") {
  const TemporaryFolder folder;
  std::ofstream(folder.file("notes")) << "mine";
  const std::vector<std::vector<std::string>> commands{{"run", "--report=json="},
                                                       {"search", "--report=json="},
                                                       {"sweep", "--vary=seed=1", "--report=json="},
                                                       {"search", "--out="},
                                                       {"fix", "--out="},
                                                       {"page", "--single="}};
  for (const auto& [file, status] : {std::pair{"notes", 2}, {".", 2}, {"notes/out.json", 4}}) {
    for (std::vector<std::string> command : commands) {
      command.back() += folder.file(file);
      command.insert(command.begin() + 1, mini_board());
      CAPTURE(command);
      CHECK(ackboard_says(command).status == status);
    }
  }
  if (!std::filesystem::exists("/dev/full")) SKIP_TEST("there is no /dev/full");
  CHECK(ackboard_says({"sweep", mini_board(), "--vary=seed=1", "--report=json=/dev/full"}).status == 4);
}

TEST_CASE("amounts are read as people type them, and an ambiguous price gets a note", "[slow]") {
  const auto run_with = [](const std::string& setting) {
    return ackboard_says({"run", mini_board(), "--set", setting});
  };
  CHECK(says(run_with("goals.completion_time=< .5 s").out, "under 500 ms"));
  CHECK(says(run_with("goals.completion_time=< 1H30M").out, "under 90 min"));
  CHECK(run_with("until=30M").status == 2);
  CHECK(says(ackboard_says({"sweep", mini_board(), "--vary=links.0.rtt=.5s..2s:.5s"}).out, "of 8 rows"));
  for (const char* setting : {"goals.monthly_cost=< 1.200 $", "board.broker.price=$1.200"})
    CHECK(says(run_with(setting).error, "for thousands, write 1200"));
  CHECK_FALSE(says(run_with("goals.monthly_cost=< 0.125 $").error, "ambiguous"));
}

TEST_CASE("a label in an annotation is no command for the CI runner") {
  const TemporaryFolder folder;
  const Answer answer = shell_says("\"$ACKBOARD\" run '" + mini_board() +
                                   R"(' --set 'variants={"v": {"label": "##[error]"}}')" +
                                   " --report github=- --report 'github=" + folder.file("notes") + "'");
  for (const std::string& text : {answer.out, file_text(folder.file("notes"))}) {
    CHECK(contains(text, "::error file="));
    CHECK_FALSE(contains(text, "##["));
  }
}

namespace {

constexpr const char* kUsualTerms = R"({"version": 1, "name": "usual",
  "board": {"shop": {"kind": "producer", "jobs": 1}, "queue": {"kind": "broker", "max_attempts": 1},
            "worker": {"kind": "worker", "concurrency": 2, "handler": "id_check"}},
  "links": [{"from": "shop", "to": "queue", "protocol": "amqp"},
            {"from": "queue", "to": "worker", "protocol": "amqp"}],
  "faults": [{"kind": "crash", "part": "worker", "before": "effect", "job": 1, "delivery": 1}],
  "goals": {"duplicates": "none", "partially_applied": "none"}})";

}  // namespace

TEST_CASE("a usual term and its stored name are one setting") {
  const auto run_with = [](const std::string& setting) {
    return ackboard_says({"run", "-", "--set", setting}, kUsualTerms);
  };
  CHECK(run_with("seed=1").status == 1);
  for (const char* setting :
       {"board.queue.tries=2", "board.queue.max_attempts=2",
        R"(variants={"v": {"board": {"queue": {"tries": 2}, "worker": {"concurrency": 3}}}})",
        R"(variants={"v": {"expect": {"fail": "applied"}}})"})
    CHECK(run_with(setting).status == 0);
  CHECK(
      says(run_with(R"(board.queue={"kind": "broker", "tries": 2, "max_attempts": 3})").error, "remove one"));
  CHECK(says(run_with("board.queue.max_attempts=0").error, "board.queue.max_attempts:"));
  CHECK(says(run_with("board.queue.max_attempts=0").error, "--set board.queue.max_attempts=0"));
  CHECK(says(run_with("board.worker.zzz=0").error, "partial_batch_response"));
  CHECK(ackboard_says({"run", "-", R"(--set=board.queue={"kind": "broker", "max_attempts": 1})",
                       "--set=board.queue.max_attempts=2"},
                      kUsualTerms)
            .status == 0);
  CHECK(says(ackboard_says({"sweep", "-", "--vary=board.w.concurrency=1", "--vary=board.w.workers=4"}).error,
             "varied twice"));
  CHECK(says(run_with("board.queue.max_atempts=2").error, "did you mean \"max_attempts\""));
}

TEST_CASE("a suggestion gives the usual term, but leaves the names of parts alone") {
  for (const auto& [setting, term] : {std::pair{"board.queue.maxReceiveCount=2", "max_attempts"},
                                      {"board.shop.kind=client", "producer"},
                                      {"board.shop.kind=producr", "producer"},
                                      {"board.worker.on_failure=rejct", "reject"},
                                      {"goals.half_don=none", "partially_applied"}})
    CHECK_THAT(ackboard_says({"run", "-", "--set", setting}, kUsualTerms).error,
               Catch::Contains(std::string("did you mean \"") + term));
  CHECK(
      says(ackboard_says({"run", source_path("scenarios/mini-board.json"), "--set=links.0.from=user"}).error,
           "did you mean \"users\""));
}

TEST_CASE("a repair keeps the usual terms of its file") {
  const TemporaryFolder folder;
  CHECK(ackboard_says({"fix", "-", "--faults=1", "--out", folder.file("fixed.json")}, kUsualTerms).status ==
        0);
  const std::string fixed = file_text(folder.file("fixed.json"));
  for (const char* word : {"producer", "max_attempts", "concurrency"}) CHECK(contains(fixed, word));
  CHECK_FALSE(contains(fixed, "tries"));
  CHECK(ackboard_says({"run", "-"}, fixed).status == 0);
}

}  // namespace ackboard::testing::saved_files_test
