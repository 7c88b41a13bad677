// A small worker of our own that does the steps of a board on real systems, so that the two can be compared.
#pragma once

#include <string>

#include "sim/board.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

struct OwnWorker {
  TrialOptions options;  // to try it with
  std::string part;      // of the board, that it does the steps of
  std::string steps{};   // as it is told them: a JSON list
  std::string why_not;   // a real broker and this worker cannot do what the board does; empty: they can
};

// `folder` is for its program and its rows.
OwnWorker own_worker_of(const Board& board, const std::string& folder, const TrialOptions& options);

// The worker's rows in a PostgreSQL lie in a schema of their own, ackboard_try, which this takes away.
void forget_rows(const std::string& database);

// Debian's packages are for Debian's own Python, which need not be the first one. Empty: none has pika.
std::string python_with_pika();

}  // namespace ackboard::trial
