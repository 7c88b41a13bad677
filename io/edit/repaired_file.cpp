#include "io/edit/repaired_file.hpp"

#include <stdexcept>
#include <utility>

#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/edit/text_edit.hpp"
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
    } else {
      own = member.value;
    }
  }
}

Scenario only_variant(const std::string& text, const std::string& name) {
  ReadResult read = read_scenario(text, {.variants = {name}});
  if (!read.scenario)
    throw std::logic_error("the repaired file is invalid: " + read.problems.front().message);
  return std::move(*read.scenario);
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
  record_difference(patch, scenario.states_variants ? &before : nullptr, filed.document, wanted);
  if (filed.expect_miss && passes_run) set_member(patch, "expect", {});
  keys.restore(after);
  std::string edited = edited_text(text, written, after);
  if (!is_same_value(only_variant(edited, repaired.name).variants.front().document, wanted))
    throw std::logic_error("the repaired file differs from the design that was searched");
  return edited;
}

}  // namespace ackboard
