#include "cli/try_option_files.hpp"

#include <expected>
#include <filesystem>
#include <format>

#include "cli/input.hpp"
#include "try/core/limits.hpp"
#include "try/kinds.hpp"
#include "try/sources/message/body.hpp"

namespace ackboard {
namespace {

// A text with a brace is JSON or a template, and no file name.
std::optional<std::string> file_named_by(const std::string& value) {
  if (value.find('{') != std::string::npos) return std::nullopt;
  if (value.starts_with('@')) return value.substr(1);
  std::error_code missing;
  if (value.ends_with(".json") || std::filesystem::is_regular_file(value, missing)) return value;
  return std::nullopt;
}

enum class OptionContent : std::uint8_t { text, message, http_body };

// Returns the file's text as the value of an option.
std::expected<std::string, std::string> read_option_file(const std::string& file, OptionContent content,
                                                         Console& console) {
  const bool may_be_binary = content != OptionContent::text;
  const Input input = may_be_binary ? read_bytes(file, console) : read_input(file, console);
  if (!input.text) return std::unexpected(std::format("cannot read {}: {}", input.name, input.fault));
  const bool is_small = input.text->size() <= trial::limits::kJsonOption.most * sizeof(char32_t);
  const auto convert = content == OptionContent::http_body ? trial::payload_of_file : trial::template_of_file;
  std::string value = may_be_binary && is_small ? convert(*input.text) : *input.text;
  if (value.find_first_not_of(" \t\r\n") == std::string::npos)
    return std::unexpected(input.name + " is empty");
  if (is_small && trial::is_binary(value)) return std::unexpected(input.name + " is not text");
  return value;
}

// A property of --message can name a file too, such as a binary key.
std::expected<void, std::string> read_message_files(trial::TrialOptions& options, Console& console) {
  auto properties = options.pairs("message");
  options.settings["message"].clear();
  for (auto& [name, value] : properties) {
    if (value.starts_with('@')) {
      auto text = read_option_file(value.substr(1), OptionContent::message, console);
      if (!text) return std::unexpected(std::format("--message {}: {}", name, text.error()));
      value = std::move(*text);
    }
    if (value.size() > trial::limits::kJsonOption.most)
      return std::unexpected("--message " + name + " is too large");
    options.add_pair("message", (name + "=").append(value));
  }
  return {};
}

std::expected<void, std::string> check_option_size(const std::string& flag, const std::string& value) {
  try {
    trial::check_limit(flag, value.size(), trial::limits::kJsonOption);
    trial::check_json_limits(flag, value);
    return {};
  } catch (const trial::LimitExceeded& excess) {
    return std::unexpected(excess.what());
  }
}

}  // namespace

std::expected<void, std::string> read_option_files(trial::TrialOptions& options, trial::TrialOptions& to_save,
                                                   Console& console) {
  const bool is_http = !options.setting("webhook").empty() || options.setting("trigger").ends_with("-api");
  const OptionContent body = is_http ? OptionContent::http_body : OptionContent::message;
  for (const trial::OptionSpec& spec : trial::text_options()) {
    if (spec.value_name != "JSON") continue;
    const std::string name(spec.name), flag = "--" + name;
    std::string& value = options.settings[name];
    if (const std::optional<std::string> file = file_named_by(value)) {
      const bool is_body = name == "payload" || name == "older";
      auto text = read_option_file(*file, is_body ? body : OptionContent::text, console);
      if (!text) return std::unexpected(std::format("{}: {}", flag, text.error()));
      value = std::move(*text);
      std::error_code missing;
      if (file->starts_with("/dev/std") || !std::filesystem::is_regular_file(*file, missing))
        to_save.settings[name] = value;
    }
    if (auto checked = check_option_size(flag, value); !checked) return checked;
  }
  return read_message_files(options, console);
}

}  // namespace ackboard
