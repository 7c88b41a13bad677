// The mock payment provider, served over HTTP at $PAYMENTS_URL. It also answers for the hosts of --mock.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Provider {
  static constexpr std::array kOptions{
      OptionSpec{"provider", "NAME", "Mock stripe, paypal or checkout_com; stripe also redirects its SDKs",
                 "The API that the mock provider imitates: stripe, paypal or checkout_com. With stripe, "
                 "Ackboard also redirects Stripe's SDKs to the mock."},
      OptionSpec{
          "objects", "JSON", "Change the provider's objects by type, or add objects by ID",
          "Fields for the objects of each payment, by type, and further objects of the provider, by ID."},
      OptionSpec{"stripe-version", "DATE",
                 "Send only the fields of this Stripe API version, such as 2025-03-31",
                 "The Stripe API version of your endpoint, such as 2025-03-31. Built-in events and objects "
                 "then have only its fields."},
      OptionSpec{"key", "FIELD",
                 "The provider deduplicates by this field of the body, such as metadata.order",
                 "The field of a request's body that the mock provider uses as its idempotency key, such as "
                 "metadata.order."},
      OptionSpec{"mock", "HOST[=FILE]",
                 "Serve this HTTPS host from the trial, with the responses in FILE (repeatable)",
                 "The HTTPS hosts that the trial serves. Each has true, the name of a response file, or its "
                 "content.",
                 OptionSpec::Scope::portable, OptionSpec::Form::hosts},
      OptionSpec{"isolate", "", "Run your consumer in a private network that has only the trial's servers",
                 "Whether your consumer runs in a private network that has only the trial's servers.",
                 OptionSpec::Scope::portable, OptionSpec::Form::flag}};
  static const ServiceKind kKind;
  static const Participant kApi;  // the same injection points in the words for any API
};

}  // namespace ackboard::trial
