// Learns what a Lua script does first, because Redis refuses a script as it would that command.
#pragma once

#include <map>
#include <optional>
#include <string>
#include <vector>

namespace ackboard::trial {

std::string script_digest(const std::string& script);  // the SHA-1 by which EVALSHA calls it

class RedisScripts {
 public:
  using Words = std::vector<std::string>;

  // Keeps the text of a script that the command loads or runs.
  void note_text(const std::string& command, const Words& words);
  // A command that cannot write, and whose reply shows the first write of this call. It needs Redis 7.
  [[nodiscard]] Words dry_run_of(const std::string& command, Words words) const;
  // That write, or GET if there is none. Returns nothing if the reply does not show it.
  static std::optional<std::string> first_write_in(std::string_view reply);

 private:
  std::map<std::string, std::string> texts_;  // by digest
};

}  // namespace ackboard::trial
