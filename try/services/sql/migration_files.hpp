// Selects the SQL that migrates forward. Migration tools keep the SQL that undoes it in the same places.
#pragma once

#include <string>
#include <utility>
#include <vector>

namespace ackboard::trial {

// Expands a list such as "db/*.sql seed.sql" as a shell does. The files of a pattern or a folder are sorted
// by version, and none is a down migration. `variables` override those of Ackboard's own environment.
std::vector<std::string> sql_files_of(const std::string& list,
                                      const std::vector<std::pair<std::string, std::string>>& variables);

// Empties the lines of each down section, so that the others keep their numbers.
std::string without_down_sections(const std::string& sql);

}  // namespace ackboard::trial
