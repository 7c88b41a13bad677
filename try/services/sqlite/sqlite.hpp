// Observes SQLite's write transactions in the consumer's own processes, through the file locks that they
// take.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Sqlite {
  static constexpr std::array<OptionSpec, 0> kOptions{};
  static const ServiceKind kKind;
};

}  // namespace ackboard::trial
