#include "try/live/option_values.hpp"

#include <algorithm>
#include <charconv>
#include <expected>

#include "io/text/unit_text.hpp"
#include "try/core/net/address.hpp"
#include "try/live/skipper.hpp"

namespace ackboard::trial {
namespace {

TimeOption time_option(const TrialOptions& options, const std::string& name, Millis least, Millis most,
                       const std::string& advice) {
  if (options.setting(name).empty()) return {};
  const auto parsed = parse_duration(options.setting(name));
  const auto time = std::chrono::duration_cast<Millis>(parsed.value_or(Duration()));
  if (time >= least && time <= most) return {time, ""};
  return {std::nullopt, "--" + name + ": " + (parsed ? advice : parsed.error())};
}

}  // namespace

TimeOption horizon_option(const TrialOptions& options) {
  constexpr int kMostPeriods = 12;
  const Millis most =
      std::max(Timeouts::kLongestHorizon, kMostPeriods * period_option(options).time.value_or(Millis(0)));
  return time_option(
      options, "horizon", std::chrono::seconds(1), most,
      "give a time from 1s to " + std::to_string(most / std::chrono::days(1)) + "d, such as 6h");
}

TimeOption period_option(const TrialOptions& options) {
  return time_option(options, "every", std::chrono::seconds(1), std::chrono::days(31),
                     "give a time from 1s to 31d, such as 1d");
}

TimeOption outage_option(const TrialOptions& options) {
  return time_option(options, "outage", std::chrono::seconds(1), Timeouts::kHorizon,
                     "give a time from 1s to 2h, such as 5min");
}

TimeOption startup_option(const TrialOptions& options) {
  return time_option(options, "startup", Millis(1), Millis::max(), "give a time such as 3min");
}

bool may_skip_time(const TrialOptions& options) {
  return options.setting("real-time").empty() && check_time_skipping(options).has_value();
}

Url webhook_url(const TrialOptions& options) {
  const std::string given = options.setting("webhook");
  return Url(given.starts_with('/') ? "http://127.0.0.1" + given : given);
}

std::expected<void, std::string> check_webhook_option(const TrialOptions& options) {
  const Url url = webhook_url(options);
  if (url.scheme == "https")
    return std::unexpected("Ackboard sends events without TLS: use http:// instead of https://");
  if (url.scheme != "http")
    return std::unexpected(
        "the webhook must be http://127.0.0.1:PORT/PATH, or /PATH if your consumer listens on $PORT");
  if (!url.credentials.empty() || (!is_loopback(url.host) && options.setting("start").empty()))
    return std::unexpected(
        "Ackboard sends events only to this machine: the URL must start with http://127.0.0.1");
  if (url.has_bad_port()) return std::unexpected("the webhook's port must be a number from 1 to 65535");
  return {};
}

std::expected<void, std::string> check_provider_name(const TrialOptions& options) {
  const std::string name = options.setting("provider");
  if (std::ranges::count(kProductNames, name) > 0) return {};
  return std::unexpected("there is no provider \"" + name + "\": use stripe, paypal or checkout_com");
}

std::expected<void, std::string> check_listen_port(const std::string& name, const std::string& port) {
  std::uint16_t number = 0;
  const char* const end = port.data() + port.size();
  if (std::from_chars(port.data(), end, number).ptr == end && number != 0) return {};
  return std::unexpected("--listen " + name + " needs a port from 1 to 65535");
}

std::expected<void, std::string> check_kafka_url(const Url& url) {
  if (url.scheme == "kafka" && !url.has_bad_port() && url.credentials.empty() && !url.host.empty() &&
      url.host.find(',') == std::string::npos)
    return {};
  return std::unexpected(
      "with --kafka, --broker must be kafka://HOST:PORT: one test broker, without TLS or SASL");
}

std::expected<void, std::string> check_sqs_option(const TrialOptions& options) {
  if (options.setting("sqs").find_first_of(":/") == std::string::npos) return {};
  return std::unexpected(
      "--sqs takes the name of a queue, such as payments. Give the emulator's URL with --emulator");
}

bool OptionErrors::check(const char* option, const std::string& error) {
  if (!error.empty() && std::ranges::count(errors_, error, &OptionError::text) == 0)
    errors_.push_back({option, error});
  return error.empty();
}

bool OptionErrors::check(const char* option, const std::expected<void, std::string>& result) {
  return result || check(option, result.error());
}

}  // namespace ackboard::trial
