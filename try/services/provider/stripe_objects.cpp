#include "try/services/provider/stripe_objects.hpp"

#include <algorithm>
#include <boost/algorithm/string/replace.hpp>
#include <ctime>
#include <set>
#include <sstream>

#include "try/core/net/trial_time.hpp"
#include "try/services/provider/provider_files.hpp"

namespace ackboard::trial {
namespace {

Fields dated_stripe_data() {
  constexpr std::time_t kMonth = std::time_t{30} * 24 * 3600;
  const std::time_t now = trial_unix_time();
  std::string text(provider_file("stripe_objects"));
  boost::replace_all(text, "\"{now}\"", std::to_string(now));
  boost::replace_all(text, "\"{next_month}\"", std::to_string(now + kMonth));
  return Fields::parse(text);
}

// The time is taken between runs, so that a redelivered event is the same event.
Fields& stored_stripe_data() {
  static Fields data = dated_stripe_data();
  return data;
}

const Fields& stripe_data() { return stored_stripe_data(); }

const std::vector<StripeType>& stripe_types() {
  static const std::vector<StripeType> types = [] {
    std::vector<StripeType> all;
    for (const auto& [name, type] : stripe_data().at("types").items()) {
      Fields blank = type.at("fields");
      blank["object"] = name;
      blank["created"] = stripe_data().at("event").at("created");
      blank["livemode"] = false;
      blank["metadata"] = Fields::object();
      std::istringstream names(text_at(type, "null"));
      for (std::string each; names >> each;) blank[each] = nullptr;
      all.push_back({name, "/v1/" + text_at(type, "path"), text_at(type, "prefix"), std::move(blank),
                     text_at(type, "on_request")});
    }
    return all;
  }();
  return types;
}

template <class Predicate>
const StripeType* stripe_type_where(Predicate matches) {
  const auto found = std::ranges::find_if(stripe_types(), matches);
  return found == stripe_types().end() ? nullptr : &*found;
}

// Calls `visit(name, value)` for a value and then for everything in it. An element has its array's name.
template <class Value, class Visit>
void walk_fields(Value& value, const Visit& visit, const std::string& name = "") {
  visit(name, value);
  if (!value.is_structured()) return;
  for (auto each = value.begin(); each != value.end(); ++each)
    walk_fields(*each, visit, value.is_object() ? each.key() : name);
}

void replace_values(Fields& within, const std::map<std::string, Fields>& replacements) {
  walk_fields(within, [&](const std::string& /*name*/, Fields& value) {
    const auto found = value.is_string() ? replacements.find(plain_text(value)) : replacements.end();
    if (found != replacements.end()) value = found->second;
  });
}

// A word such as "in_progress" has a prefix too, but no digit or capital.
const StripeType* type_named_by(const std::string& name, const Fields& value) {
  const std::string text = value.is_string() ? plain_text(value) : "";
  const StripeType* const type = stripe_type_of_id(text);
  if (type == nullptr || name == "client_secret") return nullptr;
  const bool has_mark = std::ranges::any_of(
      text, [](unsigned char letter) { return std::isdigit(letter) != 0 || std::isupper(letter) != 0; });
  return has_mark || name == "id" || name == type->name ? type : nullptr;
}

// A refund and its charge agree, whichever of them --objects has changed.
void match_refund(Fields& refund, Fields& charge, const Fields& changes) {
  if (!charge["amount_refunded"].is_number() || charge["amount_refunded"] == 0) return;
  if (!field_at(changes, "refund").contains("amount")) {
    refund["amount"] = charge["amount_refunded"];
  } else if (!field_at(changes, "charge").contains("amount_refunded")) {
    charge["amount_refunded"] = refund["amount"];
    charge["refunded"] = refund["amount"] == field_at(charge, "amount");
  }
}

// One object of each type, all linked, in the state that the event reports. `ids` replaces IDs, by type.
Fields payment_objects(const std::string& event_type, const Fields& changes, JobId id,
                       std::map<std::string, std::string> ids = {}) {
  const Fields& data = stripe_data();
  Fields objects = data.at("payment");
  for (const char* const name :
       {"charge", "checkout.session", "invoice", "payment_intent", "refund", "subscription"})
    objects[name]["metadata"] = {{"order_id", "{id}"}};
  if (const Fields& state = field_at(field_at(data.at("events"), event_type), "state"); state.is_object())
    merge_fields(objects, state);
  if (text_at(field_at(changes, "checkout.session"), "mode") == "subscription")
    merge_fields(objects, data.at("subscription_checkout"));
  objects = Fields::parse(fill_template(json_text(objects), id));
  std::map<std::string, Fields> new_ids;
  for (auto object = objects.begin(); object != objects.end(); ++object) {
    const Fields& change = field_at(changes, object.key());
    if (change.contains("id")) ids.try_emplace(object.key(), text_at(change, "id"));
    if (ids.contains(object.key())) new_ids[text_at(*object, "id")] = ids.at(object.key());
    Fields whole = stripe_type_named(object.key())->blank;
    merge_fields(whole, *object);
    if (change.is_object()) merge_fields(whole, change);
    *object = std::move(whole);
  }
  replace_values(objects, new_ids);
  match_refund(objects["refund"], objects["charge"], changes);
  merge_fields(objects["invoice_payment"], {{"amount_requested", objects["invoice"]["amount_due"]},
                                            {"amount_paid", objects["invoice"]["amount_paid"]},
                                            {"currency", objects["invoice"]["currency"]}});
  replace_values(objects, {{"{price}", objects["price"]},
                           {"{invoice_payment}", objects["invoice_payment"]},
                           {"{plan}", plan_of(objects["price"])},
                           {"{subscription_metadata}", objects["subscription"]["metadata"]}});
  return objects;
}

// The objects of one purchase share what --objects changes in the event's own object.
Fields shared_changes(const std::string& event_type, const Fields& changes) {
  const std::string subject = text_at(stripe_data().at("events").at(event_type), "about");
  const Fields &given = field_at(changes, subject), &amounts = stripe_data().at("amounts");
  Fields amount, shared = Fields::object();
  for (const Fields& name : amounts.at(subject)) {
    if (amount.is_null()) amount = field_at(given, plain_text(name));
  }
  for (const auto& type : amounts.items()) {
    if (type.key() == subject) continue;
    for (const char* const name : {"currency", "customer", "metadata"}) {
      if (given.contains(name)) shared[type.key()][name] = given.at(name);
    }
    for (const Fields& name : type.value()) {
      if (!amount.is_null()) shared[type.key()][plain_text(name)] = amount;
    }
  }
  return shared;
}

}  // namespace

bool renew_stripe_dates() {
  static Elapsed skipped{0};
  if (std::exchange(skipped, skipped_time) == skipped_time) return false;
  stored_stripe_data() = dated_stripe_data();
  return true;
}

const StripeType* stripe_type_named(const std::string& name) {
  return stripe_type_where([&](const StripeType& type) { return type.name == name; });
}

const StripeType* stripe_type_at(const std::string& path) {
  return stripe_type_where([&](const StripeType& type) { return (path + "/").starts_with(type.path + "/"); });
}

const StripeType* stripe_type_of_id(const std::string& id) {
  return stripe_type_where([&](const StripeType& type) { return id.starts_with(type.prefix); });
}

bool is_expandable_list(const std::string& type, const std::string& member) {
  const Fields& lists = field_at(field_at(stripe_data().at("types"), type), "lists");
  return std::count(lists.begin(), lists.end(), Fields(member)) > 0;
}

void count_list_members(Fields& object) {
  walk_fields(object, [](const std::string& /*name*/, Fields& value) {
    if (field_at(value, "object") != "list" || !field_at(value, "data").is_array()) return;
    const std::size_t count = value.at("data").size();
    if (field_at(value, "has_more") != true || !value.contains("total_count")) value["total_count"] = count;
  });
}

std::vector<std::string> stripe_event_types() {
  std::vector<std::string> types;
  for (const auto& event : stripe_data().at("events").items()) types.push_back(event.key());
  return types;
}

Fields plan_of(const Fields& price) {
  Fields plan = field_at(price, "recurring").is_object() ? price.at("recurring") : Fields::object();
  for (const char* const name : {"id", "active", "billing_scheme", "created", "currency", "livemode",
                                 "metadata", "nickname", "product"})
    plan[name] = field_at(price, name);
  plan["object"] = "plan";
  plan["amount"] = field_at(price, "unit_amount");
  return plan;
}

Fields stripe_event(const std::string& type, const Fields& changes, JobId id) {
  const Fields& kind = stripe_data().at("events").at(type);
  Fields event = Fields::parse(fill_template(json_text(stripe_data().at("event")), id));
  event["type"] = type;
  event["data"]["object"] = payment_objects(type, changes, id)[text_at(kind, "about")];
  event["data"]["object"].erase(stripe_type_named(text_at(kind, "about"))->on_request);
  count_list_members(event);
  if (kind.contains("previous")) event["data"]["previous_attributes"] = kind.at("previous");
  if (field_at(changes, "event").is_object()) merge_fields(event, changes.at("event"));
  return event;
}

std::vector<Fields> sibling_stripe_events(const std::string& type, const Fields& changes, JobId id) {
  const bool subscribes = text_at(field_at(changes, "checkout.session"), "mode") == "subscription";
  const auto has_type = [&](const Fields& types) {
    return std::count(types.begin(), types.end(), Fields(type)) > 0;
  };
  std::vector<Fields> events;
  for (const Fields& purchase : stripe_data().at("purchases")) {
    if (!has_type(purchase.at("of")) && !(subscribes && has_type(field_at(purchase, "of_subscription_mode"))))
      continue;
    Fields state = shared_changes(type, changes);
    merge_fields(state, Fields::parse(fill_template(json_text(purchase.at("state")), id)));
    merge_fields(state, changes);
    for (const Fields& other : purchase.at("events")) {
      if (other == type) continue;
      Fields& metadata =
          events.emplace_back(stripe_event(plain_text(other), state, id))["data"]["object"]["metadata"];
      if (metadata.is_null()) metadata = Fields::object();
    }
    break;
  }
  return events;
}

std::string stripe_fact(const std::string& path) { return plain_text(field_along(stripe_data(), path)); }

Fields older_stripe_event(const Fields& event) {
  constexpr int kSecondsEarlier = 60;
  const Fields& kind = field_at(stripe_data().at("events"), text_at(event, "type"));
  if (!kind.contains("older") || !field_at(field_at(event, "data"), "object").is_object()) return {};
  Fields older = event;
  older["type"] = kind.at("older");
  merge_fields(older["data"]["object"], kind.at("older_state"));
  older["data"].erase("previous_attributes");
  if (const Fields& previous =
          field_at(field_at(stripe_data().at("events"), text_at(kind, "older")), "previous");
      previous.is_object())
    older["data"]["previous_attributes"] = previous;
  if (field_at(event, "created").is_number_integer())
    older["created"] = event.at("created").get<std::int64_t>() - kSecondsEarlier;
  return older;
}

std::vector<GivenObject> objects_behind(const Fields& payload, const Fields& changes, JobId id) {
  std::vector<std::string> wanted;
  std::map<std::string, std::string> first_ids;
  std::map<std::string, Fields> described;
  const auto collect = [&](const std::string& name, const Fields& value) {
    if (const StripeType* const type = type_named_by(name, value)) {
      wanted.push_back(plain_text(value));
      first_ids.try_emplace(type->name, wanted.back());
    }
  };
  const auto describe = [&](const std::string& /*name*/, const Fields& value) {
    if (!field_at(value, "id").is_string() || !field_at(value, "object").is_string()) return;
    if (value.at("object") == "plan") return;  // it has the ID of its price
    wanted.push_back(text_at(value, "id"));
    described.try_emplace(wanted.back(), value);
  };
  walk_fields(payload, collect);
  walk_fields(payload, describe);
  const bool is_event = text_at(payload, "object") == "event" || payload.contains("type");
  const Fields payment = payment_objects(text_at(payload, "type"), changes, id, first_ids);
  // Nothing names a session, but a handler for its payment may look it up.
  const std::string event_type = text_at(payload, "type");
  if (is_event && (event_type.starts_with("payment_intent.") || event_type.starts_with("charge.") ||
                   event_type.starts_with("refund.")))
    wanted.push_back(text_at(payment.at("checkout.session"), "id"));
  for (const auto& [name, change] : changes.items()) {
    if (name == "event" || stripe_type_named(name) != nullptr) continue;
    wanted.push_back(name);
    merge_fields(described[name], change);
  }

  std::vector<GivenObject> given;
  for (std::set<std::string> done; !wanted.empty();) {
    const std::string each = wanted.back();
    wanted.pop_back();
    if (!done.insert(each).second) continue;
    const Fields& own = described[each];
    const StripeType* const type =
        own.contains("object") ? stripe_type_named(text_at(own, "object")) : stripe_type_of_id(each);
    Fields object = type == nullptr                ? Fields::object()
                    : payment.contains(type->name) ? payment.at(type->name)
                                                   : type->blank;
    if (own.is_object()) merge_fields(object, own);
    object["id"] = each;
    walk_fields(std::as_const(object), collect);
    given.push_back({std::move(object), !is_event && !own.contains("status")});
  }
  return given;
}

}  // namespace ackboard::trial
