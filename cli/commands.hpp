// What the commands do once their options are known: for the command line, which reads them with CLI11, and
// for programs in JavaScript (web/engine.cpp), which give them as an object. So both get the same bytes.
//
// Files are paths, or "-" for the console's `in`.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/exit_status.hpp"
#include "cli/level_output.hpp"
#include "cli/report/formats.hpp"
#include "cli/terminal.hpp"
#include "io/scenario/scenario.hpp"
#include "io/text/unit_text.hpp"
#include "sim/fault.hpp"

namespace ackboard {

// ---- run ----

// The JavaScript API only asks `run` for JSON. Its build leaves out text, fixes, reports and baselines, which
// keeps the download of a page small.
#ifdef ACKBOARD_JSON_ONLY
inline constexpr bool kIsJsonOnly = true;
#else
inline constexpr bool kIsJsonOnly = false;
#endif

// The options that `run` and `search` share.
struct GateArguments {
  std::vector<std::string> files;   // of the command line: folders too
  std::optional<std::string> text;  // of the only file, if it has been read already
  ReadOptions read;
  Format format = Format::text;
  std::vector<ReportTarget> reports;
  std::optional<std::string> baseline;  // an earlier JSON report of the same command
  bool fails_on_regression = false;     // and on nothing that the baseline has too
  bool quiet = false;

  [[nodiscard]] bool is_text() const { return !kIsJsonOnly && format == Format::text; }
};

struct RunArguments : GateArguments {
  bool check_determinism = false;
  bool film = false;            // with Format::json: what a page shows of each variant, job by job
  bool search_follows = false;  // the reports must not say that no search ran
  std::uint64_t seeds = 1;
  std::string player_url;  // of a player in a browser, for links to what went wrong
};
ExitStatus run_files(const RunArguments& arguments, Console& console);

// ---- search ----

struct SearchParts;

using FaultKinds = std::vector<const FaultKind*>;
// "lose,crash".
Parsed<FaultKinds> parse_fault_kinds(std::string_view names);

struct SearchArguments : GateArguments {
  SearchArguments();  // all kinds, alone; of several at a time the usual ones; all processors

  std::uint32_t most_faults = 2;
  FaultKinds kinds, kinds_together;  // as in SearchOptions
  std::optional<Duration> budget;
  std::optional<std::uint64_t> most_schedules;
  std::uint32_t threads = 1;
  std::optional<Duration> restart_after;  // overrides the outage that each variant assumes
  bool keeps_faults = false;
  bool allows_empty = false;  // it is no error if every variant is expected to fail
  std::optional<std::string> out;
  // Of a search that is divided among machines: which part of how many, from 1. It writes that part, and
  // says nothing of the goals.
  std::uint32_t part = 0, parts = 0;
  SearchParts* merged = nullptr;  // the parts of others, put together
};
ExitStatus search_files(const SearchArguments& arguments, Console& console);
// Searches the only file and writes the result as JSON, or the shard. The browser build uses this, because it
// needs no code for reports.
ExitStatus search_file(const SearchArguments& arguments, Console& console);

// ---- explain ----

struct ExplainArguments {
  std::string file;
  ReadOptions read;
  std::optional<std::uint32_t> job;  // from 1
  Format format = Format::text;
  bool all = false;
};
ExitStatus explain_file(const ExplainArguments& arguments, Console& console);

// ---- levels ----

ExitStatus list_levels(Format format, Console& console);

struct ShowArguments {
  std::string level = "1";
  LevelParts parts;
  bool scenario = false;
  Format format = Format::text;
};
ExitStatus show_level(const ShowArguments& arguments, Console& console);

// Of a level or a file; with a board, that board is judged instead.
struct LevelsCheckArguments {
  std::string file;
  std::string level;
  std::string board;  // a scenario file or a code
  std::uint32_t threads = 1;
  Format format = Format::text;
};
ExitStatus check_board(const LevelsCheckArguments& arguments, Console& console);

}  // namespace ackboard
