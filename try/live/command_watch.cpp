#include "try/live/command_watch.hpp"

#include <unistd.h>

#include <expected>
#include <format>
#include <ranges>

#include "try/process/protection.hpp"
#include "try/process/shared_access.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial {
namespace {

// The command gets a moment to print its own error, which often has the line of code.
Task<> end_denied_command(Loop& loop, pid_t group) {
  co_await loop.sleep(Timeouts::kExit);
  kill_group(group);
}

// A migration tool fills caches that the copies of --parallel may share.
Task<> serve_command(std::shared_ptr<SystemCallWatch> watch, Caller caller, const TrialOptions* options,
                     Loop* loop) {
  co_await asio::post(loop->io(), kAwait);  // the process starts after watched_command()
  if (!watch->start()) co_return;
  Protection& protection = *options->protection;
  const bool checks_sharing = options->copy && options->copy->has_own_servers && caller.option != "migrate";
  for (;;) {
    const std::optional<SystemCall> call = co_await watch->next();
    if (!call) co_return;
    const pid_t group = getsid(call->thread);
    const Ruling ruling = protection.enforce(*watch, *call, caller);
    if (!ruling.denial.empty()) caller.stop(ruling.denial, group);
    if (ruling.action != Ruling::Action::allow) continue;
    const auto checked =
        checks_sharing ? check_stays_in_copy(*call, *options, 0) : std::expected<void, std::string>();
    if (!checked) loop->refuse(std::format("the --{} command {}", caller.option, checked.error()));
    if (call->kind == SystemCall::Kind::exec && gains_privileges(call->program, call->thread)) {
      protection.privileged_commands.insert(caller.option);
      if (options->copy)
        loop->refuse("Ackboard cannot watch the --" + caller.option + " command, which needs privileges");
      loop->fail(TrialEnd::interrupted);
      kill_group(group);
    }
    watch->resume(*call, checked ? 0 : EACCES);
  }
}

}  // namespace

Launch watched_command(const std::string& option, const std::string& script, Launch command,
                       const TrialOptions& options, Loop& loop) {
  Protection& protection = *options.protection;
  if (!protection.privileged_commands.contains(option) && check_call_watch()) {
    Caller caller{option, command.environment};
    std::erase_if(caller.given, [&](const auto& variable) {
      return std::ranges::contains(options.environment | std::views::keys, variable.first);
    });
    caller.given.emplace_back("", options.setting(option));
    caller.is_sql_client = is_plain_sql(script) || is_list_of_sql_files(script);
    caller.stop = [&loop](const std::string& denial, pid_t group) {
      if (loop.is_ok()) loop.spawn(end_denied_command(loop, group));
      loop.refuse(denial);
    };
    const auto watch = std::make_shared<SystemCallWatch>(loop.io());
    command.before_exec = watch->prepare({.files = protection.has_view() || options.copy});
    loop.spawn(serve_command(watch, std::move(caller), &options, &loop));
  }
  protection.prepare(command);
  return command;
}

}  // namespace ackboard::trial
