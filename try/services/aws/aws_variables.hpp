// The variables that lead an AWS SDK to an emulator.
#pragma once

#include "try/process/environment.hpp"

namespace ackboard::trial {

std::string aws_region(const TrialOptions& options);
// The made-up credentials keep an SDK from looking for real ones.
void add_aws_variables(Variables& variables, const std::string& endpoint, const TrialOptions& options);

}  // namespace ackboard::trial
