// Standard remedies that a board does not use yet. verified_fix.hpp finds out which of them help.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "cli/verified_fix.hpp"
#include "sim/board.hpp"
#include "sim/handler.hpp"

namespace ackboard {

struct FixCandidate {
  std::string advice;
  std::vector<FixSetting> settings{};
  // Several candidates may change one handler, so that change is a function.
  void (*change_handler)(Handler&) = nullptr;
  std::size_t consumer = 0;  // index of the part whose handler it changes
};

// The more general remedies come first.
std::vector<FixCandidate> fix_candidates(const Board& board);

// The settings that apply all of these candidates together.
std::vector<FixSetting> settings_of_candidates(const Board& board, const std::vector<FixCandidate>& chosen);

}  // namespace ackboard
