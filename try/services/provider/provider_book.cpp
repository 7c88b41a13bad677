#include "try/services/provider/provider_book.hpp"

#include <algorithm>
#include <nlohmann/json.hpp>

namespace ackboard::trial {
namespace {

using Fields = nlohmann::json;

std::string url_decoded(std::string_view text) {
  std::string decoded;
  for (std::size_t i = 0; i < text.size(); ++i) {
    if (text[i] == '%' && i + 2 < text.size()) {
      decoded += static_cast<char>(std::strtol(std::string(text.substr(i + 1, 2)).c_str(), nullptr, 16));
      i += 2;
    } else {
      decoded += text[i] == '+' ? ' ' : text[i];
    }
  }
  return decoded;
}

// "amount=999&metadata[order]=7", as Stripe's libraries write it.
Fields form_fields(std::string_view body) {
  Fields fields = Fields::object();
  while (!body.empty()) {
    const std::string_view pair = body.substr(0, body.find('&'));
    body.remove_prefix(std::min(body.size(), pair.size() + 1));
    const std::size_t equals = pair.find('=');
    if (equals == std::string_view::npos) continue;
    const std::string name = url_decoded(pair.substr(0, equals)),
                      value = url_decoded(pair.substr(equals + 1));
    const std::size_t bracket = name.find('[');
    if (bracket == std::string::npos || !name.ends_with(']')) {
      fields[name] = value;
    } else if (Fields& inner = fields[name.substr(0, bracket)]; inner.is_null() || inner.is_object()) {
      inner[name.substr(bracket + 1, name.size() - bracket - 2)] = value;
    }
  }
  return fields;
}

Fields request_fields(const std::string& body) {
  Fields fields = Fields::parse(body, nullptr, false);
  return fields.is_object() ? fields : form_fields(body);
}

std::string error_body(std::string_view type, std::string_view message) {
  return Fields{{"error", {{"type", type}, {"message", message}}}}.dump();
}

// "charge" of "/v1/charges".
std::string object_name(std::string_view path) {
  std::string name(path.substr(path.rfind('/') + 1));
  if (name.size() > 1 && name.ends_with('s')) name.pop_back();
  return name.empty() ? "charge" : name;
}

std::string id_prefix(const std::string& object) {
  if (object == "charge") return "ch_";
  std::string initials;
  for (std::size_t i = 0; i < object.size(); ++i) {
    if (i == 0 || object[i - 1] == '_') initials += object[i];
  }
  return initials + "_";
}

// Null: none in there, at any depth, has that path.
Fields object_at(const Fields& within, const std::string& path) {
  if (!within.is_structured()) return {};
  const auto text = [&](const char* name) {
    return within.contains(name) && within[name].is_string() ? within[name].get<std::string>() : "?";
  };
  if (path.ends_with("/" + text("object") + "s/" + text("id"))) return within;
  for (const Fields& inner : within) {
    if (Fields found = object_at(inner, path); !found.is_null()) return found;
  }
  return {};
}

bool is_lookup(const ProviderRequest& request) { return request.method == "GET" || request.method == "HEAD"; }

std::string whole_text(const ProviderRequest& request) {
  return request.method + " " + request.path + "\n" + request.body;
}

}  // namespace

bool is_preparation(const std::string& operation, const std::vector<std::string>& operations) {
  return operation.ends_with("/payment_intents") &&
         std::find(operations.begin(), operations.end(), operation + "/*/confirm") != operations.end();
}

std::string operation_of(std::string_view path) {
  std::string operation;
  while (!path.empty()) {
    path.remove_prefix(1);  // the slash
    const std::string_view segment = path.substr(0, path.find('/'));
    const bool is_id = segment.size() > 3 && segment.find_first_of("0123456789") != std::string_view::npos;
    operation += "/" + (is_id ? "*" : std::string(segment));
    path.remove_prefix(segment.size());
  }
  return operation;
}

// One object by its id, or those of a path as Stripe lists them, the newest first.
ProviderAnswer ProviderBook::look_up(const ProviderRequest& request) const {
  if (const auto found = objects_.find(request.path); found != objects_.end()) return {200, found->second};
  const Fields told = object_at(Fields::parse(request.event, nullptr, false), request.path);
  if (!told.is_null()) return {200, told.dump()};
  if (operation_of(request.path).ends_with('*'))
    return {404, error_body("invalid_request_error", "There is no such object.")};
  const bool is_search = request.path.ends_with("/search");
  const std::string listed = is_search ? request.path.substr(0, request.path.rfind('/')) : request.path;
  Fields data = Fields::array();
  for (const auto& [path, body] : objects_) {
    if (path.substr(0, path.rfind('/')) == listed && body.find(request.about) != std::string::npos)
      data.insert(data.begin(), Fields::parse(body));
  }
  return {
      200,
      Fields{{"object", is_search ? "search_result" : "list"}, {"data", data}, {"has_more", false}}.dump()};
}

ProviderAnswer ProviderBook::answer(const ProviderRequest& request) {
  if (is_lookup(request)) return look_up(request);
  const std::string whole = whole_text(request);
  if (rules_.requires_key && request.key.empty())
    return {400, error_body("invalid_request_error", "An Idempotency-Key is required. Nothing was done.")};
  const auto first = rules_.knows_keys ? by_key_.find(request.key) : by_key_.end();
  if (first != by_key_.end()) {
    const bool is_same = first->second.request == whole || !rules_.compares_requests;
    if (is_same) return first->second.answer;
    return {422, error_body("idempotency_error", "This key was used for another request before.")};
  }
  Fields fields = request_fields(request.body);
  const std::string object = object_name(request.path);
  const std::string id = id_prefix(object) + std::to_string(++*last_id_);
  fields["id"] = id;
  fields["object"] = object;
  fields["status"] = "succeeded";
  fields["paid"] = true;
  const std::string body = fields.dump(-1, ' ', false, Fields::error_handler_t::replace);
  objects_[request.path + "/" + id] = body;
  if (!request.key.empty()) by_key_[request.key] = {whole, {200, body}};
  return {200, body, true, id};
}

ProviderAnswer ProviderBook::fail(const ProviderRequest& request) {
  ProviderAnswer error{503, error_body("api_error", "The provider cannot do this now. Nothing was charged.")};
  if (rules_.replays_errors && !request.key.empty() && !is_lookup(request))
    by_key_.try_emplace(request.key, First{whole_text(request), error});
  return error;
}

ProviderAnswer ProviderBook::busy() {
  const Fields error{{"type", "invalid_request_error"},
                     {"code", "idempotency_key_in_use"},
                     {"message", "Another request with this key is in progress. Try again later."}};
  return {409, Fields{{"error", error}}.dump()};
}

ProviderAnswer ProviderBook::gateway_error() {
  return {504, error_body("api_error", "No answer came in time.")};
}

}  // namespace ackboard::trial
