// A consumer that the commands of --start, --signal and --kill control. Its process group holds only the
// start command, so the group shows the consumer's exit but not its CPU usage.
#pragma once

#include <expected>

#include "try/process/consumer.hpp"
#include "try/process/environment.hpp"
#include "try/process/processes.hpp"

namespace ackboard::trial {

// The two parts of --address. An invalid address is returned as 0.0.0.0.
asio::ip::address_v4 listen_address(const TrialOptions& options);
std::string advertised_host(const TrialOptions& options);
// Replaces the loopback address in the variables that the source and the services have set.
void advertise_address(Consumer& consumer, const TrialOptions& options);
// Fails if an option of external_options.hpp is invalid, or conflicts with another option.
std::expected<void, std::string> check_external_options(const TrialOptions& options);

// With --start: names the consumer, writes its files, and makes `launch` run the start command.
void prepare_external(Consumer& consumer, Launch& launch, const TrialOptions& options,
                      const Variables& control_variables, const ProcessGuard& guard);
// These block the loop, so that no event overtakes the fault. They fail the trial if the command does not
// work. The first takes any consumer, and SIGTERM, SIGSTOP or SIGCONT. The second ignores a child process.
void signal_consumer(const Consumer& consumer, int signal, Loop& loop, const ProcessGuard& guard);
void kill_external(const Consumer& consumer, Loop& loop, const ProcessGuard& guard);

}  // namespace ackboard::trial
