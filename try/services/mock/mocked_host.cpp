#include "try/services/mock/mocked_host.hpp"

#include <fnmatch.h>

#include <boost/algorithm/string/case_conv.hpp>

#include "try/core/url.hpp"
#include "try/services/mock/response_file.hpp"

namespace ackboard::trial {
namespace {

struct ProviderHost {
  std::string_view name;
  Product product;
};

constexpr std::array kProviderHosts{ProviderHost{"api.stripe.com", Product::stripe},
                                    ProviderHost{"connect.stripe.com", Product::stripe},
                                    ProviderHost{"files.stripe.com", Product::stripe},
                                    ProviderHost{"meter-events.stripe.com", Product::stripe},
                                    ProviderHost{"api-m.paypal.com", Product::paypal},
                                    ProviderHost{"api-m.sandbox.paypal.com", Product::paypal},
                                    ProviderHost{"api.paypal.com", Product::paypal},
                                    ProviderHost{"api.sandbox.paypal.com", Product::paypal},
                                    ProviderHost{"api.checkout.com", Product::checkout_com},
                                    ProviderHost{"api.sandbox.checkout.com", Product::checkout_com}};

// These APIs ignore an Idempotency-Key, so a consumer that sends one is not safe.
constexpr std::array<std::string_view, 7> kHostsWithoutKeys{
    "api.github.com",   "slack.com",        "hooks.slack.com",    "discord.com",
    "api.telegram.org", "api.sendgrid.com", "api.postmarkapp.com"};

MockedHost host_named(const std::string& text) {
  const Url url("://" + text);
  MockedHost host{boost::to_lower_copy(url.host), static_cast<std::uint16_t>(url.port.value_or(443))};
  const auto* const known = std::ranges::find(kProviderHosts, host.name, &ProviderHost::name);
  if (known != kProviderHosts.end()) host.product = known->product;
  host.has_keys = std::ranges::count(kHostsWithoutKeys, host.name) == 0;
  return host;
}

}  // namespace

bool MockedHost::matches(const std::string& host) const {
  return name.starts_with('*') ? is_host_name(host) && host.ends_with(name.substr(1)) : host == name;
}

const MockRoute* MockedHost::route_for(const std::string& method, const std::string& path,
                                       const std::string& text) const {
  const auto found = std::ranges::find_if(routes, [&](const MockRoute& route) {
    const int flags = FNM_NOESCAPE | (route.path.find("**") == std::string::npos ? FNM_PATHNAME : 0);
    return (route.method.empty() || route.method == method) && text.find(route.contains) != text.npos &&
           (route.path == path || fnmatch(route.path.c_str(), path.c_str(), flags) == 0);
  });
  return found == routes.end() ? nullptr : &*found;
}

const MockedHost* MockedHosts::find(const std::string& host) const {
  const auto found = std::ranges::find_if(all, [&](const MockedHost& each) { return each.matches(host); });
  return found == all.end() ? nullptr : &*found;
}

MockedHosts mocked_hosts_of(const TrialOptions& options, Product product) {
  MockedHosts hosts;
  for (const auto& [name, responses] : options.pairs("mock")) {
    MockedHost host = host_named(name);
    if (std::ranges::count(hosts.all, host.name, &MockedHost::name) > 0)
      return {{}, "--mock names " + host.name + " twice"};
    if (const std::string error = responses.empty() ? "" : read_responses(responses, host); !error.empty())
      return {{}, ("--mock " + name + ": ").append(error)};
    hosts.all.push_back(std::move(host));
  }
  for (const ProviderHost& known : kProviderHosts) {
    if (product == Product::stripe && known.product == product)
      hosts.all.push_back(host_named(std::string(known.name)));
  }
  std::stable_partition(hosts.all.begin(), hosts.all.end(),
                        [](const MockedHost& each) { return !each.name.starts_with('*'); });
  return hosts;
}

bool mocks_other_api(const TrialOptions& options) {
  return std::ranges::any_of(options.pairs("mock"),
                             [](const auto& each) { return !host_named(each.first).is_provider(); });
}

bool is_host_name(std::string_view text) {
  constexpr std::size_t kLongestName = 253;
  return !text.empty() && text.size() <= kLongestName && !text.starts_with('.') && !text.ends_with('.') &&
         std::ranges::all_of(text, [](unsigned char each) {
           return std::isalnum(each) != 0 || each == '.' || each == '-' || each == '_';
         });
}

std::string mock_host_error(const std::string& text) {
  const Url url(text.find("://") == text.npos ? "://" + text : text);
  const bool is_name = is_host_name(url.host.substr(url.host.starts_with("*.") ? 2 : 0));
  if (!is_name || url.has_bad_port()) return "expected a host name such as api.github.com";
  if (boost::to_lower_copy(url.host) == "localhost" || url.host.find_first_not_of("0123456789.") == text.npos)
    return "only a DNS name can be mocked, not " + url.host + ". For a test server of your own, use --proxy";
  if (!url.scheme.empty() || !url.rest.empty() || !url.credentials.empty())
    return "give only the host, without a scheme or a path: " + url.host;
  return "";
}

}  // namespace ackboard::trial
