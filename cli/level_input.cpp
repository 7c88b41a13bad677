#include "cli/level_input.hpp"

#include <algorithm>
#include <cctype>
#include <expected>
#include <filesystem>
#include <ostream>
#include <sstream>
#include <system_error>
#include <utility>

#include "cli/input.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/spelling.hpp"
#include "io/text/unit_text.hpp"
#include "levels/level/board_code.hpp"
#include "levels/level/level.hpp"
#include "levels/level/retired.hpp"

namespace ackboard {

std::vector<Level> chosen_levels(const std::string& level, Format format, Console& console) {
  std::vector<Level> levels = levels_known_as(level);
  if (levels.empty()) report_error(unknown_level_error(level), format, console);
  return levels;
}

std::optional<Level> read_level_file(const std::string& file, Format format, Console& console) {
  const Input read = read_input(file, console);
  auto level = read.text ? read_level(*read.text) : std::unexpected(std::vector{unreadable(read)});
  if (level) return std::move(*level);
  report_error({level.error(), file, read.name, read.text.value_or("")}, format, console);
  return std::nullopt;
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

std::expected<AnswerInput, InputError> read_answer_file(const std::string& file, const std::string& level,
                                                        Console& console) {
  if (auto checked = check_level_name(level); !checked) return std::unexpected(std::move(checked.error()));
  const Input read = read_input(file, console);
  if (!read.text) return std::unexpected(InputError{{unreadable(read)}, file, read.name});
  auto answer = read_answer_text(file, read.name, *read.text, level);
  if (answer) note_unused(*read.text, answer->level, console);
  return answer;
}

// Removes each code from the line, with the link that it is part of.
std::vector<std::string> take_codes(std::string& line) {
  constexpr std::string_view kAroundLink = " \t\r,;|`\"<>()";
  const auto is_in_code = [](unsigned char each) {
    return std::isalnum(each) != 0 || each == '_' || each == '-';
  };
  std::vector<std::string> codes;
  for (std::size_t start = line.find(kCodeStart); start != std::string::npos; start = line.find(kCodeStart)) {
    const auto first = line.begin() + static_cast<std::ptrdiff_t>(start);
    codes.emplace_back(first, std::find_if_not(first, line.end(), is_in_code));
    const std::size_t link = line.find("http", line.find_last_of(kAroundLink, start) + 1);
    link < start ? line.erase(link, line.find_first_of(kAroundLink, start) - link)
                 : line.erase(start, codes.back().size());
  }
  return codes;
}

// Such as "name,code".
bool is_header_of_list(std::string_view line) {
  const std::string lower = lower_case(std::string(line));
  const auto has = [&lower](std::string_view word) { return lower.find(word) != std::string::npos; };
  return line.find_first_of(",;|\t") != std::string_view::npos && (has("code") || has("link"));
}

// Spreadsheets for older Macs end their lines with a carriage return alone.
std::string with_line_feeds(std::string text) {
  for (std::size_t at = 0; at < text.size(); ++at) {
    if (text[at] == '\r' && text[at + 1] != '\n') text[at] = '\n';
  }
  return text;
}

}  // namespace

std::vector<NamedAnswer> read_code_list(const std::string& text, const std::string& level) {
  constexpr std::string_view kAroundName = " \t\r,;:.|`\"<>()-";
  std::vector<NamedAnswer> answers;
  std::istringstream lines(with_line_feeds(text));
  std::size_t number = 1;
  for (std::string line; std::getline(lines, line); ++number) {
    if (trimmed(line).starts_with('#')) continue;
    const std::vector<std::string> codes = take_codes(line);
    line.erase(line.find_last_not_of(kAroundName) + 1).erase(0, line.find_first_not_of(kAroundName));
    const std::string place = "line " + std::to_string(number);
    for (const std::string& code : codes)
      answers.push_back({line.empty() ? place : line, read_answer_code(code, level)});
    if (codes.empty() && !line.empty() && !(answers.empty() && is_header_of_list(line)))
      answers.push_back({place, std::unexpected(argument_error("there is no code in " + in_quotes(line)))});
  }
  return answers;
}

std::expected<AnswerInput, InputError> read_file_or_code(const std::string& board, const std::string& level,
                                                         Console& console) {
  std::error_code error;
  const bool is_file = board == "-" || std::filesystem::exists(board, error) ||
                       (error == std::errc::permission_denied && !looks_like_code(trimmed(board)));
  return is_file ? read_answer_file(board, level, console) : read_answer_code(board, level);
}

std::optional<AnswerInput> read_answer_input(const std::string& board, const std::string& level,
                                             Format format, Console& console) {
  auto read = read_file_or_code(board, level, console);
  if (read) return std::move(*read);
  report_error(read.error(), format, console);
  return std::nullopt;
}

}  // namespace ackboard
