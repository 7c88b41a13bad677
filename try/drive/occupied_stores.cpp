#include "try/drive/occupied_stores.hpp"

#include <expected>

#include "try/core/net/address.hpp"
#include "try/core/net/loop.hpp"
#include "try/secrets/secrets.hpp"
#include "try/services/proxy/proxy_variables.hpp"
#include "try/services/proxy/redis_keys.hpp"
#include "try/services/temporary_server.hpp"

namespace ackboard::trial {
namespace {

// Ackboard sends no command of Redis to a server that may speak another protocol.
std::expected<void, std::string> check_proxy_is_empty(const TrialOptions& options, const std::string& name,
                                                      const std::string& address) {
  constexpr int kRedisPort = 6379;
  if (address == kTemporary || !check_proxy_address(name, address)) return {};
  Url url = proxied_url(address);
  if (!names_redis(name, url) && !(url.scheme.empty() && url.port == kRedisPort)) return {};
  Loop guards;
  url.host = resolve_allowed("the server " + name, url.host, options, guards);
  if (!guards.is_ok()) return {};
  return check_redis_is_empty(options, name, url);
}

std::expected<void, std::string> check_source_is_empty(const TrialOptions& options) {
  const SourceKind& source = source_of(options);
  if (source.check_unoccupied == nullptr) return {};
  const auto [known, is_new] = options.before->refusals.try_emplace("the source");
  if (is_new) known->second = source.check_unoccupied(options);
  return known->second;
}

}  // namespace

std::optional<TrialAnswer> refusal_of_occupied_store(const TrialOptions& options) {
  if (options.has_disposable_stores()) return std::nullopt;
  auto checked = check_source_is_empty(options);
  for (const auto& [name, address] : options.pairs("proxy")) {
    if (checked) checked = check_proxy_is_empty(options, name, address);
  }
  if (checked) return std::nullopt;
  TrialAnswer answer;
  answer.end = TrialEnd::bad_input;
  answer.trouble = without_secrets(options, checked.error());
  answer.source = &source_of(options);
  return answer;
}

}  // namespace ackboard::trial
