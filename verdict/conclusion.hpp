// What a run or a search shows about the goals of a variant.
#pragma once

#include <cstdint>

namespace ackboard {

enum class Conclusion : std::uint8_t {
  pass,
  fail,          // a goal is violated
  inconclusive,  // no goal is violated, but the test was too weak; the result's `doubts` say why
  incomplete,    // a search was stopped before it found a violation
  error,         // a bug in Ackboard, or too little memory
};

}  // namespace ackboard
