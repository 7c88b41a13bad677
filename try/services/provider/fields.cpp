#include "try/services/provider/fields.hpp"

#include <algorithm>
#include <array>
#include <charconv>
#include <sstream>

#include "io/text/percent_coding.hpp"
#include "try/core/limits.hpp"

namespace ackboard::trial {
namespace {

std::string url_decoded(std::string_view text) {
  std::string spaced(text);
  std::ranges::replace(spaced, '+', ' ');
  return percent_decoded(spaced);
}

// "items", "0" and "price" for "items[0][price]".
std::vector<std::string> form_path(const std::string& name) {
  constexpr std::size_t kDeepest = 16;
  std::size_t open = name.find('[');
  if (open == name.npos || !name.ends_with(']')) return {name};
  std::vector<std::string> path{name.substr(0, open)};
  for (; open != name.npos && path.size() < kDeepest; open = name.find('[', name.find(']', open)))
    path.push_back(name.substr(open + 1, name.find(']', open) - open - 1));
  return path;
}

bool holds_integer(const std::string& name) {
  constexpr std::array kEndings{"_at", "_end", "_start", "_date", "_days", "_count", "_anchor", "_due"};
  constexpr std::array kNames{"balance",  "created", "quantity", "limit", "exp_month",
                              "exp_year", "gt",      "gte",      "lt",    "lte"};
  return (name.find("amount") != name.npos && !name.ends_with("_decimal")) ||
         std::ranges::any_of(kEndings, [&](const char* ending) { return name.ends_with(ending); }) ||
         std::ranges::find(kNames, name) != kNames.end();
}

Fields typed_value(const std::vector<std::string>& path, const std::string& text) {
  const std::string& name = path.back();
  if (std::ranges::count(path, "metadata") > 0 || name == "name" || name == "description") return text;
  if (text == "true" || text == "false") return text == "true";
  std::int64_t number = 0;
  const auto [end, error] = std::from_chars(text.data(), text.data() + text.size(), number);
  if (error == std::errc() && end == text.data() + text.size() && holds_integer(name)) return number;
  return text;
}

// The member or element that a step of a form's path names. An empty index appends an element. `values`
// counts the steps, and the elements that a large index creates.
Fields& form_slot(Fields& parent, const std::string& step, bool may_be_index, std::uint64_t& values) {
  const bool is_index = may_be_index && step.size() < 6 && step.find_first_not_of("0123456789") == step.npos;
  if (is_index && !parent.is_object()) {
    if (!parent.is_array()) parent = Fields::array();
    const std::size_t index = step.empty() ? parent.size() : std::stoul(step);
    values += 1 + index - std::min(index, parent.size());
    return parent[index];
  }
  ++values;
  if (!parent.is_object()) parent = Fields::object();
  return parent[step];
}

}  // namespace

Fields request_fields(const std::string& text) {
  check_json_limits("the JSON in a request", text);
  Fields fields = Fields::parse(text, nullptr, false);
  if (fields.is_object()) return fields;
  fields = Fields::object();
  std::uint64_t values = 0;
  for (std::string_view rest = text; !rest.empty();) {
    const std::string_view pair = rest.substr(0, rest.find('&'));
    rest.remove_prefix(std::min(rest.size(), pair.size() + 1));
    const std::size_t equals = pair.find('=');
    if (equals == pair.npos) continue;
    const std::vector<std::string> path = form_path(url_decoded(pair.substr(0, equals)));
    Fields* slot = &fields;
    for (std::size_t i = 0; i < path.size(); ++i) {
      slot = &form_slot(*slot, path[i], i > 0 && path[i - 1] != "metadata", values);
      check_limit("the form in a request of your consumer", values, limits::kValues);
    }
    *slot = typed_value(path, url_decoded(pair.substr(equals + 1)));
  }
  return fields;
}

const Fields& field_at(const Fields& object, std::string_view name) {
  static const Fields none;
  const auto found = object.find(name);
  return found == object.end() ? none : *found;
}

Fields field_along(Fields value, const std::string& path) {
  std::istringstream names(path);
  for (std::string name; std::getline(names, name, '.');) value = Fields(field_at(value, name));
  return value;
}

std::string plain_text(const Fields& value) {
  return value.is_string() ? value.get<std::string>() : value.is_null() ? "" : json_text(value);
}

std::string text_at(const Fields& object, const std::string& name) {
  return plain_text(field_at(object, name));
}

std::string json_text(const Fields& value) {
  return value.dump(-1, ' ', false, Fields::error_handler_t::replace);
}

void merge_fields(Fields& into, const Fields& changes) {
  if (!into.is_object() || !changes.is_object()) {
    into = changes;
    return;
  }
  for (auto change = changes.begin(); change != changes.end(); ++change)
    merge_fields(into[change.key()], *change);
}

}  // namespace ackboard::trial
