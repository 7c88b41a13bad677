#include "try/process/orphans.hpp"

#include <sys/wait.h>
#include <unistd.h>
#ifdef __linux__
#include <sys/prctl.h>
#endif

#include <fstream>
#include <set>
#include <string>

namespace ackboard::trial {
namespace {

// Only the thread of the trial uses these.
thread_local bool is_adopting = false;
thread_local std::set<pid_t> own_children;

// The kernel gives each orphan to the main thread.
std::vector<pid_t> children_of_main_thread() {
  std::ifstream list("/proc/self/task/" + std::to_string(getpid()) + "/children");
  std::vector<pid_t> children;
  for (pid_t child = 0; list >> child;) children.push_back(child);
  return children;
}

void set_adoption(bool is_on) {
  is_adopting = is_on;
#ifdef __linux__
  prctl(PR_SET_CHILD_SUBREAPER, is_on ? 1 : 0);
#endif
}

}  // namespace

OrphanAdoption::OrphanAdoption() {
  own_children.clear();
  // A child that leads no session is in Ackboard's own, or is an orphan of an earlier trial.
  for (const pid_t child : children_of_main_thread()) {
    if (getsid(child) == child) own_children.insert(child);
  }
  set_adoption(true);
}

OrphanAdoption::~OrphanAdoption() {
  reap_orphans();
  set_adoption(false);
}

void note_own_child(pid_t child) {
  if (is_adopting) own_children.insert(child);
}

// Each process of a trial has left Ackboard's session.
std::vector<pid_t> adopted_orphans() {
  std::vector<pid_t> children = is_adopting ? children_of_main_thread() : std::vector<pid_t>();
  std::erase_if(children, [](pid_t child) {
    const pid_t session = getsid(child);
    return session == getsid(0) || (session == child && own_children.contains(child));
  });
  return children;
}

void reap_orphans() {
  for (const pid_t orphan : adopted_orphans()) waitpid(orphan, nullptr, WNOHANG);
}

}  // namespace ackboard::trial
