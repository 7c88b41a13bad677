#include "try/services/mock/known_apis.hpp"

#include <fnmatch.h>

#include <format>

#include "io/files/embedded.hpp"
#include "io/text/percent_coding.hpp"
#include "try/core/contract.hpp"
#include "try/core/url.hpp"
#include "try/services/mock/graphql.hpp"
#include "try/services/mock/response_file.hpp"

namespace ackboard {
std::span<const EmbeddedFile> api_files();
}  // namespace ackboard

namespace ackboard::trial {
namespace {

const std::map<std::string_view, ApiFile>& built_in_apis() {
  static const auto apis = [] {
    std::map<std::string_view, ApiFile> all;
    for (const EmbeddedFile& file : api_files()) {
      auto api = read_responses(std::string(file.text));
      if (!api)
        throw std::logic_error(std::format("the file of the API {} is invalid: {}", file.name, api.error()));
      all[file.name] = std::move(*api);
    }
    return all;
  }();
  return apis;
}

bool fits_route(const MockRoute& route, const ProviderRequest& request) {
  const int flags = FNM_NOESCAPE | (route.path.find("**") == std::string::npos ? FNM_PATHNAME : 0);
  if ((!route.method.empty() && route.method != request.method) ||
      (route.path != request.path && fnmatch(route.path.c_str(), request.path.c_str(), flags) != 0) ||
      (percent_decoded(request.query) + "\n" + request.body).find(route.contains) == std::string::npos)
    return false;
  for (const auto& [name, value] : route.when) {
    if (plain_text(field_along(request.parameters(), name)) != value) return false;
  }
  if (route.mutations.empty()) return true;
  const std::vector<GraphqlMutation> mutations = mutations_in(request.parameters());
  return !mutations.empty() && std::ranges::all_of(mutations, [&](const GraphqlMutation& each) {
    return std::ranges::any_of(route.mutations,
                               [&](const std::string& name) { return matches_pattern(name, each.name); });
  });
}

void overlay_rules(ApiRules& rules, const ApiRules& over) {
  const auto take = [&](auto... members) {
    ((rules.*members = over.*members ? over.*members : rules.*members), ...);
  };
  take(&ApiRules::effect, &ApiRules::has_keys, &ApiRules::assumes_keys, &ApiRules::key_places,
       &ApiRules::shares_keys, &ApiRules::account_headers, &ApiRules::key_lifetime, &ApiRules::key_length,
       &ApiRules::key_stores_errors, &ApiRules::compares_requests, &ApiRules::unique, &ApiRules::adds,
       &ApiRules::on_changed_request, &ApiRules::on_duplicate);
  for (const auto& [kind, response] : over.errors) rules.errors[kind] = response;
}

}  // namespace

const ApiFile& default_api() { return built_in_apis().at("default"); }

const ApiFile& api_of(Product product) {
  return built_in_apis().at(product == Product::any ? "any_provider"
                                                    : kProductNames.at(static_cast<std::size_t>(product)));
}

const ApiFile* api_at(const std::string& host) {
  for (const auto& [name, api] : built_in_apis()) {
    if (std::ranges::any_of(api.hosts, [&](const std::string& each) { return matches_pattern(each, host); }))
      return &api;
  }
  return nullptr;
}

const MockRoute* route_for(const ApiFile& file, const ProviderRequest& request) {
  const auto found =
      std::ranges::find_if(file.routes, [&](const MockRoute& each) { return fits_route(each, request); });
  return found == file.routes.end() ? nullptr : &*found;
}

ApiRules rules_for(const ProviderRequest& request, std::initializer_list<const ApiFile*> files) {
  ApiRules rules;
  for (const ApiFile* const file : files) {
    if (file == nullptr) continue;
    overlay_rules(rules, file->rules);
    if (const MockRoute* const route = route_for(*file, request)) overlay_rules(rules, route->rules);
  }
  return rules;
}

}  // namespace ackboard::trial
