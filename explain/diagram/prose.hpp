// Explanations for readers who did not write the scenario. They say "the payment provider charged job 4"
// where the command says "payments charged job 4".
#pragma once

#include <cstdint>
#include <string>
#include <vector>

#include "explain/diagram/sequence.hpp"

namespace ackboard {

// "the payment provider" for a part's name. A name that is not known to be a noun gets backticks.
std::string noun_phrase_for(const Board& board, const std::string& name);

// A copy whose parts have brackets around their names, so that a name in a sentence differs from the same
// word in English. A trace of the original board fits it.
Board with_marked_names(Board board);

// Turns the marked names into noun phrases. The sequence was told of with_marked_names(board).
Sequence in_prose(Sequence sequence, const Board& board);

// The result of failure_sequence(), in prose.
Sequence prose_sequence(const Variant& variant, std::uint64_t seed, const MeasureKind* measure,
                        const std::vector<Injection>& faults = {});

// Replaces the backticks around names, for a display that has no style for code.
std::string with_curly_quotes(std::string text);

}  // namespace ackboard
