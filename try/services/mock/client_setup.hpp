// Makes the consumer's HTTP clients use the gateway and trust its certificates, through variables and
// preloads. Nothing outside the trial's folder changes.
#pragma once

#include "try/process/consumer.hpp"
#include "try/services/mock/mocked_host.hpp"

namespace ackboard::trial {

struct GatewayAddress {
  const std::string &folder, &authority_file;
  std::uint16_t port;
  const MockedHosts& hosts;
};

void set_up_clients(Consumer& consumer, const TrialOptions& options, const GatewayAddress& gateway);

}  // namespace ackboard::trial
