// Protects older files and replaced servers from the commands of options. They run the application's code on
// the trial's clock, and may write to a database before the consumer opens it.
#pragma once

#include "try/live/recorder.hpp"
#include "try/process/processes.hpp"

namespace ackboard::trial {

struct SystemCall;
class SystemCallWatch;

class CommandWatch : private TrialContext {
 public:
  explicit CommandWatch(const TrialContext& context) : TrialContext(context) {}

  Launched start(const std::string& option, Launch command, const ProcessGuard& guard);

  // The options whose command needs a program such as sudo, which cannot work under the watch. The trial
  // begins again when it finds one.
  std::set<std::string> privileged;
  // Returns why the command of that option must not make the connection, or an empty string.
  std::function<std::string(const SystemCall&, const std::string& option)> error_of_connection;

 private:
  std::string error_for(const SystemCall& call, const std::string& option);
  Task<> serve(std::shared_ptr<SystemCallWatch> watch, std::string option);
};

}  // namespace ackboard::trial
