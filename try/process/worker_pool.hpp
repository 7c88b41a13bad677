// The roles of the processes of one consumer.
#pragma once

#include "try/process/consumer.hpp"

namespace ackboard::trial {

// The process that sent the current request. It is -1 if that is unknown.
pid_t sender_on(const Connection& connection);
// Whether the process is a child that runs its parent's program. A tool such as psql is not.
bool is_pool_child(const Consumer& consumer, pid_t process);
// Whether an ancestor of the process has a connection to Ackboard, which a mere launcher does not.
bool has_working_ancestor(const Consumer& consumer, pid_t process);
// Whether the process belongs to the command of --worker. The trial must have that option.
bool is_of_worker_command(const Consumer& consumer, pid_t process);

}  // namespace ackboard::trial
