// What the mock provider remembers in one run: its idempotency keys and its objects.
#pragma once

#include <map>

#include "try/services/mock/api_rules.hpp"
#include "try/services/provider/object_store.hpp"

namespace ackboard::trial {

// Copies continue the same sequence of object IDs.
class ProviderBook {
 public:
  explicit ProviderBook(ProviderRules rules = {}, std::uint32_t last_id = 1000)
      : objects(last_id), rules_(rules) {}

  // `execute` is not called for a request whose key or unique value is known.
  ProviderAnswer answer(const ProviderRequest& request, const ApiRules& api,
                        const std::function<ProviderAnswer()>& execute);
  // Uses the book's own objects, and the built-in rules of the request's product.
  ProviderAnswer answer(const ProviderRequest& request);
  // Charges nothing and returns 503. With `replays_errors`, a retry with the same key gets that error again.
  ProviderAnswer fail(const ProviderRequest& request, const ApiRules& api = {});

  ObjectStore objects;

 private:
  struct First {
    std::string route, request;
    ProviderAnswer answer;
  };
  using Scoped = std::array<std::string, 3>;  // the account, the route and the value

  static Scoped scoped_key(const ProviderRequest& request, const ApiRules& api);
  [[nodiscard]] ProviderAnswer repeat(const First& first, const ProviderRequest& request,
                                      const ApiRules& api) const;
  ProviderAnswer unless_duplicate(const ProviderRequest& request, const ApiRules& api,
                                  const std::function<ProviderAnswer()>& execute);

  ProviderRules rules_;
  std::map<Scoped, First> by_key_;
  std::map<Scoped, std::string> unique_values_;  // each with the ID of its object
};

}  // namespace ackboard::trial
