// Tells whether the script of an option such as --setup is SQL or a shell command.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

bool is_plain_sql(std::string_view script);
// Whether the script surely has only queries and changes of rows, so that an error undoes all of it.
bool is_one_transaction(std::string_view script);
// "migrations @schema.ddl seeds/*.sql", with a shell's patterns and quotes, or one existing path without
// quotes.
bool is_list_of_sql_files(std::string_view script);
// The words of such a list, with their quotes. Empty for another script.
std::vector<std::string> sql_file_words(std::string_view script);
// What to do with a dump that is no text, after its name. Empty for any other file.
std::string archive_advice(const std::string& file);

}  // namespace ackboard::trial
