#include "cli/try_board.hpp"

#include <algorithm>
#include <filesystem>

#include "cli/terminal.hpp"
#include "levels/files/whole_file.hpp"
#include "levels/text/unit_text.hpp"
#include "try/handler_place.hpp"

namespace ackboard {
namespace {

trial::Json json_of(const Variant& variant) { return trial::Json::parse(document_text(variant.document)); }

struct Difference {
  std::size_t compared = 0, differ = 0;
  const trial::TrialRow* first = nullptr;
};

Difference difference_of(const trial::TrialAnswer& answer) {
  Difference difference;
  for (const trial::TrialRow& row : answer.rows) {
    if (!row.simulated || row.outcome == trial::Outcome::inconclusive) continue;
    ++difference.compared;
    if (*row.simulated == row.outcome) continue;
    if (difference.differ++ == 0) difference.first = &row;
  }
  return difference;
}

std::string does(trial::Outcome outcome) {
  if (outcome == trial::Outcome::holds) return "holds";
  return outcome == trial::Outcome::twice ? "does it twice" : "loses it";
}

}  // namespace

void compare_with_board(trial::TrialAnswer& answer, TrialBoard& board, const trial::TrialOptions& options) {
  if (answer.rows.size() < 2) return;  // one fault was asked for
  board.design = trial::design_of(answer);
  trial::BoardUnderTrial under;
  if (board.file) {
    const Variant& variant = board.file->scenario->variants.front();
    board.part = options.part.empty() ? trial::only_consumer(variant.board) : options.part;
    under = {json_of(variant), board.part};
  } else if (board.design) {
    under = {trial::scenario_of(*board.design, answer, options), "worker"};
  }
  if (under.part.empty()) return;
  const auto simulated = trial::simulate_faults(under, answer);
  for (std::size_t row = 0; row < simulated.size(); ++row) answer.rows[row].simulated = simulated[row];
}

std::string why_no_board_at(const std::string& path, const TrialBoard& board) {
  std::error_code none;
  const bool is_mended = board.file && std::filesystem::equivalent(board.file->file, path, none);
  const std::string text = read_whole_file(path).value_or("");
  if (!text.empty() && !is_mended && text.find(trial::kSeenByTrial) == std::string::npos)
    return path +
           " is there already, and its board would be lost. To change only the handler in it, write "
           "it before --: ackboard try " +
           path + " --write-board " + path + " -- ...";
  return why_unwritable(path, FileKind::scenario);
}

namespace {

std::string comparison_sentence(const trial::TrialAnswer& answer, const TrialBoard& board,
                                const std::string& written) {
  const std::string steps = trial::design_text(*board.design);
  const Difference difference = difference_of(answer);
  if (board.file && board.part.empty())
    return "The board has several parts that run a handler: say in its \"try\" which \"part\" your consumer "
           "is.";
  if (difference.compared == 0) return "The board can say none of these faults, so nothing was compared.";
  const std::string of_all =
      std::to_string(difference.differ) + " of " + counted(difference.compared, "fault");
  if (board.file && difference.differ == 0) return "The board does the same under all of them.";
  if (board.file) {
    const std::string moment = difference.first->name.substr(0, difference.first->name.rfind(" of job "));
    return "Board and consumer differ at " + of_all + ": under \"" + moment + "\" the board " +
           does(*difference.first->simulated) + ", your consumer " + does(difference.first->outcome) +
           ". What it was seen to do is: " + steps + ". " +
           (written.empty() ? "--write-board FILE puts that into the board." : written + " has that now.");
  }
  return "As a board your consumer is: " + steps + "." +
         (difference.differ == 0 ? ""
                                 : " It differs from that at " + of_all +
                                       ": it does more than such steps say, and what it really did counts.") +
         (written.empty() ? " --write-board FILE writes it, for `ackboard search` and the player."
                          : " " + written + " has it, for `ackboard search` and the player.");
}

}  // namespace

std::string board_sentence(const trial::TrialAnswer& answer, const TrialBoard& board,
                           const std::string& written) {
  if (!board.design) return "";
  const std::string comparison = comparison_sentence(answer, board, written);
  if (board.design->unshown.empty()) return comparison;
  return comparison + " But a board of these steps does not show \"" + board.design->unshown +
         "\": your consumer is broken whatever a search of it says.";
}

std::string write_board(const std::string& path, const trial::TrialAnswer& answer, const TrialBoard& board,
                        const trial::TrialOptions& options) {
  if (!board.design) return "too little was tried to say what your consumer does";
  std::string text;
  if (board.file) {
    const auto changed = trial::with_design(board.file->text, board.part, *board.design);
    if (!changed) return "the scenario has no part that your consumer stands for: name it in its \"try\"";
    text = *changed;
  } else {
    text = document_text(*parse_document(trial::scenario_of(*board.design, answer, options).dump()).root);
  }
  const ReadResult read = read_scenario(text, {});
  if (!read.scenario)
    return "what your consumer does does not fit this board: " + read.problems.front().path + ": " +
           read.problems.front().message;
  return write_whole_file(path, text, FileKind::scenario);
}

}  // namespace ackboard
