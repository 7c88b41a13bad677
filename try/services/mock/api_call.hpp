// What a request to a mock means: its operation, its kind of effect, its idempotency key and its terms.
#pragma once

#include "try/core/facts.hpp"
#include "try/core/net/http_request.hpp"
#include "try/services/mock/mocked_host.hpp"
#include "try/services/mock/request_key.hpp"
#include "try/services/provider/provider_request.hpp"

namespace ackboard::trial {

// Makes the terms of one payment comparable with those of another.
struct TermContext {
  std::function<std::string(const std::string&)> normalized;  // replaces the IDs in a text with placeholders
  std::map<std::string, std::vector<double>>& periods;        // by field, the days until its earlier dates
};

struct ApiCall {
  // `product` and `key_field` are the trial's settings for the provider. `names_job` says whether the target
  // or the body has a payment's ID.
  ApiCall(const MockedHost& to, const HttpRequest& http, Product product, const std::string& key_field,
          bool names_job);

  [[nodiscard]] bool writes() const { return effect != ApiEffect::none; }
  [[nodiscard]] bool has_response() const { return route != nullptr && route->response.is_given(); }
  [[nodiscard]] bool has_declared_effect() const { return route != nullptr && route->rules.effect; }
  // "GET /users/*", as a response file would name it.
  [[nodiscard]] std::string route_name() const { return request.method + " " + path_form_; }
  [[nodiscard]] Values terms(const TermContext& context) const;

  const MockedHost& host;
  ProviderRequest request;
  const MockRoute* route = nullptr;  // in the user's file
  ApiRules rules;
  bool appends = false;  // each execution is an effect, also if no stored object changes
  // Each POST to the provider has the injection points of a charge, even one that is no effect, like a
  // preview.
  bool only_computes = false;
  bool logs_in = false;
  ApiEffect effect = ApiEffect::none;
  // "/v1/charges" at the provider. Elsewhere "slack.com/api/chat.postMessage" or "example.com/users/* (PUT)".
  std::string operation;
  bool reads_by_name = false;  // only a word in its path says that this request changes nothing
  std::string guessed_key;     // "the header Idempotency-Key", if no file says whether the API has keys
  std::string ignored_key;     // the place of something that looks like a key, which the API does not read

 private:
  void find_key(const HttpRequest& http, const std::string& key_field);

  std::string path_form_;  // without IDs and secrets
  std::string account_header_;
};

}  // namespace ackboard::trial
