#include "cli/level_input.hpp"

#include <algorithm>
#include <filesystem>
#include <ostream>
#include <stdexcept>
#include <system_error>
#include <utility>

#include "cli/command.hpp"
#include "cli/input.hpp"
#include "cli/problems.hpp"
#include "io/text/quoted_text.hpp"
#include "levels/level/board_code.hpp"
#include "levels/level/level.hpp"
#include "levels/level/retired.hpp"

namespace ackboard {

CLI::Option* add_level(CLI::App& app, std::string& level, const std::string& help) {
  return app.add_option("--level", level, help)
      ->type_name("NAME|NUMBER")
      ->check(not_empty("it names no level"));
}

std::vector<Level> chosen_levels(const std::string& level, Format format, Console& console) {
  std::vector<Level> levels = levels_known_as(level);
  if (levels.empty()) {
    report_bad_input("there is no level " + level + "; run ackboard levels list to see them",
                     nearest_level(level), format, console);
  }
  return levels;
}

Level built_in_level(std::size_t at) {
  const LevelFile& file = level_files()[at];
  LevelResult read = read_level(file.text);
  if (read.level) return std::move(*read.level);
  const Problem& problem = read.problems.front();
  throw std::logic_error("level " + std::string(file.name) + ", " + place_text(problem.place) + ", " +
                         problem.path + ": " + problem.message);
}

std::optional<Level> read_level_file(const std::string& file, Format format, Console& console) {
  const Input read = read_input(file, console);
  LevelResult result;
  if (read.text) {
    result = read_level(*read.text);
  } else {
    result.problems.push_back({{}, "", "The file cannot be read: " + read.fault + ".", ""});
  }
  if (!result.level)
    report_problems(file, read.name, read.text.value_or(""), result.problems, format, console);
  return std::move(result.level);
}

namespace {

// A board is judged under the level's own seed and name; a file that has others may expect otherwise.
void note_unused(const std::string& text, const Level& level, Console& console) {
  const ParsedDocument parsed = parse_document(text);
  if (!parsed.root) return;
  std::vector<std::string> unused;
  const Node* seed = parsed.root->find("seed");
  if (seed != nullptr && seed->text != std::to_string(level.seed)) unused.push_back("seed");
  const Node* name = parsed.root->find("name");
  if (name != nullptr && name->text != level.name && name->text != level.original_name)
    unused.push_back("name");
  if (unused.empty()) return;
  console.error << "note: the " << listed(unused) << " in the file " << (unused.size() == 1 ? "is" : "are")
                << " ignored; the level sets its own\n";
}

std::optional<AnswerInput> read_code(const std::string& code, const std::string& level, Format format,
                                     Console& console) {
  DecodedBoard decoded = decode_board(code);
  if (!decoded.level) {
    report_bad_input(decoded.fault, "", format, console);
    return std::nullopt;
  }
  if (!level.empty()) {
    const std::vector<Level> levels = chosen_levels(level, format, console);
    if (levels.empty()) return std::nullopt;
    // A code without changes fits every level that ever had its name.
    const auto meant = std::find_if(levels.begin(), levels.end(), [&](const Level& each) {
      return each.name == decoded.level->name ||
             (decoded.changes.empty() && each.original_name == decoded.level->name);
    });
    if (meant != levels.end()) {
      decoded.level = *meant;
    } else {
      report_bad_input("the code belongs to the level " + decoded.level->name + ", not to " + level, "",
                       format, console);
      return std::nullopt;
    }
  }
  ReadAnswer answer{std::nullopt, std::move(decoded.changes), {}};
  answer.variant = variant_with(*decoded.level, answer.changes, answer.problems);
  if (!answer.variant) {
    report_problems(code, "the code", "", answer.problems, format, console);
    return std::nullopt;
  }
  return AnswerInput{std::move(*decoded.level), std::move(answer), true};
}

// Reads the text as an answer to the first level that accepts it. If none does, the problems are those of the
// first level with the same parts, or else of the first level.
AnswerInput answer_to_one_of(const std::vector<Level>& levels, const std::string& text) {
  for (const Level& level : levels) {
    ReadAnswer answer = read_answer(level, text);
    if (answer.variant) return {level, std::move(answer), false};
  }
  const ParsedDocument parsed = parse_document(text);
  const Node* board = parsed.root ? parsed.root->find("board") : nullptr;
  const auto alike = std::find_if(levels.begin(), levels.end(), [&](const Level& level) {
    return board != nullptr && has_parts_of(level, *board);
  });
  const Level& level = alike != levels.end() ? *alike : levels.front();
  return {level, read_answer(level, text), false};
}

std::optional<AnswerInput> read_file(const std::string& file, const std::string& level, Format format,
                                     Console& console) {
  if (level.empty()) {
    report_bad_input("--level is missing: a board file needs the name or number of its level", "", format,
                     console);
    return std::nullopt;
  }
  const std::vector<Level> levels = chosen_levels(level, format, console);
  if (levels.empty()) return std::nullopt;
  const Input read = read_input(file, console);
  AnswerInput input;
  if (read.text) {
    input = answer_to_one_of(levels, *read.text);
  } else {
    input.answer.problems.push_back({{}, "", "The file cannot be read: " + read.fault + ".", ""});
  }
  if (input.answer.variant) {
    note_unused(*read.text, input.level, console);
    return input;
  }
  report_problems(file, read.name, read.text.value_or(""), input.answer.problems, format, console);
  return std::nullopt;
}

// As they come with what is copied out of a mail.
std::string without_blanks_around(const std::string& text) {
  constexpr const char* kBlanks = " \t\r\n";
  const std::size_t start = text.find_first_not_of(kBlanks);
  return start == std::string::npos ? "" : text.substr(start, text.find_last_not_of(kBlanks) + 1 - start);
}

void report_neither(const std::string& board, Format format, Console& console) {
  const std::string sentence =
      "This is neither an existing file nor a board code. A code begins with " + in_quotes(kCodeStart) + ".";
  report_problems(board, board, "", {{{}, "", sentence, ""}}, format, console);
}

}  // namespace

std::optional<AnswerInput> read_answer_input(const std::string& board, const std::string& level,
                                             Format format, Console& console) {
  std::error_code none;
  if (board == "-" || std::filesystem::exists(board, none)) return read_file(board, level, format, console);
  const std::string code = without_blanks_around(board);
  if (looks_like_code(code)) return read_code(code, level, format, console);
  if (none == std::errc::permission_denied) return read_file(board, level, format, console);
  report_neither(board, format, console);
  return std::nullopt;
}

}  // namespace ackboard
