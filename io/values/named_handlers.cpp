#include "io/values/named_handlers.hpp"

#include <algorithm>
#include <utility>

#include "io/document/error_limit.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "io/values/value_parts.hpp"
#include "io/values/value_text.hpp"
#include "sim/end_rules.hpp"

namespace ackboard {
namespace {

void read_topics(const Spot& spot, std::vector<std::string>& topics) {
  const auto add = [&topics](const Spot& each) {
    const std::optional<std::string_view> topic = read_topic(each);
    if (topic && !std::ranges::contains(topics, *topic)) topics.emplace_back(*topic);
  };
  if (spot.node.kind != Node::Kind::array || spot.node.items.empty()) return add(spot);
  for (std::size_t at = 0; at < spot.node.items.size() && !has_too_many_errors(spot.problems); ++at)
    add(spot.at(at));
}

void read_handler_object(const Spot& spot, NamedHandler& named) {
  std::vector<std::string_view> keys;
  for (const ParamSpec& spec : named_handler_params()) keys.push_back(spec.name);
  spot.refuse_others(keys);
  named.is_object = true;
  if (spot.node.find("handler") == nullptr && spot.misspelled("handler") == nullptr)
    spot.complain("\"handler\" is missing; expected " + handler_form() + '.');
  for (const ParamSpec& spec : named_handler_params()) {
    const std::optional<Spot> stated = spot.find(spec.name);
    if (stated && spec.type == ParamType::topic) read_topics(*stated, named.topics);
    const std::optional<Value> value =
        stated && spec.type != ParamType::topic ? read_value(spec, *stated) : std::nullopt;
    if (!value) continue;
    if (spec.type == ParamType::handler) named.handler = std::get<Handler>(*value);
    if (spec.type == ParamType::steps) named.on_giving_up = std::get<Handler>(*value);
    if (spec.type == ParamType::name) named.queue = std::get<std::string_view>(*value);
  }
}

std::string quoted_handler(const Handler& handler) {
  return handler.preset.empty() ? handler_text(handler) : in_quotes(handler.preset);
}

std::string named_handler_text(const NamedHandler& named) {
  if (!named.is_object && named.on_giving_up.steps.empty()) return quoted_handler(named.handler);
  std::string text = "{\"handler\": " + quoted_handler(named.handler);
  if (!named.on_giving_up.steps.empty()) text += ", \"on_giving_up\": " + handler_text(named.on_giving_up);
  if (!named.topics.empty())
    text += ", \"topic\": " +
            (named.topics.size() == 1 ? in_quotes(named.topics.front()) : names_text(named.topics));
  if (!named.queue.empty()) text += ", \"queue\": " + in_quotes(named.queue);
  return text + '}';
}

}  // namespace

std::span<const ParamSpec> named_handler_params() {
  static const std::vector<ParamSpec> specs{
      {.name = "handler",
       .type = ParamType::handler,
       .meaning = "The steps to run for each delivery.",
       .required = true},
      {.name = "on_giving_up",
       .type = ParamType::steps,
       .standard = Handler{},
       .meaning = "The steps that run when this handler fails on its last attempt or rejects the message.",
       .source = "most handlers do not compensate"},
      {.name = "topic",
       .type = ParamType::topic,
       .meaning = "The topic, or a list of topics, that the handler takes.",
       .unset = "the handler's name",
       .may_be_list = true},
      {.name = "queue",
       .type = ParamType::name,
       .meaning =
           "The subscription (consumer group). Handlers with the same subscription compete for messages.",
       .unset = "the `queue` of the link, or else the worker's name"}};
  return specs;
}

std::string topic_form() { return say(R"(a topic, such as "orders" or "orders/paid")"); }
std::string cases_form() { return say(R"(a list of names, such as ["ok", "declined"])"); }
std::string handlers_form() {
  return say(R"(an object with a handler for each topic, such as {"orders": "id_check"})");
}

std::optional<std::string_view> read_topic(const Spot& spot) {
  if (!spot.expect(Node::Kind::string, topic_form())) return std::nullopt;
  if (is_topic(spot.node.text)) return spot.node.text;
  spot.complain_expected(topic_form() + ", of letters, digits and _ - . : /");
  return std::nullopt;
}

std::optional<std::vector<std::string>> read_cases(const Spot& spot) {
  if (!spot.expect(Node::Kind::array, cases_form())) return std::nullopt;
  if (spot.node.items.size() > kMostEffectsOfJob) {
    spot.complain("There are too many cases; expected at most 200.");
    return std::nullopt;
  }
  std::vector<std::string> cases;
  for (std::size_t at = 0; at < spot.node.items.size(); ++at) {
    const Spot each = spot.at(at);
    if (each.node.kind != Node::Kind::string || !is_effect_name(each.node.text)) {
      each.complain_expected(R"(a name of up to 40 lower-case letters and digits, with "_" between them)");
    } else if (!names_effect(each.node.text)) {
      each.complain(in_quotes(each.node.text) + " is a condition of its own; give the case another name.");
    } else {
      cases.push_back(each.node.text);
    }
  }
  return cases.size() == spot.node.items.size() ? std::optional(std::move(cases)) : std::nullopt;
}

std::optional<std::vector<NamedHandler>> read_named_handlers(const Spot& spot) {
  if (!spot.expect(Node::Kind::object, handlers_form())) return std::nullopt;
  if (spot.node.members.size() > kMostHandlers) {
    spot.complain("A worker has 1 to 100 handlers; expected " + handlers_form() + '.');
    return std::nullopt;
  }
  const std::size_t problems = spot.problems.size();
  std::vector<NamedHandler> handlers;
  for (const Member& member : spot.node.members) {
    if (has_too_many_errors(spot.problems)) break;
    if (!is_topic(member.name))
      spot.complain_name(
          member, "The name of a handler has up to 200 letters, digits and _ - . : /, as a topic has.");
    NamedHandler& named = handlers.emplace_back(NamedHandler{member.name, {}});
    if (member.value.kind == Node::Kind::object) {
      read_handler_object(spot.at(member), named);
    } else {
      named.handler = read_handler(spot.at(member)).value_or(Handler{});
    }
  }
  if (spot.problems.size() != problems || has_too_many_errors(spot.problems)) return std::nullopt;
  return handlers;
}

std::string names_text(const std::vector<std::string>& names) {
  std::string text;
  for (const std::string& name : names) text += (text.empty() ? "" : ", ") + in_quotes(name);
  return '[' + text + ']';
}

std::string named_handlers_text(const std::vector<NamedHandler>& handlers) {
  std::string text;
  for (const NamedHandler& named : handlers)
    text += (text.empty() ? "" : ", ") + in_quotes(named.name) + ": " + named_handler_text(named);
  return '{' + text + '}';
}

}  // namespace ackboard
