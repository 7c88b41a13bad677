// Groups the failures of a trial into distinct problems, each of which needs a fix of its own.
#pragma once

#include "try/verdict.hpp"

namespace ackboard::trial {

// Whether `harder` has the fault of `simpler` and more, but the same damage. What it adds then shows no
// cause.
bool only_repeats(const TrialRow& harder, const TrialRow& simpler);

// Whether two runs have one cause and share a part of their worst damage, or the other run only repeats the
// damage of a simpler fault.
bool is_same_problem(const Cause& one, const TrialRow& its_run, const Cause& other,
                     const TrialRow& other_run);

// The worst problem comes first. Of equally bad ones, one that needs no crash does. A run joins a problem
// only if the problems so far show all of its damage.
std::vector<Cause> problems_of(const TrialAnswer& answer);

// Beside a failure, the first inconclusive run for each damage that no problem shows.
std::vector<const TrialRow*> unconfirmed_damage(const TrialAnswer& answer);

}  // namespace ackboard::trial
