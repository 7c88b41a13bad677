#include "try/services/mock/mocked_host.hpp"

#include <boost/algorithm/string/case_conv.hpp>
#include <expected>
#include <format>

#include "try/core/url.hpp"
#include "try/services/mock/known_apis.hpp"
#include "try/services/mock/response_file.hpp"

namespace ackboard::trial {
namespace {

MockedHost host_named(const std::string& text) {
  const Url url("://" + text);
  MockedHost host{boost::to_lower_copy(url.host), static_cast<std::uint16_t>(url.port.value_or(443))};
  for (const Product product : {Product::stripe, Product::paypal, Product::checkout_com}) {
    if (std::ranges::count(api_of(product).hosts, host.name) > 0) host.product = product;
  }
  return host;
}

}  // namespace

bool MockedHost::matches(const std::string& host) const {
  return name.starts_with('*') ? is_host_name(host) && host.ends_with(name.substr(1)) : host == name;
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
    if (!responses.empty()) {
      auto file = read_responses(responses);
      if (!file) return {{}, std::format("--mock {}: {}", name, file.error())};
      host.file = std::move(*file);
    }
    hosts.all.push_back(std::move(host));
  }
  if (product == Product::stripe)
    std::ranges::transform(api_of(product).hosts, std::back_inserter(hosts.all), host_named);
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

std::expected<void, std::string> check_mock_host(const std::string& text) {
  const Url url(text.find("://") == text.npos ? "://" + text : text);
  const bool is_name = is_host_name(url.host.substr(url.host.starts_with("*.") ? 2 : 0));
  if (!is_name || url.has_bad_port()) return std::unexpected("expected a host name such as api.github.com");
  if (boost::to_lower_copy(url.host) == "localhost" || url.host.find_first_not_of("0123456789.") == text.npos)
    return std::unexpected("only a DNS name can be mocked, not " + url.host +
                           ". For a test server of your own, use --proxy");
  if (!url.scheme.empty() || !url.rest.empty() || !url.credentials.empty())
    return std::unexpected("give only the host, without a scheme or a path: " + url.host);
  return {};
}

}  // namespace ackboard::trial
