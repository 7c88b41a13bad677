// Keeps the values of --env and --secret out of the output and the reports.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

// The variables whose values are hidden wherever they appear, the longest value first. A short value, such as
// "1" or "test", would also match unrelated text, so it is among them only if its name suggests a secret.
std::vector<std::pair<std::string, std::string>> secrets_of(const TrialOptions& options);
// Replaces each of those values with $NAME.
std::string without_secrets(const TrialOptions& options, std::string text);
// Does that in all texts that can quote the consumer or a command.
void hide_secrets(const TrialOptions& options, TrialAnswer& answer);

}  // namespace ackboard::trial
