// Tells whether the script of an option such as --setup is SQL or a shell command.
#pragma once

#include <string>
#include <string_view>
#include <vector>

namespace ackboard::trial {

bool is_plain_sql(std::string_view script);
// Whether the script surely has only queries and changes of rows, so that an error undoes all of it.
bool is_one_transaction(std::string_view script);
// "schema.sql seeds/*.sql", with a shell's patterns and quotes.
bool is_list_of_sql_files(std::string_view script);
// The words of such a list, with their quotes. Empty for another script.
std::vector<std::string> sql_file_words(std::string_view script);

}  // namespace ackboard::trial
