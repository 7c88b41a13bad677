#include "try/services/mock/api_objects.hpp"

#include <boost/algorithm/string/split.hpp>

#include "io/document/document.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard::trial {
namespace {

// A request for a token moves no money, so it is neither an effect nor an injection point.
constexpr const char* kAccessToken =
    R"({"access_token":"ackboard","token":"ackboard","expires_at":"2100-01-01T00:00:00Z","token_type":"Bearer","expires_in":32400})";

// Gives the value of a placeholder's name, or nothing for other text in braces.
using Placeholders = std::function<std::optional<Fields>(const std::string&)>;

std::string filled_text(const std::string& text, const Placeholders& value_of) {
  std::string filled;
  std::size_t done = 0;
  for (std::size_t close = text.find('}'); close != text.npos; close = text.find('}', close + 1)) {
    const std::size_t open = text.find_last_of("{}", close - 1);
    if (close == 0 || open == text.npos || text[open] != '{') continue;
    if (const std::optional<Fields> value = value_of(text.substr(open + 1, close - open - 1))) {
      filled.append(text, done, open - done).append(plain_text(*value));
      done = close + 1;
    }
  }
  return filled.append(text, done);
}

// A string that is only a placeholder becomes its value, which may be a list or a number.
void fill_strings(Fields& json, const Placeholders& value_of) {
  if (json.is_structured()) {
    for (Fields& each : json) fill_strings(each, value_of);
  } else if (json.is_string()) {
    const std::string text = plain_text(json);
    const bool is_whole = text.starts_with('{') && text.find('}') == text.size() - 1;
    const std::optional<Fields> value = is_whole ? value_of(text.substr(1, text.size() - 2)) : std::nullopt;
    json = value ? *value : Fields(filled_text(text, value_of));
  }
}

// A number that still has its value in `written` keeps its spelling there, because a client may read 19.90 as
// a decimal.
std::string json_text_like(const Fields& value, const Node* written) {
  if (written == nullptr) return json_text(value);
  if (written->is_number() && value == Fields::parse(written->text, nullptr, false)) return written->text;
  if (!value.is_structured()) return json_text(value);
  std::string text;
  std::size_t index = 0;
  for (const auto& each : value.items()) {
    const Node* const item = index < written->items.size() ? &written->items[index] : nullptr;
    if (index++ > 0) text += ',';
    if (value.is_object()) text += json_text(each.key()) + ':';
    text += json_text_like(each.value(), value.is_object() ? written->find(each.key()) : item);
  }
  return value.is_object() ? '{' + text + '}' : '[' + text + ']';
}

std::optional<Fields> request_placeholder(const std::string& name, const ProviderRequest& request) {
  if (name.starts_with("request.")) {
    Fields parameters = request_fields(request.query);
    merge_fields(parameters, request_fields(request.body));
    return field_along(parameters, name.substr(name.find('.') + 1));
  }
  std::vector<std::string> segments;
  boost::split(segments, request.path, [](char each) { return each == '/'; });
  for (std::size_t i = 1; i < segments.size(); ++i) {
    if (name == "path." + std::to_string(i)) return Fields(segments[i]);
  }
  return std::nullopt;
}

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
  const MockRoute& route = *call.route;
  const Placeholders value_of = [&](const std::string& name) -> std::optional<Fields> {
    if (name == "created") return members(call.request, job);
    if (name == "new") return Fields(answer.id);
    const std::string placeholder = "{" + name + "}", id = fill_template(placeholder, job);
    if (id != placeholder) return Fields(id);
    return request_placeholder(name, call.request);
  };
  if (route.has_response()) answer.status = route.status.value_or(200);
  for (const auto& [name, value] : route.headers)
    answer.headers.emplace_back(name, printable(filled_text(value, value_of)).substr(0, 8'000));
  if (!route.body) return;
  if (!route.is_json) {
    answer.body = filled_text(*route.body, value_of);
    if (!Fields::accept(answer.body))
      answer.headers.emplace(answer.headers.begin(), "Content-Type", "text/plain");
    return;
  }
  Fields body = Fields::parse(*route.body);
  fill_strings(body, value_of);
  Written* const object = find(call.request.path);
  if (object != nullptr && body.is_object() && call.request.is_lookup()) merge_fields(body, object->fields);
  // A later lookup shows what the response has added, such as the object's own ID.
  if (answer.is_new && object == nullptr && body.is_object() && call.request.method == "POST")
    merge_fields(written_.back().fields, body);
  const Node written = parse_value(*route.body).root.value_or(Node{});
  answer.body = json_text_like(body, &written);
}

ProviderAnswer ApiObjects::execute(const ApiCall& call, JobId job, const std::string& new_id) {
  const bool is_refused = call.route != nullptr && call.route->status.value_or(200) >= 400;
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
