#include "try/services/provider/events.hpp"

#include <algorithm>
#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/replace.hpp>
#include <expected>

#include "try/core/base64.hpp"
#include "try/services/provider/stripe_objects.hpp"

namespace ackboard::trial {
namespace {

bool names_sample_job(const Fields& value) {
  return json_text(value).find(std::to_string(kSampleJob)) != std::string::npos;
}

// The member with the event's own ID. In a body that is the order itself, "id" is the order's ID instead.
std::string event_id_member(const Fields& event) {
  const bool is_envelope =
      (event.contains("type") || event.contains("event_type")) &&
      (names_sample_job(field_at(event, "data")) || names_sample_job(field_at(event, "resource")));
  for (const char* const name : {"event_id", "eventId", "id"}) {
    if (!field_at(event, name).is_string()) continue;
    Fields rest = event;
    rest.erase(name);
    if (name == std::string_view("id") ? is_envelope : names_sample_job(rest)) return name;
  }
  return "";
}

// "evt_2_try-7" for "evt_try-7". A UUID stays a UUID, and the job's digits stay where they are.
Fields with_other_id(Fields event, char mark) {
  const std::string member = event_id_member(event);
  if (member.empty()) return {};
  std::string id = text_at(event, member);
  const auto has_form = [&](const char* form) {
    return id.ends_with(fill_template(form, kSampleJob).substr(1));
  };
  if ((has_form("{uuid}") || has_form("{objectid}")) && id.find('_') == id.npos) {
    id.front() = mark;
  } else {
    id.insert(id.find('_') + 1, {mark, '_'});
  }
  event[member] = id;
  return event;
}

// Lambda has its built-in event in --payload, so only the text shows that an event is built in.
void add_other_types(Events& events, Fields event, const Fields& changes) {
  const std::string type = text_at(event, "type");
  if (events.second.empty() || std::ranges::count(stripe_event_types(), type) == 0 ||
      event != stripe_event(type, changes, kSampleJob))
    return;
  events.is_built_in = true;
  for (const Fields& sibling : sibling_stripe_events(type, changes, kSampleJob))
    events.siblings.push_back(
        as_template(with_other_id(sibling, event_mark(Form::siblings, events.siblings.size()))));
  std::erase(events.siblings, "");
  event["type"] = stripe_fact("unrelated_type");
  events.unrelated = as_template(event);
}

}  // namespace

std::string as_template(const Fields& event) {
  return event.is_null() ? ""
                         : boost::replace_all_copy(json_text(event), std::to_string(kSampleJob), "{number}");
}

std::int64_t age_in_seconds(Form form) {
  constexpr std::int64_t kAgeOfOlder = 60, kBetweenListed = 10;
  if (is_listed(form))
    return kBetweenListed * static_cast<std::int64_t>(kLongestSequence - listed_number(form));
  return form == Form::older ? kAgeOfOlder : 0;
}

std::string listed_event(Fields event, Form form) {
  if (field_at(event, "created").is_number_integer())
    event["created"] = event.at("created").get<std::int64_t>() - age_in_seconds(form);
  return as_template(with_other_id(std::move(event), event_mark(form, 0)));
}

const std::string& Events::text_of(Form form, std::size_t index) const {
  if (is_listed(form)) return listed.at(form);
  if (is_of_other_type(form)) return form == Form::siblings ? siblings.at(index) : unrelated;
  return form == Form::usual ? usual : form == Form::older ? older : second;
}

char event_mark(Form form, std::size_t index) {
  if (is_listed(form)) return static_cast<char>('a' + listed_number(form));
  if (form == Form::siblings) return static_cast<char>('3' + index);
  return form == Form::older ? '0' : form == Form::second_event ? '2' : '1';
}

std::string type_sentence(const std::string& body) {
  return "The next event is " + text_at(Fields::parse(body, nullptr, false), "type") + ".";
}

Fields object_changes(const TrialOptions& options, JobId id) {
  const std::string text = options.setting("objects");
  return text.empty() ? Fields::object() : Fields::parse(fill_template(text, id), nullptr, false);
}

Events events_of(const TrialOptions& options) {
  Events events;
  const std::string type = options.setting("event"), older = options.setting("older");
  const std::vector<std::string> types = stripe_event_types();
  events.usual = options.setting("payload");
  if (!type.empty() && !events.usual.empty()) {
    events.error = "--event and --payload both choose the event: give one of them";
  } else if (!type.empty() && std::ranges::count(types, type) == 0) {
    events.error = "there is no built-in event \"" + type + "\". Send it with --payload, or use one of " +
                   boost::join(types, ", ");
  } else if (!older.empty() && fill_template(older, 0) == older) {
    events.error = "--older has no payment ID: put {id}, {number} or {uuid} where the ID belongs";
  }
  if (!events.error.empty()) return events;
  if (events.usual.empty())
    events.usual = as_template(stripe_event(type.empty() ? "payment_intent.succeeded" : type,
                                            object_changes(options, kSampleJob), kSampleJob));
  const Fields event = Fields::parse(fill_template(events.usual, kSampleJob), nullptr, false);
  // An ID inside Base64 cannot be turned back into its placeholder.
  if (events.usual.find(kBase64Start) == std::string::npos)
    events.second = as_template(with_other_id(event, event_mark(Form::second_event, 0)));
  events.older = older.empty()
                     ? as_template(with_other_id(older_stripe_event(event), event_mark(Form::older, 0)))
                     : older;
  for (const auto& [form, settings] : options.sequence)
    events.listed[form] = settings.contains("payload") ? settings.at("payload") : events.usual;
  add_other_types(events, event, object_changes(options, kSampleJob));
  const std::string given = type + options.setting("payload");
  events.may_reject_related = given.find(stripe_fact("second_of_customer.may_be_rejected")) != given.npos;
  events.may_ignore_related = given.find(stripe_fact("second_of_customer.may_be_ignored")) != given.npos;
  return events;
}

std::expected<void, std::string> check_objects_option(const TrialOptions& options) {
  const Fields changes = object_changes(options, 0);
  if (!changes.is_object() || !std::ranges::all_of(changes, &Fields::is_object))
    return std::unexpected(
        R"(--objects must be a JSON object of objects, such as {"customer": {"name": "Ada"}})");
  for (const auto& change : changes.items()) {
    const std::string& name = change.key();
    const bool is_id = stripe_type_of_id(name) != nullptr || operation_of("/" + name) == "/*";
    if (name != "event" && stripe_type_named(name) == nullptr && !is_id)
      return std::unexpected("--objects has \"" + name +
                             "\", which is neither a type such as checkout.session nor an object's ID");
  }
  return {};
}

}  // namespace ackboard::trial
