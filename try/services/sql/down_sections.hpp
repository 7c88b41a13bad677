// Finds the sections of a migration that undo it.
#pragma once

#include "try/services/sql/client_script.hpp"

namespace ackboard::trial {

struct ForwardSql {
  std::string sql;  // a down section's lines are empty, so that the others keep their numbers
  std::vector<std::size_t> left_out{};  // the first line of each down section that has more than comments
};

// A tool's annotation, such as "-- +goose Down", always begins a down section. A plain comment, such as
// "-- Downgrade", does so only after its counterpart, and if what follows it undoes something.
ForwardSql without_down_sections(const std::string& sql, SqlDialect dialect);

// Takes a word in lower case, such as "undo".
bool is_down_word(const std::string& word);

}  // namespace ackboard::trial
