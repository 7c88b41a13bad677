// Runs the command line inside the test, and the built program as a process.
#pragma once

#include <string>
#include <vector>

#include "cli/commands/command_line.hpp"
#include "tests/support/source_files.hpp"

namespace ackboard::testing {

struct Answer {
  int status = 0;
  std::string out;
  std::string error;
};

// Inside the test, with `input` as standard input.
Answer ackboard_says(const std::vector<std::string>& arguments, const std::string& input = "");

// The built program through a shell: `ackboard run x.json > /dev/full`. In the line `$ACKBOARD` is the
// program. Both streams arrive in `out` unless the line says otherwise. It says nothing of its progress,
// which depends on the machine, unless the line unsets ACKBOARD_NO_PROGRESS.
Answer shell_says(const std::string& line);

// The built program on a terminal of that width, with NO_COLOR set to `no_color`. Both streams arrive in
// `out`.
Answer terminal_says(const std::vector<std::string>& arguments, unsigned short columns,
                     const char* no_color = "");

// Of what a terminal got, without colour: the columns of the widest line that it showed, even for a moment.
std::size_t widest_shown(const std::string& output);

// The two boards that must always hold.
inline std::string mini_board() { return source_path("scenarios/mini-board.json"); }
inline std::string idempotent_consumer() { return source_path("scenarios/idempotent-consumer.json"); }

}  // namespace ackboard::testing
