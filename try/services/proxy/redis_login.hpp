// Lets a temporary Redis accept any login. Redis itself rejects a password unless it requires that very one.
#pragma once

#include "try/core/net/loop.hpp"

namespace ackboard::trial {

// Returns the command with the default user in its login, if it has one. That user accepts any password.
std::string with_default_login(std::string command);

// Does the same for the commands of options, which pass through no proxy. Returns the port for them.
std::uint16_t open_login_relay(Loop& loop, std::uint16_t server_port);

}  // namespace ackboard::trial
