// What a running Go program or JVM is made of, as far as its files tell.
#pragma once

#include <sys/types.h>

#include <cstdint>
#include <string>

namespace ackboard::trial {

enum class Runtime : std::uint8_t { other, go, jvm };
Runtime runtime_of(pid_t process);
// Whether the process is Node, Python or Ruby, which load Ackboard's scripts.
bool runs_scripts(pid_t process);

// For Go, the lines of its build information, such as "dep\tMODULE\tVERSION". For a JVM, the paths of its
// open jars, each followed by the names of its entries.
std::string program_parts(pid_t process);

}  // namespace ackboard::trial
