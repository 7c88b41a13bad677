// ackboard levels, from the command line to the exit status.
#include <algorithm>
#include <nlohmann/json.hpp>
#include <string>
#include <vector>

#include "io/text/quoted_text.hpp"
#include "levels/level/level.hpp"
#include "levels/level/path.hpp"
#include "report/level/level_output.hpp"
#include "tests/levels/level_samples.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::cli_levels_test {
namespace {

Answer levels(std::vector<std::string> options, const std::string& input = "") {
  options.insert(options.begin(), "levels");
  return ackboard_says(options, input);
}

// The untouched board of a level as a file, with one text in the place of another.
std::string board_of(const std::string& level, const std::string& from = "", const std::string& to = "") {
  std::string text = levels({"show", "--level", level, "--scenario"}).out;
  if (from.empty()) return text;
  const std::size_t at = text.find(from);
  REQUIRE(at != std::string::npos);
  return text.replace(at, from.size(), to);
}

Level level_at(std::size_t place) { return *read_level(level_files()[place].text); }

std::string solution_of(std::size_t place) {
  const Level level = level_at(place);
  return board_file_text(level, level.solution);
}

}  // namespace

TEST_CASE("levels list names the chapters, and every level with its place, its title and its task") {
  const Answer answer = levels({"list"});
  CHECK(answer.status == 0);
  const auto json = nlohmann::json::parse(levels({"list", "--format", "json"}).out);
  REQUIRE(json["levels"].size() == level_files().size());
  for (std::size_t at = 0; at < level_files().size(); ++at) {
    const Level level = level_at(at);
    const std::string place = std::to_string(at + 1);
    CHECK(says(answer.out, place + " " + level.lesson.title + " (" + level.name +
                               (is_on_path(at) ? ") " : "), a side trip ") + level.lesson.task));
    CHECK(json["levels"][at]["name"] == level.name);
    CHECK(json["levels"][at]["place"] == at + 1);
  }
  for (const Chapter& chapter : chapters()) CHECK(says(answer.out, chapter.title));
}

TEST_CASE("levels show keeps the idea, hints and the solution to itself until asked") {
  const Lesson lesson = level_at(0).lesson;
  const Answer answer = levels({"show", "--level", "1"});
  CHECK(answer.status == 0);
  CHECK(says(answer.out, lesson.task + " " + lesson.story));
  CHECK(says(answer.out, "You may change"));
  CHECK_FALSE(says(answer.out, lesson.idea));
  CHECK_FALSE(says(answer.out, "Hint"));
  CHECK_FALSE(says(answer.out, "Solution"));
  CHECK(says(levels({"show", "--hint", "2"}).out, lesson.hints[1]));
  const std::string solved = levels({"show", "--level", "1", "--solution"}).out;
  CHECK(says(solved, lesson.idea));
  CHECK(says(solved, "Source: " + lesson.debrief.source));
  CHECK(levels({"show", "--hint", "4"}).status == 2);
}

TEST_CASE("levels show tells the answer to its question only with the solution") {
  for (std::size_t at = 0; at < level_files().size(); ++at) {
    const Level level = level_at(at);
    if (!level.lesson.prediction) continue;
    const RunReport report = run_and_judge(level.untouched.board, level.seed, {});
    const std::string because = because_words(*level.lesson.prediction, report);
    CHECK_FALSE(says(levels({"show", level.name}).out, because));
    CHECK(says(levels({"show", level.name, "--solution"}).out, because));
    break;
  }
}

TEST_CASE("levels show tells a program the same") {
  const Level level = level_at(1);
  const auto json =
      nlohmann::json::parse(levels({"show", "--level", "2", "--solution", "--format", "json"}).out);
  CHECK(json["name"] == level.name);
  CHECK(json["par"]["steps"].is_null());
  CHECK(json["par"]["goals"]["completion_time"] == level.lesson.par.goals.front().text);
  CHECK(json["scenario"]["name"] == level.name);
  auto solution = nlohmann::json::parse(solution_of(1));
  solution["board"]["customers"]["kind"] = "users";  // a JSON report keeps the older name
  CHECK(json["solution"].dump() == solution.dump());
  CHECK(json["idea"] == level.lesson.idea);
}

TEST_CASE("the board of a level is a scenario that can be run and judged") {
  const std::string board = board_of("3");
  CHECK(ackboard_says({"run", "-"}, board).status == 1);
  const Answer answer = levels({"check", "--level", "3", "--board", "-"}, board);
  CHECK(answer.status == 1);
  CHECK(says(answer.out, "You changed nothing."));
}

TEST_CASE("levels prints the manual's terms, and its JSON keeps the stored ones") {
  const std::string board = board_of("poison", R"("max_attempts": "unlimited")", R"("max_attempts": 2)");
  CHECK(contains(board, R"("kind": "producer")"));
  CHECK(says(levels({"show", "poison"}).out, "queue.max_attempts: 1, 2"));
  CHECK(says(levels({"show", "two-hands"}).out, "worker.concurrency: 2, 3"));
  CHECK(says(levels({"check", "--level", "poison", "--board", "-"}, board).out,
             "queue.max_attempts: unlimited -> 2"));
  const auto json =
      nlohmann::json::parse(levels({"code", "--level", "poison", "-", "--format", "json"}, board).out);
  CHECK(json["changes"][0] == "queue.tries: unlimited -> 2");
  CHECK(json["scenario"]["board"]["queue"]["tries"] == 2);
  CHECK(nlohmann::json::parse(levels({"code", json["code"].get<std::string>()}).out).dump() ==
        nlohmann::json::parse(board).dump());
}

TEST_CASE("a right board wins three stars, and the status says so") {
  const Answer answer = levels({"check", "--level", "1", "--board", "-"}, solution_of(0));
  INFO(answer.out << answer.error);
  CHECK(answer.status == 0);
  CHECK(answer.out.starts_with("PASS: 3 stars of 3 on Delivered twice"));
  CHECK(says(answer.out, "meets them under any one lost message"));
  CHECK(says(answer.out, "3 steps (goal: at most 3)"));
}

TEST_CASE("a board that misses is told why") {
  const Answer answer = levels({"check", "--level", "1", "--board", "-"}, board_of("1"));
  CHECK(answer.status == 1);
  CHECK(answer.out.starts_with("FAIL: 0 stars of 3"));
  const auto json = nlohmann::json::parse(
      levels({"check", "--level", "1", "--board", "-", "--format", "json"}, board_of("1")).out);
  CHECK(json["met"] == false);
  CHECK(json["stars"]["goals"] == false);
  CHECK_FALSE(json["missed"][0]["causes"].empty());
  CHECK(json["faults"].is_null());
}

TEST_CASE("a board that meets the goals and breaks under a fault is shown the fault") {
  for (std::size_t at = 0; at < level_files().size(); ++at) {
    const Level level = level_at(at);
    const auto& told = level.lesson.answers;
    const auto broken = std::find_if(told.begin(), told.end(), [](const TriedAnswer& each) {
      return !each.loses.empty() && each.loses.front() == Star::faults;
    });
    if (broken == told.end()) continue;
    const Variant& board = level.answers[static_cast<std::size_t>(broken - told.begin())];
    const Answer answer =
        levels({"check", "--level", level.name, "--board", "-"}, board_file_text(level, board));
    CHECK(answer.status == 0);
    CHECK(says(answer.out, "One additional fault violates a goal"));
    const auto json =
        nlohmann::json::parse(levels({"check", "--level", level.name, "--board", "-", "--format", "json"},
                                     board_file_text(level, board))
                                  .out);
    CHECK(says(answer.out, json["faults"]["breaks"][0]["faults"][0].get<std::string>()));
    return;
  }
  FAIL("no answer loses the star for faults");
}

TEST_CASE("what may not be changed is a problem of the file, with its place") {
  const std::string board = board_of("1", "\"jobs\": ", "\"jobs\": 1");
  const Answer answer = levels({"check", "--level", "1", "--board", "-"}, board);
  CHECK(answer.status == 2);
  CHECK(says(answer.error, ".jobs: This cannot be changed on this level; expected "));
  const auto json =
      nlohmann::json::parse(levels({"check", "--level", "1", "--board", "-", "--format", "json"}, board).out);
  CHECK(json["errors"][0]["line"] > 1);
}

TEST_CASE("what a command of levels cannot do is told") {
  CHECK(levels({"show", "--level", "99"}).status == 2);
  const std::string name(level_files()[0].name);
  CHECK(says(levels({"show", "--level", name + "s"}).error, "did you mean \"" + name + "\"?"));
  CHECK(says(levels({"check", "--board", mini_board()}).error, "--level is missing"));
  CHECK(levels({"check", "--level", "1", "--board", "no-such-file.json"}).status == 2);
  CHECK(levels({}).status == 2);
  CHECK(levels({"chek"}).status == 2);
  CHECK(says(levels({"chek"}).error, "unknown command levels chek (did you mean \"check\"?)"));
  CHECK(levels({"check", "--level", ""}).status == 2);
  CHECK(says(levels({"code", "AB2_abc"}).error, "a code of another version"));
  CHECK(says(levels({"code", "ab1_abc"}).error, "not a code"));
  CHECK(levels({"check", "--level", "99"}).status == 2);
}

TEST_CASE("levels show takes a level without --level too") {
  CHECK(levels({"show", "3"}).out == levels({"show", "--level", "3"}).out);
  CHECK(levels({"show", "3", "--level", "4"}).status == 2);
}

TEST_CASE("a seed or a name that is not the level's is noted as unused") {
  CHECK(levels({"check", "--level", "1", "--board", "-"}, board_of("1")).error.empty());
  const Answer other = levels({"check", "--level", "1", "--board", "-"},
                              board_of("1", in_quotes(level_files()[0].name), "\"mine\""));
  CHECK(says(other.error, "the name in the file is ignored; the level sets its own"));
}

TEST_CASE("what is no code and no file is told to be neither") {
  for (const std::string board : {"B1_abc", "AB_abc", "AB1-abc", "x.json", " "}) {
    CAPTURE(board);
    CHECK(says(levels({"code", board}).error, "neither an existing file nor a board code"));
    CHECK(says(levels({"check", "--level", "1", "--board", board}).error, "nor a board code"));
  }
}

TEST_CASE("a board travels as a code") {
  const std::string board = solution_of(0);
  const Answer coded = levels({"code", "--level", "1", "-"}, board);
  CHECK(coded.status == 0);
  const std::string code = coded.out.substr(0, coded.out.size() - 1);
  const Answer decoded = levels({"code", code});
  CHECK(decoded.status == 0);
  CHECK(levels({"code", "--level", "1", "-"}, decoded.out).out == coded.out);
  CHECK(levels({"code", " " + code + "\n"}).out == decoded.out);  // as it was copied out of a mail
  CHECK(levels({"check", "--board", code}).status == 0);
  CHECK(levels({"check", "--level", std::string(level_files()[0].name), "--board", code}).status == 0);
  const Answer elsewhere = levels({"check", "--level", "2", "--board", code});
  CHECK(elsewhere.status == 2);
  CHECK(says(elsewhere.error, "the code belongs to the level " + std::string(level_files()[0].name)));
  CHECK(levels({"code", code + "A"}).status == 2);
  CHECK(says(levels({"code", code.substr(0, 20)}).error, "The code is damaged"));
  CHECK(nlohmann::json::parse(levels({"code", code, "--format", "json"}).out)["code"] == code);
}

TEST_CASE("levels check proves the level of a file, and lists what it proved") {
  const Answer answer = levels({"check", "-"}, std::string(kSoundLevel));
  INFO(answer.out);
  CHECK(answer.status == 0);
  CHECK(answer.out.starts_with("PASS: the level sound passed all "));
  CHECK(says(answer.out, "ok the untouched board misses a goal"));
  CHECK(says(answer.out, "ok \"record-first\" loses the star for faults"));
  CHECK(says(answer.out, "ok without \"board.payments.handler: record added\" the solution loses a star"));
  const auto json =
      nlohmann::json::parse(levels({"check", "-", "--format", "json"}, std::string(kSoundLevel)).out);
  CHECK(json["levels"][0]["holds"] == true);
  CHECK(json["levels"][0]["place"].is_null());
  CHECK(json["levels"][0]["claims"].size() > 8);
}

TEST_CASE("a level file that is no level is told what is wrong") {
  const Answer answer = levels({"check", "-"}, sound_level_with("\"task\"", "\"tasks\""));
  CHECK(answer.status == 2);
  CHECK(says(answer.error, "\"task\" is missing"));
  CHECK(levels({"check", "no-such-file.json"}).status == 2);
  CHECK(levels({"check", "no-such-file.json", "--level", "1"}).status == 2);
}

TEST_CASE("a failed check comes first, and names what was found") {
  const Answer answer = levels({"check", "-"}, sound_level_with("[0, 32, 8]", "[0, 1, 8]"));
  CHECK(answer.status == 1);
  CHECK(answer.out.starts_with("FAIL: the level sound failed 1 of "));
  CHECK(answer.out.find("The right answer, 32,") < answer.out.find("  ok "));
}

TEST_CASE("a level file of the first release passes its checks, with advice on style") {
  const std::string file = source_path("tests/compat/403294a/in/old-level.json");
  const Answer answer = levels({"check", file});
  CHECK(answer.status == 0);
  CHECK(says(answer.out, "advice line 24, level.story: Expected at most 30 words"));
  CHECK(says(answer.out, "\"task\" is missing"));
  const auto json = nlohmann::json::parse(levels({"check", file, "--format", "json"}).out);
  CHECK(json["levels"][0]["advice"][0]["path"] == "level");
  const Answer wrong =
      levels({"check", "-"}, sound_level_with("\"steps\": 5", "\"steps\": 4", file_text(file)));
  CHECK(wrong.status == 1);
  CHECK(says(wrong.out, "It is above par."));
}

TEST_CASE("an answer to a retired level is reported as such, and so are its errors") {
  const std::string board = file_text(source_path("tests/compat/403294a/in/old-answer.json"));
  const std::vector<std::string> check{"check", "--level", "delivered-twice", "--board", "-"};
  CHECK(says(levels(check, board).out,
             "PASS: 3 stars of 3 on the retired level Delivered twice (delivered-twice-v1)"));
  const Answer wrong = levels(check, sound_level_with("\"prefetch\": 3", "\"prefetch\": 11", board));
  CHECK(wrong.status == 2);
  CHECK(says(wrong.error, "board.payments.prefetch: This level allows 1 to 10."));
  CHECK_FALSE(says(wrong.error, "no part named"));
  CHECK(levels({"check", "--level", "poison", "--board", "-"}, board).status == 2);
  const auto is_retired = [](const std::string& given) {
    return nlohmann::json::parse(
               levels({"check", "--level", "1", "--board", "-", "--format", "json"}, given).out)
        .at("retired")
        .get<bool>();
  };
  CHECK(is_retired(board));
  CHECK_FALSE(is_retired(solution_of(0)));
}

TEST_CASE("a reused name shows the current level, and the retired one has a name of its own") {
  CHECK(says(levels({"show", "poison"}).out, "(poison), chapter"));
  CHECK(says(levels({"show", "poison-v1"}).out, "(poison-v1), retired"));
  CHECK_FALSE(says(levels({"list"}).out, "poison-v1"));
  CHECK(says(levels({"show", "the-other-ordre"}).error, "the-other-order"));
  CHECK(levels({"census", "--level", "poison-v1"}).status == 2);
}

TEST_CASE("levels check proves one built-in level with its neighbours") {
  const Answer answer = levels({"check", "--level", "2"});
  CHECK(says(answer.out, "the solution of \"" + std::string(level_files()[0].name) + "\" loses a star here"));
  CHECK(says(answer.out, "the solution of \"" + std::string(level_files()[2].name) + "\" loses a star here"));
}

TEST_CASE("a level file runs as a scenario, and its answers miss as expected") {
  for (const LevelFile& file : level_files()) {
    const Answer answer =
        ackboard_says({"run", "--quiet", source_path("levels/data/" + std::string(file.name) + ".json")});
    INFO(file.name << "\n" << answer.out << answer.error);
    CHECK(answer.status == 0);
    CHECK(answer.out.empty());
  }
}

TEST_CASE("no line of levels is wider than its terminal") {
  for (const std::vector<std::string>& command :
       {std::vector<std::string>{"levels", "list"},
        std::vector<std::string>{"levels", "check", "--level", "5"}}) {
    CHECK(widest_shown(terminal_says(command, 60, "1").out) <= 60);
  }
}

TEST_CASE("a list of codes gets a row for each, also if one is damaged") {
  const auto code_of = [](const std::string& board) {
    const std::string line = levels({"code", "--level", "1", "-"}, board).out;
    return line.substr(0, line.find('\n'));
  };
  const std::string solved = code_of(solution_of(0)), unsolved = code_of(board_of("1"));
  const Answer two = levels({"check", "--level", "1", "--board", solved, "--board", unsolved});
  CHECK(two.status == 1);
  CHECK(contains(two.out, "code 1  delivered-twice  3\n"));
  CHECK(contains(two.out, "code 2  delivered-twice  0      Duplicates is 1"));

  const std::string list = "# Monday\r\nAna Lee," + solved + "\r\n\r\nBen: https://example.org/play.html#" +
                           unsolved + "\nCleo " + solved.substr(0, 30) + "\nDan\n";
  const Answer all = levels({"check", "--codes", "-", "--format", "json"}, list);
  CHECK(all.status == 2);
  std::vector<std::pair<std::string, int>> rows;
  const nlohmann::json report = nlohmann::json::parse(all.out);
  for (const auto& row : report.at("boards")) rows.emplace_back(row.at("name"), row.at("status"));
  CHECK(rows == decltype(rows){{"Ana Lee", 0}, {"Ben", 1}, {"Cleo", 2}, {"line 6", 2}});
  const Answer pasted =
      levels({"check", "--codes", "-"}, "name,code\nAna:" + solved + "\n`" + solved + "`|Ben\n" + solved);
  CHECK(pasted.status == 0);
  for (const char* name : {"\nAna ", "\nBen ", "\nline 4 "}) CHECK(contains(pasted.out, name));
  CHECK(levels({"check", "--codes", "-"}, "NAME,CODE\rAna," + solved + "\rBen," + solved + "\r").out ==
        levels({"check", "--codes", "-"}, "name,code\nAna," + solved + "\nBen," + solved + "\n").out);
  CHECK(levels({"check", "--codes", "-"}, "\n").status == 2);
}

TEST_CASE("equal codes of a class are searched once, and each keeps its name and grade") {
  const std::string solved = levels({"code", "--level", "1", "-"}, solution_of(0)).out,
                    unsolved = levels({"code", "--level", "1", "-"}, board_of("1")).out;
  const Answer one = levels({"check", "--codes", "-"}, "Ana," + solved);
  const Answer all =
      levels({"check", "--codes", "-"}, "Ana," + solved + "Ben," + unsolved + "Cleo," + solved);
  CHECK(contains(one.error, "Searching"));
  CHECK(all.error == one.error);
  CHECK(all.status == 1);
  CHECK(contains(all.out, "Ben    delivered-twice  0"));
  CHECK(contains(all.out, "Cleo   delivered-twice  3\n"));
}

}  // namespace ackboard::testing::cli_levels_test
