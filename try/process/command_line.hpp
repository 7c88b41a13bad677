// The command that starts one copy of the consumer: with its addresses filled in, and with its --worker.
#pragma once

#include <csignal>

#include "try/process/consumer.hpp"

namespace ackboard::trial {

// Replaces {port} and the consumer's other placeholders. A shell's ${port} stays as it is.
std::string with_addresses(std::string text, const Consumer& consumer);

// With --worker, a shell leads the process group. It exits as soon as the command or the worker does, unless
// it has received kAwaitBothSignal.
std::vector<std::string> command_line_of(std::vector<std::string> command, const Consumer& consumer,
                                         const TrialOptions& options);
inline constexpr int kAwaitBothSignal = SIGUSR1;
// Whether the wait status of that shell says that the worker ended first.
bool is_exit_of_worker(int status, const TrialOptions& options);

}  // namespace ackboard::trial
