#include "try/process/env_files.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <filesystem>
#include <sstream>

#include "io/files/whole_file.hpp"
#include "io/text/encoding.hpp"

namespace ackboard::trial {
namespace {

// The words of the commands that may load the application. `NAME=value` gives two.
std::vector<std::string> words_of_commands(const TrialOptions& options) {
  std::string text = boost::join(options.command, " ");
  for (const char* const option : {"start", "worker", "migrate", "setup", "enqueue"})
    text += " " + options.setting(option);
  std::ranges::replace_if(text, boost::is_any_of("=;&'\""), ' ');
  std::istringstream words(text);
  return {std::istream_iterator<std::string>(words), {}};
}

// Frameworks load .env.MODE and .env.MODE.local, and read the mode from NODE_ENV, RAILS_ENV or the like.
std::set<std::string> usual_env_files(const Variables& given, const std::vector<std::string>& words) {
  std::set<std::string> modes{"development", "test"}, files{".env", ".env.local"};
  for (const auto& [name, value] : given) {
    if (name.ends_with("_ENV")) modes.insert(value);
  }
  for (std::size_t at = 1; at < words.size(); ++at) {
    if (words[at - 1].ends_with("_ENV")) modes.insert(words[at]);
  }
  for (const std::string& mode : modes) files.insert({".env." + mode, ".env." + mode + ".local"});
  return files;
}

bool is_env_file(const std::filesystem::path& path) {
  const std::string name = path.filename(), ending = path.extension();
  return (name.starts_with(".env.") || name.ends_with(".env")) && ending != ".example" &&
         ending != ".sample" && ending != ".template";
}

// The value says whether the consumer is likely to load the file.
std::map<std::string, bool> env_files(const TrialOptions& options, const Variables& given) {
  std::map<std::string, bool> files;
  std::error_code unreadable;
  for (const auto& entry : std::filesystem::directory_iterator(".", unreadable)) {
    if (is_env_file(entry.path())) files[entry.path().filename()] = false;
  }
  std::vector<std::string> words = words_of_commands(options);
  for (const std::string& file : usual_env_files(given, words)) files[file] = true;
  for (const auto& [name, value] : given) words.push_back(value);  // such as DOTENV_CONFIG_PATH
  for (const std::string& word : words) {
    if (is_env_file(word)) files[std::filesystem::path(word).lexically_normal()] = true;
  }
  return files;
}

// Reads a line such as `export NAME = "value" # comment`.
std::optional<InheritedVariable> assignment_in(const std::string& line) {
  const std::size_t sign = line.find_first_of("=:#");
  if (sign == std::string::npos || line[sign] == '#') return std::nullopt;
  const std::string name = boost::trim_copy(line.substr(0, sign));
  std::string value = boost::trim_copy(line.substr(sign + 1));
  const bool is_quoted = value.starts_with('"') || value.starts_with('\'');
  const std::size_t comment = value.find('#', is_quoted ? value.find(value.front(), 1) : 0);
  value = boost::trim_copy(value.substr(0, comment));
  // A second assignment on the line stays in the value, because it may have a live key.
  if (is_quoted && value.find('=', value.rfind(value.front())) == std::string::npos)
    value = value.substr(1, value.rfind(value.front()) - 1);
  return InheritedVariable{name.substr(name.find_last_of(" \t") + 1), value};
}

}  // namespace

std::vector<InheritedVariable> env_file_variables(const TrialOptions& options, const Variables& given) {
  std::vector<InheritedVariable> variables;
  for (const auto& [file, is_loaded] : env_files(options, given)) {
    std::istringstream lines(as_utf8(read_whole_file(file).value_or("")));
    for (std::string line; std::getline(lines, line);) {
      if (const std::optional<InheritedVariable> found = assignment_in(line))
        variables.push_back({found->name, found->value, file, is_loaded});
    }
  }
  return variables;
}

}  // namespace ackboard::trial
