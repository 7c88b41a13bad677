#include "try/drive/occupied_stores.hpp"

#include "try/core/net/address.hpp"
#include "try/core/net/loop.hpp"
#include "try/secrets/secrets.hpp"
#include "try/services/proxy/proxy_variables.hpp"
#include "try/services/proxy/redis_keys.hpp"
#include "try/services/temporary_server.hpp"

namespace ackboard::trial {
namespace {

// Ackboard sends no command of Redis to a server that may speak another protocol.
std::string refusal_of_proxy(const TrialOptions& options, const std::string& name,
                             const std::string& address) {
  constexpr int kRedisPort = 6379;
  if (address == kTemporary || !proxy_address_error(name, address).empty()) return "";
  Url url = proxied_url(address);
  if (!names_redis(name, url) && !(url.scheme.empty() && url.port == kRedisPort)) return "";
  Loop guards;
  url.host = resolve_allowed("the server " + name, url.host, options, guards);
  return guards.is_ok() ? redis_refusal(options, name, url) : "";
}

std::string refusal_of_source(const TrialOptions& options) {
  const SourceKind& source = source_of(options);
  if (source.refusal_if_occupied == nullptr) return "";
  const auto [known, is_new] = options.before->refusals.try_emplace("the source");
  if (is_new) known->second = source.refusal_if_occupied(options);
  return known->second;
}

}  // namespace

std::optional<TrialAnswer> refusal_of_occupied_store(const TrialOptions& options) {
  if (options.has_disposable_stores()) return std::nullopt;
  std::string refusal = refusal_of_source(options);
  for (const auto& [name, address] : options.pairs("proxy")) {
    if (refusal.empty()) refusal = refusal_of_proxy(options, name, address);
  }
  if (refusal.empty()) return std::nullopt;
  TrialAnswer answer;
  answer.end = TrialEnd::bad_input;
  answer.trouble = without_secrets(options, refusal);
  answer.source = &source_of(options);
  return answer;
}

}  // namespace ackboard::trial
