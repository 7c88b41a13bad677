// Which changes to files a trial may make: any in its view, and outside it only to known caches and to its
// own new entries in temporary folders.
#pragma once

#include "try/process/protection.hpp"
#include "try/process/system_calls.hpp"
#include "try/process/view/view.hpp"

namespace ackboard::trial {

// The canonical path that a thread means, also if its end does not exist.
std::string path_of_thread(pid_t thread, const std::string& path, bool follows_last_link);

class FileRules {
 public:
  FileRules(const View& view, const std::string& trial_folder)
      : temporary_entries(trial_folder), view_(view) {}

  // For a call that changes a file, or that binds a Unix socket.
  Ruling rule(const SystemCall& call, const Caller& caller);
  // The consumer's paths in the view that a call has written, created or removed.
  [[nodiscard]] const std::set<std::string>& changed() const { return changed_; }

  TemporaryEntries temporary_entries;
  std::string missing_folder;  // see View::coverable_folder(); a change there was denied

 private:
  Ruling rule_on(const std::string& path, const SystemCall& call, const Caller& caller);
  Ruling rule_on_real_entry(const std::string& path, const SystemCall& call, const Caller& caller,
                            bool exists);
  Ruling rule_on_link(const std::string& source);
  [[nodiscard]] std::string denial(const std::string& path, const Caller& caller) const;

  const View& view_;
  std::set<std::string> changed_;
};

}  // namespace ackboard::trial
