#include "try/services/proxy/proxy_variables.hpp"

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <expected>
#include <format>

#include "try/core/stand_in.hpp"
#include "try/services/proxy/temporary_redis.hpp"
#include "try/services/temporary_server.hpp"

namespace ackboard::trial {

Url proxied_url(const std::string& address) {
  if (address == kTemporary) return Url("redis://" + stand_in_address());
  Url url(boost::contains(address, "://") ? address : "://" + address);
  if (url.scheme == "redis" && !url.port) url.port = 6379;
  return url;
}

std::expected<void, std::string> check_proxy_address(const std::string& name, const std::string& address) {
  const Url url = proxied_url(address);
  if (address == kTemporary ? can_be_temporary_redis(name)
                            : !url.host.empty() && url.port && !url.has_bad_port())
    return {};
  return std::unexpected(
      std::format("--proxy {} needs HOST:PORT or a URL with a port, such as 127.0.0.1:6379{}", name,
                  can_be_temporary_redis(name) ? ", or the word temporary" : ""));
}

std::string variable_stem(const std::string& name) {
  std::string stem = boost::to_upper_copy(name);
  for (const std::string_view suffix : {"_URL", "_URI", "_ADDR", "_ADDRESS", "_HOST", "_PORT"}) {
    if (stem.ends_with(suffix)) return stem.substr(0, stem.size() - suffix.size());
  }
  return stem;
}

bool names_redis(const std::string& name, const Url& url) {
  return url.scheme == "redis" || (url.scheme.empty() && boost::icontains(name, "redis"));
}

void add_proxy_variables(const std::string& name, const Url& url, Variables& variables,
                         Variables& placeholders) {
  const bool is_redis = names_redis(name, url);
  const std::string stem = variable_stem(name), port = std::to_string(url.port.value_or(0));
  const std::string scheme = !url.scheme.empty() ? url.scheme : is_redis ? "redis" : "http";
  const std::string address = url.host + ":" + port,
                    text = scheme + "://" + url.credentials + address + url.rest;
  variables[name] = placeholders["{" + name + "}"] = url.scheme.empty() ? address : text;
  variables[stem + "_HOST"] = url.host;
  variables[stem + "_PORT"] = placeholders["{" + name + "_port}"] = port;
  if (!url.scheme.empty() || is_redis || boost::iends_with(name, "_URL")) variables[stem + "_URL"] = text;
}

}  // namespace ackboard::trial
