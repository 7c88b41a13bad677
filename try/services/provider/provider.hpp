// The mock payment provider, served over HTTP at $PAYMENTS_URL.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Provider {
  static constexpr std::array<OptionSpec, 0> kOptions{};
  static const ServiceKind kKind;
};

}  // namespace ackboard::trial
