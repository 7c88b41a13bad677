// Sends signed events as a payment provider does, and repeats each one until the endpoint responds with 2xx.
#pragma once

#include "try/core/kind.hpp"

namespace ackboard::trial {

struct Webhook {
  static constexpr std::array kOptions{
      OptionSpec{"webhook", "URL", "Send payment events to this path or local URL",
                 "The path (/webhook) or local URL where your endpoint receives events."},
      OptionSpec{"event", "TYPE", "Send this Stripe event (default: payment_intent.succeeded)",
                 "The type of the built-in Stripe event to send, such as checkout.session.completed."},
      OptionSpec{"github", "EVENT", "Send this GitHub event, such as pull_request.opened",
                 "The event to send with GitHub's headers and signatures, such as pull_request.opened."},
      OptionSpec{"shopify", "TOPIC", "Send this Shopify topic, such as orders/paid",
                 "The topic to send with Shopify's headers and signature, such as orders/paid."},
      OptionSpec{
          "older", "JSON", "An earlier event or message for the same payment, to be sent late",
          "The body of an earlier event or message for the same payment, which Ackboard sends out of order."},
      OptionSpec{
          "headers", "JSON", "More headers for each event; a value may have {secret} or {sha256_hex}",
          "More headers for each event. A value may contain {id}, {secret}, {time}, or an HMAC such as "
          "{sha256_hex} or {sha256_base64}."},
      OptionSpec{"signed", "TEXT", "The text that an HMAC in --headers signs (default: {body})",
                 "The text that an HMAC in headers signs, such as {time}.{body}. The default is {body}."},
      OptionSpec{"final-status", "LIST", "The sender does not retry after these statuses: 4xx, or 400,422",
                 "The statuses after which the sender does not retry: 4xx, or a list such as 400,422."},
      OptionSpec{"may-refuse", "",
                 "Accept a payment that gets a status of --final-status if it has no net effect",
                 "Whether a payment that a fault makes your endpoint refuse with a final status may have no "
                 "net effect.",
                 OptionSpec::Scope::portable, OptionSpec::Form::flag}};
  // The second is an endpoint with a background worker.
  static constexpr std::array kSupport{
      SourceSupport{.option = "webhook",
                    .properties = {SourceProperty::responds_to_sender, SourceProperty::sends_events,
                                   SourceProperty::has_inferred_board},
                    .supported = {Feature::second_event, Feature::replay},
                    .needless = {Feature::republish, Feature::batch, Feature::batch_twin},
                    .limits = {Feature::long_outage, Feature::unreadable}},
      SourceSupport{.option = "worker",
                    .properties = {SourceProperty::hands_to_worker, SourceProperty::responds_to_sender,
                                   SourceProperty::sends_events, SourceProperty::has_inferred_board},
                    .supported = {Feature::second_event, Feature::replay},
                    .needless = {Feature::republish, Feature::batch, Feature::batch_twin},
                    .limits = {Feature::unreadable}}};
  static const SourceKind kKind;
};

}  // namespace ackboard::trial
