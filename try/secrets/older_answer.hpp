// Masks the texts of older rows in a whole answer, from which every report, baseline and contract is made.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial {

void hide_older_texts(const OlderTexts& texts, TrialAnswer& answer);

}  // namespace ackboard::trial
