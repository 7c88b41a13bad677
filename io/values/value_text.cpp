#include "io/values/value_text.hpp"

#include <expected>
#include <limits>
#include <variant>

#include "io/document/patch.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "io/values/named_handlers.hpp"
#include "io/values/value_parts.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kLongestReference = 500;  // bytes; no name of a part or a link is longer

std::optional<Value> read_boolean(const ParamSpec& spec, const Spot& spot) {
  if (!spot.expect(Node::Kind::boolean, form_text(spec))) return std::nullopt;
  return Value{spot.node.boolean};
}

std::optional<Value> read_choice(const ParamSpec& spec, const Spot& spot) {
  const bool is_string = spot.node.kind == Node::Kind::string;
  for (std::size_t at = 0; at < spec.choices.size(); ++at) {
    if (is_string && spec.choices[at] == spot.node.text) return Value{static_cast<std::int64_t>(at)};
  }
  spot.complain_expected(form_text(spec), is_string ? nearest_name(spot.node.text, spec.choices) : "");
  return std::nullopt;
}

std::optional<Value> read_reference(const ParamSpec& spec, const Spot& spot) {
  const bool is_name = spot.node.kind == Node::Kind::string && spot.node.text.size() <= kLongestReference;
  if (is_name) return Value{std::string_view(spot.node.text)};
  spot.complain_expected(form_text(spec));
  return std::nullopt;
}

// A number in quotes gets the error of a count.
bool is_a_name(const Node& node) {
  return node.kind == Node::Kind::string && node.text.find_first_not_of("0123456789") != std::string::npos;
}

std::optional<Value> read_one_amount(const ParamSpec& spec, const Spot& spot) {
  const std::optional<std::int64_t> amount = read_amount(spec, quantity_of(spec.type).value(), spot);
  if (!amount) return std::nullopt;
  return spec.type == ParamType::duration ? Value{Duration{*amount}} : Value{*amount};
}

// The bounds are symmetric, so the number without its sign is read as a count.
std::optional<Value> read_integer(const ParamSpec& spec, const Spot& spot) {
  const std::string text = spot.node.is_number() ? plain_number(spot.node) : "";
  const bool is_negative = text.starts_with('-');
  const auto size = parse_amount(Quantity::count, text.substr(is_negative ? 1 : 0));
  if (size && *size <= std::get<std::int64_t>(spec.most)) return Value{is_negative ? -*size : *size};
  spot.complain_expected(size || size.error().out_of_range ? bounds_text(spec) : form_text(spec));
  return std::nullopt;
}

template <class T>
std::optional<Value> as_value(std::optional<T> read) {
  return read ? std::optional(Value{std::move(*read)}) : std::nullopt;
}

// The text of one alternative of Value.
struct Writer {
  const ParamSpec& spec;

  std::string operator()(std::monostate) const { return {}; }
  std::string operator()(bool value) const { return value ? "true" : "false"; }
  std::string operator()(std::int64_t value) const {
    if (spec.type == ParamType::choice) return std::string(spec.choices[static_cast<std::size_t>(value)]);
    if (spec.type == ParamType::integer) return std::to_string(value);
    const bool endless = value == std::numeric_limits<std::int64_t>::max() && !spec.endless.empty();
    return endless ? std::string(spec.endless) : exact_text(quantity_of(spec.type).value(), value);
  }
  std::string operator()(Duration value) const {
    return value == kEndless && !spec.endless.empty() ? std::string(spec.endless) : exact_text(value);
  }
  std::string operator()(const Delay& value) const { return delay_text(value); }
  std::string operator()(std::string_view value) const { return std::string(value); }
  std::string operator()(const Arrivals& value) const { return arrivals_text(value); }
  std::string operator()(const Handler& value) const { return handler_text(value); }
  std::string operator()(const std::vector<std::string>& value) const { return names_text(value); }
  std::string operator()(const std::vector<NamedHandler>& value) const { return named_handlers_text(value); }
  std::string operator()(const SharedList<Duration>& value) const {
    return value.empty() && !may_be_empty(spec) ? std::string() : durations_text(value);
  }
};

std::string base_form(const ParamSpec& spec) {
  switch (spec.type) {
    case ParamType::boolean:
      return say("true or false");
    case ParamType::choice:
      return choice_text(spec.choices);
    case ParamType::delay:
      return say(
          "a duration, such as \"150 ms\", \"exponential 150 ms\" or {\"p50\": \"150 ms\", \"p99\": \"1 "
          "s\"}");
    case ParamType::durations:
      return say("a list of durations, such as [\"1 s\", \"10 s\"]");
    case ParamType::arrivals:
      return say(kArrivalsForm);
    case ParamType::handler:
      return handler_form();
    case ParamType::steps:
      return say(R"(a list of steps, such as [{"step": "call", "undoes": "charge"}])");
    case ParamType::integer:
      return say("a whole number, such as 100 or -19");
    case ParamType::topic:
      return topic_form();
    case ParamType::cases:
      return cases_form();
    case ParamType::handlers:
      return handlers_form();
    case ParamType::part:
      return say("the name of a part of the board");
    case ParamType::name:
      return say("a name of your own");
    case ParamType::link:
      return say("the name of a link, such as \"one part->another part\"");
    default:
      return say(expected_text(quantity_of(spec.type).value()));
  }
}

}  // namespace

std::optional<Value> read_value(const ParamSpec& spec, const Spot& spot) {
  if (spec.may_name_producer && is_a_name(spot.node)) return read_reference(spec, spot);
  switch (spec.type) {
    case ParamType::boolean:
      return read_boolean(spec, spot);
    case ParamType::choice:
      return read_choice(spec, spot);
    case ParamType::delay:
      return as_value(read_delay(spec, spot));
    case ParamType::durations:
      return as_value(read_durations(spec, spot));
    case ParamType::arrivals:
      return as_value(read_arrivals(spec, spot));
    case ParamType::handler:
      return as_value(read_handler(spot));
    case ParamType::steps:
      if (!spot.expect(Node::Kind::array, form_text(spec))) return std::nullopt;
      return spot.node.items.empty() ? Handler{} : as_value(read_handler(spot));
    case ParamType::integer:
      return read_integer(spec, spot);
    case ParamType::topic:
      return as_value(read_topic(spot));
    case ParamType::cases:
      return as_value(read_cases(spot));
    case ParamType::handlers:
      return as_value(read_named_handlers(spot));
    case ParamType::part:
    case ParamType::link:
    case ParamType::name:
      return read_reference(spec, spot);
    default:
      return read_one_amount(spec, spot);
  }
}

std::expected<Value, std::string> read_value(const ParamSpec& spec, const Node& node) {
  std::vector<Problem> problems;
  std::optional<Value> value = read_value(spec, Spot{node, {}, problems});
  if (!problems.empty()) return std::unexpected(std::move(problems.front().message));
  return std::move(value).value();
}

std::string value_text(const ParamSpec& spec, const Value& value) { return std::visit(Writer{spec}, value); }

std::string form_text(const ParamSpec& spec) {
  const std::string text = base_form(spec);
  if (spec.may_name_producer) return say("{1}, or the name of another producer", {text});
  return spec.endless.empty() ? text : say("{1}, or {2}", {text, in_quotes(spec.endless)});
}

std::string fault_text(const Fault& fault) {
  std::string text;
  const std::any defaults = fault.kind->defaults();
  for (const ParamSpec& spec : fault.kind->params()) {
    const Value value = spec.get(fault.params);
    if (value == spec.get(defaults) && !spec.required) continue;
    text += (text.empty() ? ": " : ", ") + std::string(spec.name) + " " + value_text(spec, value);
  }
  return std::string(fault.kind->name) + text;
}

// Names are strings, whatever else they look like.
Node value_node(const ParamSpec& spec, const Value& value) {
  const std::string text = value_text(spec, value);
  const bool is_name = std::holds_alternative<std::string_view>(value) || spec.type == ParamType::part ||
                       spec.type == ParamType::link || spec.type == ParamType::name ||
                       spec.type == ParamType::choice;
  if (!is_name) return value_from_text(text);
  return string_node(text);
}

}  // namespace ackboard
