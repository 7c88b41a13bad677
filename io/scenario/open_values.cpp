#include "io/scenario/open_values.hpp"

#include <algorithm>
#include <string>
#include <vector>

#include "io/scenario/board_reader.hpp"
#include "io/values/value_text.hpp"
#include "sim/part_kind.hpp"

namespace ackboard {
namespace {

// One sentence for each open value of the document, which must be a valid one.
std::vector<std::string> requests_to_state(const Node& document) {
  std::vector<std::string> requests;
  const Node* board = document.find("board");
  if (board == nullptr) return requests;
  for (const Member& part : board->members) {
    const Node* name = part.value.find(kKindMember);
    for (const PartKind* kind : part_kinds()) {
      if (name == nullptr || kind->name != name->text) continue;
      for (const ParamSpec& spec : kind->params()) {
        if (!is_left_open(part.value, spec)) continue;
        requests.push_back("board." + part.name + "." + std::string(spec.name) +
                           " is \"open\", so no goal was judged; replace it with " + form_text(spec));
      }
    }
  }
  return requests;
}

}  // namespace

bool can_be_open(const ParamSpec& spec) {
  return !spec.required && spec.type != ParamType::name && spec.type != ParamType::part;
}

bool is_left_open(const Node& part, const ParamSpec& spec) {
  const Node* value = part.find(spec.name);
  return value != nullptr && value->kind == Node::Kind::string && value->text == kOpenValue &&
         can_be_open(spec);
}

Node without_open_values(const Node& part, const PartKind& kind) {
  Node stated = part;
  if (std::none_of(part.members.begin(), part.members.end(),
                   [](const Member& member) { return member.value.text == kOpenValue; }))
    return stated;
  for (const ParamSpec& spec : kind.params()) {
    if (!is_left_open(part, spec)) continue;
    std::erase_if(stated.members.own(), [&spec](const Member& member) { return member.name == spec.name; });
  }
  return stated;
}

bool has_open_values(const Variant& variant) { return !requests_to_state(variant.document).empty(); }

void suspend_if_open(Variant& variant) {
  std::vector<std::string> requests = requests_to_state(variant.document);
  if (requests.empty()) return;
  variant.doubts = std::move(requests);
  // Without a goal on duplicates, a duplicate that the defaults cause would be reported too.
  const MeasureKind* duplicates = find_measure_kind("duplicates");
  if (std::none_of(variant.goals.begin(), variant.goals.end(),
                   [duplicates](const Goal& goal) { return goal.measure == duplicates; }))
    variant.goals.push_back({.measure = duplicates, .least = {}, .most = {}, .text = ""});
  for (Goal& goal : variant.goals) {
    goal.least = goal.most = std::nullopt;
    goal.text = "any";
    goal.is_implied = true;  // so that no report shows it as passed
  }
  variant.expect_miss = variant.search_expects_miss = false;
  variant.expected_misses.clear();
  variant.search_expected_misses.clear();
}

}  // namespace ackboard
