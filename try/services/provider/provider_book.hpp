// What the mock provider remembers in one run: its idempotency keys and its objects.
#pragma once

#include <map>

#include "try/services/provider/object_store.hpp"

namespace ackboard::trial {

// Copies continue the same sequence of object IDs.
class ProviderBook {
 public:
  explicit ProviderBook(ProviderRules rules = {}, std::uint32_t last_id = 1000)
      : objects(last_id), rules_(rules) {}

  // `execute` replaces the book's own objects. It is not called for a request whose key is known.
  ProviderAnswer answer(const ProviderRequest& request, std::function<ProviderAnswer()> execute = {});
  // Charges nothing and returns 503. With `replays_errors`, a retry with the same key gets that error again.
  ProviderAnswer fail(const ProviderRequest& request);

  ObjectStore objects;

 private:
  struct First {
    std::string request;
    ProviderAnswer answer;
  };
  ProviderRules rules_;
  std::map<std::string, First> by_key_;
};

}  // namespace ackboard::trial
