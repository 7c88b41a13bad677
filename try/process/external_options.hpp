// The options for a consumer that is more than one child process: one with a worker, or one in a container.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

inline constexpr std::array kExternalOptions{
    OptionSpec{"worker", "COMMAND", "Shell command of a background worker that runs beside your consumer",
               "The shell command of a background worker. It gets your consumer's variables, and is killed "
               "and restarted with it."},
    OptionSpec{"start", "COMMAND",
               "Shell command that runs your consumer as {name}, with the variables in {env_file}",
               "A shell command that runs your consumer elsewhere, such as in a container, and waits for its "
               "end. It gets {name} and {env_file} substituted."},
    OptionSpec{"signal", "COMMAND", "Shell command that sends {signal} to the consumer {name}",
               "A shell command that sends {signal}, such as TERM, to the consumer {name}."},
    OptionSpec{
        "kill", "COMMAND", "Shell command that kills the consumer {name} (default: --signal with KILL)",
        "A shell command that kills the consumer {name}. The default is the signal command with KILL."},
    OptionSpec{"address", "[HOST=]IP",
               "Listen on this address, which your consumer calls HOST (default: 127.0.0.1)",
               "The IPv4 address on which the proxies and mocks listen, or HOST=IP if your consumer reaches "
               "it as HOST.",
               OptionSpec::Scope::local}};

}  // namespace ackboard::trial
