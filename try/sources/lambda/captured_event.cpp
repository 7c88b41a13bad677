#include "try/sources/lambda/captured_event.hpp"

#include <boost/algorithm/string.hpp>
#include <expected>

#include "try/services/provider/events.hpp"
#include "try/sources/lambda/trigger.hpp"
#include "try/sources/message/body.hpp"
#include "try/sources/message/captured.hpp"
#include "try/sources/message/json_path.hpp"
#include "try/sources/webhook/senders.hpp"

namespace ackboard::trial {
namespace {

// A template is no JSON where {number} has no quotes, so it is read with this number.
constexpr const char* kStandInNumber = "987654321";

struct SplitEvent {
  const Trigger* trigger = nullptr;
  std::string body, rest;
};

Fields::json_pointer pointer_to(std::string_view path) { return Fields::json_pointer(std::string(path)); }

// Reports mask the value of a header, but not the items of an array.
void move_cookies_to_header(Fields& record) {
  std::vector<std::string> cookies;
  for (const Fields& cookie : field_at(record, "cookies")) cookies.push_back(plain_text(cookie));
  record.erase("cookies");
  if (!cookies.empty()) merge_fields(record["headers"], {{"cookie", boost::join(cookies, "; ")}});
}

// An SQS message can hold an EventBridge event. So with --trigger, only an event of that trigger is split.
SplitEvent split_event(const std::string& text, const std::string& trigger_name) {
  const Fields event =
      Fields::parse(boost::replace_all_copy(text, "{number}", kStandInNumber), nullptr, false);
  const Fields& records = field_at(event, "Records");
  for (const Trigger& trigger : triggers()) {
    Fields record = !trigger.has_records                     ? event
                    : records.is_array() && !records.empty() ? records.front()
                                                             : Fields();
    const Fields::json_pointer body_at = pointer_to(trigger.body);
    if ((!trigger_name.empty() && trigger_name != trigger.name) || !record.is_object() ||
        !record.contains(pointer_to(trigger.mark)) || !record.contains(body_at))
      continue;
    std::string body = plain_text(std::exchange(record[body_at], nullptr));
    if (field_at(record, "isBase64Encoded") == true) body = template_of_file(bytes_of_base64(body));
    record.erase("multiValueHeaders");
    move_cookies_to_header(record);
    const auto as_template = [](const std::string& each) {
      return boost::replace_all_copy(each, kStandInNumber, "{number}");
    };
    if (!boost::contains(text, "{number}")) return {&trigger, body, json_text(record)};
    return {&trigger, as_template(body), as_template(json_text(record))};
  }
  return {};
}

// --id may give a path from the top of the event.
std::string ids_within_body(const std::string& ids, const Trigger& trigger) {
  const std::string start =
      (trigger.has_records ? "Records.0." : "") + plain_path(std::string(trigger.body)) + ".";
  std::vector<std::string> names;
  boost::split(names, ids, boost::is_any_of(","));
  for (std::string& name : names) {
    if (const std::string path = plain_path(boost::trim_copy(name)); path.starts_with(start))
      name = path.substr(start.size());
  }
  return boost::join(names, ",");
}

// API Gateway gets the events that --webhook would get.
std::expected<void, std::string> expand_stripe_event(TrialOptions& options) {
  if (trigger_of(options).retrier != Retrier::caller || sender_of(options) != nullptr) return {};
  if (!options.setting("payload").empty() && options.setting("event").empty()) return {};
  if (!options.setting("id").empty() && options.setting("payload").empty()) return {};
  const Events events = events_of(options);
  options.settings["payload"] = events.usual;
  options.settings["older"] = events.older;
  options.settings["event"].clear();
  if (events.error.empty()) return {};
  return std::unexpected(events.error);
}

}  // namespace

std::expected<void, std::string> expand_lambda_event(TrialOptions& options) {
  if (options.setting("lambda").empty()) return {};
  // A template without --trigger is the body of an SQS message, whatever it looks like.
  if ((options.setting("trigger") + options.setting("id")).empty() &&
      has_id_placeholder(options.setting("payload")) && sender_of(options) == nullptr)
    return {};
  const SplitEvent event = split_event(options.setting("payload"), options.setting("trigger"));
  if (event.trigger == nullptr) return expand_stripe_event(options);
  if (event.body.empty()) return std::unexpected("the event in --payload has no body");
  const std::string name(event.trigger->name);
  options.settings["trigger"] = name;
  options.settings["payload"] = event.body;
  options.settings["id"] = ids_within_body(options.setting("id"), *event.trigger);
  const bool is_template = options.setting("id").empty() && has_id_placeholder(event.body);
  options.settings["message"].insert(
      0, "event=" + (is_template ? event.rest : with_literal_braces(event.rest)) + '\0');
  if (const SplitEvent older = split_event(options.setting("older"), name); older.trigger != nullptr)
    options.settings["older"] = older.body;
  return {};
}

}  // namespace ackboard::trial
