// Points a Spring Boot or Quarkus application at the proxies. Variables outrank its files, so a property gets
// none if it leads to a proxy already, or if --env sets it.
#pragma once

#include "try/core/stand_in.hpp"
#include "try/process/spring/config_files.hpp"

namespace ackboard::trial {

struct SpringLaunch {
  Variables own, placeholders;  // that Ackboard gives to any consumer
  Variables given;              // those of --env, with their placeholders filled
  bool is_second = false;       // another process of the consumer is running
};

Variables spring_variables(const std::vector<SpringDocument>& documents, const SpringLaunch& launch,
                           const TrialOptions& options);

// A warning for each property that would still lead past the proxies. No proxy listens yet, so `database` has
// the variables for one at kStandInPort. It is empty without a database.
std::vector<std::string> spring_warnings(const TrialOptions& options, const Variables& database);

}  // namespace ackboard::trial
