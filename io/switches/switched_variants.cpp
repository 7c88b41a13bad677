#include "io/switches/switched_variants.hpp"

#include <algorithm>
#include <utility>

#include "io/document/node_edit.hpp"
#include "io/edit/text_edit.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/switches/switches.hpp"
#include "io/text/layout.hpp"
#include "io/text/shell_words.hpp"

namespace ackboard {
namespace {

// The board is read again only after the last switch.
Variant with_position(Variant variant, Switch which, bool on) {
  const std::string flag = switch_flag(which), position = on ? "on" : "off";
  variant.document = switched(std::move(variant.document), which, on);
  variant.name += (variant.name.empty() ? "" : "+") + flag.substr(2) + "-" + position;
  variant.label +=
      (variant.label.empty() ? "" : ", ") + position_words(which, switch_state(variant.document, which));
  variant.switch_arguments += " " + flag + " " + position;
  return variant;
}

std::vector<Variant> in_each_position(const std::vector<Variant>& variants, Switch which,
                                      SwitchChoice choice) {
  std::vector<Variant> all;
  for (const Variant& variant : variants) {
    if (choice == SwitchChoice::both)
      all.emplace_back(with_position(variant, which, false)).is_for_comparison = true;
    all.push_back(with_position(variant, which, choice != SwitchChoice::off));
  }
  return all;
}

void forget_expectations(Variant& variant) {
  variant.expect_miss = variant.search_expects_miss = false;
  variant.expected_misses.clear();
  variant.search_expected_misses.clear();
  if (Node* search = variant.document.find("search")) set_member(*search, "expect", {});
}

void read_switched_board(Variant& variant, std::vector<Problem>& problems) {
  std::vector<Problem> found;
  if (std::optional<Board> board = read_board(Spot{variant.document, {}, found}))
    variant.board = std::move(*board);
  for (Problem& problem : found) {
    problem.message = with_remark(std::move(problem.message), "with" + variant.switch_arguments);
    problems.push_back(std::move(problem));
  }
}

bool replaces_patched_value(const Node& before, const Node& after, const Node& patch) {
  if (patch.kind != Node::Kind::object) return !is_same_value(before, after);
  return std::any_of(patch.members.begin(), patch.members.end(), [&](const Member& member) {
    return replaces_patched_value(node_at(before, member.name), node_at(after, member.name), member.value);
  });
}

}  // namespace

std::string switch_flag(Switch which) {
  return which == Switch::id_check ? "--id-check" : "--idempotency-key";
}

SwitchedVariants switched_variants(const Variant& original, bool is_named, const SwitchRequest& request) {
  SwitchedVariants result{{original}, {}, {}};
  Variant& start = result.variants.front();
  start.name = start.label = is_named ? original.name : "";  // the file's label may name the other position
  start.label_in_file.clear();
  start.switch_arguments = is_named ? variant_words(original.name) : "";
  start.switched_from = is_named ? original.name : "";
  bool is_switched = false;
  for (const Switch which : kSwitches) {
    const SwitchChoice choice = request.choices.at(static_cast<std::size_t>(which));
    if (choice == SwitchChoice::as_written) continue;
    if (switch_state(original.document, which) == SwitchState::absent) {
      result.unswitched.push_back(switch_flag(which) +
                                  " does not apply: " + joined(why_no_switch(original.document, which), " "));
    } else {
      result.variants = in_each_position(result.variants, which, choice);
      is_switched = true;
    }
  }
  for (const std::string& reason : result.unswitched) {
    if (is_switched) {
      result.notes.push_back(
          {{}, "board", "is only partly switched, because " + reason.substr(0, reason.size() - 1), {}});
    } else {
      result.problems.push_back({{}, "", reason, {}});
    }
  }
  for (Variant& variant : result.variants) {
    const bool is_changed = !is_same_value(variant.document, original.document);
    if (is_changed) read_switched_board(variant, result.problems);
    if (is_changed || result.variants.size() > 1) forget_expectations(variant);
  }
  if (request.keeps_original) {
    Variant& kept = *result.variants.insert(result.variants.begin(), original);
    kept.name = kept.label = is_named ? original.name : "as-written";
  }
  return result;
}

std::string label_after_settings(const Variant& variant, const Node& before, const Node& patch) {
  std::string label = variant.label;
  bool is_changed = replaces_patched_value(before, variant.document, patch);
  for (const Switch which : kSwitches) {
    const SwitchState was = switch_state(before, which), now = switch_state(variant.document, which);
    if (was == now) continue;
    is_changed = true;
    if (now != SwitchState::absent && label == position_words(which, was)) label = position_words(which, now);
  }
  return is_changed ? label + " (changed)" : label;
}

}  // namespace ackboard
