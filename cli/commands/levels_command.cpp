// ackboard levels: the levels that are built in, to list, to show, to prove and to judge answers with.
#include <algorithm>
#include <expected>
#include <filesystem>
#include <map>
#include <memory>
#include <ostream>
#include <string>
#include <tuple>
#include <utility>
#include <vector>

#include "cli/commands/command.hpp"
#include "cli/exercise.hpp"
#include "cli/input.hpp"
#include "cli/level_input.hpp"
#include "cli/progress.hpp"
#include "cli/search_progress.hpp"
#include "io/document/document.hpp"
#include "io/files/whole_file.hpp"
#include "io/json/json.hpp"
#include "io/text/layout.hpp"
#include "io/text/unit_text.hpp"
#include "levels/level/board_code.hpp"
#include "levels/level/census.hpp"
#include "levels/level/level.hpp"
#include "levels/level/retired.hpp"
#include "report/level/answer.hpp"
#include "report/level/grade_list.hpp"
#include "report/level/level_output.hpp"

namespace ackboard {
namespace {

// --level NAME|NUMBER. `level` must outlive the parsing.
CLI::Option* add_level(CLI::App& app, std::string& level, const std::string& help) {
  return app.add_option("--level", level, help)
      ->type_name("NAME|NUMBER")
      ->check(not_empty("it names no level"));
}

// ---- list ----

CommandAction declare_levels_list(CLI::App& app) {
  const auto format = std::make_shared<Format>(Format::text);
  add_format(app, *format, {Format::text, Format::json});
  app.footer("Example:\n  ackboard levels list");
  return [format](Console& console) {
    console.out << (*format == Format::json ? json_text(level_list_json())
                                            : level_list_text(console.out_style));
    return ExitStatus::all_met;
  };
}

// ---- show ----

struct ShowArguments {
  std::string level = "1";
  LevelParts parts;
  bool scenario = false;
  Format format = Format::text;
};

ExitStatus show_level(const ShowArguments& arguments, Console& console) {
  const std::vector<Level> levels = chosen_levels(arguments.level, arguments.format, console);
  if (levels.empty()) return ExitStatus::bad_input;
  const Level& level = levels.front();
  if (arguments.scenario) {
    console.out << board_file_text(level, level.untouched);
  } else if (arguments.format == Format::json) {
    write_json(console.out, level_json(level, arguments.parts));
  } else {
    console.out << level_text(level, arguments.parts, console.out_style);
  }
  return ExitStatus::all_met;
}

CommandAction declare_levels_show(CLI::App& app) {
  const auto arguments = std::make_shared<ShowArguments>();
  CLI::Option* level = add_level(app, arguments->level, "The level to show (default: 1)");
  app.add_option("LEVEL", arguments->level, "Short form of --level")->type_name("")->excludes(level);
  app.add_option("--hint", arguments->parts.hint,
                 "Also show a hint: 1 asks a question, 2 says where to look, 3 gives the answer")
      ->check(CLI::Range(std::size_t{1}, kHints).description(""))
      ->type_name("1|2|3");
  app.add_flag("--solution", arguments->parts.solution, "Also show the solution and why it works");
  app.add_flag("--scenario", arguments->scenario,
               "Print only the starting board, as a scenario file that you can edit");
  add_format(app, arguments->format, {Format::text, Format::json});
  app.footer(
      "Examples:\n"
      "  ackboard levels show --level two-hands --hint 1\n"
      "  ackboard levels show 3 --scenario > mine.json");
  return [arguments](Console& console) { return show_level(*arguments, console); };
}

// ---- check ----

// Of a level or a file; with a board, that board is judged instead.
struct LevelsCheckArguments {
  std::string file;
  std::string level;
  std::vector<std::string> boards;  // scenario files or codes
  std::string codes;                // a file that lists codes
  std::uint32_t threads = 1;
  Format format = Format::text;
};

ExitStatus check_board(const LevelsCheckArguments& arguments, Console& console) {
  const std::optional<AnswerInput> input =
      read_answer_input(arguments.boards.front(), arguments.level, arguments.format, console);
  if (!input) return ExitStatus::bad_input;
  const InterruptWatch watch;
  const Context context = command_context(arguments.threads);
  AnswerResult result = start_grading(input->level, input->answer, context);
  search_with_progress(result.search, context, console, [&](const Context& shown) {
    finish_grading(result, shown);
    if (arguments.format == Format::text) add_debrief_limit(result, shown);
  });
  if (arguments.format == Format::json) {
    write_json(console.out, answer_json(result));
  } else {
    console.out << answer_text(result, console.out_style);
  }
  return status_of(result);
}

// Returns no boards after it has reported an error.
std::vector<NamedAnswer> boards_to_grade(const LevelsCheckArguments& arguments, Console& console) {
  if (!arguments.level.empty() && chosen_levels(arguments.level, arguments.format, console).empty())
    return {};
  std::vector<NamedAnswer> answers;
  if (!arguments.codes.empty()) {
    const Input list = read_input(arguments.codes, console);
    answers = read_code_list(list.text.value_or(""), arguments.level);
    if (answers.empty()) {
      const Problem problem = list.text ? Problem{{}, "", "The list has no codes.", ""} : unreadable(list);
      report_error({{problem}, arguments.codes, list.name}, arguments.format, console);
      return {};
    }
  }
  for (const std::string& board : arguments.boards) {
    answers.push_back({looks_like_code(trimmed(board)) ? "code " + std::to_string(answers.size() + 1) : board,
                       read_file_or_code(board, arguments.level, console)});
  }
  return answers;
}

// Equal boards of one level get equal grades. A retired level can have the name of its replacement.
using BoardIdentity = std::tuple<std::string, bool, std::string>;
BoardIdentity identity_of(const AnswerInput& input) {
  return {board_code(input.level, input.answer.changes), input.level.is_retired,
          document_text(input.answer.variant->document)};
}

// A board that cannot be read gets a row too, so that one typo does not hold up a class.
ExitStatus check_boards(const LevelsCheckArguments& arguments, Console& console) {
  const std::vector<NamedAnswer> answers = boards_to_grade(arguments, console);
  if (answers.empty()) return ExitStatus::bad_input;
  const InterruptWatch watch;
  const Context context = command_context(arguments.threads);
  ExitStatus status = ExitStatus::all_met;
  std::vector<GradeRow> rows;
  std::map<BoardIdentity, std::size_t> graded;  // its first row
  for (const auto& [name, read] : answers) {
    if (!read) {
      rows.push_back({name, ExitStatus::bad_input, read.error().problems.front().message});
    } else if (const auto [first, is_new] = graded.try_emplace(identity_of(*read), rows.size()); is_new) {
      AnswerResult result = start_grading(read->level, read->answer, context);
      search_with_progress(result.search, context, console,
                           [&result](const Context& shown) { finish_grading(result, shown); });
      if (result.is_interrupted) break;
      rows.push_back(grade_row(name, result));
    } else {
      rows.push_back(rows[first->second]);
      rows.back().name = name;
    }
    status = worse(status, rows.back().status);
  }
  if (arguments.format == Format::json) {
    write_json(console.out, grade_list_json(rows));
  } else {
    console.out << grade_list_text(rows, console.out_style);
  }
  return rows.size() < answers.size() ? ExitStatus::interrupted : status;
}

// The levels to prove: that of a file, the one that was asked for, or all that are built in.
std::vector<Level> levels_to_check(const LevelsCheckArguments& arguments, Console& console) {
  std::vector<Level> levels;
  if (!arguments.file.empty()) {
    if (auto level = read_level_file(arguments.file, arguments.format, console))
      levels.push_back(std::move(*level));
  } else if (!arguments.level.empty()) {
    levels = chosen_levels(arguments.level, arguments.format, console);
    if (!levels.empty()) levels.resize(1);
  } else {
    for (std::size_t at = 0; at < level_files().size(); ++at) levels.push_back(built_in_level(at));
  }
  return levels;
}

ExitStatus check_levels(const LevelsCheckArguments& arguments, Console& console) {
  const std::vector<Level> levels = levels_to_check(arguments, console);
  if (levels.empty()) return ExitStatus::bad_input;
  const InterruptWatch watch;
  ProofOptions options;
  options.has_census = arguments.file.empty();
  options.judge.threads = arguments.threads;
  options.judge.stop = interrupted;
  options.judge.keep_going = [](const RunProgress&) { return !interrupted(); };
  std::vector<Proof> proofs;
  Json reports = Json::array();
  bool all_hold = true;
  for (const Level& level : levels) {
    proofs.push_back(prove_in_its_place(level, options));
    reports.push_back(proof_json(level, proofs.back()));
    all_hold = all_hold && proofs.back().holds();
    if (interrupted()) break;
  }
  if (arguments.format == Format::json) {
    write_json(console.out,
               {{"schema_version", kSchemaVersion}, {"engine", kEngine}, {"levels", std::move(reports)}});
  } else {
    console.out << proofs_text(levels, proofs, console.out_style);
  }
  if (interrupted()) return ExitStatus::interrupted;
  return all_hold ? ExitStatus::all_met : ExitStatus::goal_missed;
}

CommandAction declare_levels_check(CLI::App& app) {
  const auto arguments = std::make_shared<LevelsCheckArguments>();
  CLI::Option* file =
      app.add_option("FILE", arguments->file, "Validate this level file instead of the built-in levels")
          ->check(not_empty("it names no file"))
          ->type_name("");
  add_level(app, arguments->level, "The level to validate, or to grade --board against")->excludes(file);
  app.add_option("--board", arguments->boards,
                 "Grade this board: a scenario file, - for standard input, or a code (repeatable)")
      ->allow_extra_args(false)
      ->check(not_empty("it names no board"))
      ->type_name("FILE|CODE")
      ->excludes(file);
  app.add_option("--codes", arguments->codes, "Grade a list that has a name and a code or link on each line")
      ->check(not_empty("it names no file"))
      ->type_name("FILE")
      ->excludes(file);
  app.add_option("--threads", arguments->threads, "Number of threads for the fault search (default: 1)")
      ->check(CLI::Range(1, 256).description(""))
      ->type_name("N");
  add_format(app, arguments->format, {Format::text, Format::json});
  app.footer(
      "With --board, the exit status is 0 if the board meets the goals (at least one star), 1 if it\n"
      "does not, and 3 if it avoids a fault of the level. Of several boards, the worst counts.\n"
      "Without a board, it is 0 if every check of the levels passes and 1 otherwise.\n"
      "See ackboard --help for other statuses.\n\n"
      "Examples:\n"
      "  ackboard levels check\n"
      "  ackboard levels check levels/data/two-hands.json\n"
      "  ackboard levels check --level 3 --board mine.json\n"
      "  ackboard levels check --codes class.txt");
  return [arguments](Console& console) {
    if (arguments->boards.size() > 1 || !arguments->codes.empty()) return check_boards(*arguments, console);
    return arguments->boards.empty() ? check_levels(*arguments, console) : check_board(*arguments, console);
  };
}

// ---- census ----

struct CensusArguments {
  std::string level;
  bool write = false;
  std::uint32_t threads = 1;
};

const std::filesystem::path kCensusFile = "levels/data/census.json";

std::string census_words(std::size_t place, const Level& level, const Census& census, const Style& style) {
  const std::string margin = padded(std::to_string(place + 1), 4);
  if (census.counts.empty())
    return paragraph(margin, level.name + ": not counted, because it allows too many boards", style.columns);
  std::uint64_t all = 0;
  for (const CensusCount& count : census.counts) all += count.boards;
  std::string text = paragraph(
      margin, level.name + ": " + number_text(all) + " boards win the first two stars", style.columns);
  for (const CensusCount& count : census.counts) {
    text += "      " + padded(rounded_text(Quantity::money, count.monthly_cost_micro_usd), 12) +
            padded(counted(count.steps, "step"), 10) + number_text(count.boards) + '\n';
  }
  return text;
}

// Writes the census file, without the levels that are no longer in the list.
std::expected<void, std::string> write_censuses(Censuses& censuses) {
  std::erase_if(censuses, [](const auto& each) { return !find_level(each.first); });
  return write_whole_file(kCensusFile, census_text(censuses), FileKind::own, Authorship::edited);
}

ExitStatus take_censuses(const CensusArguments& arguments, Console& console) {
  std::optional<std::size_t> only;
  if (!arguments.level.empty()) {
    if (chosen_levels(arguments.level, Format::text, console).empty()) return ExitStatus::bad_input;
    only = find_level(arguments.level);
    if (!only)
      return report_bad_input("the level " + arguments.level + " is retired and has no census", "",
                              Format::text, console);
  }
  const std::optional<std::string> known = read_whole_file(kCensusFile);
  if (arguments.write && !known) {
    return report_bad_input(
        "there is no " + kCensusFile.string() + " here; run --write in the root of a checkout", "",
        Format::text, console);
  }
  Censuses censuses = arguments.write ? read_censuses(*known) : Censuses();
  const InterruptWatch watch;
  CensusOptions options;
  options.threads = arguments.threads;
  options.stop = interrupted;
  for (std::size_t at = only.value_or(0); at < (only ? *only + 1 : level_files().size()); ++at) {
    const Level level = built_in_level(at);
    const auto counted = censuses.find(level.name);
    const bool is_fresh = counted != censuses.end() && counted->second.subject == census_subject(level);
    if (is_fresh && !only) continue;
    const Census census = take_census(level, options);
    if (interrupted()) return ExitStatus::interrupted;
    console.out << census_words(at, level, census, console.out_style) << std::flush;
    censuses[level.name] = census;
    if (!arguments.write) continue;
    if (const auto written = write_censuses(censuses); !written) {
      console.error << "ackboard: " << written.error() << '\n';
      return ExitStatus::internal_fault;
    }
  }
  return ExitStatus::all_met;
}

CommandAction declare_levels_census(CLI::App& app) {
  const auto arguments = std::make_shared<CensusArguments>();
  add_level(app, arguments->level, "Count only this level");
  app.add_flag("--write", arguments->write,
               "Save the counts to levels/data/census.json, skipping unchanged levels");
  app.add_option("--threads", arguments->threads, "Number of threads (default: 1)")
      ->check(CLI::Range(1, 256).description(""))
      ->type_name("N");
  app.footer(
      "The census simulates every board that a level allows, which takes minutes.\n\n"
      "Examples:\n"
      "  ackboard levels census --level 2\n"
      "  ackboard levels census --write --threads 2");
  return [arguments](Console& console) { return take_censuses(*arguments, console); };
}

// ---- code ----

struct CodeArguments {
  std::string board;
  std::string level;
  Format format = Format::text;
};

ExitStatus translate(const CodeArguments& arguments, Console& console) {
  const std::optional<AnswerInput> input =
      read_answer_input(arguments.board, arguments.level, arguments.format, console);
  if (!input) return ExitStatus::bad_input;
  const std::string code = board_code(input->level, input->answer.changes);
  if (arguments.format == Format::json) {
    write_json(console.out, {{"schema_version", kSchemaVersion},
                             {"level", input->level.original_name},
                             {"retired", input->level.is_retired},
                             {"code", code},
                             {"changes", change_words(input->level, input->answer.changes, KeyNames::report)},
                             {"scenario", board_file_json(input->level, *input->answer.variant)}});
  } else if (input->is_code) {
    console.out << board_file_text(input->level, *input->answer.variant);
  } else {
    console.out << code << "\n";
  }
  return ExitStatus::all_met;
}

CommandAction declare_levels_code(CLI::App& app) {
  const auto arguments = std::make_shared<CodeArguments>();
  app.add_option("FILE|CODE", arguments->board, "A scenario file to encode, or a code to decode")
      ->required()
      ->check(not_empty("it names no board"))
      ->type_name("");
  add_level(app, arguments->level, "The level that the file answers (a code names its own level)");
  add_format(app, arguments->format, {Format::text, Format::json});
  app.footer(
      "Examples:\n"
      "  ackboard levels code --level 3 mine.json\n"
      "  ackboard levels code AB1_... > mine.json");
  return [arguments](Console& console) { return translate(*arguments, console); };
}

// ---- exercise ----

CommandAction declare_levels_exercise(CLI::App& app) {
  const auto arguments = std::make_shared<ExerciseArguments>();
  app.add_option("LEVEL", arguments->level, "The level's name or number")
      ->required()
      ->check(not_empty("it names no level"))
      ->type_name("");
  app.add_option("--language", arguments->language, "The consumer's language (default: python)")
      ->check(CLI::IsMember({"python", "node"}).description(""))
      ->type_name("python|node");
  app.add_option("--out", arguments->folder, "The folder to write to (default: LEVEL-LANGUAGE)")
      ->check(not_empty("it names no folder"))
      ->type_name("FOLDER");
  app.add_flag("--solution", arguments->solution, "Write the fixed consumer instead");
  app.footer(
      "The consumer has the bug that the level is about, and `ackboard try` passes once you have\n"
      "fixed it. It needs no server. An existing file is never overwritten.\n\nLevels with an exercise:\n" +
      exercise_list() +
      "\n\nExamples:\n"
      "  ackboard levels exercise 2\n"
      "  ackboard levels exercise which-number --language node");
  return [arguments](Console& console) { return write_exercise(*arguments, console); };
}

using DeclaredActions = std::vector<std::pair<CLI::App*, CommandAction>>;

CommandAction declare_levels(CLI::App& app) {
  const auto actions = std::make_shared<DeclaredActions>();
  const auto add = [&](const char* name, const char* summary, CommandAction (*declare_one)(CLI::App&)) {
    CLI::App* subcommand = app.add_subcommand(name, summary);
    actions->emplace_back(subcommand, declare_one(*subcommand));
  };
  add("list", "List the levels in the order of play", declare_levels_list);
  add("show", "Show a level's story, starting board, allowed changes and stars", declare_levels_show);
  add("check", "Grade a board (--board), or validate levels", declare_levels_check);
  add("census", "Count a level's solutions by cost and number of steps", declare_levels_census);
  add("code", "Convert a board to a short shareable code, or back", declare_levels_code);
  add("exercise", "Write a broken consumer in Python or Node for you to fix", declare_levels_exercise);
  app.require_subcommand(1);
  app.footer(
      "A level is a puzzle: a board (a system design) that fails its goals, and a list of what you\n"
      "may change to fix it. A solution wins up to three stars.\n\n"
      "Examples:\n"
      "  ackboard levels list\n"
      "  ackboard levels show --level 1 --hint 1\n"
      "  ackboard levels show --level 1 --scenario > mine.json\n"
      "  ackboard levels check --level 1 --board mine.json");
  return [actions](Console& console) {
    for (const auto& [subcommand, action] : *actions) {
      if (subcommand->parsed()) return action(console);
    }
    return ExitStatus::bad_input;
  };
}

}  // namespace

extern const Command levels_command;
const Command levels_command{"levels", "Show and grade the game's levels, and write exercises",
                             declare_levels};

}  // namespace ackboard
