// The scenarios of a folder.
#include <algorithm>
#include <array>
#include <filesystem>
#include <string>
#include <string_view>
#include <system_error>

#include "cli/input.hpp"
#include "io/document/yaml.hpp"
#include "io/files/whole_file.hpp"
#include "io/text/encoding.hpp"
#include "io/text/spelling.hpp"

namespace ackboard {
namespace {

namespace fs = std::filesystem;

// A file that cannot be read, or is no JSON, may well be a scenario that was spoiled: passing it over would
// call a folder right that is not.
bool is_surely_no_scenario(const fs::path& file) {
  if (file.filename().string().ends_with(".schema.json")) return true;
  const ParsedDocument parsed = parse_document(read_whole_file(file).value_or(""));
  if (!parsed.root || !parsed.problems.empty()) return false;
  constexpr std::array<std::string_view, 4> kMembers{"board", "links", "goals", "variants"};
  return std::none_of(kMembers.begin(), kMembers.end(),
                      [&](std::string_view member) { return parsed.root->find(member) != nullptr; });
}

// Whatever editors take for JSON with comments.
bool has_name_of_scenario(const fs::path& file) {
  const std::string extension = lower_case(file.extension().string());
  return extension == ".json" || extension == ".jsonc";
}

// A scenario in YAML is kept so that reading it reports an error; skipping it would let the folder pass
// untested. It is skipped if a JSON file of the same name exists, which was probably generated from it.
bool is_unconverted_yaml_scenario(const fs::path& file) {
  const std::string extension = lower_case(file.extension().string());
  if (extension != ".yaml" && extension != ".yml") return false;
  for (const char* converted : {".json", ".jsonc"}) {
    if (is_there(fs::path(file).replace_extension(converted))) return false;
  }
  const std::string text = as_utf8(read_whole_file(file).value_or(""));
  return has_yaml_key(text, "board") && (has_yaml_key(text, "links") || has_yaml_key(text, "goals"));
}

void add_folder(const std::string& folder, GivenFiles& given) {
  std::vector<std::string> found;
  std::error_code failed;
  for (fs::recursive_directory_iterator at(folder, failed), end; !failed && at != end; at.increment(failed)) {
    const bool is_hidden = at->path().filename().string().starts_with('.');
    std::error_code unknown;
    if (is_hidden && at->is_directory(unknown)) at.disable_recursion_pending();
    if (is_hidden || at->is_directory(unknown)) continue;
    if (has_name_of_scenario(at->path()) || is_unconverted_yaml_scenario(at->path()))
      found.push_back(at->path().string());
  }
  std::sort(found.begin(), found.end());
  const std::size_t before = given.files.size();
  for (std::string& file : found)
    (is_surely_no_scenario(file) ? given.others : given.files).push_back(std::move(file));
  if (failed || given.files.size() == before) given.empty.push_back(folder);
}

}  // namespace

GivenFiles files_of(const std::vector<std::string>& given) {
  GivenFiles result;
  for (const std::string& file : given) {
    std::error_code failed;
    const bool is_folder = file != "-" && fs::is_directory(file, failed);
    result.has_folder = result.has_folder || is_folder;
    if (is_folder) add_folder(file, result);
    if (!is_folder) result.files.push_back(file);
  }
  return result;
}

}  // namespace ackboard
