#include "io/edit/repaired_file.hpp"

#include <stdexcept>
#include <utility>

#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/edit/text_edit.hpp"
#include "io/scenario/preset_calls.hpp"
#include "io/scenario/standard_words.hpp"

namespace ackboard {
namespace {

// `patch`, merged into `base`, gives `before`. Afterwards it gives `after`.
void record_difference(Node& patch, const Node* base, const Node& before, const Node& after) {
  const auto inherited = [base](const std::string& name) {
    return base != nullptr ? base->find(name) : nullptr;
  };
  for (const Member& member : before.members) {
    if (after.find(member.name) != nullptr) continue;
    set_member(patch, member.name, {});
    if (inherited(member.name) != nullptr) object_at(patch, member.name) = Node{};
  }
  for (const Member& member : after.members) {
    const Node* old = before.find(member.name);
    if (old != nullptr && is_same_value(*old, member.value)) continue;
    Node& own = object_at(patch, member.name);
    if (old != nullptr && old->kind == Node::Kind::object && member.value.kind == Node::Kind::object) {
      record_difference(own, inherited(member.name), *old, member.value);
    } else if (const Node* under = inherited(member.name);
               under != nullptr && !under->members.empty() && !member.value.members.empty()) {
      // The patch had replaced an inherited object, with which this one will merge.
      own = empty_node(Node::Kind::object);
      record_difference(own, under, *under, member.value);
    } else {
      own = member.value;
    }
  }
}

// The other variants' patches of one object, with null for those that inherit all of it. A variant that
// removes or replaces the object is left out, because no change of it matters there.
using Heirs = std::vector<const Node*>;

Heirs heirs_of_member(const Heirs& heirs, const std::string& name) {
  Heirs inner;
  for (const Node* heir : heirs) {
    const Node* own = heir != nullptr ? heir->find(name) : nullptr;
    if (own == nullptr || own->kind == Node::Kind::object) inner.push_back(own);
  }
  return inner;
}

// Moves the members that `patch` has gained over `written` into `base`, if no other variant inherits them.
void move_to_base(Node& patch, const Node& written, Node& base, const Heirs& heirs) {
  for (const Member& member : std::vector(patch.members.begin(), patch.members.end())) {
    const std::string& name = member.name;
    const bool is_new = written.find(name) == nullptr;
    const Heirs inner = heirs_of_member(heirs, name);
    if (member.value.kind == Node::Kind::object && node_at(base, name).kind == Node::Kind::object) {
      move_to_base(object_at(patch, name), node_at(written, name), object_at(base, name), inner);
      if (is_new && node_at(patch, name).members.empty()) set_member(patch, name, {});
    } else if (is_new && inner.empty()) {
      set_member(base, name, member.value);
      set_member(patch, name, {});
    }
  }
}

void change_in_place(const Node& before, Node& after, const std::string& variant) {
  const Node& variants = node_at(before, "variants");
  Heirs heirs;
  for (const Member& other : variants.members) {
    if (other.name != variant) heirs.push_back(&other.value);
  }
  Node patch = node_at(node_at(after, "variants"), variant);
  move_to_base(patch, node_at(variants, variant), after, heirs);
  object_at(object_at(after, "variants"), variant) = std::move(patch);
}

// A repair may turn a preset into a list of steps, in which a fault must name the `call` itself.
void name_preset_calls(Node& patch, const Node& base, const Node& document) {
  for (const char* list : {"faults", "more_faults"}) {
    Node stated = empty_node(Node::Kind::object);
    set_member(stated, "faults", node_at(patch.find(list) != nullptr ? patch : base, list));
    standardize_words(stated);
    Node faults = faults_at_preset_calls(document, node_at(stated, "faults"));
    if (!is_same_value(faults, node_at(stated, "faults"))) set_member(patch, list, std::move(faults));
  }
}

Scenario only_variant(const std::string& text, const std::string& name) {
  auto read = read_scenario(text, {.variants = {name}});
  if (!read) throw std::logic_error("the repaired file is invalid: " + read.error().front().message);
  return std::move(*read);
}

}  // namespace

std::string repaired_file(const std::string& text, const Variant& repaired, std::uint64_t seed,
                          bool passes_run, bool passes_search) {
  const Scenario scenario = only_variant(text, repaired.name);
  const Variant& filed = scenario.variants.front();
  Node wanted = repaired.document;
  if (Node* search = wanted.find("search"); search != nullptr && filed.search_expects_miss && passes_search) {
    set_member(*search, "expect", {});
    if (search->members.empty()) set_member(wanted, "search", {});
  }
  const Node written = parse_document(text).root.value_or(Node{});
  Node before = written;
  WrittenKeys keys;
  std::vector<Problem> none;  // the file is valid
  keys.standardize(before, none);
  Node after = before;
  if (seed != scenario.seed) object_at(after, "seed") = value_from_text(std::to_string(seed));
  Node& patch = scenario.states_variants ? *after.find("variants")->find(repaired.name) : after;
  name_preset_calls(patch, before, filed.document);
  Node stated = merge_patch(before, patch);
  standardize_words(stated);
  record_difference(patch, scenario.states_variants ? &before : nullptr, stated,
                    with_times_at_preset_calls(stated));
  record_difference(patch, scenario.states_variants ? &before : nullptr, filed.document, wanted);
  if (filed.expect_miss && passes_run) set_member(patch, "expect", {});
  if (scenario.states_variants) change_in_place(before, after, repaired.name);
  keys.restore(after);
  std::string edited = edited_text(text, written, after);
  if (!is_same_value(only_variant(edited, repaired.name).variants.front().document, wanted))
    throw std::logic_error("the repaired file differs from the design that was searched");
  return edited;
}

}  // namespace ackboard
