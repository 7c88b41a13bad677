// Problems, progress and plain text on a terminal.
#include <sys/wait.h>

#include <algorithm>
#include <atomic>
#include <chrono>
#include <iostream>
#include <sstream>
#include <thread>

#include "cli/progress.hpp"
#include "io/fork_lock.hpp"
#include "io/text/layout.hpp"
#include "report/text/problems_text.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::cli_text_test {
namespace {

Console watched(std::ostream& terminal) {
  return {.in = std::cin, .out = terminal, .error = terminal, .progress = ProgressShown::in_place};
}

// What a terminal receives if the work reports these amounts, and goes on until its line has been drawn.
std::string drawn_after(const std::vector<WorkDone>& reports, std::chrono::milliseconds& first_drawn) {
  std::ostringstream terminal;
  std::atomic<int> draws{0};
  {
    const WatchedWork work(watched(terminal), {}, [&](const WorkDone& now, std::chrono::milliseconds passed) {
      if (draws++ == 0) first_drawn = passed;
      return progress_of_runs(1)(now, passed);
    });
    for (const WorkDone& report : reports) work.context().progress(report);
    for (const int before = draws; draws == before;)
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  return terminal.str();
}

}  // namespace

TEST_CASE("a terminal shows a preview below the progress line, and erases both", "[slow]") {
  std::ostringstream terminal;
  std::atomic<int> draws{0};
  {
    ProgressLine line(watched(terminal), [&](std::chrono::milliseconds) { return std::to_string(++draws); });
    line.preview("Found: one");
    for (const int before = draws; draws == before;)
      std::this_thread::sleep_for(std::chrono::milliseconds(10));
  }
  CHECK(terminal.str().ends_with("\nFound: one\x1b[1A\r" + std::to_string(draws) + "\r\x1b[K\x1b[J"));
}

TEST_CASE("a problem names its place, and shows the line with a caret") {
  const Problem problem{{2, 4}, "board.a", "Expected a number.", "b"};
  CHECK(problems_text("x.json", {problem}, "{\n\t\t\"a\": 1\n}", {}) ==
        "x.json:2:4: board.a: Expected a number (did you mean \"b\"?)\n"
        "  2 |   \"a\": 1\n"
        "         ^\n");
  CHECK(problems_text("x.json", {{{}, "board.a", "Wrong.", ""}}, "{}", {}) == "x.json: board.a: Wrong.\n");
}

TEST_CASE("a very long line is cut to what is near the problem") {
  const std::string source = std::string(5000, 'x') + "!" + std::string(5000, 'y');
  const std::string text =
      problems_text("x", {{{1, 5001}, "", "Wrong.", ""}}, source, {.colour = false, .columns = 60});
  CHECK(longest_line(text) <= 60);
  std::istringstream lines(text);
  std::string shown;
  std::string caret;
  std::getline(lines, shown);
  std::getline(lines, shown);
  std::getline(lines, caret);
  CHECK(shown[caret.find('^')] == '!');
}

TEST_CASE("problems are found in one walk over the text, and an excerpt has the line it belongs to") {
  const std::vector<Problem> problems{
      {{1, 2}, "", "One.", ""}, {{3, 1}, "", "Two.", ""}, {{2, 1}, "", "Three.", ""}};
  // Each way to end a line, and a byte order mark, which takes no column.
  const std::string text = problems_text("x", problems, "one\r\ntwo\rthree\n", {});
  CHECK(text ==
        "x:1:2: One.\n  1 | one\n       ^\n"
        "x:3:1: Two.\n  3 | three\n      ^\n"
        "x:2:1: Three.\n  2 | two\n      ^\n");
}

TEST_CASE("of very many problems twenty are shown, and how many more there are") {
  const std::vector<Problem> problems(1'052, Problem{{1, 1}, "a", "Wrong.", ""});
  const std::string text = problems_text("x", problems, "{}", {});
  CHECK(text.ends_with("\nx: and 1,032 more errors\n"));
  CHECK(std::count(text.begin(), text.end(), '\n') == 3 * 20 + 1);
}

TEST_CASE("text from a file cannot steer the terminal") {
  CHECK(printable("a\x1b[31mb\nc\x7f") == "a [31mb c ");
  CHECK(printable("\xFF") == "\xEF\xBF\xBD");
  CHECK(printable("caf\xC3\xA9 \xE2\x80\xAE") == "caf\xC3\xA9  ");
  CHECK(printable("\xC2\x9B\xD8\x9C\xE2\x80\x8F\xE2\x81\xA6") == "    ");
  CHECK(in_quotes("\x1b\xC2\x9B\xE2\x80\xAE") == R"("\u001b\u009b\u202e")");
}

TEST_CASE("text is broken at spaces, and inside a word only where it must") {
  CHECK(wrapped("one two three", 7) == std::vector<std::string>{"one two", "three"});
  CHECK(wrapped("abcdefgh i", 5) == std::vector<std::string>{"abcde", "fgh i"});
  CHECK(wrapped("", 5) == std::vector<std::string>{""});
  CHECK(paragraph("- ", "one two three", 9) == "- one two\n  three\n");
}

TEST_CASE("progress moves within a run, and never back", "[slow]") {
  CHECK(progress_text(0, 500, 1, 3) == "[##########..........] run 1 of 1, 3 s");
  CHECK(progress_text(1, 500, 2, 3) == "[###############.....] run 2 of 2, 3 s");
  std::chrono::milliseconds first_drawn{};
  CHECK(contains(drawn_after({{2, 4}, {1, 4}}, first_drawn), "[##########..........] run 1 of 1"));
}

TEST_CASE("a line of progress gives up its last clauses, and then its bar, to fit") {
  const std::string line =
      "[##..................] 1,234 of about 9,800 schedules, 411/s, 3 s, variant 1 of 2";
  CHECK(fitted_progress(line, 81) == line);
  CHECK(fitted_progress(line, 80) == "[##..................] 1,234 of about 9,800 schedules, 411/s, 3 s");
  CHECK(fitted_progress(line, 50) == "1,234 of about 9,800 schedules");
  CHECK(fitted_progress(line, 7) == "1,234");
}

TEST_CASE("progress is shown only after a second, and leaves nothing behind", "[slow]") {
  CHECK(progress_text(2, 0, 4, 3) == "[##########..........] run 3 of 4, 3 s");
  std::ostringstream quick;
  { const WatchedWork work(watched(quick), {}, progress_of_runs(2)); }
  CHECK(quick.str().empty());
  std::chrono::milliseconds first_drawn{};
  const std::string slow = drawn_after({}, first_drawn);
  CHECK(first_drawn >= std::chrono::seconds(1));
  CHECK(contains(slow, "run 1 of 1, " + std::to_string(first_drawn.count() / 1000) + " s"));
  CHECK(slow.ends_with("\r\x1b[K"));
}

TEST_CASE("a log gets a line of progress every 5 seconds, and after minutes less often") {
  using namespace std::chrono_literals;
  CHECK(pause_between_lines(0ms) == 5s);
  CHECK(pause_between_lines(2min) == 12s);
  CHECK(pause_between_lines(10h) == 1min);
}

TEST_CASE("a child process is not forked while the progress thread is at work", "[slow]") {
  std::ostringstream terminal;
  std::atomic<bool> has_begun{false}, is_at_work{false};
  const ProgressLine line(watched(terminal), [&](std::chrono::milliseconds) {
    is_at_work = true;
    has_begun = true;
    std::this_thread::sleep_for(std::chrono::milliseconds(200));
    is_at_work = false;
    return std::string("working");
  });
  while (!has_begun) std::this_thread::sleep_for(std::chrono::milliseconds(1));
  const pid_t child = fork_while_others_sleep();
  if (child == 0) _exit(is_at_work ? 1 : 0);
  int status = -1;
  REQUIRE(waitpid(child, &status, 0) == child);
  CHECK(status == 0);
}

}  // namespace ackboard::testing::cli_text_test
