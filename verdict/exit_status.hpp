// How the command says in one number what happened, for scripts and CI.
#pragma once

#include <span>
#include <string_view>

namespace ackboard {

enum class ExitStatus : int {
  all_met = 0,
  goal_missed = 1,
  bad_input = 2,
  inconclusive = 3,
  internal_fault = 4,
  budget_ended = 5,
  interrupted = 130,  // 128 + SIGINT, as shells have it; for SIGTERM and SIGHUP too
  reader_gone = 141,  // 128 + SIGPIPE, likewise
};

struct ExitMeaning {
  ExitStatus status;
  std::string_view word;
  std::string_view meaning;
};

// All of them, the one that counts most first: over several files the worst wins.
std::span<const ExitMeaning> exit_meanings();

// The one of the two that counts more.
ExitStatus worse(ExitStatus left, ExitStatus right);

// The word that begins a result: PASS, FAIL, INCONCLUSIVE, ERROR or INTERRUPTED.
std::string_view verdict_word(ExitStatus status);

}  // namespace ackboard
