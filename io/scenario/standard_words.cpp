#include "io/scenario/standard_words.hpp"

#include <algorithm>
#include <functional>
#include <map>
#include <span>
#include <vector>

#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/document/spot.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/scenario/cdk_names.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/spelling.hpp"
#include "io/text/usual_terms.hpp"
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

using ScopeVisitor = std::function<void(Node& object, KeyScope scope, const std::string& path)>;
using KindsOfParts = std::map<std::string, std::string>;

// A part that the file's own board lacks has the kind that the first variant gives it.
KindsOfParts kinds_of_parts(const Node& scenario) {
  KindsOfParts kinds;
  const auto add = [&kinds](const Node& owner) {
    for (const Member& part : node_at(owner, "board").members) {
      if (part.value.find("kind") != nullptr) kinds.try_emplace(part.name, text_at(part.value, "kind"));
    }
  };
  add(scenario);
  for (const Member& variant : node_at(scenario, "variants").members) add(variant.value);
  return kinds;
}

// `owner` is the scenario, a variant, or the "search" of either.
void visit_scopes(Node& owner, const std::string& path, const KindsOfParts& kinds,
                  const ScopeVisitor& visit) {
  for (Member& part : members_at(owner, "board")) {
    std::string kind = text_at(part.value, "kind");
    if (kind.empty() && kinds.contains(part.name)) kind = kinds.at(part.name);
    visit(part.value, is_spelling_of(kind, "worker") ? KeyScope::worker : KeyScope::part,
          longer_path(longer_path(path, "board"), part.name));
  }
  if (Node* goals = owner.find("goals")) visit(*goals, KeyScope::goals, longer_path(path, "goals"));
  if (Node* expect = owner.find("expect")) visit(*expect, KeyScope::expect, longer_path(path, "expect"));
  if (Node* search = owner.find("search")) visit_scopes(*search, longer_path(path, "search"), kinds, visit);
  for (Member& variant : members_at(owner, "variants"))
    visit_scopes(variant.value, longer_path("variants", variant.name), kinds, visit);
}

}  // namespace

void WrittenKeys::standardize(Node& scenario, std::vector<Problem>& problems) {
  visit_scopes(
      scenario, "", kinds_of_parts(scenario), [&](Node& object, KeyScope scope, const std::string& path) {
        for (std::size_t at = object.members.size(); at-- > 0;) {
          const std::string written = object.members[at].name, stored = stored_key(written, scope);
          if (stored == written || written.find('.') != std::string::npos) continue;
          const Place place = object.members[at].place;
          if (object.find(stored) == nullptr) {
            usual_[place] = written;
            object.members.own()[at].name = stored;
            continue;
          }
          const std::string both = "This is another name for `" + stored + "`, which is set too";
          if (place == Place{}) {
            problems.push_back({place, longer_path(path, written), both + "; remove one.", ""});
          } else {
            notes_.push_back({place, longer_path(path, written), both + ", so this value is ignored.", ""});
          }
          set_member(object, written, {});
        }
      });
}

void WrittenKeys::restore(Node& scenario) const {
  if (usual_.empty()) return;
  visit_scopes(scenario, "", kinds_of_parts(scenario),
               [this](Node& object, KeyScope scope, const std::string&) {
                 for (Member& member : object.members.own()) {
                   if (member.place == Place{} || usual_.contains(member.place))
                     member.name = usual_key(member.name, scope);
                 }
               });
}

void WrittenKeys::restore(std::vector<Problem>& problems) const {
  for (const UsualKey& key : kUsualKeys) {
    if (std::none_of(usual_.begin(), usual_.end(),
                     [&key](const auto& each) { return each.second == key.usual; }))
      continue;
    const std::string end = "." + std::string(key.stored);
    for (Problem& problem : problems) {
      if (!problem.path.ends_with(end) || problem.path.ends_with("board" + end)) continue;
      problem.path = usual_key(problem.path, key.scope);
      problem.message = with_usual_key(problem.message, key, '"');
    }
  }
}

void use_usual_terms(Node& scenario) {
  visit_scopes(scenario, "", kinds_of_parts(scenario), [](Node& object, KeyScope scope, const std::string&) {
    for (Member& member : object.members.own()) {
      member.name = usual_key(member.name, scope);
      if (member.name == kKindMember) member.value.text = std::string(usual_name(member.value.text));
    }
  });
}

std::string with_current_part_names(const Node& scenario, std::string_view text) {
  std::optional<KindsOfParts> parts;  // few texts need them
  return with_short_cdk_names(text, [&](const std::string& name) {
    if (!parts) parts = kinds_of_parts(scenario);
    return parts->contains(name);
  });
}

std::string stored_path(const Node& scenario, const std::string& written) {
  std::string path = with_current_part_names(scenario, written);
  // A document that has only this path shows in which scope it ends.
  Node probe = empty_node(Node::Kind::object);
  if (set_path(probe, path, {})) return path;
  std::string stored = path;
  visit_scopes(probe, "", kinds_of_parts(scenario), [&](Node&, KeyScope scope, const std::string& owner) {
    if (owner == path.substr(0, path.rfind('.'))) stored = stored_key(path, scope);
  });
  return stored;
}

void standardize_words(Node& scenario) {
  standardize_board(scenario);
  for_each_child(scenario, "variants", [](Node& variant) {
    standardize_object(variant, vocabularies().variant);
    standardize_board(variant);
  });
}

ParsedDocument parse_scenario_document(std::string_view text) {
  ParsedDocument document = parse_document(text);
  if (!document.root) return document;
  standardize_words(*document.root);
  WrittenKeys().standardize(*document.root, document.problems);
  return document;
}

}  // namespace ackboard
