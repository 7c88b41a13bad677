// The requests that create and change the mock provider's objects.
#include <algorithm>
#include <array>
#include <ctime>

#include "try/core/net/trial_time.hpp"
#include "try/services/provider/object_store.hpp"

namespace ackboard::trial {
namespace {

// An action that moves an object from one of the states in `from` to `to`. In any other state it is an error.
struct Transition {
  std::string_view type, action, from, to, error_code;
};

constexpr std::string_view kUnexpectedState = "payment_intent_unexpected_state";
constexpr std::array kTransitions{
    Transition{"payment_intent", "confirm", "requires_payment_method requires_confirmation requires_action",
               "succeeded", kUnexpectedState},
    Transition{"payment_intent", "capture", "requires_capture", "succeeded", kUnexpectedState},
    Transition{"payment_intent", "cancel",
               "requires_payment_method requires_confirmation requires_action requires_capture processing",
               "canceled", kUnexpectedState},
    Transition{"charge", "capture", "uncaptured", "succeeded", "charge_already_captured"},
    Transition{"invoice", "finalize", "draft", "open", ""},
    Transition{"invoice", "pay", "draft open uncollectible", "paid", ""},
    Transition{"invoice", "void", "open uncollectible", "void", ""},
    Transition{"invoice", "mark_uncollectible", "open", "uncollectible", ""},
    Transition{"checkout.session", "expire", "open", "expired", ""}};

const Transition* transition_of(const std::string& type, const std::string& action) {
  const auto found = std::ranges::find_if(
      kTransitions, [&](const Transition& each) { return each.type == type && each.action == action; });
  return found == kTransitions.end() ? nullptr : &*found;
}

bool is_empty_text(const Fields& value) { return value.is_string() && plain_text(value).empty(); }

std::string state_of(const Fields& object) {
  return field_at(object, "captured") == false && object.at("status") == "succeeded"
             ? "uncaptured"
             : text_at(object, "status");
}

// Stripe's test payment methods and tokens, such as pm_card_visa_chargeDeclined.
bool is_declined(const Fields& object) {
  return (text_at(object, "payment_method") + text_at(object, "source")).find("chargeDeclined") !=
         std::string::npos;
}

ProviderAnswer card_declined() {
  return provider_error(
      402, "The card was declined.",
      {{"type", "card_error"}, {"code", "card_declined"}, {"decline_code", "generic_decline"}});
}

std::optional<ProviderAnswer> invalid_parameter(const std::string& type, const Fields& parameters) {
  const std::map<std::string, std::vector<std::string>> required{{"charge", {"amount", "currency"}},
                                                                 {"payment_intent", {"amount", "currency"}},
                                                                 {"subscription", {"customer"}}};
  for (const std::string& name : required.contains(type) ? required.at(type) : std::vector<std::string>()) {
    if (!parameters.contains(name))
      return provider_error(400, "The parameter " + name + " is missing.",
                            {{"code", "parameter_missing"}, {"param", name}});
  }
  const Fields& amount = field_at(parameters, "amount");
  if (amount.is_null() || (amount.is_number_integer() && amount > 0)) return std::nullopt;
  return provider_error(400, "The amount must be a positive integer.",
                        {{"code", "parameter_invalid_integer"}, {"param", "amount"}});
}

// The price that two items of a subscription have, or an empty string.
std::string repeated_price(const Fields& object) {
  std::set<std::string> prices;
  for (const Fields& item : field_at(field_at(object, "items"), "data")) {
    std::string price = text_at(field_at(item, "price"), "id");
    if (!price.empty() && !prices.insert(price).second) return price;
  }
  return "";
}

// "t_" for "/v1/transfers", and "bt_" for ".../balance_transactions".
std::string prefix_for(const std::string& name) {
  if (name == "charge") return "ch_";
  std::string initials;
  for (std::size_t i = 0; i < name.size(); ++i) {
    if (i == 0 || name[i - 1] == '_') initials += name[i];
  }
  return initials + "_";
}

}  // namespace

ObjectStore::Stored& ObjectStore::add(const std::string& collection, Fields fields,
                                      const std::string& prefix) {
  fields["id"] = prefix + std::to_string(++*last_id_);
  fields["created"] = trial_unix_time();
  return objects_.emplace_back(Stored{collection, std::move(fields)});
}

// A consumer may change an object whose ID comes from its own database. The real account would have it.
ObjectStore::Stored& ObjectStore::find_or_assume(const StripeType& type, const std::string& id) {
  if (Stored* const known = find(id, type.path)) return *known;
  Stored& assumed = objects_.emplace_back(Stored{type.path, type.blank, true, true});
  assumed.fields["id"] = id;
  return assumed;
}

ProviderAnswer ObjectStore::changed(const Stored& object, const Call& call) {
  return {200, json_text(shown(object.fields, call.parameters)), true, text_at(object.fields, "id")};
}

ProviderAnswer ObjectStore::change(const std::string& method, const Call& call) {
  const auto& [type, collection, id, action] = call.route;
  if (operation_of(collection) == "/v2/checkout/orders/*/capture") return capture_paypal_order(call);
  if (type == nullptr) return create_untyped(collection, call);
  if (call.is_stripe()) {
    if (auto error = invalid_parameter(id.empty() ? type->name : "", call.parameters)) return *error;
  }
  if (id.empty()) return type->name == "refund" ? refund(call) : create(call);
  if (id == "create_preview") return preview(call);
  Stored& object = find_or_assume(*type, id);
  if (object.fields.contains("deleted")) return no_such_object(id);
  if (action.empty()) return method == "DELETE" ? remove(object, call) : update(object, call);
  if (type->name == "payment_method" && (action == "attach" || action == "detach")) {
    const Fields owner{{"customer", field_at(call.parameters, "customer")}};
    return update(object, {call.route, owner, call.product});
  }
  if (transition_of(type->name, action) != nullptr) return act(object, call);
  return create_untyped(collection + "/" + id + "/" + action, call);
}

ProviderAnswer ObjectStore::create_untyped(const std::string& collection, const Call& call) {
  std::string name = collection.substr(collection.rfind('/') + 1);
  if (name.size() > 1 && name.ends_with('s')) name.pop_back();
  if (name.empty()) name = "charge";
  Fields fields = call.parameters;
  fields.erase("expand");
  fields.emplace("metadata", Fields::object());
  fields["object"] = name;
  fields["status"] = call.product != Product::paypal ? "succeeded"
                     : name == "order"               ? "CREATED"
                                                     : "COMPLETED";
  fields["paid"] = true;
  return changed(add(collection, std::move(fields), prefix_for(name)), call);
}

// Another object can hold a copy in a list, as a subscription does of its items.
ProviderAnswer ObjectStore::update_untyped(const std::string& path, const Call& call) {
  const std::string collection = path.substr(0, path.rfind('/')), id = path.substr(collection.size() + 1);
  std::vector<Fields*> copies;
  const bool is_known = find(id, collection) != nullptr;
  for (Stored& holder : objects_) {
    for (Fields& member : holder.fields) {
      if (!field_at(member, "data").is_array()) continue;
      for (Fields& each : member["data"]) {
        if (text_at(each, "id") == id) copies.push_back(&each);
      }
    }
  }
  Stored& object = find_or_assume({"", collection, "", Fields::object()}, id);
  if (!is_known && !copies.empty()) object.fields = *copies.front();
  Fields parameters = call.parameters;
  if (field_at(parameters, "price").is_string())
    parameters["price"] = find_or_assume(*stripe_type_named("price"), text_at(parameters, "price")).fields;
  ProviderAnswer answer = update(object, {call.route, parameters, Product::any});
  for (Fields* const copy : copies) *copy = object.fields;
  return answer;
}

ProviderAnswer ObjectStore::capture_paypal_order(const Call& call) {
  const std::string order = call.route.collection.substr(0, call.route.collection.rfind('/'));
  const std::string orders = order.substr(0, order.rfind('/')), id = order.substr(orders.size() + 1);
  Stored& stored = find_or_assume({"order", orders, "", Fields::object()}, id);
  stored.actions.insert("capture");
  stored.fields["status"] = "COMPLETED";
  return changed(stored, call);
}

// A subscription keeps the items that a request does not name, and gains each one without an ID. Any other
// list is replaced.
void ObjectStore::assign_items(Fields& object, const std::string& list, const Fields& changes) {
  const bool is_subscription = list == "items";
  Fields& items = object[list]["data"];
  if (!is_subscription) items = Fields::array();
  for (const Fields& change : changes) {
    const std::string id = change.contains("id") ? text_at(change, "id")
                           : is_subscription
                               ? "si_" + std::to_string(++*last_id_) + "_" + text_at(object, "id")
                               : "li_" + std::to_string(items.size() + 1) + text_at(object, "id");
    const auto known = std::find_if(items.begin(), items.end(),
                                    [&](const Fields& each) { return text_at(each, "id") == id; });
    if (field_at(change, "deleted") == true) {
      if (known != items.end()) items.erase(known);
      continue;
    }
    Fields& item = known != items.end() ? *known : items.emplace_back();
    merge_fields(item, change);
    item["id"] = id;
    item.emplace("object", is_subscription ? "subscription_item" : "item");
    item.emplace("quantity", 1);
    if (field_at(item, "price").is_string())
      item["price"] = find_or_assume(*stripe_type_named("price"), text_at(item, "price")).fields;
    if (!is_subscription) continue;
    item["plan"] = plan_of(field_at(item, "price"));
    for (const char* const time : {"current_period_start", "current_period_end"}) item[time] = object[time];
  }
}

// Stripe returns only an object's own fields. Any other client gets all of its parameters back.
void ObjectStore::assign(Fields& object, const Call& call) {
  for (const auto& [name, value] : call.parameters.items()) {
    const bool is_list = text_at(field_at(object, name), "object") == "list";
    if (is_list && value.is_array()) {
      assign_items(object, name, value);
    } else if (!is_list && name != "id" && name != "expand" && (object.contains(name) || !call.is_stripe())) {
      merge_fields(object[name], is_empty_text(value) && name != "metadata" ? Fields() : value);
    }
  }
  // An empty value removes a key, or all keys.
  Fields& metadata = object["metadata"];
  if (!metadata.is_object()) metadata = Fields::object();
  for (auto each = metadata.begin(); each != metadata.end();)
    each = is_empty_text(*each) ? metadata.erase(each) : std::next(each);
}

ProviderAnswer ObjectStore::preview(const Call& call) {
  Fields fields = call.route.type->blank;
  assign(fields, call);
  fields["id"] = "upcoming_" + call.route.type->prefix + std::to_string(++*last_id_);
  return {200, json_text(shown(fields, call.parameters))};
}

ProviderAnswer ObjectStore::create(const Call& call) {
  const StripeType& type = *call.route.type;
  if (type.name == "charge" && is_declined(call.parameters)) return card_declined();
  Stored& object = add(type.path, type.blank, type.prefix);
  Fields& fields = object.fields;
  assign(fields, call);
  if (type.name == "charge") {
    const bool captures = field_at(call.parameters, "capture") != false;
    merge_fields(fields, {{"status", "succeeded"}, {"captured", captures}});
    if (captures) fields["amount_captured"] = fields["amount"];
  }
  if (type.name == "price" && !fields["recurring"].is_null()) fields["type"] = "recurring";
  const std::string id = text_at(fields, "id");
  if (type.name == "checkout.session") fields["url"] = "https://example.com/pay/" + id;
  if (type.name != "payment_intent") return changed(object, call);
  fields["client_secret"] = id + "_secret_ackboard";
  fields["status"] = fields["payment_method"].is_null() ? "requires_payment_method" : "requires_confirmation";
  return field_at(call.parameters, "confirm") == true ? confirm(object, call) : changed(object, call);
}

// To set the same values again is harmless, so it is no second effect.
ProviderAnswer ObjectStore::update(Stored& object, const Call& call) {
  const Fields before = object.fields;
  assign(object.fields, call);
  if (const std::string price = repeated_price(object.fields); call.is_stripe() && !price.empty()) {
    object.fields = before;
    return provider_error(400, "Cannot add multiple subscription items with the same plan: " + price,
                          {{"param", "plan"}});
  }
  if (text_at(object.fields, "status") == "requires_payment_method" &&
      call.parameters.contains("payment_method"))
    object.fields["status"] = "requires_confirmation";
  ProviderAnswer answer = changed(object, call);
  answer.is_new = object.actions.insert("update " + call.route.action).second || object.fields != before;
  if (!answer.is_new) answer.note = "The object has these values already.";
  return answer;
}

ProviderAnswer ObjectStore::remove(Stored& object, const Call& call) {
  object.actions.insert("delete");
  if (call.route.type->name != "subscription") {
    object.fields = {{"id", call.route.id}, {"object", call.route.type->name}, {"deleted", true}};
    return changed(object, call);
  }
  if (text_at(object.fields, "status") == "canceled") return no_such_object(call.route.id);
  const std::time_t now = trial_unix_time();
  merge_fields(object.fields, {{"status", "canceled"}, {"canceled_at", now}, {"ended_at", now}});
  return changed(object, call);
}

ProviderAnswer ObjectStore::act(Stored& object, const Call& call) {
  const std::string &type = call.route.type->name, &action = call.route.action;
  const Transition& transition = *transition_of(type, action);
  Fields& fields = object.fields;
  const std::string state = state_of(fields);
  const bool is_expected =
      (" " + std::string(transition.from) + " ").find(" " + state + " ") != std::string::npos;
  // A client that is not written for Stripe need not follow its order of states, but cannot repeat a step.
  const bool is_excused = !object.actions.contains(action) && !object.actions.contains("cancel") &&
                          (!call.is_stripe() || (object.is_assumed && object.actions.empty()));
  if (!is_expected && !is_excused) {
    Fields details = Fields::object();
    if (!transition.error_code.empty()) details["code"] = transition.error_code;
    if (type == "payment_intent") details[type] = fields;
    return provider_error(
        400, "The " + type + " has the status " + state + ", which does not allow " + action + ".", details);
  }
  if (action == "confirm") {
    assign(fields, call);
    return confirm(object, call);
  }
  object.actions.insert(action);
  fields["status"] = transition.to;
  const Fields captured =
      call.parameters.value(type == "charge" ? "amount" : "amount_to_capture", field_at(fields, "amount"));
  if (type == "payment_intent") fields["amount_capturable"] = 0;
  if (type == "payment_intent" && action == "capture") fields["amount_received"] = captured;
  if (action == "cancel") fields["canceled_at"] = trial_unix_time();
  if (action == "pay")
    merge_fields(fields, {{"paid", true}, {"amount_paid", fields["amount_due"]}, {"amount_remaining", 0}});
  Stored* const charge = action != "capture" ? nullptr
                         : type == "charge"  ? &object
                                             : find(text_at(fields, "latest_charge"));
  if (charge != nullptr) merge_fields(charge->fields, {{"captured", true}, {"amount_captured", captured}});
  return changed(object, call);
}

ProviderAnswer ObjectStore::confirm(Stored& intent, const Call& call) {
  Fields& fields = intent.fields;
  if (is_declined(fields)) {
    fields["status"] = "requires_payment_method";
    return card_declined();
  }
  intent.actions.insert("confirm");
  const bool captures = fields["capture_method"] != "manual";
  fields["status"] = captures ? "succeeded" : "requires_capture";
  fields[captures ? "amount_received" : "amount_capturable"] = fields["amount"];
  const StripeType& charges = *stripe_type_named("charge");
  Fields charge = charges.blank;
  for (const char* const name :
       {"amount", "currency", "customer", "description", "metadata", "payment_method"})
    charge[name] = fields[name];
  merge_fields(charge, {{"payment_intent", fields["id"]}, {"captured", captures}});
  if (captures) charge["amount_captured"] = fields["amount"];
  fields["latest_charge"] = add(charges.path, std::move(charge), charges.prefix).fields["id"];
  return changed(intent, call);
}

ProviderAnswer ObjectStore::refund(const Call& call) {
  const StripeType& charges = *stripe_type_named("charge");
  std::string id = text_at(call.parameters, "charge");
  if (const std::string intent_id = text_at(call.parameters, "payment_intent");
      id.empty() && !intent_id.empty()) {
    Stored& intent = find_or_assume(*stripe_type_named("payment_intent"), intent_id);
    if (intent.is_assumed && intent.fields["latest_charge"].is_null())
      intent.fields["latest_charge"] = "ch_" + intent_id;
    id = text_at(intent.fields, "latest_charge");
  }
  if (id.empty())
    return call.is_stripe()
               ? provider_error(400, "A refund needs a charge, or a payment intent that has one.")
               : create(call);
  Stored& charge = find_or_assume(charges, id);
  if (charge.fields["refunded"] == true)
    return provider_error(400, "The charge " + id + " is already refunded.",
                          {{"code", "charge_already_refunded"}});
  const auto before = charge.fields["amount_refunded"].get<std::int64_t>();
  std::int64_t left = 0, total = 0;
  const bool has_rest = !__builtin_sub_overflow(charge.fields["amount"].get<std::int64_t>(), before, &left);
  const auto amount = call.parameters.value("amount", left);
  if (!has_rest || __builtin_add_overflow(before, amount, &total))
    return provider_error(400, "The amount is out of range.", {{"param", "amount"}});
  // The amount of an assumed charge is unknown, so only a refund without an amount exhausts it.
  if (amount > left && !charge.is_assumed)
    return provider_error(400, "The refund is larger than the rest of the charge.", {{"param", "amount"}});
  charge.actions.insert("refund");
  charge.fields["amount_refunded"] = total;
  charge.fields["refunded"] = charge.is_assumed ? !call.parameters.contains("amount") : amount == left;
  Fields fields = call.route.type->blank;
  assign(fields, call);
  merge_fields(fields, {{"amount", amount}, {"charge", id}, {"currency", charge.fields["currency"]}});
  if (fields["payment_intent"].is_null()) fields["payment_intent"] = charge.fields["payment_intent"];
  return changed(add(call.route.collection, std::move(fields), call.route.type->prefix), call);
}

}  // namespace ackboard::trial
