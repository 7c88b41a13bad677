#include "try/services/provider/live_keys.hpp"

#include <unistd.h>

#include <algorithm>
#include <array>
#include <filesystem>
#include <fstream>

namespace ackboard::trial {
namespace {

// The secret and restricted keys of Stripe, and the keys of Paddle and Razorpay.
bool has_live_key(std::string_view text) {
  return std::ranges::any_of(
      std::array{"sk_live_", "rk_live_", "pdl_live_", "rzp_live_"}, [&](std::string_view prefix) {
        const auto is_part = [&](std::size_t at) {
          return at < text.size() && std::isalnum(static_cast<unsigned char>(text[at])) != 0;
        };
        for (std::size_t at = text.find(prefix); at != text.npos; at = text.find(prefix, at + 1)) {
          if (!is_part(at - 1) && is_part(at + prefix.size())) return true;  // "task_live_x" is no key
        }
        return false;
      });
}

// The name in a line such as `export NAME = "value" # comment`, if its value has a live key.
std::string live_name_in(const std::string& line) {
  const std::string code = line.substr(0, line.find('#'));
  if (!has_live_key(code)) return "";
  std::string name = code.substr(0, code.find_first_of("=:"));
  if (name.size() == code.size()) return "";
  name.erase(name.find_last_not_of(" \t") + 1);
  return name.substr(name.find_last_of(" \t") + 1);
}

}  // namespace

std::string live_key_error(const TrialOptions& options) {
  const auto error = [](const std::string& place, const std::string& advice) {
    return place + " contains a live API key, so the trial could move real money. " + advice;
  };
  const auto override_advice = [](const std::string& name) {
    return "Remove it, or replace it with --env " + name + "=sk_test_ackboard";
  };
  std::map<std::string, std::string> variables;
  for (char** entry = environ; *entry != nullptr; ++entry) {
    const std::string text = *entry, name = text.substr(0, text.find('='));
    variables[name] = text.substr(name.size());
  }
  for (const auto& [name, value] : options.environment) variables[name] = value;
  for (const auto& [name, value] : variables) {
    if (has_live_key(value)) return error("the variable " + name, override_advice(name));
  }
  if (std::ranges::any_of(options.command, has_live_key) ||
      has_live_key(options.setting("start") + " " + options.setting("worker")))
    return error("the command", "Use a test key");
  // Libraries that load these files leave a variable alone if it is set already.
  for (const char* const file :
       {".env", ".env.local", ".env.development", ".env.development.local", ".env.test"}) {
    std::error_code ignored;
    if (!std::filesystem::is_regular_file(file, ignored)) continue;
    std::ifstream lines(file);
    for (std::string line; std::getline(lines, line);) {
      const std::string name = live_name_in(line);
      if (!name.empty() && !variables.contains(name))
        return error("the variable " + name + " in " + file, override_advice(name));
    }
  }
  return "";
}

}  // namespace ackboard::trial
