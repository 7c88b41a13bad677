// Reads the call stack of a PHP process from its memory, so it needs no extension and no setting.
#pragma once

#include <sys/types.h>

#include <optional>

#include "try/core/code_place.hpp"

namespace ackboard::trial {

class PhpStack {
 public:
  // Returns nothing unless the process runs a PHP without thread safety, as a program or as a module.
  static std::optional<PhpStack> of(pid_t process);

  // The lines outside of libraries, from the innermost one. The process must be waiting for a response.
  // With `is_sqlite`, there are none unless it is inside a method of PDO or SQLite3.
  [[nodiscard]] CodeLocation read(bool is_sqlite) const;

 private:
  PhpStack(pid_t process, std::uint64_t globals) : process_(process), globals_(globals) {}

  pid_t process_;
  std::uint64_t globals_;  // the address of executor_globals
};

}  // namespace ackboard::trial
