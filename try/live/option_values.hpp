// Reads the values of options without a trial, so that `ackboard check` finds the same errors. An empty error
// means none.
#pragma once

#include <expected>

#include "try/core/timeouts.hpp"
#include "try/core/url.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

struct TimeOption {
  std::optional<Millis> time;  // nothing unless the option is set and valid
  std::string error;
};
TimeOption horizon_option(const TrialOptions& options);
TimeOption period_option(const TrialOptions& options);
TimeOption outage_option(const TrialOptions& options);
TimeOption startup_option(const TrialOptions& options);
// Whether the options let a trial skip time. Its consumer may still prevent that.
bool may_skip_time(const TrialOptions& options);

Url webhook_url(const TrialOptions& options);
std::expected<void, std::string> check_webhook_option(const TrialOptions& options);
std::expected<void, std::string> check_provider_name(const TrialOptions& options);
std::expected<void, std::string> check_listen_port(const std::string& name, const std::string& port);
std::expected<void, std::string> check_kafka_url(const Url& url);
std::expected<void, std::string> check_sqs_option(const TrialOptions& options);

struct OptionError {
  std::string option, text;
};

// Keeps each text once.
class OptionErrors {
 public:
  // Records the error, if there is one, and returns whether there is none.
  bool check(const char* option, const std::expected<void, std::string>& result);
  // Takes the error that a parsed option stores, such as TimeOption::error. An empty text is no error.
  bool check(const char* option, const std::string& error);
  [[nodiscard]] const std::vector<OptionError>& all() const { return errors_; }

 private:
  std::vector<OptionError> errors_;
};

}  // namespace ackboard::trial
