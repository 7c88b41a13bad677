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
#include "io/text/older_names.hpp"
#include "io/text/quoted_text.hpp"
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
  all.variant["expect"] = {"pass", "fail", "meet", "miss"};
  return all;
}

const Vocabularies& vocabularies() {
  static const Vocabularies all = make_vocabularies();
  return all;
}

// current_name() or report_name().
using Naming = std::string (*)(std::string_view, NameScope);

void spell_string(Node& value, std::span<const std::string_view> words, Naming naming, NameScope scope) {
  if (value.kind != Node::Kind::string) return;
  if (const auto word = standard_word(value.text, words)) value.text = naming(*word, scope);
}

void spell_object(Node& object, const Vocabulary& vocabulary, Naming naming,
                  NameScope scope = NameScope::word) {
  if (object.members.empty()) return;
  for (Member& member : object.members.own()) {
    const auto words = vocabulary.find(member.name);
    if (words != vocabulary.end()) spell_string(member.value, words->second, naming, scope);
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

// `document` is the scenario or one of its variants.
void spell_words(Node& document, Naming naming) {
  const Vocabularies& words = vocabularies();
  for_each_child(document, "board", [&](Node& part) {
    spell_object(part, words.part, naming);
    const auto spell_step = [&](Node& step) {
      spell_string(step, words.step.at("step"), naming, NameScope::word);
      spell_object(step, words.step, naming);
    };
    const auto spell_lists = [&](Node& owner) {
      for (const std::string_view list : {"handler", "on_giving_up"}) for_each_child(owner, list, spell_step);
    };
    spell_lists(part);
    for_each_child(part, "handlers", [&](Node& named) {
      spell_string(named, words.part.at("handler"), naming, NameScope::word);
      spell_object(named, words.part, naming);
      if (named.kind == Node::Kind::array) std::ranges::for_each(named.items.own(), spell_step);
      spell_lists(named);
    });
  });
  for_each_child(document, "links", [&](Node& link) { spell_object(link, words.link, naming); });
  for (const std::string_view key : {"faults", "more_faults"})
    for_each_child(document, key, [&](Node& fault) { spell_object(fault, words.fault, naming); });
  if (Node* const search = document.find("search"))
    spell_object(*search, words.variant, naming, NameScope::expect);
  for_each_child(document, "variants", [&](Node& variant) {
    spell_object(variant, words.variant, naming, NameScope::expect);
    spell_words(variant, naming);
  });
}

using ScopeVisitor = std::function<void(Node& object, NameScope scope, const std::string& path)>;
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

// `owner` is the scenario, a variant, the "search" of either, or the "par" of a level.
void visit_scopes(Node& owner, const std::string& path, const KindsOfParts& kinds,
                  const ScopeVisitor& visit) {
  for (Member& part : members_at(owner, "board")) {
    std::string kind = text_at(part.value, "kind");
    if (kind.empty() && kinds.contains(part.name)) kind = kinds.at(part.name);
    visit(part.value, scope_of_part(kind), longer_path(longer_path(path, "board"), part.name));
  }
  if (Node* goals = owner.find("goals")) visit(*goals, NameScope::measure, longer_path(path, "goals"));
  if (Node* expect = owner.find("expect")) visit(*expect, NameScope::expect, longer_path(path, "expect"));
  for (const char* name : {"search", "level", "par"}) {
    if (Node* inner = owner.find(name)) visit_scopes(*inner, longer_path(path, name), kinds, visit);
  }
  for (Member& variant : members_at(owner, "variants"))
    visit_scopes(variant.value, longer_path("variants", variant.name), kinds, visit);
}

// Returns "queue.lease" for "variants.a.board.queue.lease".
std::string owner_and_key(const std::string& path) {
  const std::size_t last = path.rfind('.');
  return last == std::string::npos || last == 0 ? path : path.substr(path.rfind('.', last - 1) + 1);
}

}  // namespace

void WrittenKeys::standardize(Node& scenario, std::vector<Problem>& problems) {
  visit_scopes(scenario, "", kinds_of_parts(scenario),
               [&](Node& object, NameScope scope, const std::string& path) {
                 for (std::size_t at = 0; at < object.members.size(); ++at) {
                   const std::string older = object.members[at].name, name = current_name(older, scope);
                   if (name == older || older.find('.') != std::string::npos) continue;
                   const Place place = object.members[at].place;
                   const auto other = std::find_if(object.members.begin(), object.members.end(),
                                                   [&name](const Member& each) { return each.name == name; });
                   if (other != object.members.end()) {
                     const std::string both = "This is another name for `" + older + "`, which is set too";
                     if (other->place == Place{}) {
                       problems.push_back({Place{}, longer_path(path, name), both + "; remove one.", ""});
                     } else {
                       notes_.push_back(
                           {other->place, longer_path(path, name), both + ", so this value is ignored.", ""});
                     }
                     if (static_cast<std::size_t>(other - object.members.begin()) < at) --at;
                     set_member(object, name, {});
                   }
                   object.members.own()[at].name = name;
                   if (place != Place{}) places_.insert(place);
                   older_[owner_and_key(longer_path(path, name))] = older;
                 }
               });
}

void WrittenKeys::restore(Node& scenario) const {
  if (places_.empty()) return;
  visit_scopes(scenario, "", kinds_of_parts(scenario),
               [this](Node& object, NameScope scope, const std::string&) {
                 for (Member& member : object.members.own()) {
                   if (places_.contains(member.place)) member.name = report_name(member.name, scope);
                 }
               });
}

void WrittenKeys::restore(std::vector<Problem>& problems) const {
  for (Problem& problem : problems) {
    const auto written = older_.find(owner_and_key(problem.path));
    if (written != older_.end())
      problem.path = problem.path.substr(0, problem.path.rfind('.') + 1) + written->second;
  }
}

Node with_keys_of_new_kinds(Node base, const Node& patch) {
  for (const Member& changed : node_at(patch, "board").members) {
    const std::string kind = text_at(changed.value, "kind");
    const std::string old_kind = text_at(node_at(node_at(base, "board"), changed.name), "kind");
    if (kind.empty() || old_kind.empty() || scope_of_part(kind) == scope_of_part(old_kind)) continue;
    for (Member& member : base.find("board")->find(changed.name)->members.own())
      member.name = current_name(report_name(member.name, scope_of_part(old_kind)), scope_of_part(kind));
  }
  return base;
}

std::string current_path(const Node& scenario, const std::string& path) {
  // A document that has only this path shows in which scope it ends.
  Node probe = empty_node(Node::Kind::object);
  if (!set_path(probe, path, {})) return path;
  std::string current = path;
  visit_scopes(probe, "", kinds_of_parts(scenario), [&](Node&, NameScope scope, const std::string& owner) {
    if (owner == path.substr(0, path.rfind('.'))) current = current_name(path, scope);
  });
  return current;
}

void standardize_words(Node& scenario) { spell_words(scenario, current_name); }

void standardize(Node& scenario, std::vector<Problem>& problems) {
  standardize_words(scenario);
  WrittenKeys().standardize(scenario, problems);
}

Node scenario_in_report(Node scenario) {
  visit_scopes(scenario, "", kinds_of_parts(scenario), [](Node& object, NameScope scope, const std::string&) {
    for (Member& member : object.members.own()) member.name = report_name(member.name, scope);
  });
  spell_words(scenario, report_name);
  return scenario;
}

Node fault_in_report(Node fault) {
  spell_object(fault, vocabularies().fault, report_name);
  return fault;
}

ParsedDocument parse_scenario_document(std::string_view text) {
  ParsedDocument document = parse_document(text);
  if (document.root) standardize(*document.root, document.problems);
  return document;
}

}  // namespace ackboard
