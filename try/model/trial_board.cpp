#include "try/model/trial_board.hpp"

#include <algorithm>
#include <expected>
#include <filesystem>
#include <format>

#include "io/files/whole_file.hpp"
#include "io/json/json.hpp"
#include "io/text/encoding.hpp"
#include "io/text/layout.hpp"
#include "io/text/unit_text.hpp"
#include "try/model/handler_place.hpp"

namespace ackboard {
namespace {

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
  if (outcome == trial::Outcome::holds) return "processes each payment once";
  return outcome == trial::Outcome::twice ? "duplicates a payment" : "loses a payment";
}

}  // namespace

void compare_with_board(trial::TrialAnswer& answer, TrialBoard& board, const trial::TrialOptions& options) {
  if (answer.rows.size() < 2) return;  // one fault was asked for
  // The commits of a queue's library cannot be told from those of the handler.
  // An inferred board has no offsets, and no other API than a payment provider.
  if (trial::source_has(options, trial::SourceProperty::has_inferred_board) && !answer.source->calls_api)
    board.design = trial::design_of(answer);
  trial::BoardUnderTrial under;
  if (board.file) {
    const Variant& variant = board.file->scenario->variants.front();
    board.part = options.part.empty() ? trial::only_consumer(variant.board) : options.part;
    under = {json_of(variant.document), board.part};
  } else if (board.design && board.design->agrees == board.design->compared) {
    // Beside the real results, those of a guess that does not fit them would only mislead.
    under = {trial::scenario_of(*board.design, answer, options), "worker"};
  }
  if (under.part.empty()) return;
  const auto simulated = trial::simulate_faults(under, answer);
  for (std::size_t row = 0; row < simulated.size(); ++row) {
    // An inferred board has no messages or mails.
    if (board.file || !answer.rows[row].lacks_only_messages) answer.rows[row].simulated = simulated[row];
  }
}

std::expected<void, std::string> check_board_path(const std::string& path, const TrialBoard& board) {
  std::error_code none;
  const bool is_mended = board.file && std::filesystem::equivalent(board.file->file, path, none);
  const std::string text = as_utf8(read_whole_file(path).value_or(""));
  if (!text.empty() && !is_mended && text.find(trial::kSeenByTrial) == std::string::npos)
    return std::unexpected(
        std::format("{} already exists, and its board would be overwritten. To update only its handler, name "
                    "it before --: ackboard try {} --write-board {} -- ...",
                    path, path, path));
  return check_writable(path, FileKind::scenario);
}

namespace {

// Compares the consumer with the scenario that the user gave.
std::string comparison_with_file(const trial::TrialAnswer& answer, const TrialBoard& board,
                                 const std::string& written) {
  if (board.part.empty())
    return "Several components of the board run a handler. Set \"part\" in the scenario's \"try\" to the one "
           "that your consumer implements.";
  const Difference difference = difference_of(answer);
  if (difference.compared == 0) return "The board models none of these faults, so nothing was compared.";
  if (difference.differ == 0)
    return "The board and your consumer agree on the " + counted(difference.compared, "fault") +
           " that the board models.";
  const std::string inferred =
      !board.design ? ""
                    : " Inferred handler: " + trial::design_text(*board.design) + ". " +
                          (written.empty() ? "Put it into the scenario with --write-board FILE."
                                           : "Ackboard wrote it to " + written + ".");
  const std::string fault = difference.first->name.substr(0, difference.first->name.rfind(" of job "));
  return "The board and your consumer differ on " + std::to_string(difference.differ) + " of " +
         counted(difference.compared, "fault") + ". Under \"" + fault + "\", the board " +
         does(*difference.first->simulated) + ", but your consumer " + does(difference.first->outcome) + "." +
         inferred;
}

// Describes the board that was inferred because there is no scenario.
std::string inferred_board_text(const TrialBoard& board, const std::string& written) {
  const Difference difference{board.design->compared, board.design->compared - board.design->agrees};
  std::string text = "Inferred handler: " + trial::design_text(*board.design) + ". ";
  if (board.design->has_database)
    text += "Ackboard saw your commits, and chose the database steps in them to fit the results. ";
  if (difference.differ > 0)
    text += "This model differs from your consumer on " + std::to_string(difference.differ) + " of " +
            counted(difference.compared, "fault") + "; trust the real results. ";
  return text + (written.empty()
                     ? "Save it as a scenario with --write-board FILE."
                     : "Ackboard saved it as " + written + ", for `ackboard search` and the player.");
}

}  // namespace

std::string board_sentence(const trial::TrialAnswer& answer, const TrialBoard& board,
                           const std::string& written) {
  if (!board.design)
    return board.file && answer.rows.size() > 1 ? comparison_with_file(answer, board, "") : "";
  const std::string comparison =
      board.file ? comparison_with_file(answer, board, written) : inferred_board_text(board, written);
  if (board.design->unshown.empty()) return comparison;
  return comparison + " The inferred handler does not reproduce the failure \"" + board.design->unshown +
         "\", so your consumer has a bug even if a search of that model passes.";
}

std::expected<void, std::string> write_board(const std::string& path, const trial::TrialAnswer& answer,
                                             const TrialBoard& board, const trial::TrialOptions& options) {
  if (answer.rows.size() < 2)
    return std::unexpected("too few faults were tested to infer your consumer's handler");
  if (!board.design) return std::unexpected("no handler of a board has the steps that Ackboard observed");
  std::string text;
  if (board.file) {
    const auto changed = trial::with_design(board.file->text, board.part, *board.design);
    if (!changed)
      return std::unexpected(
          "the scenario does not say which component your consumer implements: set \"part\" in its "
          "\"try\"");
    text = *changed;
  } else {
    text = document_text(*parse_document(trial::scenario_of(*board.design, answer, options).dump()).root);
  }
  const auto read = read_scenario(text, {});
  if (!read)
    return std::unexpected(std::format("the inferred handler does not fit this board: {}: {}",
                                       read.error().front().path, read.error().front().message));
  std::error_code none;
  const bool is_input = board.file && std::filesystem::equivalent(board.file->file, path, none);
  return write_whole_file(path, text, FileKind::scenario,
                          is_input ? Authorship::edited : Authorship::generated);
}

}  // namespace ackboard
