#include "try/services/sql/migration_files.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>
#include <cerrno>
#include <cstdio>
#include <filesystem>
#include <map>
#include <sstream>

#include "io/files/whole_file.hpp"
#include "io/text/shell_words.hpp"
#include "io/text/spelling.hpp"
#include "try/process/environment.hpp"
#include "try/services/sql/down_sections.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial {
namespace {

// "1_orders.down.sql", "1_orders/down.sql", "revert/orders.sql", and Flyway's "U1__orders.sql".
bool is_down_file(const std::filesystem::path& file) {
  const std::string stem = file.stem();
  std::istringstream parts(lower_case(file.parent_path().filename().string() + "." + stem));
  for (std::string part; std::getline(parts, part, '.');) {
    if (is_down_word(part)) return true;
  }
  if (stem.starts_with('U') && stem.find_first_of("0123456789") == 1 && boost::contains(stem, "__"))
    return true;
  // "1-orders-down.sql" needs its counterpart, because "2_add_thumbs_down.sql" migrates forward.
  const std::size_t last = stem.find_last_of("-_");
  if (last == std::string::npos || !is_down_word(lower_case(stem.substr(last + 1)))) return false;
  const std::string start = file.parent_path() / stem.substr(0, last);
  return is_there(start + ".sql") || is_there(start + stem[last] + "up.sql") ||
         is_there(start + stem[last] + "upgrade.sql");
}

// Whether a wildcard of the pattern has matched a folder such as "revert".
bool is_in_down_folder(const std::filesystem::path& file, const std::string& pattern) {
  return std::any_of(file.begin(), file.end(), [&](const std::filesystem::path& part) {
    return is_down_word(lower_case(part.string())) && !boost::contains(pattern, part.string());
  });
}

// A word that cannot be expanded stays, so that the database's client reports it as a missing file.
std::vector<std::string> expansions_of(const std::string& word, const std::string& assignments) {
  if (ackboard::shell_word(word) == word) return {word};
  const std::string command = "exec 2>/dev/null\n" + assignments + "printf '%s\\0' " + word;
  // NOLINTNEXTLINE(bugprone-command-processor): the user wrote this word for a shell
  std::FILE* const shell = popen(command.c_str(), "r");
  if (shell == nullptr) return {word};
  std::vector<std::string> files;
  for (std::string file; std::feof(shell) == 0;) {
    const int each = std::fgetc(shell);
    if (each == EOF && errno != EINTR) break;  // the SIGCHLD of any child interrupts the read
    if (each == 0) files.push_back(std::exchange(file, {}));
    if (each > 0) file += static_cast<char>(each);
  }
  return pclose(shell) == 0 ? files : std::vector{word};
}

// A folder without SQL stays, so that it is reported.
std::vector<std::string> sql_files_below(const std::string& path, std::vector<std::string>& left_out) {
  std::vector<std::string> files;
  std::error_code error;
  for (std::filesystem::recursive_directory_iterator each(path, error), end; each != end;
       each.increment(error)) {
    const std::string name = each->path().filename();
    std::error_code broken_link;
    const bool is_folder = each->is_directory(broken_link);
    if (name.starts_with('.') || is_down_word(lower_case(name))) {
      each.disable_recursion_pending();
      if (!name.starts_with('.') && is_folder) left_out.push_back(each->path().string() + "/");
    } else if (lower_case(name).ends_with(".sql") && !is_folder) {
      files.push_back(each->path());
    }
  }
  return files.empty() || error ? std::vector{path} : files;
}

constexpr std::size_t kDigitsOfDate = 8;

// Paths in this form sort by the values of their numbers. A date at the start of a name sorts as text,
// whatever its length, and after the counters.
std::string with_padded_numbers(const std::string& text) {
  constexpr std::size_t kDigits = 30;
  std::string padded;
  for (std::size_t at = 0; at < text.size();) {
    const std::size_t digits = std::min(text.size(), text.find_first_not_of("0123456789", at)) - at;
    if (digits >= kDigitsOfDate && text[at] != '0' && (at == 0 || text[at - 1] == '/')) {
      padded.append(kDigits, '9');
    } else if (digits > 0) {
      padded.append(kDigits - std::min(digits, kDigits), '0');
    }
    padded.append(text, at, std::max<std::size_t>(digits, 1));
    at += std::max<std::size_t>(digits, 1);
  }
  return padded;
}

// Flyway runs V1__a, V1_1__a, V1.2__a and then R__a, whichever folders they are in. Empty for another name.
std::string flyway_rank(const std::filesystem::path& file) {
  const std::string name = file.filename(), version = name.substr(0, name.find("__"));
  if (version == "R") return "W" + name;
  if (!version.starts_with('V') || version.find_first_not_of("0123456789._", 1) != std::string::npos)
    return "";
  return boost::replace_all_copy(version, "_", ".");
}

// Dates and padded counters are made to sort as text, also if their lengths differ.
bool sorts_as_text(const std::filesystem::path& file) {
  const std::string name = file.filename();
  const std::size_t digits = name.find_first_not_of("0123456789");
  return digits >= kDigitsOfDate || (digits > 1 && name.starts_with('0'));
}

void sort_by_version(std::vector<std::string>& files) {
  const bool has_text_order = std::ranges::all_of(files, sorts_as_text);
  const bool is_flyway = std::ranges::none_of(files, &std::string::empty, flyway_rank);
  std::map<std::string, std::pair<std::string, std::string>> ranks;
  for (const std::string& file : files) {
    const std::string rank = flyway_rank(file), folder = is_flyway ? "" : file.substr(0, file.rfind('/') + 1);
    ranks[file] = {with_padded_numbers(rank.empty() && !has_text_order ? file : folder + rank), file};
  }
  std::ranges::sort(files,
                    [&](const auto& one, const auto& other) { return ranks.at(one) < ranks.at(other); });
}

}  // namespace

SqlFiles sql_files_of(const std::string& list,
                      const std::vector<std::pair<std::string, std::string>>& variables) {
  std::string assignments;  // only of the variables that the list uses, because `ps` shows a command
  for (const auto& [name, value] : variables) {
    if (is_exportable(name) && (boost::contains(list, "$" + name) || boost::contains(list, "${" + name)))
      assignments += name + "=" + ackboard::shell_word(value) + "\n";
  }
  SqlFiles files;
  for (const std::string& word : sql_file_words(list)) {
    const bool is_pattern = word.find_first_of("*?[") != std::string::npos;
    std::vector<std::string> found;
    for (const std::string& path : expansions_of(word, assignments)) {
      std::vector<std::string> below = sql_files_below(path, files.left_out);
      std::erase_if(below, [&](const std::string& file) {
        const bool is_down = (is_pattern || file != path) && is_there(file) &&
                             (is_down_file(file) || (is_pattern && is_in_down_folder(file, word)));
        if (is_down) files.left_out.push_back(file);
        return is_down;
      });
      sort_by_version(below);
      found.insert(found.end(), below.begin(), below.end());
    }
    if (is_pattern) sort_by_version(found);
    files.paths.insert(files.paths.end(), found.begin(), found.end());
  }
  std::erase_if(files.left_out,
                [&](const std::string& file) { return std::ranges::count(files.paths, file) > 0; });
  sort_by_version(files.left_out);
  files.left_out.erase(std::unique(files.left_out.begin(), files.left_out.end()), files.left_out.end());
  return files;
}

}  // namespace ackboard::trial
