// Where in the consumer's code something happened. This is plain data, and no verdict depends on it.
#pragma once

#include <cstdint>
#include <string>
#include <vector>

namespace ackboard::trial {

struct CodeLine {
  std::string file;  // relative to the working directory, or absolute if it lies outside
  std::uint32_t line = 0;

  friend auto operator<=>(const CodeLine&, const CodeLine&) = default;
};

// A line of the consumer's code, followed by the lines that called it. Empty if it is not known.
using CodeLocation = std::vector<CodeLine>;

// A request that explains a run.
struct CodePlace {
  enum class Role : std::uint8_t {
    repeated,  // its effect happened too often
    missing,   // its effect did not happen
    wrong,     // its effect has another value
    fault,     // a fault hit it
  };
  Role role = Role::fault;
  std::string request;  // without values
  std::string name{};   // a few words for a table, if the request is SQL: "insert into orders"
  CodeLocation location{};
};

}  // namespace ackboard::trial
