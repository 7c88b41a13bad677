// What the servers that Ackboard starts have in common.
#pragma once

#include "try/process/processes.hpp"

namespace ackboard::trial {

// The server inherits only the variables that find programs, libraries and locales. Any other could be one of
// its settings, as LOGS is for RabbitMQ, and could lead it to the data of the user's own server.
Launch without_inherited_settings(Launch server);

// Leaves the child to be reaped by its owner.
bool has_server_exited(pid_t child);

}  // namespace ackboard::trial
