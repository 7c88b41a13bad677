// What makes a level a good one, proved by running it: `ackboard levels check`.
//
// - the untouched board misses a goal, or one more fault breaks it if its variant says "expect": "pass"
// - what the untouched board has can be chosen again
// - the right answer to the prediction is among its choices
// - the solution and the answers change only what may be changed
// - the solution meets all goals on 100 seeds (once if its run draws nothing), and wins three stars
// - every wrong answer misses exactly the goals that it says, and every other answer loses the stars that it
// says
// - the solution with any single change taken back loses a star
// - some answer meets the goals and loses another star
// - no single setting meets the goals, and neither do bigger parts alone
// - no single step added, removed or moved wins three stars, but on the first level of all
// - the solutions of the levels before and after lose a star here
// - the census that is built in is of the level as it is now
//
// Every star can be reached, because the solution wins all three. A level in the first format is held only to
// the claims that existed for it; see Prover::prove().
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "levels/level/judge.hpp"

namespace ackboard {

struct ProofOptions {
  std::uint64_t seeds = 100;
  std::vector<Level> neighbours;  // the levels before and after it
  bool is_first = false;          // of all levels
  bool has_census = false;        // the one that is built in is to be of it
  JudgeOptions judge;
};

// One thing that was to be proved.
struct Claim {
  std::string words;  // "the untouched board misses"
  bool holds = false;
  std::string objection;  // if not: what was found instead, a sentence
};

struct Proof {
  std::vector<Claim> claims;
  std::uint64_t runs = 0;       // of boards without further faults
  std::uint64_t schedules = 0;  // single faults tried
  bool stopped = false;         // by JudgeOptions::stop: what comes after is not claimed

  [[nodiscard]] bool holds() const;
};

Proof prove(const Level& level, const ProofOptions& options);

// The same, with the neighbours that the list of levels gives a level of that name, if it is there.
Proof prove_in_its_place(const Level& level, ProofOptions options);

}  // namespace ackboard
