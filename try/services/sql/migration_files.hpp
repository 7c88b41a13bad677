// Selects the files that migrate forward. Migration tools keep those that undo them in the same places.
#pragma once

#include <string>
#include <utility>
#include <vector>

namespace ackboard::trial {

struct SqlFiles {
  std::vector<std::string> paths;     // in the order in which they run
  std::vector<std::string> left_out;  // down migrations, and folders of them
};

// Expands a list such as "db/*.sql seed.sql" as a shell does. The files of a pattern or a folder are sorted
// by version, and none is a down migration. `variables` override those of Ackboard's own environment.
SqlFiles sql_files_of(const std::string& list,
                      const std::vector<std::pair<std::string, std::string>>& variables);

}  // namespace ackboard::trial
