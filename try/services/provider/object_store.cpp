#include "try/services/provider/object_store.hpp"

#include <algorithm>
#include <ranges>

#include "try/services/provider/object_query.hpp"

namespace ackboard::trial {

ProviderAnswer no_such_object(const std::string& id) {
  return provider_error(404, "There is no object " + id + ".",
                        {{"code", "resource_missing"}, {"param", "id"}});
}

ObjectStore::Route ObjectStore::route_of(const ProviderRequest& request) {
  const std::string& path = request.path;
  if (const StripeType* const type = stripe_type_at(path)) {
    const std::string rest = path.substr(std::min(path.size(), type->path.size() + 1));
    const std::string id = rest.substr(0, rest.find('/'));
    return {type, type->path, id, rest.substr(std::min(rest.size(), id.size() + 1))};
  }
  const std::size_t slash = path.rfind('/');
  if (request.is_lookup() && (path.ends_with("/search") || operation_of(path).ends_with('*')))
    return {nullptr, path.substr(0, slash), path.substr(slash + 1)};
  return {nullptr, path};
}

ProviderAnswer ObjectStore::execute(const ProviderRequest& request, const Fields& parameters) {
  const Call call{route_of(request), parameters, request.product};
  try {
    if (request.sets && call.route.type == nullptr) return update_untyped(request.path, call);
    return request.is_lookup() ? look_up(call) : change(request.method, call);
  } catch (const Fields::exception&) {
    return provider_error(400, "A parameter of this request, or a field of its object, has the wrong type.");
  }
}

// An object that several payments name, such as a price, keeps the description of the latest.
void ObjectStore::load_given() {
  for (const auto& objects : std::exchange(pending_, {})) {
    for (GivenObject& given : objects()) {
      const std::string name = text_at(given.fields, "object");
      const StripeType* const type = stripe_type_named(name);
      Stored* const known = find(text_at(given.fields, "id"));
      if (known != nullptr && !known->actions.empty()) continue;
      std::string path = "/v1/" + name + "s";
      std::ranges::replace(path, '.', '/');
      (known != nullptr ? *known : objects_.emplace_back()) =
          Stored{type != nullptr ? type->path : path, std::move(given.fields), true, given.is_assumed};
    }
  }
}

ObjectStore::Stored* ObjectStore::find(const std::string& id, const std::string& collection) {
  if (id.empty()) return nullptr;
  load_given();
  const auto found = std::ranges::find_if(objects_, [&](const Stored& each) {
    // An object of another API has no type, and is found under any path.
    const bool is_there = collection.empty() || collection.ends_with(each.collection) ||
                          (each.is_given && !each.fields.contains("object"));
    return is_there && text_at(each.fields, "id") == id;
  });
  return found == objects_.end() ? nullptr : &*found;
}

// Replaces each ID along a path such as "items.data.price.product" with its object.
void ObjectStore::expand(Fields& value, std::string_view path) {
  if (value.is_array()) {
    for (Fields& each : value) expand(each, path);
    return;
  }
  if (const Stored* const object = value.is_string() ? find(plain_text(value)) : nullptr)
    value = object->fields;
  const std::string name(path.substr(0, path.find('.')));
  if (const std::string type = text_at(value, "object");
      !value.contains(name) && is_expandable_list(type, name)) {
    const Fields filter{{type, text_at(value, "id")}};
    value[name] = Fields::parse(list({{nullptr, "/v1/" + name}, filter, Product::stripe}, false).body);
  }
  if (name != "id" && value.contains(name))
    expand(value[name], path.substr(std::min(path.size(), name.size() + 1)));
}

// `within` is "data." for an element of a list.
Fields ObjectStore::shown(Fields object, const Fields& parameters, const std::string& within) {
  const StripeType* const type = stripe_type_named(text_at(object, "object"));
  std::string hidden = type != nullptr ? type->on_request : "";
  for (const Fields& each : field_at(parameters, "expand")) {
    const std::string path = plain_text(each);
    if (!path.starts_with(within)) continue;
    if (path.starts_with(within + hidden)) hidden.clear();
    expand(object, path.substr(within.size()));
  }
  if (!hidden.empty()) object.erase(hidden);
  if (type != nullptr) count_list_members(object);
  return object;
}

ProviderAnswer ObjectStore::look_up(const Call& call) {
  const auto& [type, collection, id, action] = call.route;
  if (collection == "/v1/account") {
    Fields account = stripe_type_named("account")->blank;
    account["id"] = "acct_1Ackboard";
    return {200, json_text(account)};
  }
  if (id.empty() || id == "search") return list(call, !id.empty());
  const Stored* const object = find(id, collection);
  if (object == nullptr) return no_such_object(id);
  if (action.empty()) return {200, json_text(shown(object->fields, call.parameters))};
  const std::string nested = collection + "/" + id + "/" + action;
  std::vector<const Fields*> members;
  for (const Fields& each : field_at(field_at(object->fields, action), "data")) members.push_back(&each);
  for (const Stored& each : std::views::reverse(objects_)) {
    if (each.collection == nested ||
        (each.collection == "/v1/" + action && text_at(each.fields, type->name) == id))
      members.push_back(&each.fields);
  }
  return page_of(members, call, false);
}

ProviderAnswer ObjectStore::list(const Call& call, bool is_search) {
  const Fields& parameters = call.parameters;
  const std::optional<SearchQuery> query = SearchQuery::parse(text_at(parameters, "query"));
  if (call.is_stripe() && is_search && !query)
    return provider_error(400, "The search query cannot be read.", {{"param", "query"}});
  if (call.is_stripe() && parameters.contains("metadata"))
    return provider_error(400, "A list cannot be filtered by metadata.",
                          {{"code", "parameter_unknown"}, {"param", "metadata"}});
  load_given();
  // The payment in an event must not pass for the charge that a consumer is about to make for it.
  const std::string asked = json_text(parameters);
  const bool hides_given =
      (call.route.collection == "/v1/charges" || call.route.collection == "/v1/payment_intents") &&
      std::ranges::none_of(objects_, [&](const Stored& each) {
        return each.is_given && asked.find(text_at(each.fields, "id")) != asked.npos;
      });
  std::vector<const Fields*> found;
  std::string late;
  for (const Stored& each : std::views::reverse(objects_)) {
    if (each.collection != call.route.collection || each.fields.contains("deleted") ||
        (each.is_given && hides_given))
      continue;
    if (!(is_search && query ? query->matches(each.fields) : passes_filters(each.fields, parameters)))
      continue;
    // Stripe's index may lag by a minute, and by much more in an outage. A redelivery can come sooner.
    if (is_search && !each.is_given) {
      late = text_at(each.fields, "object");
    } else {
      found.push_back(&each.fields);
    }
  }
  ProviderAnswer answer = page_of(found, call, is_search);
  if (!late.empty())
    answer.note = "The provider's search index lags, so it does not show the new " + late + " yet.";
  return answer;
}

ProviderAnswer ObjectStore::page_of(const std::vector<const Fields*>& objects, const Call& call,
                                    bool is_search) {
  constexpr std::ptrdiff_t kUsualPage = 10, kLargestPage = 100;
  const Fields& parameters = call.parameters;
  const Fields limit = parameters.value("limit", Fields(kUsualPage));
  if (!limit.is_number_integer() || limit < 1)
    return provider_error(400, "The limit must be a number from 1 to 100.",
                          {{"code", "parameter_invalid_integer"}, {"param", "limit"}});
  const std::ptrdiff_t size = std::min(limit.get<std::ptrdiff_t>(), kLargestPage);
  const bool is_backward = parameters.contains("ending_before");
  const std::string cursor = text_at(parameters, is_backward ? "ending_before"
                                                 : is_search ? "page"
                                                             : "starting_after");
  auto first = objects.begin(), last = objects.end();
  if (!cursor.empty()) {
    const auto at =
        std::ranges::find(objects, cursor, [](const Fields* each) { return text_at(*each, "id"); });
    if (at == objects.end()) return no_such_object(cursor);
    (is_backward ? last : first) = is_backward ? at : at + 1;
  }
  const bool has_more = last - first > size;
  if (has_more) (is_backward ? first : last) = is_backward ? last - size : first + size;
  Fields page{{"object", is_search ? "search_result" : "list"},
              {"url", call.route.collection + (call.route.id.empty() ? "" : "/" + call.route.id) +
                          (call.route.action.empty() ? "" : "/" + call.route.action)},
              {"has_more", has_more},
              {"data", Fields::array()}};
  for (; first != last; ++first) page["data"].push_back(shown(**first, parameters, "data."));
  if (is_search) page["next_page"] = has_more ? page["data"].back()["id"] : Fields();
  return {200, json_text(page)};
}

}  // namespace ackboard::trial
