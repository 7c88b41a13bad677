// Decides which observed values a review may write into a contract. That file is committed, so a value must
// not be private, and must still hold on another machine, in another folder and in another year.
#pragma once

#include <expected>

#include "try/secrets/secrets.hpp"

namespace ackboard::trial {

class ValueFilter {
 public:
  explicit ValueFilter(const TrialOptions& options);

  // Fails if the effect must not be stored. The error is a phrase such as "a secret".
  [[nodiscard]] std::expected<void, std::string> check_effect(const ContractEffect& effect) const;
  // Replaces each word of a selector's value that must not be stored with a wildcard.
  [[nodiscard]] std::string as_pattern(const std::string& value) const;
  // Replaces a secret in the name of a place with ***, which a contract takes for any text.
  [[nodiscard]] std::string without_secret(const std::string& name) const;
  [[nodiscard]] bool has_secret(const std::string& text) const;
  [[nodiscard]] std::expected<void, std::string> check_name(const std::string& name) const;

 private:
  void add_variable(const std::string& title, const std::string& value);
  [[nodiscard]] std::expected<void, std::string> check_value(const std::string& value) const;
  [[nodiscard]] bool is_given_date(const std::string& value) const;

  Secrets secrets_;
  std::string settings_;                             // the text of all options
  std::map<std::string, std::string> local_values_;  // each with its origin, such as "the host's name"
  std::string folder_;
  int year_;
};

}  // namespace ackboard::trial
