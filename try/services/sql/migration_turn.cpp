#include "try/services/sql/migration_turn.hpp"

#include <filesystem>
#include <thread>

#include "try/core/timeouts.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial {

// Only one process can create a folder. If a copy dies with the turn, its parent stops the others.
void in_turn_with_copies(const TrialOptions& options, const std::function<bool()>& must_stop,
                         const std::function<void()>& migrate) {
  namespace fs = std::filesystem;
  const std::string script = options.setting("migrate");
  if (!options.copy || is_plain_sql(script) || is_list_of_sql_files(script)) return migrate();
  const fs::path own = options.copy->folder, turn = own.parent_path() / "migrating",
                 done = own.parent_path() / "migrated";
  for (; !fs::create_directory(turn); std::this_thread::sleep_for(Timeouts::kFastPoll)) {
    if (must_stop()) return;
  }
  migrate();
  fs::create_directories(done / own.filename());
  fs::remove(turn);
  while (std::ranges::distance(fs::directory_iterator(done)) < options.copies && !must_stop())
    std::this_thread::sleep_for(Timeouts::kFastPoll);
}

}  // namespace ackboard::trial
