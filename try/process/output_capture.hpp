// Reads what the consumer's processes print, and keeps only the end of it.
#pragma once

#include "try/core/net/loop.hpp"

namespace ackboard::trial {

class OutputCapture {
 public:
  explicit OutputCapture(Loop& loop);

  // For the standard output and standard error of a new process.
  [[nodiscard]] int descriptor() { return writer_.native_handle(); }

  struct Lines {
    std::vector<std::string> kept;
    std::uint64_t omitted = 0;  // the number of lines before those
  };
  // The complete lines since the last call of this function or of skip().
  Lines take_lines();
  void skip();

  // The last lines of all output, without color codes.
  std::string tail();

  std::function<void(std::string_view)> on_output = [](std::string_view) {};

 private:
  Task<> read_forever();
  void read_available();
  void append(std::string_view bytes);

  asio::posix::stream_descriptor reader_, writer_;
  std::string recent_;
  std::size_t taken_bytes_ = 0;  // at the start of recent_
  std::uint64_t new_lines_ = 0;
};

}  // namespace ackboard::trial
