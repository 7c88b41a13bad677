#include "try/model/settings_file.hpp"

#include <algorithm>

#include "io/files/whole_file.hpp"
#include "try/model/section.hpp"
#include "try/services/provider/live_keys.hpp"

namespace ackboard::trial {
namespace {

Json settings_of(const TrialOptions& options) {
  Json section = section_of(options, "", OptionSpec::Scope::local);
  section.erase("part");
  for (const auto& [name, value] : options.environment) section["environment"][name] = value;
  if (!options.allowed_hosts.empty()) section["allow_hosts"] = options.allowed_hosts;
  if (options.most_faults > 1) section["faults"] = options.most_faults;
  if (options.wait.count() > 0) section["wait"] = std::to_string(options.wait.count()) + " ms";
  if (options.budget.count() > 0) section["budget"] = std::to_string(options.budget.count()) + " ms";
  if (!options.command.empty()) section["command"] = options.command;
  return {{"try", section}};
}

}  // namespace

bool is_settings_file(std::string_view text) {
  const std::optional<Node> root = parse_document(text).root;
  const auto belongs = [](const Member& each) {
    return each.name == "try" || each.name == "$schema" || each.name == "version";
  };
  return root && root->find("try") != nullptr &&
         std::all_of(root->members.begin(), root->members.end(), belongs);
}

std::string save_settings(const std::string& path, const TrialOptions& options) {
  if (std::string error = live_key_error(options); !error.empty()) return error;
  if (is_there(path) && !is_settings_file(read_whole_file(path).value_or("")))
    return path + " already exists and is not a settings file. Give --save another name";
  const ParsedDocument document =
      parse_document(settings_of(options).dump(-1, ' ', false, Json::error_handler_t::replace));
  if (!document.root) return "cannot save the options: " + document.problems.front().message;
  return write_whole_file(path, document_text(*document.root), FileKind::own);
}

}  // namespace ackboard::trial
