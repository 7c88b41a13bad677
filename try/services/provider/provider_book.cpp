#include "try/services/provider/provider_book.hpp"

#include <algorithm>

namespace ackboard::trial {
namespace {

Fields parameters_of(const ProviderRequest& request) {
  Fields parameters = request_fields(request.body);
  if (!request.query.empty()) merge_fields(parameters, request_fields(request.query));
  return parameters;
}

// The same text for the same parameters in any order. A body that has none, such as XML, counts as it is.
std::string fingerprint_of(const ProviderRequest& request, const Fields& parameters) {
  const bool is_opaque = request.body.starts_with('<') || request.body.starts_with('[') ||
                         (parameters.empty() && !request.body.starts_with('{'));
  return request.method + " " + request.path + "\n" + (is_opaque ? request.body : json_text(parameters));
}

}  // namespace

bool is_preparation(const std::string& operation, const std::vector<std::string>& operations) {
  return operation.ends_with("/payment_intents") &&
         std::find(operations.begin(), operations.end(), operation + "/*/confirm") != operations.end();
}

std::string operation_of(std::string_view path) {
  std::string operation;
  while (!path.empty()) {
    path.remove_prefix(1);  // the slash
    const std::string_view segment = path.substr(0, path.find('/'));
    const bool is_id = segment.size() > 3 && segment.find_first_of("0123456789") != std::string_view::npos;
    operation += "/" + (is_id ? "*" : std::string(segment));
    path.remove_prefix(segment.size());
  }
  return operation;
}

ProviderAnswer ProviderBook::answer(const ProviderRequest& request, std::function<ProviderAnswer()> execute) {
  const Fields parameters = parameters_of(request);
  if (!execute) execute = [&] { return objects.execute(request, parameters); };
  if (request.is_lookup()) return execute();
  if (rules_.requires_key && request.key.empty())
    return provider_error(400, "An idempotency key is required.");
  if (!rules_.knows_keys || request.key.empty()) return execute();
  const bool is_stripe = request.product == Product::stripe;
  if (is_stripe && request.method == "DELETE") return execute();
  const std::size_t longest_key = request.product == Product::paypal ? 108 : 255;
  if (request.key.size() > longest_key)
    return provider_error(
        400, "An idempotency key can have at most " + std::to_string(longest_key) + " characters.");
  const std::string fingerprint = fingerprint_of(request, parameters);
  if (const auto first = by_key_.find(request.key); first != by_key_.end()) {
    ProviderAnswer answer = first->second.answer;
    answer.is_new = false;
    answer.is_replay = true;
    answer.note = std::string("The provider recognizes the idempotency key and ") +
                  (answer.status < 400 ? "does not charge again." : "replays its error.");
    if (first->second.request == fingerprint || !rules_.compares_requests) return answer;
    answer = provider_error(is_stripe ? 400 : 422, "This idempotency key was used for a different request.",
                            {{"type", "idempotency_error"}});
    answer.is_key_reused = true;
    return answer;
  }
  ProviderAnswer answer = execute();
  // Stripe stores every result, unless a parameter was invalid.
  const bool is_invalid =
      answer.status != 200 && answer.body.find(R"("code":"parameter_)") != std::string::npos;
  if (answer.status < 400 || (is_stripe && !is_invalid)) by_key_[request.key] = {fingerprint, answer};
  return answer;
}

ProviderAnswer ProviderBook::fail(const ProviderRequest& request) {
  ProviderAnswer error = provider_error(503, "The provider cannot do this now. Nothing was charged.");
  if (rules_.replays_errors && !request.key.empty() && !request.is_lookup())
    by_key_.try_emplace(request.key, First{fingerprint_of(request, parameters_of(request)), error});
  return error;
}

}  // namespace ackboard::trial
