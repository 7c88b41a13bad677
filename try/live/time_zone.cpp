#include "try/live/time_zone.hpp"

#include <cstdlib>

#include "try/core/net/trial_time.hpp"

namespace ackboard::trial {
namespace {

std::int64_t own_utc_offset() {
  const std::time_t now = trial_unix_time();
  std::tm local{};
  localtime_r(&now, &local);
  return local.tm_gmtoff;
}

// Returns the previous zone. The C library can read a zone only from this variable.
std::optional<std::string> exchange_zone(const std::optional<std::string>& zone) {
  const char* const text = std::getenv("TZ");
  std::optional<std::string> previous = text == nullptr ? std::nullopt : std::optional<std::string>(text);
  zone ? setenv("TZ", zone->c_str(), 1) : unsetenv("TZ");
  tzset();
  return previous;
}

}  // namespace

std::int64_t consumer_utc_offset(const TrialOptions& options) {
  const auto given = std::find_if(options.environment.rbegin(), options.environment.rend(),
                                  [](const auto& each) { return each.first == "TZ"; });
  if (given == options.environment.rend()) return own_utc_offset();
  const std::optional<std::string> own = exchange_zone(given->second);
  const std::int64_t offset = own_utc_offset();
  exchange_zone(own);
  return offset;
}

}  // namespace ackboard::trial
