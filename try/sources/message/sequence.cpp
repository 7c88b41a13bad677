#include "try/sources/message/sequence.hpp"

#include <boost/algorithm/string.hpp>

#include "io/files/whole_file.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "try/core/limits.hpp"
#include "try/core/url.hpp"
#include "try/services/provider/events.hpp"
#include "try/services/provider/stripe_objects.hpp"
#include "try/sources/message/body.hpp"
#include "try/sources/message/payload_format.hpp"
#include "try/sources/message/properties.hpp"
#include "try/sources/webhook/signature.hpp"

namespace ackboard::trial {
namespace {

using MessageSettings = std::map<std::string, std::string>;

constexpr std::string_view kShopifyOrder = "shopify-order", kStripeRefunds = "stripe-refunds";

std::string choice_advice(const std::string& name, const std::vector<std::string_view>& known) {
  const std::string nearest = nearest_name(name, known);
  return nearest.empty() ? ". Use " + alternatives({known.begin(), known.end()})
                         : ". Did you mean " + in_quotes(nearest) + "?";
}

std::string listed_error(Form form, const std::string& error) {
  return "--sequence, message " + std::to_string(listed_number(form)) + ": " + error;
}

bool sends_requests(const TrialOptions& options) {
  return !options.setting("webhook").empty() || options.setting("trigger").ends_with("-api");
}

Fields with_sample_number(const std::string& text) {
  return Fields::parse(boost::replace_all_copy(text, "{number}", std::to_string(kSampleJob)), nullptr, false);
}

std::string template_text(const Fields& value) {
  return boost::replace_all_copy(plain_text(value), std::to_string(kSampleJob), "{number}");
}

std::string listed_member_error(const std::string& name, const Fields& value, const TrialOptions& options) {
  const std::string text = plain_text(value);
  if (name == "body")
    return value.is_string() || value.is_structured() ? "" : "the body must be JSON, a text or @FILE";
  if (name == "headers") {
    if (!(options.setting("sqs") + options.setting("enqueue")).empty() ||
        options.setting("trigger") == "eventbridge")
      return "this source sends no headers";
    return value.is_object() ? "" : "the headers must be an object of names and values";
  }
  if (name == "event") {
    const std::vector<std::string> types = stripe_event_types();
    return std::ranges::count(types, text) > 0 ? ""
                                               : "there is no built-in event " + in_quotes(text) +
                                                     choice_advice(text, {types.begin(), types.end()});
  }
  if (name != "path" && name != "method")
    return "there is no member " + in_quotes(name) +
           choice_advice(name, {"body", "event", "headers", "path", "method"});
  if (!sends_requests(options)) return "only an HTTP request has a " + name;
  if (name == "method")
    return !text.empty() && boost::all(text, boost::is_upper()) ? ""
                                                                : "the method must be a word such as GET";
  if (options.setting("webhook").empty() && boost::contains(text, "?"))
    return "with --lambda, a path cannot have a query";
  return text.starts_with('/') && boost::all(text, boost::is_graph())
             ? ""
             : "the path must start with / and have no spaces";
}

std::string read_listed_body(const Fields& given, std::string& body) {
  body = template_text(given);
  if (!body.starts_with('@')) return "";
  const std::string file = body.substr(1);
  const std::optional<std::string> bytes = read_whole_file(file);
  if (!bytes) return "cannot read " + file;
  try {
    check_limit(file, bytes->size(), limits::kJsonOption);
    check_json_limits(file, *bytes);
  } catch (const LimitExceeded& excess) {
    return excess.what();
  }
  body = payload_of_file(*bytes);
  return "";
}

// A message gets all its headers and its path, because those of the usual message may still change.
std::string read_listed_message(Fields message, Form form, TrialOptions& options) {
  if (!message.is_object()) return R"(expected an object, such as {"body": {"order": "{id}"}})";
  for (const auto& member : message.items()) {
    if (std::string error = listed_member_error(member.key(), member.value(), options); !error.empty())
      return error;
  }
  if (message.contains("body") && message.contains("event")) return "give a body or an event, not both";
  MessageSettings& settings = options.sequence[form];
  Fields headers = with_sample_number(options.setting("headers"));
  if (!headers.is_object()) headers = Fields();
  if (message.contains("headers")) headers.update(message.at("headers"));
  settings["headers"] = template_text(headers);
  if (const std::string url = options.setting("webhook"); !url.empty()) {
    const std::string path = url.starts_with('/') ? url : Url(url).rest;
    message.emplace("path", path.empty() ? "/" : path);
  }
  for (const std::string name : {"path", "method"}) {
    if (message.contains(name)) settings["message"] += name + "=" + template_text(message.at(name)) + '\0';
  }
  if (text_at(message, "method") == "GET") settings["payload"] = "";
  if (message.contains("event"))
    settings["payload"] = listed_event(
        stripe_event(text_at(message, "event"), object_changes(options, kSampleJob), kSampleJob), form);
  return message.contains("body") ? read_listed_body(message.at("body"), settings["payload"]) : "";
}

void choose_usual_message(const Fields& list, TrialOptions& options) {
  const auto has_own_body = [](const auto& each) { return each.second.contains("payload"); };
  const auto first = std::find_if(list.begin(), list.end(),
                                  [](const Fields& each) { return each.value("method", "POST") == "POST"; });
  if (first == list.end() || !std::ranges::all_of(options.sequence, has_own_body) ||
      !(options.setting("payload") + options.setting("event") + options.setting("github") +
        options.setting("shopify"))
           .empty())
    return;
  const MessageSettings& settings =
      options.sequence.at(listed_form(static_cast<std::size_t>(first - list.begin()) + 1));
  options.settings["event"] = sends_requests(options) ? text_at(*first, "event") : "";
  if (options.setting("event").empty()) options.settings["payload"] = settings.at("payload");
  if (first->contains("headers")) options.settings["headers"] = settings.at("headers");
  std::string& url = options.settings["webhook"];
  if (first->contains("path") && !url.empty())
    url = url.substr(0, url.starts_with('/') ? 0 : url.size() - Url(url).rest.size()) +
          template_text(first->at("path"));
}

std::string build_shopify_order(TrialOptions& options) {
  const std::string topic = options.setting("shopify");
  Fields order = with_sample_number(options.setting("payload"));
  if (!topic.starts_with("orders/") || topic == "orders/create" || !order.is_object())
    return "--sequence shopify-order needs the topic that follows orders/create, such as --shopify "
           "orders/cancelled";
  Fields created = order;
  for (const char* const name :
       {"cancelled_at", "cancel_reason", "closed_at", "fulfillment_status", "fulfillments", "refunds"}) {
    if (created.contains(name)) created[name] = created[name].is_array() ? Fields::array() : Fields();
  }
  if (topic == "orders/paid" || text_at(order, "financial_status") != "paid")
    created["financial_status"] = "pending";
  constexpr std::size_t kSecondsAt = std::string_view("2025-01-01T00:00:").size();
  if (std::string time = text_at(order, "created_at"); time.size() > kSecondsAt) {
    created["updated_at"] = time;
    if (text_at(order, "updated_at") == time) order["updated_at"] = time.replace(kSecondsAt, 2, "59");
  }
  options.sequence[Form::listed_1] = {{"shopify", "orders/create"}, {"payload", as_template(created)}};
  options.sequence[Form::listed_2] = {{"payload", as_template(order)}};
  return "";
}

// The refunds are round tenths of the charge, so that a share of each needs no rounding.
std::string build_stripe_refunds(TrialOptions& options) {
  Fields event = Fields::parse(fill_template(events_of(options).usual, kSampleJob), nullptr, false);
  const Fields amount = field_along(event, "data.object.amount");
  if (text_at(event, "type") != "charge.refunded" || !amount.is_number_integer() || amount < 10 ||
      !field_along(event, "data.object.amount_refunded").is_number())
    return "--sequence stripe-refunds needs --event charge.refunded, or such an event in --payload";
  const std::int64_t tenth = (amount.get<std::int64_t>() + 1) / 10;
  event["data"]["object"].erase("refunds");
  for (const auto& [form, before, after] :
       {std::tuple(Form::listed_1, 0, 3), {Form::listed_2, 3, 7}, {Form::sum, 0, 7}}) {
    merge_fields(event["data"]["object"], {{"refunded", false}, {"amount_refunded", after * tenth}});
    event["data"]["previous_attributes"] = {{"amount_refunded", before * tenth}};
    options.sequence[form]["payload"] = listed_event(event, form);
  }
  return "";
}

}  // namespace

std::string read_sequence(TrialOptions& options) {
  const std::string given = options.setting("sequence");
  if (!given.empty() && source_of(options).is_scheduled) return "--sequence does not apply to --cron";
  if (given == kStripeRefunds && sends_default_event(options)) options.settings["event"] = "charge.refunded";
  if (given.empty() || given == kShopifyOrder || given == kStripeRefunds) return "";
  if (given.find_first_of("[{") == given.npos)
    return "there is no built-in sequence " + in_quotes(given) +
           choice_advice(given, {kShopifyOrder, kStripeRefunds, "a JSON list"});
  const Fields list = with_sample_number(given);
  if (const std::string error = json_syntax_error(given); list.is_discarded() && !error.empty())
    return "--sequence " + error;
  if (!list.is_array() || list.size() < 2 || list.size() > kLongestSequence)
    return "--sequence must be a JSON list of 2 to " + std::to_string(kLongestSequence) +
           R"( messages, such as [{"body": {"order": "{id}"}}, {"path": "/cancel/{id}"}])";
  for (std::size_t number = 0; const Fields& message : list) {
    const Form form = listed_form(++number);
    if (const std::string error = read_listed_message(message, form, options); !error.empty())
      return listed_error(form, error);
  }
  choose_usual_message(list, options);
  return "";
}

std::string complete_sequence(TrialOptions& options) {
  if (options.setting("sequence") == kShopifyOrder) return build_shopify_order(options);
  if (options.setting("sequence") == kStripeRefunds) return build_stripe_refunds(options);
  for (auto& [form, settings] : options.sequence) {
    bool names_payment = !settings.contains("payload");
    for (auto& [name, value] : settings) {
      value = options.with_placeholders(value);
      names_payment = names_payment || has_id_placeholder(value);
    }
    settings["message"].insert(0, options.setting("message"));
    if (!names_payment)
      return listed_error(form, "it has no payment ID. Put {id}, {number} or {uuid} in its body or path");
    const std::string error = sends_requests(options) ? EventHeaders(options_for(options, form)).error() : "";
    if (!error.empty()) return listed_error(form, error);
  }
  return "";
}

}  // namespace ackboard::trial
