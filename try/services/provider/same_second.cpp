#include "try/services/provider/same_second.hpp"

#include <boost/algorithm/string/predicate.hpp>

#include "try/services/provider/events.hpp"

namespace ackboard::trial {
namespace {

// Returns an empty string for a message of another sender.
std::string time_member_of(const Fields& event, const TrialOptions& options, Form form) {
  const bool is_stripe = text_at(event, "object") == "event" || field_along(event, "data.object").is_object();
  if (is_stripe && field_at(event, "created").is_number_integer()) return "created";
  const bool is_shopify = !options.setting("shopify").empty() || event.contains("admin_graphql_api_id") ||
                          boost::icontains(options_for(options, form).setting("headers"), "x-shopify-");
  return is_shopify && field_at(event, "updated_at").is_string() ? "updated_at" : "";
}

// By member, the times of the group's messages in their natural order.
std::map<std::string, std::vector<Fields>> times_in_group(const TrialOptions& options, Form member) {
  const Events events = events_of(options);
  std::vector<std::pair<Form, std::string>> group{{Form::older, events.older}, {Form::usual, events.usual}};
  if (is_listed(member)) group.assign(events.listed.lower_bound(Form::listed_1), events.listed.end());
  const bool has_default_message =
      !source_has(options, SourceProperty::sends_events) && options.setting("payload").empty();
  std::map<std::string, std::vector<Fields>> times;
  for (const auto& [form, text] : group) {
    if (has_default_message && text == events.usual) continue;
    const Fields event = Fields::parse(fill_template(text, kSampleJob), nullptr, false);
    if (const std::string name = time_member_of(event, options, form); !name.empty())
      times[name].push_back(event.at(name));
  }
  return times;
}

}  // namespace

// The task of an exercise says nothing about equal times.
bool can_share_second(const TrialOptions& options, Form form) {
  return options.setting("exercise").empty() &&
         std::ranges::any_of(times_in_group(options, form), [](const auto& each) {
           return std::ranges::count(each.second, each.second.back()) < std::ssize(each.second);
         });
}

std::string with_shared_second(const std::string& body, const TrialOptions& options, const Job& job,
                               Form form) {
  if (!job.is_in_same_second) return body;
  Fields event = Fields::parse(body, nullptr, false);
  const auto times = times_in_group(options, form);
  const auto own = times.find(time_member_of(event, options, form));
  if (own == times.end()) return body;
  event[own->first] = own->second.back();
  return json_text(event);
}

}  // namespace ackboard::trial
