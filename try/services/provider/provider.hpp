// The mock payment provider, served over HTTP at $PAYMENTS_URL.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Provider {
  static constexpr std::array kOptions{
      OptionSpec{"provider", "NAME",
                 "Mock stripe, paypal or checkout_com; stripe also redirects the Node and Python SDKs",
                 "The API that the mock provider imitates: stripe, paypal or checkout_com. With stripe, "
                 "Ackboard also redirects Stripe's Node and Python SDKs to the mock."},
      OptionSpec{
          "objects", "JSON", "Change the provider's objects by type, or add objects by ID",
          "Fields for the objects of each payment, by type, and further objects of the provider, by ID."},
      OptionSpec{"key", "FIELD",
                 "The provider deduplicates by this field of the body, such as metadata.order",
                 "The field of a request's body that the mock provider uses as its idempotency key, such as "
                 "metadata.order."}};
  static const ServiceKind kKind;
};

}  // namespace ackboard::trial
