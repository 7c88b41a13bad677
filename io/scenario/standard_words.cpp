#include "io/scenario/standard_words.hpp"

#include <map>
#include <span>
#include <vector>

#include "io/document/spot.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/text/spelling.hpp"
#include "io/values/value_parts.hpp"
#include "sim/fault.hpp"
#include "sim/handler.hpp"
#include "sim/part_kind.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

// The words that each key of an object allows. A variant may change a part without naming its kind, so one
// vocabulary covers all kinds.
using Vocabulary = std::map<std::string_view, std::vector<std::string_view>>;

struct Vocabularies {
  Vocabulary part, link, fault, step, variant;
};

void add_choices(Vocabulary& vocabulary, std::span<const ParamSpec> specs) {
  for (const ParamSpec& spec : specs) {
    for (const std::string_view choice : spec.choices) vocabulary[spec.name].push_back(choice);
    if (spec.type != ParamType::handler) continue;
    for (const HandlerPreset& preset : handler_presets()) vocabulary[spec.name].push_back(preset.name);
  }
}

Vocabularies make_vocabularies() {
  Vocabularies all;
  all.part[kKindMember] = names_of(part_kinds());
  for (const PartKind* kind : part_kinds()) add_choices(all.part, kind->params());
  add_choices(all.link, link_params());
  all.fault[kKindMember] = names_of(fault_kinds());
  for (const FaultKind* kind : fault_kinds()) add_choices(all.fault, kind->params());
  all.step["step"] = names_of(written_step_kinds());
  for (const StepKind* kind : written_step_kinds()) add_choices(all.step, step_params(*kind));
  all.variant["expect"] = {"meet", "miss"};
  return all;
}

const Vocabularies& vocabularies() {
  static const Vocabularies all = make_vocabularies();
  return all;
}

void standardize_string(Node& value, std::span<const std::string_view> words) {
  if (value.kind != Node::Kind::string) return;
  if (const auto word = standard_word(value.text, words)) value.text = *word;
}

void standardize_object(Node& object, const Vocabulary& vocabulary) {
  if (object.members.empty()) return;
  for (Member& member : object.members.own()) {
    const auto words = vocabulary.find(member.name);
    if (words != vocabulary.end()) standardize_string(member.value, words->second);
  }
}

// Calls `visit` with each element of the array, or each value of the object, that `owner` has at `key`.
template <class Visit>
void for_each_child(Node& owner, std::string_view key, const Visit& visit) {
  Node* const parent = owner.find(key);
  if (parent == nullptr) return;
  if (parent->kind == Node::Kind::array) {
    for (Node& item : parent->items.own()) visit(item);
  } else if (parent->kind == Node::Kind::object) {
    for (Member& member : parent->members.own()) visit(member.value);
  }
}

// Standardizes the members that a scenario and a variant have in common.
void standardize_board(Node& document) {
  const Vocabularies& words = vocabularies();
  for_each_child(document, "board", [&](Node& part) {
    standardize_object(part, words.part);
    for (const std::string_view list : {"handler", "on_giving_up"})
      for_each_child(part, list, [&](Node& step) {
        standardize_string(step, words.step.at("step"));
        standardize_object(step, words.step);
      });
  });
  for_each_child(document, "links", [&](Node& link) { standardize_object(link, words.link); });
  for (const std::string_view key : {"faults", "more_faults"})
    for_each_child(document, key, [&](Node& fault) { standardize_object(fault, words.fault); });
  if (Node* const search = document.find("search")) standardize_object(*search, words.variant);
}

}  // namespace

void standardize_words(Node& scenario) {
  standardize_board(scenario);
  for_each_child(scenario, "variants", [](Node& variant) {
    standardize_object(variant, vocabularies().variant);
    standardize_board(variant);
  });
}

ParsedDocument parse_scenario_document(std::string_view text) {
  ParsedDocument document = parse_document(text);
  if (document.root) standardize_words(*document.root);
  return document;
}

}  // namespace ackboard
