#include "try/services/provider/live_keys.hpp"

#include <algorithm>
#include <array>
#include <expected>

#include "try/process/env_files.hpp"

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

std::string live_key_sentence(const std::string& place) {
  return place + " contains a live API key, so the trial could move real money";
}

std::string live_variable_text(const InheritedVariable& variable) {
  return live_key_sentence("the variable " + variable.title()) +
         (variable.is_loaded ? "" : " if your consumer loads that file") +
         ". Remove it, or replace it with --env " + variable.name + "=" + kStripeTestKey;
}

}  // namespace

std::expected<void, std::string> check_no_live_key(const TrialOptions& options) {
  for (const auto& [name, value] : given_variables(options)) {
    if (has_live_key(value)) return std::unexpected(live_variable_text({name, value}));
  }
  if (std::ranges::any_of(options.command, has_live_key) ||
      has_live_key(options.setting("start") + " " + options.setting("worker")))
    return std::unexpected(live_key_sentence("the command") + ". Use a test key");
  for (const InheritedVariable& each : inherited_variables(options)) {
    if (each.is_loaded && has_live_key(each.value)) return std::unexpected(live_variable_text(each));
  }
  return {};
}

std::string test_key_advice(const TrialOptions& options, const std::string& output) {
  if (options.setting("provider") != "stripe" || output.find(kStripeTestKey) == std::string::npos) return "";
  return " Its output names Ackboard's Stripe key. If that is too short for it, set any other test key: "
         "--env "
         "STRIPE_SECRET_KEY=sk_test_" +
         std::string(24, 'a') + ".";
}

std::vector<std::string> live_key_warnings(const TrialOptions& options) {
  std::vector<std::string> warnings;
  std::vector<InheritedVariable> variables = inherited_variables(options);
  std::ranges::copy(nearby_env_file_variables(options, given_variables(options)),
                    std::back_inserter(variables));
  for (const InheritedVariable& each : variables) {
    if (!each.is_loaded && has_live_key(each.value)) warnings.push_back(live_variable_text(each));
  }
  return warnings;
}

}  // namespace ackboard::trial
