// What Linux shows of the sockets, signal handlers and open files of a process group.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <optional>
#include <set>
#include <string>

namespace ackboard::trial {

// Whether the group's network has a listening socket on this port. Returns nothing on other systems.
std::optional<bool> is_listening(std::uint16_t port, pid_t group);
// The bytes that wait to be read at the end `port` of a connection, also before it is accepted.
std::size_t unread_bytes(std::uint16_t port, std::uint16_t peer_port, pid_t group);

// Whether SIGTERM certainly ends the whole group at once.
bool dies_at_sigterm(pid_t group);

// The regular files that the group can change without opening them again.
std::set<std::string> writable_files(pid_t group);

}  // namespace ackboard::trial
