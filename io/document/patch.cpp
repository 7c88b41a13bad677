#include "io/document/patch.hpp"

#include <algorithm>
#include <charconv>
#include <expected>
#include <iterator>
#include <map>
#include <set>
#include <span>
#include <string>
#include <system_error>
#include <utility>
#include <vector>

#include "io/document/node_edit.hpp"
#include "io/text/decimal_text.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

using Kind = Node::Kind;

void change_member(Member& member, const Member& change) {
  const bool merges = member.value.kind == Kind::object && change.value.kind == Kind::object;
  if (!merges) member.place = change.place;
  member.value = merge_patch(std::move(member.value), change.value);
}

// Members are looked up by name, put at the end and taken out all at once, so that a patch of a hundred
// thousand members takes no longer than it must.
void merge_members(Node& target, const SharedList<Member>& changes) {
  if (changes.empty()) return;
  std::vector<Member>& members = target.members.own();
  std::map<std::string_view, std::size_t> places;
  for (std::size_t at = 0; at < members.size(); ++at) places.emplace(members[at].name, at);
  std::vector<Member> added;
  std::set<std::size_t> removed;
  for (const Member& change : changes) {
    const auto place = places.find(change.name);
    const bool missing = place == places.end();
    if (change.value.kind == Kind::null) {
      if (!missing) removed.insert(place->second);
    } else if (missing) {
      added.push_back({change.name, change.place, merge_patch({}, change.value)});
    } else {
      change_member(members[place->second], change);
    }
  }
  std::vector<Member> kept;
  kept.reserve(members.size() - removed.size() + added.size());
  for (std::size_t at = 0; at < members.size(); ++at) {
    if (removed.find(at) == removed.end()) kept.push_back(std::move(members[at]));
  }
  std::move(added.begin(), added.end(), std::back_inserter(kept));
  members = std::move(kept);
}

// "a.b.c" step by step. Steps are counted, because a path of a million of them would build a tree that deep.
std::optional<std::vector<std::string_view>> steps_of(const Node& root, std::string_view path) {
  std::vector<std::string_view> steps;
  for (const Node* node = &root; steps.size() < kDeepestNesting; node = &node_at(*node, steps.back())) {
    steps.push_back(first_key(*node, path));
    if (steps.back().empty()) return std::nullopt;
    if (steps.back().size() == path.size()) return steps;
    path.remove_prefix(steps.back().size() + 1);
  }
  return std::nullopt;
}

// "0", "7", "12", but not "07": one element has one path.
bool is_index(std::string_view step) {
  const bool leading_zero = step.size() > 1 && step.front() == '0';
  return !leading_zero && std::all_of(step.begin(), step.end(), is_digit);
}

std::string elements_text(std::size_t count) {
  if (count == 0) return "it is empty";
  if (count == 1) return "its only index is 0";
  return "its indices are 0 to " + std::to_string(count - 1);
}

// A node on the way along a path, and how a sentence calls it.
struct Stop {
  Node* node;
  std::string called;
};

using StepPath = std::span<const std::string_view>;

std::string no_way(const Stop& stop, std::string_view step) {
  return "The path cannot continue with " + in_quotes(step) + ": " + stop.called + " is " +
         std::string(kind_text(stop.node->kind)) + "; expected an object or an array.";
}

// The element of an array; null if the step is no index of it.
Node* element(Node& array, std::string_view step) {
  std::size_t index = 0;
  const auto result = std::from_chars(step.data(), step.data() + step.size(), index);
  const bool inside = is_index(step) && result.ec == std::errc{} && index < array.items.size();
  return inside ? &array.items.own()[index] : nullptr;
}

// The index that was meant where it was written with zeros before it.
std::string nearest_index(Node& array, std::string_view step) {
  const std::size_t zeros = std::min(step.find_first_not_of('0'), step.size() - 1);
  const std::string_view index = step.substr(zeros);
  return element(array, index) == nullptr ? std::string() : std::string(index);
}

// Makes the members of all these steps, each in that before it. Nothing is made on the way to an element of
// an array: what is missing there is rather a wrong name.
std::expected<void, Problem> make_members(const Stop& stop, StepPath steps) {
  if (std::any_of(steps.begin() + 1, steps.end(), is_index)) {
    std::vector<std::string_view> names;
    for (const Member& member : stop.node->members) names.push_back(member.name);
    return std::unexpected(
        Problem{{},
                "",
                "There is no " + in_quotes(steps[0]) + " in " + stop.called + "; expected an array there.",
                nearest_name(steps[0], names)});
  }
  Node* node = stop.node;
  for (const std::string_view step : steps) {
    node->kind = Kind::object;
    node = &node->members.own().emplace_back(Member{std::string(step), {}, {}}).value;
  }
  return {};
}

// Goes along all steps, and leaves `stop` at the last node.
std::expected<void, Problem> walk(Stop& stop, StepPath steps) {
  for (std::size_t index = 0; index < steps.size(); ++index) {
    const std::string_view step = steps[index];
    Node& node = *stop.node;
    const bool array = node.kind == Kind::array;
    if (!array && node.kind != Kind::object) return std::unexpected(Problem{{}, "", no_way(stop, step), ""});
    Node* next = array ? element(node, step) : node.find(step);
    if (next == nullptr && array) {
      return std::unexpected(Problem{{},
                                     "",
                                     in_quotes(step) + " is not an index of " + stop.called + ": " +
                                         elements_text(node.items.size()) + ".",
                                     nearest_index(node, step)});
    }
    if (next == nullptr) {
      if (auto made = make_members(stop, steps.subspan(index)); !made) return made;
      next = node.find(step);
    }
    stop = {next, in_quotes(step)};
  }
  return {};
}

void forget_places(Node& node) {
  node.place = {};
  if (node.kind == Kind::array) {
    for (Node& item : node.items.own()) forget_places(item);
  }
  if (node.kind != Kind::object) return;
  for (Member& member : node.members.own()) {
    member.place = {};
    forget_places(member.value);
  }
}

// The value if the text was read without a problem, else the text itself.
Node value_of(ParsedDocument document, std::string_view text) {
  if (!document.root || !document.problems.empty()) return string_node(valid_utf8(text));
  forget_places(*document.root);
  return std::move(*document.root);
}

}  // namespace

Node merge_patch(Node target, const Node& patch) {
  if (patch.kind != Kind::object) return patch;
  if (target.kind != Kind::object) {
    target = Node{};
    target.kind = Kind::object;
    target.place = patch.place;
  }
  merge_members(target, patch.members);
  return target;
}

std::string_view first_key(const Node& object, std::string_view dotted_path) {
  std::string_view key = dotted_path.substr(0, dotted_path.find('.'));
  for (const Member& member : object.members) {
    const std::size_t size = member.name.size();
    if (size > key.size() && dotted_path.starts_with(member.name) &&
        (size == dotted_path.size() || dotted_path[size] == '.'))
      key = dotted_path.substr(0, size);
  }
  return key;
}

std::expected<void, Problem> set_path(Node& root, std::string_view dotted_path, Node value) {
  const auto steps = steps_of(root, dotted_path);
  if (!steps) {
    return std::unexpected(Problem{{},
                                   std::string(dotted_path),
                                   "The path has an empty segment or more than 64 segments; expected "
                                   "keys and indices separated by dots.",
                                   ""});
  }
  Stop stop{&root, "the document"};
  if (auto walked = walk(stop, *steps); !walked) {
    walked.error().path = std::string(dotted_path);
    return walked;
  }
  *stop.node = std::move(value);
  return {};
}

Node value_from_text(std::string_view text) { return value_of(parse_value(text), text); }

std::expected<void, Problem> set_text(Node& root, std::string_view dotted_path, std::string_view text) {
  if (valid_utf8(text) != text) {
    return std::unexpected(Problem{{}, valid_utf8(dotted_path), "The value is not valid UTF-8.", ""});
  }
  const std::size_t first = text.find_first_not_of(" \t\n");
  const bool begins_as_json =
      first != std::string_view::npos && std::string_view("{[\"").find(text[first]) != std::string_view::npos;
  ParsedDocument document = parse_value(text);
  const bool is_number = document.root && document.root->is_number();
  if (!document.problems.empty() && (begins_as_json || is_number)) {
    Problem problem = std::move(document.problems.front());
    problem.place = {};
    problem.path = dotted_path;
    return std::unexpected(std::move(problem));
  }
  return set_path(root, dotted_path, value_of(std::move(document), text));
}

}  // namespace ackboard
