// What `run` or `search` found out about its files, in the one form that all reports are written from.
//
// Each variant comes down to checks: one for each of its goals, and one for whatever else keeps it from being
// as it should be. Other programs know nothing of variants that are there to fail, so such a variant passes
// where it misses what it should.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "cli/exit_status.hpp"
#include "cli/input.hpp"
#include "cli/json.hpp"
#include "cli/run.hpp"
#include "io/document/document.hpp"

namespace ackboard {

struct Check {
  enum class Outcome : std::uint8_t {
    passed,
    failed,
    faulty,  // it could not be judged: two runs differed, or the engine has a fault
  };
  std::string name;  // "Duplicates: none"
  Outcome outcome = Outcome::passed;
  std::string message{};                     // "Duplicates 200 (goal: none)"
  std::string cause{};                       // a sentence or two; empty: nothing tells it
  std::optional<std::uint64_t> seed{};       // that it ran with; the worst of several
  std::string replay{};                      // the command that shows it again; empty: none does
  Place place{};                             // of the goal; line 0: nobody wrote it
  const MeasureKind* measure = nullptr;      // of a goal
  std::string fix{};                         // a change that makes it pass; empty: none is known
  std::string limits{};                      // what the check did not test
  std::string regression{};                  // how it is worse than in the baseline; empty: it is not
  std::vector<std::string> faults{};         // the counterexample of a search, in words
  std::optional<std::size_t> fault_count{};  // of the counterexample; a race counts as one fault
  bool is_unfinished = false;  // it says that a search was stopped, which no baseline can excuse
};

inline constexpr std::string_view kRunCommand = "run", kSearchCommand = "search";
inline constexpr std::string_view kNothingSearched =
    "nothing was searched, because every variant is expected to fail";
inline constexpr const char* kLimitOfRunBeforeSearch =
    "`ackboard run` injected only the faults listed in the file. `ackboard search` has its own report.";
inline constexpr const char* kLimitOfRun =
    "`ackboard run` injected only the faults listed in the file. No search ran: `ackboard search FILE` "
    "injects faults at every point.";

struct ReportedVariant {
  VariantResult result;  // of a search: no measures, and a goal has a value only if it is violated
  std::vector<Check> checks;
  std::vector<Goal> implied_goals{};  // the default goals of its board, also those that the file replaces
  // The other members are set only by a search.
  bool is_unfinished = false;
  Json search{};                 // the variant's element of search_json()
  std::string search_outcome{};  // "passes all 131 single faults"
  std::vector<Json> margins{};   // those of `search`, if the variant passes
};

// The verdict in JSON and CSV: that of name_of(), or "incomplete".
std::string_view verdict_name(const ReportedVariant& variant);
std::vector<std::string> margin_sentences(const ReportedVariant& variant);

// What a page is made from.
struct PagedRun {
  ScenarioFile file;
  ScenarioResult result;
};

struct ReportedFile {
  std::string file;  // as it was given, "-" for standard input
  std::string name;  // for people
  ExitStatus status = ExitStatus::all_met;
  std::vector<Problem> problems{};  // why it could not be run; then it has no scenario
  std::string scenario{};
  std::vector<ReportedVariant> variants{};
  std::vector<const MeasureKind*> show{};  // as in Scenario
  std::optional<PagedRun> run{};           // where a page is asked for
  Json json{};                             // as docs/report.schema.json describes an element of "files"
  std::vector<std::string> limits{};       // what the command did not test in this file
  bool is_skipped = false;                 // a search found only variants that are expected to fail
};

struct Report {
  std::string_view command = kRunCommand;
  ExitStatus status = ExitStatus::all_met;
  std::vector<ReportedFile> files;
  Json baseline{};  // how the files differ from a report of before; null: nobody asked
  // Regressions that no failed check shows, such as a goal or a variant that was removed.
  std::vector<std::string> lost_checks{};
  bool has_shrunk_margin = false;  // since the baseline

  [[nodiscard]] bool is_search() const { return command == kSearchCommand; }
  [[nodiscard]] bool is_all_skipped() const;
  [[nodiscard]] bool has_unfinished_search() const;
};

// Turns the JSON of one file into an element of "files", without what a report says once for all files.
Json file_element(Json document, ExitStatus status);

// The member "failures" of a variant: the checks that did not pass.
Json failures_json(const std::vector<Check>& checks);

// Where the file states this goal, or else where it states its goals.
Place place_of_goal(const Variant& variant, std::string_view measure);

std::vector<Goal> implied_goals_of(const Board& board);

// What the words of a command that would show it again need.
struct Replay {
  std::string file;
  std::vector<std::pair<std::string, std::string>> set;
};

// The checks of a variant that was run. Each missed goal is run once more to tell its cause.
std::vector<Check> checks_of(const Variant& variant, const VariantResult& result, std::uint64_t seed,
                             const Replay& replay);

// One check for each reason why the file could not be run.
std::vector<Check> checks_of_problems(const ReportedFile& file);

// The message as a sentence, with its comparison to the baseline.
std::string sentence_of(const Check& check);

// "lose the answer of job 1; and crash ...". Empty if the check has no counterexample.
std::string counterexample_of(const Check& check);

// The result, counterexample, cause, fix, seed, command and limits of a failed check, one on each line.
std::string details_of(const Check& check);

// Those that did not pass, of all files, in their order.
struct FailedCheck {
  const ReportedFile* file;
  const ReportedVariant* variant;  // nullptr: the file could not be run
  Check check;
};
std::vector<FailedCheck> failed_checks(const Report& report);

}  // namespace ackboard
