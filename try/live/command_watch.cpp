#include "try/live/command_watch.hpp"

#include "try/process/files/old_files.hpp"

namespace ackboard::trial {

Launched CommandWatch::start(const std::string& option, Launch command, const ProcessGuard& guard) {
  if (options.old_files == nullptr || privileged.contains(option)) return launch(command, guard);
  const auto watch = std::make_shared<SystemCallWatch>(loop.io());
  command.before_exec =
      watch->prepare({.connections = error_of_connection != nullptr, .programs = true, .files = true});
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
      options.old_files->warn_unprotected("the --" + option + " command",
                                          call->program + " needs privileges");
      loop.fail(TrialEnd::interrupted);
    }
    const bool connects =
        call->kind == SystemCall::Kind::connect || call->kind == SystemCall::Kind::unix_socket;
    const std::string error = connects && error_of_connection ? error_of_connection(*call, option)
                                                              : options.old_files->before(*call);
    if (!error.empty()) loop.refuse(error);
    if (!watch->resume(*call, error.empty() && !privileged.contains(option) ? 0 : EACCES))
      options.old_files->withdraw(*call);
  }
}

}  // namespace ackboard::trial
