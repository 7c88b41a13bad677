#include "try/sources/enqueue/enqueue_command.hpp"

#include <fcntl.h>
#include <sys/wait.h>
#include <unistd.h>

#include <algorithm>
#include <boost/algorithm/string/trim.hpp>
#include <cstring>
#include <nlohmann/json.hpp>

#include "io/text/shell_words.hpp"
#include "try/live/command_watch.hpp"
#include "try/sources/enqueue/queue_libraries.hpp"

namespace ackboard::trial {
namespace {

constexpr const char* kLineProtocol =
    "With --enqueue-stdin, it must add a job for each line of its input, then print that line and flush its "
    "output.";

// A command can have its own variable with such a name, so this is only a hint after a failure.
std::string hint_on_placeholders(const std::string& command) {
  const bool has_placeholder =
      fill_template(command, 1) != command || command.find("PAYLOAD") != command.npos;
  return has_placeholder ? " It starts only once, so it gets no {id} or $PAYLOAD." : "";
}

}  // namespace

EnqueueCommand::EnqueueCommand(const SourceContext& context) : SourceContext(context) {}

EnqueueCommand::~EnqueueCommand() {
  if (reader_ <= 0) return;
  kill_group(reader_);
  waitpid(reader_, nullptr, 0);
  supervisor.guard().forget(reader_);
}

Task<> EnqueueCommand::add(const Job& job, Form form) {
  const std::string payload = payload_of(options, job, form);
  if (reads_input_) {
    const bool has_payload = !options.setting("payload").empty() || !options.sequence.empty();
    std::string line = has_payload ? payload : id_text(job.id);
    // Only the first run checks this, because a later one may send an unreadable payload on purpose.
    if (history.runs.size() == 1 && boost::trim_right_copy(line).find_first_of("\r\n") != line.npos &&
        !nlohmann::json::accept(line)) {
      loop.refuse("--enqueue-stdin sends one line for each job, so only a JSON payload may have line breaks");
      co_return;
    }
    std::ranges::replace(line, '\n', ' ');
    std::ranges::replace(line, '\r', ' ');
    boost::trim(line);
    co_return co_await send_line(line);
  }
  const Elapsed start = loop.now();
  const std::string script = "export PAYLOAD=" + shell_word(payload) + "; " + fill_template(command_, job.id);
  co_await supervisor.run_command("enqueue", script);
  suggest_one_start(loop.now() - start);
}

void EnqueueCommand::suggest_one_start(Elapsed time) {
  constexpr Millis kWorthAChange{15'000};
  constexpr const char* kNote =
      "Starting the --enqueue command took over a quarter of this trial. With --enqueue-stdin it starts "
      "once, reads each ID from a line of its input, and prints that line when the job is added.";
  spent_ += time;
  traits.notes.erase(kNote);
  if (spent_ > kWorthAChange && 4 * spent_ > loop.now()) traits.notes.insert(kNote);
}

void EnqueueCommand::launch_reader() {
  output_ = std::make_unique<OutputCapture>(loop);
  // A log line can name the payment before its job is stored, so only the whole line confirms it.
  output_->on_output = [this](std::string_view bytes) {
    for (const char each : bytes) {
      if (each != '\n' && printed_.size() <= awaited_.size()) printed_ += each;
      if (each == '\n' && boost::trim_copy(std::exchange(printed_, {})) == awaited_) awaited_.clear();
    }
    loop.notify();
  };
  std::array<int, 2> ends{};
  if (::pipe(ends.data()) != 0) throw std::runtime_error("cannot create a pipe");
  for (const int end : ends) fcntl(end, F_SETFD, FD_CLOEXEC);
  reading_end_.assign(ends[0]);
  input_.assign(ends[1]);
  input_.non_blocking(true);
  Launch command{supervisor.scripts.command(command_), supervisor.scripts.variables, output_->descriptor()};
  command.environment.emplace_back("PYTHONUNBUFFERED", "1");
  command.input = ends[0];
  const Launched launched =
      launch(watched_command("enqueue", command_, command, options, loop), supervisor.guard());
  if (launched.fault != 0)
    return loop.refuse(std::string("cannot start the --enqueue command: ") + std::strerror(launched.fault));
  reader_ = launched.group;
}

// A race adds its second job while the first one may still be unconfirmed.
Task<> EnqueueCommand::send_line(std::string line) {
  while (is_busy_) co_await loop.changed();
  if (!loop.is_ok()) co_return;
  is_busy_ = true;
  const Elapsed end = loop.now() + (output_ ? Timeouts::kEffectsCommand : supervisor.start_limit);
  awaited_ = line;
  if (!output_) launch_reader();
  for (line += '\n'; !awaited_.empty() && loop.is_ok();) {
    ErrorCode full_or_closed;
    if (!line.empty()) line.erase(0, input_.write_some(asio::buffer(line), full_or_closed));
    const bool has_exited = waitpid(reader_, nullptr, WNOHANG) == reader_;
    if (has_exited) {
      kill_group(reader_);
      supervisor.guard().forget(std::exchange(reader_, -1));
    }
    if (has_exited || loop.now() > end)
      loop.fail(TrialEnd::guest_failed,
                std::string("the --enqueue command ") +
                    (has_exited ? "exited. " : "did not confirm a job. ") + kLineProtocol +
                    hint_on_placeholders(command_),
                output_->tail());
    co_await loop.changed(Timeouts::kFastPoll);
  }
  is_busy_ = false;
  loop.notify();
}

}  // namespace ackboard::trial
