#include "cli/try_option_files.hpp"

#include <filesystem>

#include "cli/input.hpp"
#include "try/core/limits.hpp"
#include "try/kinds.hpp"

namespace ackboard {
namespace {

// A body has a placeholder, and the other options are objects, so every valid text has a brace.
std::optional<std::string> file_named_by(const std::string& value) {
  if (value.find('{') != std::string::npos) return std::nullopt;
  if (value.starts_with('@')) return value.substr(1);
  std::error_code missing;
  if (value.ends_with(".json") || std::filesystem::is_regular_file(value, missing)) return value;
  return std::nullopt;
}

std::string option_file_error(const Input& input) {
  if (!input.text) return "cannot read " + input.name + ": " + input.fault;
  if (input.text->find_first_not_of(" \t\r\n") == std::string::npos) return input.name + " is empty";
  if (input.text->find('\0') != std::string::npos || valid_utf8(*input.text) != *input.text)
    return input.name + " is not text";
  return "";
}

std::string option_size_error(const std::string& flag, const std::string& value) {
  try {
    trial::check_limit(flag, value.size(), trial::limits::kJsonOption);
    trial::check_json_limits(flag, value);
    return "";
  } catch (const trial::LimitExceeded& excess) {
    return excess.what();
  }
}

}  // namespace

std::string read_option_files(trial::TrialOptions& options, trial::TrialOptions& to_save, Console& console) {
  for (const trial::OptionSpec& spec : trial::text_options()) {
    if (spec.value_name != "JSON") continue;
    const std::string name(spec.name), flag = "--" + name;
    std::string& value = options.settings[name];
    if (const std::optional<std::string> file = file_named_by(value)) {
      const Input input = read_input(*file, console);
      if (const std::string error = option_file_error(input); !error.empty())
        return (flag + ": ").append(error);
      value = input.text.value_or("");
      std::error_code missing;
      if (file->starts_with("/dev/std") || !std::filesystem::is_regular_file(*file, missing))
        to_save.settings[name] = value;
    }
    if (std::string error = option_size_error(flag, value); !error.empty()) return error;
  }
  return "";
}

}  // namespace ackboard
