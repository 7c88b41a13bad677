#include "levels/level/change_rules_reader.hpp"

#include <algorithm>
#include <optional>
#include <string>
#include <string_view>
#include <utility>

#include "io/scenario/board_reader.hpp"
#include "io/scenario/variants.hpp"
#include "io/text/nearest.hpp"
#include "io/text/older_names.hpp"
#include "io/text/quoted_text.hpp"
#include "io/values/value_parts.hpp"
#include "io/values/value_text.hpp"
#include "levels/level/range_stops.hpp"
#include "sim/part_kind.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kBoard = "board";
constexpr std::string_view kOneOf = "one_of", kSteps = "steps", kLeastMember = "least", kMostMember = "most";

// What a rule of a parameter of this type may say.
std::vector<std::string_view> members_for(ParamType type) {
  switch (type) {
    case ParamType::handler:
      return {kSteps, kOneOf};
    case ParamType::count:
    case ParamType::duration:
    case ParamType::memory:
    case ParamType::processors:
    case ParamType::money:
      return {kOneOf, kLeastMember, kMostMember};
    case ParamType::boolean:
    case ParamType::choice:
    case ParamType::steps:
      return {kOneOf};
    case ParamType::integer:
    case ParamType::durations:
    case ParamType::delay:
    case ParamType::rate:
    case ParamType::probability:
    case ParamType::arrivals:
    case ParamType::part:
    case ParamType::link:
    case ParamType::name:
    case ParamType::topic:
    case ParamType::cases:
    case ParamType::handlers:
      break;
  }
  return {};
}

std::vector<std::string_view> param_names(const PartKind& kind) {
  std::vector<std::string_view> names;
  for (const ParamSpec& spec : kind.params()) names.push_back(spec.name);
  return names;
}

const ParamSpec* find_param(const PartKind& kind, std::string_view name) {
  for (const ParamSpec& spec : kind.params()) {
    if (spec.name == name) return &spec;
  }
  return nullptr;
}

// Finds what a path leads to; complains about the path where it leads to nothing.
class PathReader {
 public:
  PathReader(const Spot& document, const Spot& rules) : board_(document.node.find(kBoard)), rules_(rules) {}

  bool read(const Member& member, ChangeRule& rule) const {
    const std::string_view path = member.name;
    const std::size_t first = path.find('.'), last = path.rfind('.');
    if (first == std::string_view::npos || first == last || path.substr(0, first) != kBoard) {
      rules_.complain_name(member, "Expected the path of a parameter, such as \"board.payments.prefetch\".");
      return false;
    }
    rule.part = path.substr(first + 1, last - first - 1);
    const PartKind* kind = find_kind(member, rule.part);
    if (kind == nullptr) return false;
    rule.path = current_name(path, scope_of_part(kind->name));
    rule.spec = find_param(*kind, std::string_view(rule.path).substr(last + 1));
    if (rule.spec == nullptr) {
      complain(member, "parameter", path.substr(last + 1), param_names(*kind));
      return false;
    }
    if (!members_for(rule.spec->type).empty() && rule.spec->name != "delay") return true;
    rules_.complain_name(member, "A level cannot let this be changed.");
    return false;
  }

 private:
  const PartKind* find_kind(const Member& member, std::string_view part) const {
    const Node* node = board_ != nullptr ? board_->find(part) : nullptr;
    if (node != nullptr) {
      const Node* kind = node->find(kKindMember);
      return kind != nullptr ? find_part_kind(kind->text) : nullptr;  // complained about as a part
    }
    std::vector<std::string_view> names;
    if (board_ != nullptr) {
      for (const Member& each : board_->members) names.push_back(each.name);
    }
    complain(member, "part", part, names);
    return nullptr;
  }

  void complain(const Member& member, std::string_view noun, std::string_view name,
                const std::vector<std::string_view>& right) const {
    std::string sentence = "There is no " + std::string(noun) + " named " + in_quotes(name);
    if (!right.empty()) sentence += "; expected " + choice_text(right);
    rules_.complain_name(member, sentence + '.', nearest_name(name, right));
  }

  const Node* board_;
  const Spot& rules_;
};

// All values of a parameter that has only a few by itself; else none.
std::vector<Value> every_value(const ParamSpec& spec) {
  std::vector<Value> values;
  if (spec.type == ParamType::boolean) values = {false, true};
  for (std::size_t at = 0; at < spec.choices.size(); ++at) values.emplace_back(static_cast<std::int64_t>(at));
  return values;
}

std::vector<Value> read_one_of(const Spot& list, const ParamSpec& spec, std::vector<Problem>& advice) {
  std::vector<Value> values;
  if (!list.expect(Node::Kind::array, "a list of values")) return values;
  for (std::size_t item = 0; item < list.node.items.size(); ++item) {
    const Spot spot = list.at(item);
    const bool is_unset = spot.node.kind == Node::Kind::null && !spec.unset.empty();
    std::optional<Value> value = is_unset ? Value{} : read_value(spec, spot);
    if (!value) continue;
    const bool is_amount = spec.type != ParamType::choice && amount_of(*value);
    const Spot style{spot.node, spot.path, advice};
    if (std::find(values.begin(), values.end(), *value) != values.end()) {
      style.complain("This value is listed already.");
      continue;
    }
    if (is_amount && !values.empty() && amount_of(*value) < amount_of(values.back()))
      style.complain("Expected the smaller amounts first.");
    values.push_back(std::move(*value));
  }
  const std::size_t count = list.node.items.size();
  if (count < 2 || count > kMostChoices) {
    Spot{list.node, list.path, count < 2 ? list.problems : advice}.complain(
        "Expected 2 to " + std::to_string(kMostChoices) + " values to choose from, found " +
        std::to_string(count) + '.');
  }
  return values;
}

std::vector<HandlerStep> read_steps(const Spot& list) {
  std::vector<HandlerStep> steps;
  if (!list.expect(Node::Kind::array, "a list of steps")) return steps;
  for (std::size_t item = 0; item < list.node.items.size(); ++item) {
    const std::optional<HandlerStep> step = read_handler_step(list.at(item));
    if (!step) continue;
    const bool again = std::find(steps.begin(), steps.end(), *step) != steps.end();
    if (again) list.at(item).complain("This step is listed already.");
    if (!again) steps.push_back(*step);
  }
  if (list.node.items.empty()) list.complain("Expected at least one step.");
  return steps;
}

// The values that the file and its variants give to the rule's parameter.
std::vector<Value> used_values(const Node& document, const ChangeRule& rule) {
  std::vector<Value> values;
  const auto add_from = [&](const Node* node) {
    for (const std::string_view name : {kBoard, std::string_view(rule.part), rule.spec->name})
      node = node != nullptr ? node->find(name) : nullptr;
    if (node == nullptr) return;
    if (const auto read = read_value(*rule.spec, *node)) values.push_back(*read);
  };
  add_from(&document);
  if (const Node* variants = document.find("variants")) {
    for (const Member& variant : variants->members) add_from(&variant.value);
  }
  return values;
}

void read_bounds_of_rule(const Node& document, const Spot& spot, ChangeRule& rule) {
  const auto bound = [&](std::string_view name) {
    const std::optional<Spot> found = spot.find(name);
    return found ? read_value(*rule.spec, *found).value_or(Value{}) : Value{};
  };
  rule.is_range = true;
  rule.least = bound(kLeastMember);
  rule.most = bound(kMostMember);
  if (amount_of(rule.least).value_or(0) > amount_of(rule.most).value_or(INT64_MAX))
    spot.complain("\"least\" is above \"most\".");
  rule.one_of = range_stops(rule, used_values(document, rule));
}

// Whether the rule offers a step that would make the board one of services, which a level cannot be.
bool offers_topic_or_delay(const ChangeRule& rule) {
  const auto states_one = [](const HandlerStep& step) { return !step.topic.empty() || step.delay; };
  return std::ranges::any_of(rule.steps, states_one) ||
         std::ranges::any_of(rule.one_of, [&](const Value& value) {
           const auto* const handler = std::get_if<Handler>(&value);
           return handler != nullptr && std::ranges::any_of(handler->steps, states_one);
         });
}

void read_choices(const Node& document, const Spot& spot, ChangeRule& rule, std::vector<Problem>& advice) {
  const std::optional<Spot> one_of = spot.find(kOneOf), steps = spot.find(kSteps);
  const bool is_handler = rule.spec->type == ParamType::handler;
  if (is_one_of(members_for(rule.spec->type), kLeastMember)) {
    if (!one_of) return read_bounds_of_rule(document, spot, rule);
    if (spot.find(kLeastMember) || spot.find(kMostMember))
      spot.complain("Expected bounds or \"one_of\", not both.");
  }
  rule.one_of = one_of ? read_one_of(*one_of, *rule.spec, advice) : every_value(*rule.spec);
  if (steps && is_handler) rule.steps = read_steps(*steps);
  if (rule.spec->type == ParamType::steps && !one_of)
    spot.complain("Expected \"one_of\", with a list of steps for each choice.");
  if (is_handler && steps.has_value() == one_of.has_value())
    spot.complain("Expected \"steps\", of which a handler is built, or \"one_of\", a list of handlers.");
}

}  // namespace

std::vector<ChangeRule> read_change_rules(const Spot& document, const Spot& rules,
                                          std::vector<Problem>& advice) {
  std::vector<ChangeRule> all;
  if (!rules.expect(Node::Kind::object, "an object of paths and what each may be set to")) return all;
  const PathReader paths(document, rules);
  for (const Member& member : rules.node.members) {
    ChangeRule rule;
    if (!paths.read(member, rule)) continue;
    const Spot spot = rules.at(member);
    if (!spot.expect(Node::Kind::object, "an object such as {\"one_of\": [1, 2, 5]}")) continue;
    spot.refuse_others(members_for(rule.spec->type));
    read_choices(document.node, spot, rule, advice);
    if (offers_topic_or_delay(rule))
      spot.complain("A level cannot offer a step with \"topic\" or \"delay\".");
    all.push_back(std::move(rule));
  }
  if (rules.node.members.empty())
    rules.complain("Expected at least one path: a level lets something be changed.");
  return all;
}

}  // namespace ackboard
