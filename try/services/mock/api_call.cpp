#include "try/services/mock/api_call.hpp"

#include <boost/algorithm/string/case_conv.hpp>
#include <boost/algorithm/string/classification.hpp>
#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <boost/algorithm/string/split.hpp>
#include <cmath>
#include <ctime>

#include "try/core/compare/effects.hpp"
#include "try/core/guess/change_sum.hpp"
#include "try/core/guess/names.hpp"
#include "try/core/net/trial_time.hpp"
#include "try/core/url.hpp"
#include "try/secrets/credentials.hpp"
#include "try/services/mock/graphql.hpp"
#include "try/services/mock/known_apis.hpp"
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
  const Fields body = request_fields(request.body);
  return !text_at(body, "query").empty() && mutations_in(body).empty();
}

// A pattern of --mock can cover several APIs.
const ApiFile* known_api_of(const MockedHost& host, const HttpRequest& http, Product product) {
  if (host.is_provider()) return &api_of(product);
  return api_at(host.name.starts_with('*') ? boost::to_lower_copy(Url("://" + http.field("Host")).host)
                                           : host.name);
}

// The procedure that an RPC request names apart from its path: AWS's target or action, or that of JSON-RPC.
std::string procedure_of(const HttpRequest& http) {
  constexpr std::size_t kLongestProcedure = 60;
  const Fields fields = request_fields(http.body);
  std::string name = http.field("X-Amz-Target");
  name.erase(0, name.rfind('.') + 1);
  if (fields.contains("jsonrpc")) name = text_at(fields, "method");
  if (fields.contains("Action") && fields.contains("Version")) name = text_at(fields, "Action");
  return name.size() <= kLongestProcedure && is_host_name(name) ? name : "";
}

// RPC APIs read with POST, and some write with GET. A plain noun such as /wish/list may be a collection, so
// only a search, a method such as users.list, or a name such as getUser counts as a read.
std::optional<ApiEffect> effect_by_name(const std::string& path, const std::string& procedure) {
  const std::string last = procedure.empty() ? path.substr(path.rfind('/') + 1) : procedure;
  const std::vector<std::string> words = words_in(last.substr(last.rfind('.') + 1));
  if (words.empty()) return std::nullopt;
  const bool is_method = !procedure.empty() || last.find('.') != last.npos;
  if (words.front() == "send" || words.front() == "create") return ApiEffect::once;
  if (has_word(last, " create update set add put delete send and or ")) return std::nullopt;
  const bool reads = (words.size() == 1 && words.front() == "search") ||
                     ((is_method || words.size() > 1) && has_word(words.front(), " get lookup describe ")) ||
                     (!procedure.empty() && has_word(procedure, " get decrypt encrypt assume ")) ||
                     (is_method && has_word(words.front(), " list info history reply search query scan "));
  return reads ? std::optional(ApiEffect::none) : std::nullopt;
}

// `known` is what the built-in file says about the route.
ApiEffect effect_of(const ApiCall& call, const std::string& procedure, std::optional<ApiEffect> known) {
  const std::string& method = call.request.method;
  const std::optional<ApiEffect> of_host = call.host.file.rules.effect;
  const ApiEffect of_writes = of_host.value_or(ApiEffect::once);
  if (call.has_declared_effect()) return *call.route->rules.effect;
  if (call.logs_in || (known == ApiEffect::none && !call.only_computes)) return ApiEffect::none;
  // The provider's objects show whether an update changes anything, unless the user's response replaces them.
  if (call.host.is_provider() && !(known == ApiEffect::idempotent && call.has_response()))
    return call.request.is_lookup() ? ApiEffect::none : of_writes;
  if (known ? known == ApiEffect::idempotent : method == "PUT" || method == "PATCH" || method == "DELETE")
    return !of_host || may_be_repeated(of_writes) ? ApiEffect::idempotent : of_writes;
  if (method == "OPTIONS" || method == "HEAD" || is_graphql_query(call.request)) return ApiEffect::none;
  const ApiEffect usual = method == "GET" ? ApiEffect::none : ApiEffect::once;
  return effect_by_name(call.request.path, procedure).value_or(usual) == ApiEffect::none ? ApiEffect::none
                                                                                         : of_writes;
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
  return "#" + std::to_string(100'000 + std::hash<std::string>()(text) % 900'000);
}

// The path of a Slack webhook or a Telegram bot has a secret in it.
std::string without_long_segments(const std::string& path) {
  constexpr std::size_t kShortestToken = 20;
  std::vector<std::string> segments;
  boost::split(segments, path, [](char each) { return each == '/'; });
  for (std::string& segment : segments) {
    const auto capitals = static_cast<std::size_t>(std::ranges::count_if(segment, boost::is_upper()));
    if (segment.size() >= kShortestToken &&
        (std::ranges::any_of(segment, boost::is_digit()) || capitals > segment.size() / 5))
      segment = short_digest(segment);
  }
  return boost::join(segments, "/");
}

std::string content_text(const std::string& value) {
  constexpr std::size_t kLongestContent = 60;
  std::string text = without_varying_words(value);
  if (text.size() > kLongestContent) {
    const std::size_t space = text.rfind(' ', kLongestContent);  // half of a secret would not be masked
    text = text.substr(0, space == text.npos ? 0 : space) + "... " + short_digest(text);
  }
  return '"' + text + '"';
}

// Credentials stay unseen, and the other fields may rightly differ between two deliveries.
bool is_content(const std::string& name) {
  constexpr std::string_view kNoContent =
      " token secret password key signature auth authorization attempt retry at time timestamp date duration "
      "elapsed latency nonce apikey appid pass pwd credential cvc otp sig idempotency trace span "
      "correlation ";
  return !has_word(name, kNoContent) && !is_secret_name(name) &&
         !(has_word(name, " id ") && has_word(name, " event delivery request message "));
}

// Either event of a payment may come first, so its ID is not compared.
bool is_own_event_id(const std::string& normalized) {
  return normalized.starts_with("evt_") && (normalized.ends_with("{id}") || normalized.ends_with("{number}"));
}

// The lengths of months and a shifted clock move a date by a few days, so a period stands for all near it.
std::string period_text(double days, std::vector<double>& known) {
  constexpr double kNearDays = 3.5;
  constexpr std::size_t kMostPeriods = 1'000;
  const auto near =
      std::ranges::find_if(known, [&](double each) { return std::abs(each - days) <= kNearDays; });
  if (near != known.end()) {
    days = *near;
  } else if (known.size() < kMostPeriods) {
    known.push_back(days);
  }
  return std::abs(days) <= kNearDays ? "" : number_text(std::round(days)) + " days from now";
}

// A field that looks like a time, a generated ID or a secret still counts if it is an expiry, a quantity or a
// recipient. Returns an empty string for any other.
std::string business_term(const std::string& name, const std::string& text, const TermContext& context) {
  constexpr double kSecondsPerDay = 86'400;
  constexpr std::size_t kLongestRecipient = 40;
  const std::string member = name.substr(name.rfind('.') + 1);
  if (text.size() > kLongestRecipient || std::ranges::none_of(text, boost::is_digit())) return "";
  const std::time_t now = trial_unix_time();
  const std::optional<double> time = time_in(text, now);
  if (has_word(member, " at date until through end expire expiry expiration due renew ")) {
    return time ? period_text((*time - static_cast<double>(now)) / kSecondsPerDay, context.periods[name])
                : "";
  }
  if (names_moment(member) || (!number_in(text) && time) ||
      has_word(member, " since code key pin card cvc cvv otp password secret "))
    return "";
  const bool is_quantity = number_in(text) && role_of_column({}, member) == ColumnRole::amount;
  const bool is_recipient = is_content(name) &&
                            has_word(member, " channel chat room phone user member team role list ") &&
                            text.find(' ') == text.npos;
  return is_quantity || is_recipient ? context.normalized(text) : "";
}

// An API that is not about money has no amounts, so its other fields are compared too.
void add_content(Values& terms, const std::string& name, const Fields& value, const TermContext& context) {
  const auto& normalized = context.normalized;
  constexpr std::size_t kLongestFieldName = 120;
  constexpr double kSmallestUnixTime = 1e9;
  if (name.size() > kLongestFieldName) return;
  const std::string text = value.is_structured() ? "" : plain_text(value);
  if (std::string term = business_term(name, text, context); !term.empty()) {
    terms.emplace(name, std::move(term));
    return;
  }
  if (!is_content(name)) return;
  // Slack's webhooks take JSON in a field of a form.
  const Fields inner = text.starts_with("{\"") && Fields::accept(text) ? request_fields(text) : Fields();
  if (value.is_structured() || inner.is_object()) {
    for (const auto& member : (inner.is_object() ? inner : value).items()) {
      // A body in another format, such as XML, gives names that are no names.
      if (member.key().find_first_of("<\r\n") != std::string::npos) continue;
      add_content(terms, name + (name.empty() ? "" : ".") + without_varying_words(normalized(member.key())),
                  member.value(), context);
    }
  } else if (value.is_boolean() || (value.is_number() && value < kSmallestUnixTime)) {
    terms.emplace(name, normalized(text));
  } else if (value.is_string() && !is_own_event_id(normalized(text))) {
    terms.emplace(name, content_text(normalized(text)));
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
  const ApiFile* const known = known_api_of(host, http, request.product);
  route = route_for(host.file, request);
  rules = rules_for(request, {&default_api(), known, &host.file});
  for (const std::string& name : rules.account_headers.value_or(std::vector<std::string>())) {
    account_header_ = name;
    request.account = http.field(name);
    if (!request.account.empty()) break;
  }
  logs_in = is_login_request(request, names_job);
  const std::string procedure = host.is_provider() ? "" : procedure_of(http);
  const std::optional<ApiEffect> known_effect = rules_for(request, {known}).effect;
  only_computes = host.is_provider() && known_effect == ApiEffect::none && !has_declared_effect();
  effect = effect_of(*this, procedure, known_effect);
  reads_by_name = effect == ApiEffect::none && !request.is_lookup() && !logs_in && !known_effect &&
                  !has_declared_effect() && host.file.rules.effect != ApiEffect::none &&
                  request.method == "POST" && !is_graphql_query(request);
  request.sets = known_effect == ApiEffect::idempotent;
  appends = (has_declared_effect() ? effect : known_effect) == ApiEffect::once;
  operation = path_form_ =
      operation_of(host.is_provider() ? request.path : without_long_segments(request.path));
  const std::string verb = request.method == "POST" ? procedure : request.method;
  if (!host.is_provider())
    request.operation = operation = host.name + path_form_ + (verb.empty() ? "" : " (" + verb + ")");
  if (writes()) find_key(http, key_field);
}

void ApiCall::find_key(const HttpRequest& http, const std::string& key_field) {
  if (host.is_provider() && !key_field.empty() &&
      rules.key_places.value().front().kind != KeyPlace::Kind::field) {
    rules.key_places = {{KeyPlace::Kind::field, key_field}};
    rules.shares_keys = false;  // a charge and its capture can have the same reference
  }
  const RequestKey key = key_in(http, rules);
  request.key = key.value;
  if (!key.value.empty()) {
    if (rules.assumes_keys == true && !host.name.empty()) guessed_key = key_place_text(key.place);
  } else if (const RequestKey unread = key_in(http, default_api().rules); !unread.value.empty()) {
    ignored_key = key_place_text(unread.place);
  }
}

Values ApiCall::terms(const TermContext& context) const {
  Values all = terms_of(request);
  constexpr std::size_t kLongestAccount = 200;
  if (!request.account.empty()) all[account_header_] = request.account.substr(0, kLongestAccount);
  for (auto& term : all) term.second = context.normalized(term.second);
  if (host.is_provider()) return all;
  if (all.contains(kPathTerm)) all[kPathTerm] = without_long_segments(all[kPathTerm]);
  const Fields list = request.body.starts_with('[') ? Fields::parse(request.body, nullptr, false) : Fields();
  Values content;
  add_content(content, "", list.is_array() ? list : request_fields(request.body), context);
  add_content(content, "", request_fields(request.query), context);
  constexpr std::size_t kMostNamedTerms = 24;
  std::string rest;
  for (const auto& [name, value] : content) {
    if (all.size() < kMostNamedTerms) {
      all.emplace(name, value);
    } else {
      rest.append(name).append(value);
    }
  }
  if (!rest.empty()) all["other fields"] = short_digest(rest);
  return all;
}

}  // namespace ackboard::trial
