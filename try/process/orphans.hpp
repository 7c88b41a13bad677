// Keeps a process below Ackboard after its parent has exited. Under Yama's usual setting, Linux lets Ackboard
// read the memory and the system calls only of its descendants.
#pragma once

#include <sys/types.h>

#include <vector>

namespace ackboard::trial {

// While this exists, orphans become Ackboard's children, and its owner must call reap_orphans() at SIGCHLD.
class OrphanAdoption {
 public:
  OrphanAdoption();
  ~OrphanAdoption();
  OrphanAdoption(const OrphanAdoption&) = delete;
  OrphanAdoption& operator=(const OrphanAdoption&) = delete;
};

// Marks a child that Ackboard has forked into a new session, so that it is not taken for an orphan.
void note_own_child(pid_t child);
std::vector<pid_t> adopted_orphans();
void reap_orphans();

}  // namespace ackboard::trial
