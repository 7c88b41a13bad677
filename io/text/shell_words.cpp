#include "io/text/shell_words.hpp"

#include <string_view>

#include "io/text/quoted_text.hpp"

namespace ackboard {

std::string shell_word(const std::string& word) {
  constexpr std::string_view kPlain =
      "abcdefghijklmnopqrstuvwxyzABCDEFGHIJKLMNOPQRSTUVWXYZ0123456789_-./+,:@%=";
  if (!word.empty() && word.find_first_not_of(kPlain) == std::string::npos) return word;
  std::string text = "'";
  for (const char each : word) text += each == '\'' ? std::string("'\\''") : std::string(1, each);
  return text + "'";
}

std::string file_word(const std::string& file) {
  return shell_word(file.starts_with('-') ? "./" + file : file);
}

std::string variant_words(const std::string& name) {
  return (name.starts_with('-') ? " --variant=" : " --variant ") + shell_word(name);
}

std::string replay_command(const std::string& file, const std::string& selection, std::uint64_t seed,
                           const std::vector<std::pair<std::string, std::string>>& set,
                           std::string_view subcommand) {
  if (file == "-") return {};
  std::string command = "ackboard " + std::string(subcommand) + " " + file_word(file) + selection +
                        " --seed " + std::to_string(seed);
  for (const auto& [path, value] : set) command += " --set " + shell_word(path + "=" + value);
  return printable(command) == command ? command : std::string();
}

}  // namespace ackboard
