#include "try/model/option_errors.hpp"

#include "try/core/guess/account_fields.hpp"
#include "try/live/option_values.hpp"
#include "try/model/required.hpp"
#include "try/services/mock/mocked_host.hpp"
#include "try/services/provider/events.hpp"
#include "try/services/provider/stripe_version.hpp"
#include "try/services/proxy/proxy_variables.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/services/stateless_servers.hpp"
#include "try/sources/kafka/topics.hpp"
#include "try/sources/lambda/captured_event.hpp"
#include "try/sources/lambda/lambda_function.hpp"
#include "try/sources/lambda/trigger.hpp"
#include "try/sources/message/captured.hpp"
#include "try/sources/message/properties.hpp"
#include "try/sources/message/sequence.hpp"
#include "try/sources/rabbitmq/broker_address.hpp"
#include "try/sources/rabbitmq/envelope.hpp"
#include "try/sources/unsupported.hpp"
#include "try/sources/webhook/final_statuses.hpp"
#include "try/sources/webhook/senders.hpp"
#include "try/sources/webhook/signature.hpp"

namespace ackboard::trial {
namespace {

class OptionChecker {
 public:
  explicit OptionChecker(TrialOptions& options) : options_(options) {}

  std::vector<OptionError> errors() {
    check_single_values();
    check_addresses();
    // Any message can go to a webhook.
    if (!has(source_of(options_).selector.name)) options_.settings["webhook"] = "/";
    const bool lacks_body = std::ranges::any_of(required_of(options_), [](const std::string& each) {
      return each == "--payload" || each == "--sequence";
    });
    if (!lacks_body && expand_message()) check_source();
    return errors_;
  }

 private:
  [[nodiscard]] bool has(std::string_view option) const { return !options_.setting(option).empty(); }

  bool check(const char* option, const std::string& error) {
    if (!error.empty() && std::ranges::count(errors_, error, &OptionError::text) == 0)
      errors_.push_back({option, error});
    return error.empty();
  }

  void check_single_values() {
    check("horizon", horizon_option(options_).error);
    check("every", period_option(options_).error);
    check("outage", outage_option(options_).error);
    check("startup", startup_option(options_).error);
    check("provider", provider_error(options_));
    check("stripe-version", stripe_version_error(options_.setting("stripe-version")));
    check("mock", mocked_hosts_of(options_, Product::any).error);
    check("stateless", stateless_error(options_));
    check("function", LambdaFunction(options_).error);
    check("sqs", sqs_name_error(options_));
  }

  void check_addresses() {
    if (!check("", unsupported_address_error(options_))) return;
    if (has("database")) check("database", database_option_error(options_));
    check("database-setting", database_setting_error(options_));
    for (const auto& [name, address] : options_.pairs("proxy"))
      check("proxy", proxy_address_error(name, address));
    for (const auto& [name, port] : options_.pairs("listen")) check("listen", listen_error(name, port));
    if (has("broker") && has("kafka")) check("broker", kafka_broker_error(Url(options_.setting("broker"))));
    if (has("broker") && has("queue")) check("broker", broker_address_error(options_.setting("broker")));
    if (has("webhook")) check("webhook", webhook_error(options_));
  }

  // Each step needs the result of the one before.
  bool expand_message() {
    return check("objects", objects_error(options_)) && check("sequence", read_sequence(options_)) &&
           check("payload", expand_lambda_event(options_)) &&
           check(has("github") ? "github" : "shopify", expand_sender(options_)) &&
           check("id", expand_captured_ids(options_)) && check("sequence", complete_sequence(options_)) &&
           check("payload", missing_id_error(options_)) && check("event", events_of(options_).error);
  }

  void check_source() {
    if (has("payload") && !has("task"))
      check("account", account_error(options_.setting("payload"), options_.setting("account")));
    if (has("webhook")) check("headers", EventHeaders(options_).error());
    if (has("webhook"))
      check(has("final-status") ? "final-status" : "may-refuse", FinalStatuses(options_).error);
    if (has("lambda")) check("trigger", trigger_error(options_));
    if (has("queue")) check("message", envelope_error(options_));
    if (!has("kafka")) return;
    check("topics", kafka::Topics(options_).error);
    check("message", message_option_error(options_, {"key"}));
    check("headers", headers_option_error(options_));
  }

  TrialOptions& options_;
  std::vector<OptionError> errors_;
};

}  // namespace

std::vector<OptionError> option_errors(TrialOptions options) { return OptionChecker(options).errors(); }

}  // namespace ackboard::trial
