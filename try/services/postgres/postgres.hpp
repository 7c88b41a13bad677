// A proxy in front of PostgreSQL. It shows each commit, because a crash between two breaks many consumers.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Postgres {
  static constexpr std::array kOptions{OptionSpec{
      "database", "postgres://...", "Proxy this PostgreSQL test database and inject faults at its commits",
      "The URL of a PostgreSQL test database. Ackboard proxies it to inject faults at commits.",
      OptionSpec::Scope::local}};
  static const ServiceKind kKind;
};

}  // namespace ackboard::trial
