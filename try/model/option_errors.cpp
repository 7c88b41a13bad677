#include "try/model/option_errors.hpp"

#include "try/core/guess/account_fields.hpp"
#include "try/kinds.hpp"
#include "try/live/option_values.hpp"
#include "try/model/required.hpp"
#include "try/services/mock/mocked_host.hpp"
#include "try/services/provider/events.hpp"
#include "try/services/provider/stripe_version.hpp"
#include "try/services/proxy/proxy_variables.hpp"
#include "try/services/sql/database_kind.hpp"
#include "try/services/stateless_servers.hpp"
#include "try/shorthands.hpp"
#include "try/sources/message/captured.hpp"
#include "try/sources/message/sequence.hpp"
#include "try/sources/unsupported.hpp"
#include "try/sources/webhook/senders.hpp"

namespace ackboard::trial {
namespace {

class OptionChecker : private OptionErrors {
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
    return all();
  }

 private:
  [[nodiscard]] bool has(std::string_view option) const { return !options_.setting(option).empty(); }

  void check_single_values() {
    check("horizon", horizon_option(options_).error);
    check("outage", outage_option(options_).error);
    check("startup", startup_option(options_).error);
    check("provider", check_provider_name(options_));
    check("stripe-version", check_stripe_version_option(options_.setting("stripe-version")));
    check("mock", mocked_hosts_of(options_, Product::any).error);
    check("stateless", check_stateless_option(options_));
  }

  void check_addresses() {
    if (!check("", check_supported_addresses(options_))) return;
    if (has("database")) check("database", check_database_option(options_));
    check("database-setting", check_database_settings(options_));
    for (const auto& [name, address] : options_.pairs("proxy"))
      check("proxy", check_proxy_address(name, address));
    for (const auto& [name, port] : options_.pairs("listen")) check("listen", check_listen_port(name, port));
    for (const SourceKind* const source : Sources::all()) {
      if (source->check_options != nullptr) source->check_options(options_, *this);
    }
  }

  // Each step needs the result of the one before.
  bool expand_message() {
    return check("objects", check_objects_option(options_)) && check("sequence", read_sequence(options_)) &&
           check("payload", expand_message_of_source(options_)) &&
           check(has("github") ? "github" : "shopify", expand_sender(options_)) &&
           check("id", expand_captured_ids(options_)) && check("sequence", complete_sequence(options_)) &&
           check("payload", check_payment_ids(options_)) && check("event", events_of(options_).error);
  }

  void check_source() {
    if (has("payload") && !has("task"))
      check("account", check_account_field(options_.setting("payload"), options_.setting("account")));
    if (const auto own = source_of(options_).check_message) own(options_, *this);
  }

  TrialOptions& options_;
};

}  // namespace

std::vector<OptionError> option_errors(TrialOptions options) { return OptionChecker(options).errors(); }

}  // namespace ackboard::trial
