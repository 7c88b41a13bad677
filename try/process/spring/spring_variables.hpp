// Points a Spring Boot application at the proxies. Variables outrank its files, so a service gets none if
// those files, the command or --env lead to its proxy already.
#pragma once

#include "try/process/spring/config_files.hpp"

namespace ackboard::trial {

struct SpringLaunch {
  Variables own, placeholders;  // that Ackboard gives to any consumer
  Variables given;              // those of --env, with their placeholders filled
  bool is_second = false;       // another process of the consumer is running
};

Variables spring_variables(const std::vector<SpringDocument>& documents, const SpringLaunch& launch,
                           const TrialOptions& options);

}  // namespace ackboard::trial
