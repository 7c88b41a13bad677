// Splits a script as a database's command-line client does, whose own commands may stand between the
// statements. This does no I/O.
#pragma once

#include <cstdint>
#include <functional>
#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

enum class SqlDialect : std::uint8_t { psql, mysql };

struct ScriptPart {
  enum class Kind : std::uint8_t {
    statement,
    command,  // of the client, such as \connect or USE
    comment,  // to the end of a line, and outside parentheses and the body of a routine
  };
  Kind kind = Kind::statement;
  std::size_t line = 0;  // the first is 1
  std::string_view text{};
  // Without quotes. A statement has only its first words, and no strings or signs other than a name's dots.
  std::vector<std::string> words{};
};

void read_script(std::string_view script, SqlDialect dialect,
                 const std::function<void(const ScriptPart&)>& visit);

}  // namespace ackboard::trial
