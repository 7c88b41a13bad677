// Commands that people copy from a report into their shell.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

namespace ackboard {

// As a shell takes it for one word.
std::string shell_word(const std::string& word);

// The same of a file: a word that begins with a dash would be taken for an option.
std::string file_word(const std::string& file);

// " --variant NAME".
std::string variant_words(const std::string& name);

// "ackboard run FILE --variant NAME --seed 1 --set PATH=VALUE". Empty where the file was standard input, or a
// name cannot be shown as it is. `selection` has the arguments that choose the variant.
std::string replay_command(const std::string& file, const std::string& selection, std::uint64_t seed,
                           const std::vector<std::pair<std::string, std::string>>& set,
                           std::string_view subcommand = "run");

}  // namespace ackboard
