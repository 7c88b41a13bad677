// The variables that lead a client to the server of --proxy NAME=ADDRESS.
#pragma once

#include <expected>

#include "try/core/url.hpp"
#include "try/process/environment.hpp"

namespace ackboard::trial {

// The scheme is empty for HOST:PORT.
Url proxied_url(const std::string& address);
std::expected<void, std::string> check_proxy_address(const std::string& name, const std::string& address);
// "REDIS" for "redis" and for "REDIS_URL".
std::string variable_stem(const std::string& name);
bool names_redis(const std::string& name, const Url& url);

// `url` has the host and the port of the server, or of its proxy.
void add_proxy_variables(const std::string& name, const Url& url, Variables& variables,
                         Variables& placeholders);

}  // namespace ackboard::trial
