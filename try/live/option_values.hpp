// Reads the values of options without a trial, so that `ackboard check` finds the same errors. An empty error
// means none.
#pragma once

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
std::string webhook_error(const TrialOptions& options);
std::string provider_error(const TrialOptions& options);
std::string listen_error(const std::string& name, const std::string& port);
std::string kafka_broker_error(const Url& url);
std::string sqs_name_error(const TrialOptions& options);

struct OptionError {
  std::string option, text;
};

// Keeps each text once.
class OptionErrors {
 public:
  // Returns whether there is no error.
  bool check(const char* option, const std::string& error);
  [[nodiscard]] const std::vector<OptionError>& all() const { return errors_; }

 private:
  std::vector<OptionError> errors_;
};

}  // namespace ackboard::trial
