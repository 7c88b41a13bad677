#include "try/sources/message/sequence.hpp"

#include <boost/algorithm/string.hpp>
#include <expected>

#include "io/files/whole_file.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "try/core/limits.hpp"
#include "try/core/url.hpp"
#include "try/secrets/secrets.hpp"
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

std::expected<void, std::string> check_listed_member(const std::string& name, const Fields& value,
                                                     const TrialOptions& options) {
  const std::string text = plain_text(value);
  if (name == "body") {
    if (value.is_string() || value.is_structured()) return {};
    return std::unexpected("the body must be JSON, a text or @FILE");
  }
  if (name == "optional") {
    if (value.is_boolean()) return {};
    return std::unexpected("\"optional\" must be true or false");
  }
  if (name == "headers") {
    if (!(options.setting("sqs") + options.setting("enqueue")).empty() ||
        options.setting("trigger") == "eventbridge")
      return std::unexpected("this source sends no headers");
    if (value.is_object()) return {};
    return std::unexpected("the headers must be an object of names and values");
  }
  if (name == "event") {
    const std::vector<std::string> types = stripe_event_types();
    if (std::ranges::count(types, text) > 0) return {};
    return std::unexpected("there is no built-in event " + in_quotes(text) +
                           choice_advice(text, {types.begin(), types.end()}));
  }
  if (name != "path" && name != "method")
    return std::unexpected("there is no member " + in_quotes(name) +
                           choice_advice(name, {"body", "event", "headers", "path", "method", "optional"}));
  if (!sends_requests(options)) return std::unexpected("only an HTTP request has a " + name);
  if (name == "method") {
    if (!text.empty() && boost::all(text, boost::is_upper())) return {};
    return std::unexpected("the method must be a word such as GET");
  }
  if (options.setting("webhook").empty() && boost::contains(text, "?"))
    return std::unexpected("with --lambda, a path cannot have a query");
  if (text.starts_with('/') && boost::all(text, boost::is_graph())) return {};
  return std::unexpected("the path must start with / and have no spaces");
}

std::expected<std::string, std::string> read_listed_body(const Fields& given) {
  std::string body = template_text(given);
  if (!body.starts_with('@')) return body;
  const std::string file = body.substr(1);
  const std::optional<std::string> bytes = read_whole_file(file);
  if (!bytes) return std::unexpected("cannot read " + file);
  try {
    check_limit(file, bytes->size(), limits::kJsonOption);
    check_json_limits(file, *bytes);
  } catch (const LimitExceeded& excess) {
    return std::unexpected(excess.what());
  }
  return payload_of_file(*bytes);
}

// A message gets all its headers and its path, because those of the usual message may still change.
std::expected<void, std::string> read_listed_message(Fields message, Form form, TrialOptions& options) {
  if (!message.is_object())
    return std::unexpected(R"(expected an object, such as {"body": {"order": "{id}"}})");
  for (const auto& member : message.items()) {
    if (auto checked = check_listed_member(member.key(), member.value(), options); !checked) return checked;
  }
  if (message.contains("body") && message.contains("event"))
    return std::unexpected("give a body or an event, not both");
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
  if (message.value("optional", false)) settings["optional"] = "true";
  if (message.contains("event"))
    settings["payload"] = listed_event(
        stripe_event(text_at(message, "event"), object_changes(options, kSampleJob), kSampleJob), form);
  if (!message.contains("body")) return {};
  return read_listed_body(message.at("body")).transform([&](std::string body) {
    settings["payload"] = std::move(body);
  });
}

void set_usual_path(TrialOptions& options, const std::string& path) {
  std::string& url = options.settings["webhook"];
  if (!url.empty()) url = url.substr(0, url.starts_with('/') ? 0 : url.size() - Url(url).rest.size()) + path;
}

void choose_usual_message(const Fields& list, TrialOptions& options) {
  const auto has_own_body = [](const auto& each) { return each.second.contains("payload"); };
  const auto first = std::find_if(list.begin(), list.end(), [](const Fields& each) {
    return each.value("method", "POST") == "POST" && !each.value("optional", false);
  });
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
  if (first->contains("path")) set_usual_path(options, template_text(first->at("path")));
}

std::string usual_template(const TrialOptions& options) {
  const SourceKind& source = source_of(options);
  return !source_has(source, SourceProperty::sends_events) && options.setting("payload").empty()
             ? std::string(source.payload)
             : events_of(options).usual;
}

// Makes one history of the built-in events and the usual one: their times follow the list, and an event has
// the state that the next one says it has changed.
void align_built_in_events(TrialOptions& options) {
  const Fields list = with_sample_number(options.setting("sequence")),
               changes = object_changes(options, kSampleJob);
  const auto built_in =
      std::find_if(list.begin(), list.end(), [](const Fields& each) { return each.contains("event"); });
  // After an error in the list, some of its messages are missing.
  if (!list.is_array() || built_in == list.end() || options.sequence.size() != list.size()) return;
  const Fields now = field_at(stripe_event(text_at(*built_in, "event"), changes, kSampleJob), "created");
  Fields next;
  for (std::size_t number = list.size(); number > 0; --number) {
    MessageSettings& settings = options.sequence.at(listed_form(number));
    const bool is_usual = !settings.contains("payload");
    Fields event =
        Fields::parse(fill_template(is_usual ? usual_template(options) : settings.at("payload"), kSampleJob),
                      nullptr, false);
    if (text_at(event, "object") != "event" || list.at(number - 1).contains("body")) continue;
    if (now.is_number_integer())
      event["created"] = now.get<std::int64_t>() - age_in_seconds(listed_form(number));
    const Fields previous = field_along(next, "data.previous_attributes");
    if (previous.is_object() && field_along(next, "data.object") == field_along(event, "data.object") &&
        text_at(next, "type") != text_at(event, "type"))
      merge_fields(event["data"]["object"], previous);
    settings["payload"] = as_template(event);
    next = std::move(event);
  }
}

// The first message that always comes, unless it is no POST.
std::optional<Form> first_required_message(const TrialOptions& options) {
  for (const auto& [form, settings] : options.sequence) {
    if (form == Form::sum) break;
    if (settings.contains("optional")) continue;
    if (message_property(options_for(options, form), "method").value_or("POST") == "POST") return form;
    break;
  }
  return std::nullopt;
}

std::expected<void, std::string> build_shopify_order(TrialOptions& options) {
  const std::string topic = options.setting("shopify");
  Fields order = with_sample_number(options.setting("payload"));
  if (!topic.starts_with("orders/") || topic == "orders/create" || !order.is_object())
    return std::unexpected(
        "--sequence shopify-order needs the topic that follows orders/create, such as --shopify "
        "orders/cancelled");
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
  return {};
}

// The refunds are round tenths of the charge, so that a share of each needs no rounding.
std::expected<void, std::string> build_stripe_refunds(TrialOptions& options) {
  Fields event = Fields::parse(fill_template(events_of(options).usual, kSampleJob), nullptr, false);
  const Fields amount = field_along(event, "data.object.amount");
  if (text_at(event, "type") != "charge.refunded" || !amount.is_number_integer() || amount < 10 ||
      !field_along(event, "data.object.amount_refunded").is_number())
    return std::unexpected(
        "--sequence stripe-refunds needs --event charge.refunded, or such an event in --payload");
  const std::int64_t tenth = (amount.get<std::int64_t>() + 1) / 10;
  event["data"]["object"].erase("refunds");
  for (const auto& [form, before, after] :
       {std::tuple(Form::listed_1, 0, 3), {Form::listed_2, 3, 7}, {Form::sum, 0, 7}}) {
    merge_fields(event["data"]["object"], {{"refunded", false}, {"amount_refunded", after * tenth}});
    event["data"]["previous_attributes"] = {{"amount_refunded", before * tenth}};
    options.sequence[form]["payload"] = listed_event(event, form);
  }
  return {};
}

}  // namespace

std::expected<void, std::string> read_sequence(TrialOptions& options) {
  const std::string given = options.setting("sequence");
  if (!given.empty() && source_has(options, SourceProperty::finds_due_work))
    return std::unexpected("--sequence does not apply to --cron");
  if (given == kStripeRefunds && sends_default_event(options)) options.settings["event"] = "charge.refunded";
  if (given.empty() || given == kShopifyOrder || given == kStripeRefunds) return {};
  if (given.find_first_of("[{") == given.npos)
    return std::unexpected("there is no built-in sequence " + in_quotes(given) +
                           choice_advice(given, {kShopifyOrder, kStripeRefunds, "a JSON list"}));
  const Fields list = with_sample_number(given);
  if (const auto checked = check_json_syntax(given); list.is_discarded() && !checked)
    return std::unexpected("--sequence " + checked.error());
  if (!list.is_array() || list.size() < 2 || list.size() > kLongestSequence)
    return std::unexpected("--sequence must be a JSON list of 2 to " + std::to_string(kLongestSequence) +
                           R"( messages, such as [{"body": {"order": "{id}"}}, {"path": "/cancel/{id}"}])");
  for (std::size_t number = 0; const Fields& message : list) {
    const Form form = listed_form(++number);
    if (const auto read = read_listed_message(message, form, options); !read)
      return std::unexpected(listed_error(form, read.error()));
  }
  if (std::ranges::all_of(options.sequence,
                          [](const auto& each) { return each.second.contains("optional"); }))
    return std::unexpected("--sequence needs a message that is not optional");
  choose_usual_message(list, options);
  return {};
}

std::expected<void, std::string> complete_sequence(TrialOptions& options) {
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
      return std::unexpected(
          listed_error(form, "it has no payment ID. Put {id}, {number} or {uuid} in its body or path"));
    const std::string error = sends_requests(options) ? EventHeaders(options_for(options, form)).error() : "";
    if (!error.empty()) return std::unexpected(listed_error(form, error));
  }
  align_built_in_events(options);
  return {};
}

std::map<Form, std::string> optional_messages(const TrialOptions& options) {
  std::map<Form, std::string> texts;
  for (const auto& [form, settings] : options.sequence) {
    if (!settings.contains("optional")) continue;
    std::string text =
        message_id_prefix(form) + (settings.contains("payload") ? "" : usual_template(options));
    for (const auto& each : settings) text += " " + each.second;
    texts[form] = without_secrets(options, text);
  }
  return texts;
}

bool has_message_before_usual(const TrialOptions& options) {
  if (!first_required_message(options)) return false;
  TrialOptions other = options;
  make_first_message_usual(other);
  return usual_template(other) != usual_template(options) ||
         other.setting("webhook") != options.setting("webhook") ||
         headers_for(other, kSampleJob) != headers_for(options, kSampleJob);
}

void make_first_message_usual(TrialOptions& options) {
  for (auto& [form, settings] : options.sequence) {
    settings.try_emplace("payload", usual_template(options));
    settings.try_emplace("shopify", options.setting("shopify"));
  }
  const TrialOptions first = options_for(options, first_required_message(options).value_or(Form::listed_1));
  for (const char* const name : {"payload", "headers", "shopify"})
    options.settings[name] = first.setting(name);
  for (const char* const name : {"event", "older"}) options.settings.erase(name);
  if (const auto path = message_property(first, "path")) set_usual_path(options, *path);
  if (options.setting("webhook").empty()) options.settings["message"] = first.setting("message");
}

}  // namespace ackboard::trial
