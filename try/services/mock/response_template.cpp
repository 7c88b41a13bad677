#include "try/services/mock/response_template.hpp"

#include <boost/algorithm/string/split.hpp>

#include "io/document/document.hpp"
#include "io/text/quoted_text.hpp"
#include "try/services/mock/graphql.hpp"

namespace ackboard::trial {
namespace {

// A string that is only a placeholder becomes its value, which may be a list or a number.
void fill_strings(Fields& json, const Placeholders& value_of) {
  if (json.is_object()) {
    Fields renamed = Fields::object();
    for (const auto& member : json.items())
      renamed[member.key() == "{mutation}" ? filled_text(member.key(), value_of) : member.key()] =
          member.value();
    json = std::move(renamed);
  }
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

}  // namespace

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

Placeholders placeholders_of(const ProviderRequest& request, std::string new_id) {
  return [&request, new_id = std::move(new_id)](const std::string& name) -> std::optional<Fields> {
    if (name == "new") return Fields(new_id);
    const std::string placeholder = "{" + name + "}", id = fill_template(placeholder, request.job);
    if (id != placeholder) return Fields(id);
    if (name.starts_with("request.")) {
      Fields parameters = request_fields(request.query);
      merge_fields(parameters, request_fields(request.body));
      return field_along(parameters, name.substr(name.find('.') + 1));
    }
    if (name == "mutation") {
      const std::vector<GraphqlMutation> mutations = mutations_in(request.parameters());
      if (!mutations.empty()) return Fields(mutations.front().alias);
    }
    std::vector<std::string> segments;
    boost::split(segments, request.path, [](char each) { return each == '/'; });
    for (std::size_t i = 1; i < segments.size(); ++i) {
      if (name == "path." + std::to_string(i)) return Fields(segments[i]);
    }
    return std::nullopt;
  };
}

void apply_response(const MockResponse& response, const Placeholders& value_of, ProviderAnswer& answer,
                    const std::function<void(Fields&)>& adjust) {
  if (response.is_given()) answer.status = response.status.value_or(200);
  for (const auto& [name, value] : response.headers)
    answer.headers.emplace_back(name, printable(filled_text(value, value_of)).substr(0, 8'000));
  if (!response.body) return;
  if (!response.is_json) {
    answer.body = filled_text(*response.body, value_of);
    if (!Fields::accept(answer.body))
      answer.headers.emplace(answer.headers.begin(), "Content-Type", "text/plain");
    return;
  }
  Fields body = Fields::parse(*response.body);
  fill_strings(body, value_of);
  if (adjust) adjust(body);
  const Node written = parse_value(*response.body).root.value_or(Node{});
  answer.body = json_text_like(body, &written);
}

ProviderAnswer refusal_from(const MockResponse& response, const ProviderRequest& request, std::string id) {
  ProviderAnswer answer{200, "{}"};
  apply_response(response, placeholders_of(request, std::move(id)), answer);
  answer.is_refusal = true;
  return answer;
}

void add_to_body(const std::string& json, const ProviderRequest& request, ProviderAnswer& answer) {
  Fields body = Fields::parse(answer.body, nullptr, false), more = Fields::parse(json);
  if (answer.has_failed() || !body.is_object()) return;
  fill_strings(more, placeholders_of(request, answer.id));
  merge_fields(body, more);
  answer.body = json_text(body);
}

}  // namespace ackboard::trial
