// A proxy in front of any TCP service. Each request for a payment, and its response, is an injection point.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct TcpProxy {
  static constexpr std::array kOptions{OptionSpec{
      "proxy", "NAME=HOST:PORT",
      "Proxy this TCP service at $NAME_HOST and $NAME_PORT; redis=temporary starts a Redis (repeatable)",
      "Test servers to proxy, each as HOST:PORT or as a URL. Ackboard injects faults around their requests.",
      OptionSpec::Scope::local, OptionSpec::Form::pairs}};
  static const ServiceKind kKind;
};

}  // namespace ackboard::trial
