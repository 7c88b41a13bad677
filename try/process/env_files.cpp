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
  std::ranges::replace_if(text, boost::is_any_of("=;&()'\""), ' ');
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

// python-dotenv and others load the first .env that they find in a folder or above it. The second result is
// false for a file outside the repository, which is less likely to be meant for this program.
std::pair<std::string, bool> nearest_env_file() {
  std::error_code error;
  std::filesystem::path way;
  bool is_inside = true;
  for (std::filesystem::path folder = std::filesystem::current_path(error);; folder = folder.parent_path()) {
    if (std::filesystem::is_regular_file(folder / ".env", error)) return {way / ".env", is_inside};
    if (!folder.has_relative_path()) return {".env", true};
    is_inside = is_inside && !is_there(folder / ".git");
    way /= "..";
  }
}

// The folders on the way to each path in the commands: "api" for `cd api`, and for `python api/src/app.py`.
std::set<std::filesystem::path> named_folders(const std::vector<std::string>& words) {
  std::set<std::filesystem::path> folders;
  std::error_code error;
  const std::filesystem::path here = std::filesystem::current_path(error);
  for (const std::string& word : words) {
    if (!std::filesystem::exists(word, error)) continue;
    std::filesystem::path folder;
    for (const std::filesystem::path& part : (here / word).lexically_normal().lexically_relative(here)) {
      folder /= part;
      if (!part.empty() && part != "." && part != ".." && std::filesystem::is_directory(folder, error))
        folders.insert(folder);
    }
  }
  return folders;
}

// The value says whether the consumer is likely to load the file.
std::map<std::string, bool> env_files(const TrialOptions& options, const Variables& given) {
  std::map<std::string, bool> files;
  std::error_code unreadable;
  for (const auto& entry : std::filesystem::directory_iterator(".", unreadable)) {
    if (is_env_file(entry.path())) files[entry.path().filename()] = false;
  }
  std::vector<std::string> words = words_of_commands(options);
  const std::set<std::filesystem::path> folders = named_folders(words);
  for (const std::string& file : usual_env_files(given, words)) {
    files[file] = true;
    for (const std::filesystem::path& folder : folders) files[folder / file] = true;
  }
  files.insert(nearest_env_file());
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

void add_variables_of(const std::string& file, bool is_loaded, std::vector<InheritedVariable>& variables) {
  std::istringstream lines(as_utf8(read_whole_file(file).value_or("")));
  for (std::string line; std::getline(lines, line);) {
    if (const std::optional<InheritedVariable> found = assignment_in(line))
      variables.push_back({found->name, found->value, file, is_loaded});
  }
}

// The folders above the working directory, up to the root of its repository. None if there is no repository.
std::vector<std::filesystem::path> folders_above() {
  std::vector<std::filesystem::path> folders;
  std::error_code error;
  std::filesystem::path way;
  for (std::filesystem::path folder = std::filesystem::current_path(error); !is_there(folder / ".git");
       folder = folder.parent_path()) {
    if (!folder.has_relative_path()) return {};
    folders.push_back(way /= "..");
  }
  return folders;
}

// The nearest folders are searched first, because a large tree is not searched to its end.
std::set<std::string> nearby_env_files() {
  constexpr std::size_t kMostEntries = 20'000;
  constexpr std::ptrdiff_t kMostDepth = 3;
  std::vector<std::filesystem::path> folders = folders_above();
  folders.emplace_back(".");
  std::set<std::string> files;
  std::error_code error;
  for (std::size_t next = 0, entries = 0; next < folders.size() && entries < kMostEntries; ++next) {
    const std::filesystem::path folder = folders[next];
    const bool descends = *folder.begin() == "." && std::distance(folder.begin(), folder.end()) <= kMostDepth;
    for (std::filesystem::directory_iterator each(folder, error), end; each != end; each.increment(error)) {
      ++entries;
      const std::string name = each->path().filename();
      if (is_env_file(name) && each->is_regular_file(error)) files.insert(each->path().lexically_normal());
      if (descends && !name.starts_with('.') && name != "node_modules" && each->is_directory(error))
        folders.push_back(each->path());
    }
  }
  return files;
}

}  // namespace

std::vector<InheritedVariable> env_file_variables(const TrialOptions& options, const Variables& given) {
  std::vector<InheritedVariable> variables;
  for (const auto& [file, is_loaded] : env_files(options, given))
    add_variables_of(file, is_loaded, variables);
  return variables;
}

std::vector<InheritedVariable> nearby_env_file_variables(const TrialOptions& options,
                                                         const Variables& given) {
  const std::map<std::string, bool> known = env_files(options, given);
  std::vector<InheritedVariable> variables;
  for (const std::string& file : nearby_env_files()) {
    if (!known.contains(file)) add_variables_of(file, false, variables);
  }
  std::erase_if(variables, [&](const InheritedVariable& each) { return given.contains(each.name); });
  return variables;
}

}  // namespace ackboard::trial
