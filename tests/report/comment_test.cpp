// The pull-request comment, and user text in every report.
#include <fstream>
#include <string>
#include <vector>

#include "io/json/json.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/cli_session.hpp"
#include "tests/support/temporary_folder.hpp"
#include "tests/support/texts.hpp"

namespace ackboard::testing::comment_test {
namespace {

Json mini_json() { return Json::parse(file_text(mini_board()), nullptr, true, true); }

// The mini board with one variant, which charges payment 4 twice.
Json failing_json() {
  Json json = mini_json();
  json.erase("variants");
  return json;
}

std::string report_of(const std::string& format, const Json& scenario, std::vector<std::string> more = {}) {
  const TemporaryFolder folder;
  more.insert(more.begin(), {"run", "-", "--quiet", "--report", format + "=" + folder.file("report")});
  ackboard_says(more, scenario.dump());
  return file_text(folder.file("report"));
}

std::size_t occurrences(const std::string& text, const std::string& part) {
  std::size_t count = 0;
  for (std::size_t at = text.find(part); at != std::string::npos; at = text.find(part, at + 1)) ++count;
  return count;
}

}  // namespace

TEST_CASE("a failing comment gives the verdict, the cause, the fix and the limits in that order") {
  const std::string text = report_of("markdown", failing_json());
  CHECK(contains(text, "\n## ❌ Ackboard FAIL: Duplicates 1 (goal: none) in standard input\n"));
  CHECK(text.find("- Cause: Job 4 was charged") < text.find("- Fix: "));
  CHECK(text.find("- Fix: ") < text.find("No search ran"));
  CHECK(contains(text, "No search ran"));
}

TEST_CASE("a passing comment says in its heading that no fault was injected") {
  Json json = failing_json();
  json.erase("faults");
  CHECK(contains(report_of("markdown", json), "PASS: 1 variant passes; no faults were injected\n"));
}

TEST_CASE("a passing comment says what was tried and assumed") {
  const std::string text = report_of("markdown", mini_json(), {"--seed", "7"});
  CHECK(contains(text, "## ✅ Ackboard PASS: 1 variant passes, 1 fails as expected\n"));
  CHECK(contains(text, "lose: what acknowledgment"));
  CHECK(contains(text, "(injected 1 time). Seed 7."));
  CHECK(contains(text, "only the faults listed in the file. No search ran"));
  CHECK(contains(text, "rollback"));  // the provider hosts the handler
}

TEST_CASE("an expected failure does not look like a regression") {
  Json json = mini_json();
  json["variants"]["broken"] = {{"label", "Broken"}};
  CHECK(contains(report_of("markdown", json), "| Duplicates | none | 1 expected | 0 pass | ❌ **1** fail |"));
}

TEST_CASE("a cause that goals, variants and the baseline share is given once") {
  Json json = mini_json();
  json["goals"]["jobs_charged_twice"] = "none";
  json["variants"] = {{"one", Json::object()}, {"two", Json::object()}};
  const TemporaryFolder folder;
  std::ofstream(folder.file("main.json"))
      << report_of("json", json, {"--set", "board.payments.handler=id_check"});
  const std::string text = report_of("markdown", json, {"--baseline", folder.file("main.json")});
  CHECK(occurrences(text, "Job 4 was charged") == 1);
  CHECK(occurrences(text, "Cause: the same as for \"one\".") == 1);
  CHECK(contains(text, "new: the variant passed in the baseline"));
  CHECK(contains(text, " values changed</summary>"));
}

TEST_CASE("every report names a regression that no goal shows") {
  const TemporaryFolder folder;
  std::ofstream(folder.file("main.json")) << report_of("json", mini_json());
  Json json = mini_json();
  json["goals"].erase("lost_writes");
  const std::vector<std::string> options{"--baseline", folder.file("main.json"), "--fail-on", "regression"};
  for (const char* format : {"markdown", "github", "junit", "html"}) {
    CAPTURE(format);
    CHECK(contains(report_of(format, json, options), "writes was removed"));
  }
  CHECK(contains(report_of("markdown", json, options), "## ❌ Ackboard FAIL: regression in standard input"));
  CHECK(contains(report_of("junit", json, options), "failures=\"2\""));
}

TEST_CASE("a comment stays under GitHub's limit whatever the input", "[large]") {
  constexpr std::size_t kLimit = 65'536;
  Json json = failing_json();
  json["variants"] = Json::object();
  for (int number = 0; number < 12; ++number)
    json["variants"]["v" + std::to_string(number)] = {
        {"label", std::to_string(number) + std::string(5'000, '@')}};
  const TemporaryFolder folder, reports;
  for (int number = 0; number < 40; ++number)
    std::ofstream(folder.file(std::string(200, '#') + std::to_string(number) + ".json")) << json.dump();
  const auto comment = [&](const std::vector<std::string>& more) {
    std::vector<std::string> words{"run", folder.path().string(), "--quiet", "--report",
                                   "markdown=" + reports.file("a.md")};
    words.insert(words.end(), more.begin(), more.end());
    ackboard_says(words);
    std::string text = file_text(reports.file("a.md"));
    CHECK(text.size() < kLimit);
    CHECK(contains(text, "Not shown: "));
    CHECK(occurrences(text, "<details>") == occurrences(text, "</details>"));
    return text;
  };
  CHECK(contains(
      comment({"--set", "board.payments.handler=id_check", "--report", "json=" + reports.file("main.json")}),
      "✅"));
  const std::string failed =
      comment({"--baseline", reports.file("main.json"), "--set", R"(goals={"duplicates": "none"})"});
  CHECK(contains(failed, "Cause: Job 4"));
  CHECK(contains(failed, "No search ran"));
  CHECK(contains(comment({"--set", "board.payments." + std::string(5'000, '@') + "=1"}), "could not be run"));
}

TEST_CASE("no report contains a control character from a name") {
  Json json = failing_json();
  const std::string name = "a\x1b[31m\a\r\xC2\x9B\xE2\x80\xAEz";
  json["name"] = json["summary"] = name;
  json["variants"] = {{"one", {{"label", name}}}};
  for (const char* format : {"json", "junit", "markdown", "github", "csv", "html"}) {
    CAPTURE(format);
    const std::string text = report_of(format, json);
    CHECK(contains(text, "31m"));
    for (const char* control : {"\x1b", "\a", "\r", "\xC2\x9B", "\xE2\x80\xAE"})
      CHECK_FALSE(contains(text, control));
  }
}

TEST_CASE("no command prints a name as a workflow command") {
  Json json = failing_json();
  json["name"] = "::error::boom ##[error]x ##vso[task.complete]";
  json["summary"] = "\xE2\x80\x83::stop-commands::x " + std::string(75, 'a') + " ::warning::wrapped";
  const TemporaryFolder folder;
  const std::string file = folder.file("a.json");
  std::ofstream(file) << json.dump();
  for (const char* command : {"run", "search --faults 1", "explain", "run --report csv=-"}) {
    CAPTURE(command);
    const std::string text = "\n" + shell_says("$ACKBOARD " + std::string(command) + " " + file).out;
    CHECK(contains(text, "boom"));
    for (const char* form : {"\n::", "\xE2\x80\x83::", "##[", "##vso["}) CHECK_FALSE(contains(text, form));
  }
  const std::string log = "\n" + shell_says("$ACKBOARD run --report github=- " + file).out;
  CHECK(occurrences(log, "\n::") == 1);
  CHECK(contains(log, "\n::error file="));
  const Json report = Json::parse(shell_says("$ACKBOARD run --format json " + file + " 2>/dev/null").out);
  CHECK(report["files"][0]["scenario"] == json["name"]);
}

}  // namespace ackboard::testing::comment_test
