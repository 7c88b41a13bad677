#include "try/services/mock/request_key.hpp"

#include <boost/algorithm/string/case_conv.hpp>

#include "try/core/contract.hpp"
#include "try/services/mock/graphql.hpp"

namespace ackboard::trial {
namespace {

bool matches_in_any_case(const std::string& pattern, const std::string& name) {
  return matches_pattern(boost::to_lower_copy(pattern), boost::to_lower_copy(name));
}

RequestKey key_in_header(const HttpRequest& request, const KeyPlace& place) {
  for (const auto& [name, value] : request.fields) {
    if (!value.empty() && matches_in_any_case(place.name, name)) return {value, {place.kind, name}};
  }
  return {};
}

RequestKey key_in_field(const Fields& body, const KeyPlace& place) {
  if (place.name.find('*') == std::string::npos) return {plain_text(field_along(body, place.name)), place};
  const std::string parent = place.name.substr(0, place.name.rfind('.') + 1);
  const Fields members = field_along(body, parent);
  for (const auto& member : members.items()) {
    if (matches_in_any_case(place.name, parent + member.key()) && !plain_text(member.value()).empty())
      return {plain_text(member.value()), {place.kind, parent + member.key()}};
  }
  return {};
}

// A request is safe to repeat only if each of its mutations has a key.
RequestKey key_in_argument(const Fields& body, const KeyPlace& place) {
  const std::vector<GraphqlMutation> mutations = mutations_in(body);
  const auto has_key = [&](const GraphqlMutation& each) { return each.arguments.contains(place.name); };
  if (mutations.empty() || !std::ranges::all_of(mutations, has_key)) return {};
  std::string others;
  for (const GraphqlMutation& each : std::span(mutations).subspan(1))
    others += each.arguments.at(place.name) + "\n";
  const std::string digest = others.empty() ? "" : " #" + std::to_string(std::hash<std::string>()(others));
  return {mutations.front().arguments.at(place.name) + digest, place};
}

}  // namespace

RequestKey key_in(const HttpRequest& request, const ApiRules& rules) {
  if (rules.has_keys == false || !rules.key_places) return {};
  for (const KeyPlace& place : *rules.key_places) {
    RequestKey key = place.kind == KeyPlace::Kind::header ? key_in_header(request, place)
                     : place.kind == KeyPlace::Kind::field
                         ? key_in_field(request_fields(request.body), place)
                         : key_in_argument(request_fields(request.body), place);
    if (!key.value.empty()) return key;
  }
  return {};
}

std::string key_place_text(const KeyPlace& place) {
  constexpr std::array kKinds{"the header ", "the field ", "the argument "};
  constexpr std::size_t kLongestName = 80;
  return kKinds.at(static_cast<std::size_t>(place.kind)) + place.name.substr(0, kLongestName);
}

}  // namespace ackboard::trial
