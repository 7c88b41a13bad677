// A trial beside the board of its scenario: where the two differ, and the board mended after what was seen.
#pragma once

#include <expected>
#include <optional>
#include <string>

#include "io/scenario/scenario_file.hpp"
#include "try/model/design.hpp"
#include "try/trial.hpp"

namespace ackboard {

struct TrialBoard {
  std::optional<ScenarioFile> file;       // nothing: nobody gave a scenario
  std::string part;                       // of it, that the guest stands for; empty: it is not clear which
  std::optional<trial::Design> design{};  // what the guest does, as a handler
};

// Runs every fault of the trial on the board too, and notes in the rows what that led to. Without a scenario
// the board is the one that the guest looks like.
void compare_with_board(trial::TrialAnswer& answer, TrialBoard& board, const trial::TrialOptions& options);

// Where they differ, and what the guest looks like: a sentence or two. `written`: the file of --write-board,
// if there is one.
std::string board_sentence(const trial::TrialAnswer& answer, const TrialBoard& board,
                           const std::string& written);

// Fails if --write-board cannot write there, or would replace a scenario that the user wrote. It may update
// the handler of the trial's own scenario.
std::expected<void, std::string> check_board_path(const std::string& path, const TrialBoard& board);

// Writes the file of --write-board: the trial's scenario with the observed handler, or else a new scenario.
std::expected<void, std::string> write_board(const std::string& path, const trial::TrialAnswer& answer,
                                             const TrialBoard& board, const trial::TrialOptions& options);

}  // namespace ackboard
