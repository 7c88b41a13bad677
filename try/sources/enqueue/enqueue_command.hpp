// Runs the command of --enqueue: once for each job, or with --enqueue-stdin once for the whole trial.
#pragma once

#include "try/live/source.hpp"

namespace ackboard::trial {

class EnqueueCommand : private SourceContext {
 public:
  explicit EnqueueCommand(const SourceContext& context);
  ~EnqueueCommand();
  EnqueueCommand(const EnqueueCommand&) = delete;
  EnqueueCommand& operator=(const EnqueueCommand&) = delete;

  // Returns when the job is in the queue, or the trial has failed.
  Task<> add(const Job& job, Form form);

 private:
  void launch_reader();
  Task<> send_line(std::string line);
  void suggest_one_start(Elapsed time);

  const std::string command_ = options.setting("enqueue");
  const bool reads_input_ = !options.setting("enqueue-stdin").empty();
  std::unique_ptr<OutputCapture> output_;
  asio::posix::stream_descriptor input_{loop.io()};
  // This stays open, so that a write after the command's exit raises no SIGPIPE.
  asio::posix::stream_descriptor reading_end_{loop.io()};
  pid_t reader_ = -1;
  std::string awaited_, printed_;  // the line that it must print, and its unfinished line of output
  bool is_busy_ = false;
  Elapsed spent_{0};
};

}  // namespace ackboard::trial
