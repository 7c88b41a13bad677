// What a page says of the runs it is made from: its title, and what differs with the variant that holds. All
// numbers are of the runs.
#pragma once

#include <string>
#include <vector>

#include "verdict/run/scenario_run.hpp"

namespace ackboard {

// "1 card was charged twice after one lost acknowledgment".
std::string finding_of(const VariantResult& result, const Variant& variant, std::uint64_t seed);
// Returns what people call one occurrence of the fault: "lost acknowledgment".
std::string fault_noun(const Fault& fault);
// Why meeting its goals proves nothing, as a sentence; empty: it does prove something, or misses one.
std::string doubt_of(const VariantResult& result);

// "With “Key checked before the effect”, no card was charged twice." `other`: the variant whose finding the
// page has for a title.
std::string contrast_of(const VariantResult& result, const VariantResult& other, const Board& board);

// A number that decides how a board behaves, with where it comes from.
struct KeyNumber {
  std::string value;   // "150 ms"
  std::string label;   // "to charge a card"
  std::string source;  // sentences: what it means, and the source of its default
};
std::vector<KeyNumber> key_numbers(const Board& board);

// Like finding_of(), but it blames no fault.
std::string outcome_of(const VariantResult& result, const Board& board);

}  // namespace ackboard
