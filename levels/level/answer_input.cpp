#include "levels/level/answer_input.hpp"

#include <algorithm>
#include <expected>
#include <utility>

#include "io/text/quoted_text.hpp"
#include "levels/level/board_code.hpp"
#include "levels/level/retired.hpp"

namespace ackboard {
namespace {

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

// Text that is copied out of a mail often has them.
std::string without_blanks_around(const std::string& text) {
  constexpr const char* kBlanks = " \t\r\n";
  const std::size_t start = text.find_first_not_of(kBlanks);
  return start == std::string::npos ? "" : text.substr(start, text.find_last_not_of(kBlanks) + 1 - start);
}

}  // namespace

InputError unknown_level_error(const std::string& level) {
  return argument_error("there is no level " + level + "; run ackboard levels list to see them",
                        nearest_level(level));
}

std::expected<void, InputError> check_level_name(const std::string& level) {
  if (level.empty())
    return std::unexpected(
        argument_error("--level is missing: a board file needs the name or number of its level"));
  if (levels_known_as(level).empty()) return std::unexpected(unknown_level_error(level));
  return {};
}

std::expected<AnswerInput, InputError> read_answer_code(const std::string& given, const std::string& level) {
  const std::string code = without_blanks_around(given);
  if (!looks_like_code(code)) {
    const std::string sentence = "This is neither an existing file nor a board code. A code begins with " +
                                 in_quotes(kCodeStart) + ".";
    return std::unexpected(InputError{{{{}, "", sentence, ""}}, given, given});
  }
  auto decoded = decode_board(code);
  if (!decoded) return std::unexpected(argument_error(decoded.error()));
  if (!level.empty()) {
    const std::vector<Level> levels = levels_known_as(level);
    if (levels.empty()) return std::unexpected(unknown_level_error(level));
    // A code without changes fits every level that ever had its name.
    const auto meant = std::find_if(levels.begin(), levels.end(), [&](const Level& each) {
      return each.name == decoded->level.name ||
             (decoded->changes.empty() && each.original_name == decoded->level.name);
    });
    if (meant == levels.end())
      return std::unexpected(
          argument_error("the code belongs to the level " + decoded->level.name + ", not to " + level));
    decoded->level = *meant;
  }
  ReadAnswer answer{std::nullopt, std::move(decoded->changes), {}};
  answer.variant = variant_with(decoded->level, answer.changes, answer.problems);
  if (!answer.variant) return std::unexpected(InputError{answer.problems, code, "the code"});
  return AnswerInput{std::move(decoded->level), std::move(answer), true};
}

std::expected<AnswerInput, InputError> read_answer_text(const std::string& file, const std::string& name,
                                                        const std::string& text, const std::string& level) {
  AnswerInput input = answer_to_one_of(levels_known_as(level), text);
  if (!input.answer.variant) return std::unexpected(InputError{input.answer.problems, file, name, text});
  return input;
}

}  // namespace ackboard
