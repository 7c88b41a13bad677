// The member "try" of a scenario: how the user's own consumer is tried that takes the place of a part of its
// board.
#pragma once

#include <string>
#include <vector>

#include "io/document/document.hpp"
#include "try/model/simulated.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

inline constexpr const char* kEmptyPayload = "the payload is empty; leave it out to send the default body";

// Whether this can be the NAME of an option of the form NAME=VALUE.
bool is_pair_name(std::string_view name, std::string_view option = "");

// Fills what the options do not say yet. `file` is the whole scenario. Returns all that is wrong, with its
// place.
std::vector<Problem> read_section(const Node& file, TrialOptions& options);

// What makes the same trial again, without addresses, variables and secrets of this machine.
Json section_of(const TrialOptions& options, const std::string& part,
                OptionSpec::Scope widest = OptionSpec::Scope::portable);

}  // namespace ackboard::trial
