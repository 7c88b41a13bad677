#include "try/live/command_watch.hpp"

#include "try/process/files/old_files.hpp"
#include "try/process/shared_access.hpp"

namespace ackboard::trial {

Launched CommandWatch::start(const std::string& option, Launch command, const ProcessGuard& guard) {
  const bool is_in_copy = options.copy && options.copy->has_own_servers;
  if ((options.old_files == nullptr && !is_in_copy) || privileged.contains(option))
    return launch(command, guard);
  const auto watch = std::make_shared<SystemCallWatch>(loop.io());
  command.before_exec = watch->prepare(
      {.connections = is_in_copy || error_of_connection != nullptr, .programs = true, .files = true});
  command.environment.emplace_back(kNodeRingVariable, "0");
  const Launched launched = launch(command, guard);
  if (watch->start()) loop.spawn(serve(watch, option));
  return launched;
}

Task<> CommandWatch::serve(std::shared_ptr<SystemCallWatch> watch, std::string option) {
  for (;;) {
    const std::optional<SystemCall> call = co_await watch->next();
    if (!call) co_return;
    if (call->kind == SystemCall::Kind::exec && gains_privileges(call->program, call->thread) &&
        loop.is_ok()) {
      privileged.insert(option);
      const std::string command = "the --" + option + " command";
      if (options.copy) loop.refuse("Ackboard cannot watch " + command + ", which needs privileges");
      if (!options.copy) options.old_files->warn_unprotected(command, call->program + " needs privileges");
      loop.fail(TrialEnd::interrupted);
    }
    const std::string error = error_for(*call, option);
    if (!error.empty()) loop.refuse(error);
    if (!watch->resume(*call, error.empty() && !privileged.contains(option) ? 0 : EACCES) && !options.copy)
      options.old_files->withdraw(*call);
  }
}

std::string CommandWatch::error_for(const SystemCall& call, const std::string& option) {
  const bool connects = call.kind == SystemCall::Kind::connect || call.kind == SystemCall::Kind::unix_socket;
  std::string error = connects && error_of_connection ? error_of_connection(call, option) : "";
  if (!error.empty() || (connects && !options.copy)) return error;
  if (!options.copy) return options.old_files->before(call);
  const std::string access = shared_access_of(call, options, 0);
  return access.empty() ? "" : "the --" + option + " command " + access;
}

}  // namespace ackboard::trial
