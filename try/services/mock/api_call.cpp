#include "try/services/mock/api_call.hpp"

#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/split.hpp>

#include "try/core/judge/names.hpp"
#include "try/core/url.hpp"
#include "try/services/provider/terms.hpp"

namespace ackboard::trial {
namespace {

// Clients of these APIs show what they expect, so the option --provider is not needed for them.
Product product_expected_by(const HttpRequest& request) {
  if (request.field("User-Agent").starts_with("Stripe/") || !request.field("Stripe-Version").empty() ||
      request.field("Authorization").starts_with("Bearer sk_test_"))
    return request.target.starts_with("/v1/") ? Product::stripe : Product::any;
  return request.target.starts_with("/v2/checkout/orders") ? Product::paypal : Product::any;
}

// Stripe's /v1/tokens creates an object.
bool is_login_request(const ProviderRequest& request, bool names_job) {
  const std::string& path = request.path;
  return path.ends_with("/oauth2/token") || path == "/connect/token" ||
         (is_login(path) && path != "/v1/tokens" && !names_job &&
          !request_fields(request.body).contains("amount"));
}

bool is_graphql_query(const ProviderRequest& request) {
  if (!boost::icontains(request.path, "graphql")) return false;
  const std::string query = text_at(request_fields(request.body), "query");
  return !query.empty() && query.find("mutation") == query.npos;
}

ApiEffect effect_of(const ApiCall& call) {
  const std::string& method = call.request.method;
  if (call.route != nullptr && call.route->effect) return *call.route->effect;
  if (call.logs_in || call.request.is_lookup()) return ApiEffect::none;
  if (call.host.is_provider()) return call.host.effect.value_or(ApiEffect::once);
  if (method == "OPTIONS" || is_graphql_query(call.request)) return ApiEffect::none;
  const bool sets_state = method == "PUT" || method == "PATCH" || method == "DELETE";
  if (sets_state && call.host.effect.value_or(ApiEffect::at_least_once) == ApiEffect::at_least_once)
    return ApiEffect::idempotent;
  return call.host.effect.value_or(ApiEffect::once);
}

// Replaces each word with four digits or more, which is usually a time or a generated ID.
std::string without_varying_words(const std::string& text) {
  std::vector<std::string> words;
  boost::split(words, text, boost::is_space(), boost::token_compress_on);
  for (std::string& word : words) {
    if (std::ranges::count_if(word, boost::is_digit()) >= 4) word = "#";
  }
  return boost::join(words, " ");
}

// Tells two texts apart without showing them.
std::string short_digest(const std::string& text) {
  return "#" + std::to_string(std::hash<std::string>()(text) % 100'000);
}

// The path of a Slack webhook or a Telegram bot has a secret in it.
std::string without_long_segments(const std::string& path) {
  constexpr std::size_t kShortestSecret = 20;
  std::vector<std::string> segments;
  boost::split(segments, path, [](char each) { return each == '/'; });
  for (std::string& segment : segments) {
    if (segment.size() >= kShortestSecret && std::ranges::any_of(segment, boost::is_digit()))
      segment = short_digest(segment);
  }
  return boost::join(segments, "/");
}

// An API that is not about money has no amounts. Its texts, states and numbers tell its requests apart.
void add_content(Values& terms, const std::string& name, const Fields& value,
                 const std::function<std::string(const std::string&)>& normalized) {
  constexpr std::size_t kMostContentTerms = 16, kLongestContent = 60;
  constexpr double kSmallestUnixTime = 1e9;
  constexpr std::string_view kContent =
      " text body message content title subject status state label name type event action channel template "
      "email phone ";
  constexpr std::string_view kNoContent =
      " token secret password key signature auth metadata attempt retry at time timestamp date duration "
      "elapsed latency nonce ";
  if (terms.size() >= kMostContentTerms || name.size() > kLongestContent || has_word(name, kNoContent))
    return;
  if (value.is_structured()) {
    for (const auto& member : value.items())
      add_content(terms, name + (name.empty() ? "" : ".") + member.key(), member.value(), normalized);
  } else if (value.is_boolean() || (value.is_number() && value < kSmallestUnixTime)) {
    terms.emplace(name, normalized(plain_text(value)));
  } else if (value.is_string() && has_word(name, kContent)) {
    std::string text = without_varying_words(normalized(plain_text(value)));
    if (text.size() > kLongestContent) {
      const std::size_t space = text.rfind(' ', kLongestContent);  // half of a secret would not be masked
      text = text.substr(0, space == text.npos ? 0 : space) + "... " + short_digest(text);
    }
    terms.emplace(name, '"' + text + '"');
  }
}

}  // namespace

ApiCall::ApiCall(const MockedHost& to, const HttpRequest& http, Product product, const std::string& key_field,
                 bool names_job)
    : host(to), request{http.method, http.target.substr(0, http.target.find('?')), http.body, ""} {
  request.query = http.target.substr(std::min(http.target.size(), request.path.size() + 1));
  request.product = !host.name.empty()        ? host.product
                    : product == Product::any ? product_expected_by(http)
                                              : product;
  if (!host.routes.empty())
    route =
        host.route_for(request.method, request.path, percent_decoded(request.query) + "\n" + request.body);
  logs_in = is_login_request(request, names_job);
  effect = effect_of(*this);
  operation = operation_of(request.path);
  if (!host.is_provider())
    operation = host.name + operation + (request.method == "POST" ? "" : " (" + request.method + ")");
  if (writes() && host.has_keys)
    find_key(http, host.key_field.empty() && host.is_provider() ? key_field : host.key_field);
}

void ApiCall::find_key(const HttpRequest& http, const std::string& key_field) {
  if (!key_field.empty()) {
    const std::string value = plain_text(field_along(request_fields(request.body), key_field));
    // A charge and its capture can have the same reference.
    if (!value.empty()) request.key = host.is_provider() ? value + " at " + operation : value;
  } else if (!host.key_header.empty()) {
    request.key = http.field(host.key_header);
  } else if (request.product != Product::any) {
    request.key = http.field(kKeyHeaders.at(static_cast<std::size_t>(request.product)));
  } else if (host.is_provider()) {
    for (const std::string_view header : kKeyHeaders) {
      if (request.key.empty()) request.key = http.field(header);
    }
  } else {
    const auto consider = [this](const char* place, const std::string& name, const std::string& value) {
      if (!request.key.empty() || value.empty() || !boost::icontains(name, "idempoten")) return;
      request.key = value;
      guessed_key = place + name;
    };
    for (const auto& [name, value] : http.fields) consider("the header ", name, value);
    const Fields fields = request_fields(request.body);
    for (const auto& field : fields.items()) consider("the field ", field.key(), plain_text(field.value()));
  }
}

Values ApiCall::terms(const std::function<std::string(const std::string&)>& normalized) const {
  Values all = terms_of(request);
  for (auto& term : all) term.second = normalized(term.second);
  if (host.is_provider()) return all;
  if (all.contains(kPathTerm)) all[kPathTerm] = without_long_segments(all[kPathTerm]);
  const Fields list = request.body.starts_with('[') ? Fields::parse(request.body, nullptr, false) : Fields();
  add_content(all, "", list.is_array() ? list : request_fields(request.body), normalized);
  add_content(all, "", request_fields(request.query), normalized);
  return all;
}

}  // namespace ackboard::trial
