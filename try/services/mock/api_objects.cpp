#include "try/services/mock/api_objects.hpp"

#include "try/services/mock/response_template.hpp"

namespace ackboard::trial {
namespace {

// A request for a token moves no money, so it is neither an effect nor an injection point.
constexpr const char* kAccessToken =
    R"({"access_token":"ackboard","token":"ackboard","expires_at":"2100-01-01T00:00:00Z","token_type":"Bearer","expires_in":32400})";

}  // namespace

bool ApiObjects::Written::is_at(const std::string& wanted) const {
  return wanted == (is_member ? path + "/" + text_at(fields, "id") : path);
}

ApiObjects::Written* ApiObjects::find(const std::string& path) {
  const auto found = std::ranges::find_if(written_, [&](const Written& each) { return each.is_at(path); });
  return found == written_.end() ? nullptr : &*found;
}

Fields ApiObjects::write(const ProviderRequest& request, JobId job, const std::string& new_id) {
  Fields fields = request_fields(request.body);
  if (request.method == "DELETE") {
    std::erase_if(written_, [&](const Written& each) { return each.is_at(request.path); });
    return Fields::object();
  }
  if (Written* const known = find(request.path)) {
    merge_fields(known->fields, fields);
    return known->fields;
  }
  const bool is_member = request.method != "PUT" && request.method != "PATCH";
  if (is_member) fields.emplace("id", new_id);
  return written_.emplace_back(Written{request.path, std::move(fields), is_member, job}).fields;
}

// A parameter filters by the field of its name. A query with a payment's ID finds only that payment's
// objects.
Fields ApiObjects::members(const ProviderRequest& request, JobId job) const {
  const Fields filters = request_fields(request.query);
  const bool is_for_job = request.query.find(std::to_string(job)) != std::string::npos;
  Fields found = Fields::array();
  for (const Written& each : written_) {
    bool fits = each.is_member && each.path == request.path && (!is_for_job || each.job == job);
    for (const auto& filter : filters.items()) {
      const Fields& value = field_at(each.fields, filter.key());
      const bool is_comparable = !value.is_null() && !value.is_structured() && filter.value() != "all";
      fits = fits && (!is_comparable || plain_text(value) == plain_text(filter.value()));
    }
    if (fits) found.push_back(each.fields);
  }
  return found;
}

ProviderAnswer ApiObjects::look_up(const ApiCall& call, JobId job) {
  const ProviderRequest& request = call.request;
  if (!request.is_lookup()) return {200, R"({"ok":true})"};
  if (const Written* const object = find(request.path)) return {200, json_text(object->fields)};
  const Fields list = members(request, job);
  const std::string form = operation_of(request.path);
  if (!list.empty() || form.ends_with('s') || form.ends_with("s.json")) return {200, json_text(list)};
  return {404, R"({"message":"Not Found. Ackboard has no response for this request."})"};
}

void ApiObjects::apply_route(const ApiCall& call, JobId job, ProviderAnswer& answer) {
  const Placeholders of_request = placeholders_of(call.request, answer.id);
  const Placeholders value_of = [&](const std::string& name) {
    return name == "created" ? std::optional(members(call.request, job)) : of_request(name);
  };
  apply_response(call.route->response, value_of, answer, [&](Fields& body) {
    Written* const object = find(call.request.path);
    if (object != nullptr && body.is_object() && call.request.is_lookup()) merge_fields(body, object->fields);
    // A later lookup shows what the response has added, such as the object's own ID.
    if (answer.is_new && object == nullptr && body.is_object() && call.request.method == "POST")
      merge_fields(written_.back().fields, body);
  });
}

ProviderAnswer ApiObjects::execute(const ApiCall& call, const std::string& new_id) {
  const JobId job = call.request.job;
  const bool is_refused = call.route != nullptr && call.route->response.status.value_or(200) >= 400;
  ProviderAnswer answer{200, "{}"};
  if (call.writes() && !is_refused) {
    Fields object = write(call.request, job, new_id);
    object.emplace("ok", true);
    answer = {200, json_text(object), true};
  } else if (!is_refused) {
    answer = call.logs_in ? ProviderAnswer{200, kAccessToken} : look_up(call, job);
  }
  answer.id = new_id;
  if (call.route != nullptr) apply_route(call, job, answer);
  return answer;
}

}  // namespace ackboard::trial
