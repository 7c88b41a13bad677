#include "io/scenario/problem_origins.hpp"

#include <algorithm>
#include <charconv>
#include <set>
#include <system_error>
#include <tuple>

#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/document/spot.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/scenario/preset_calls.hpp"
#include "io/scenario/standard_words.hpp"
#include "io/scenario/variants.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"

namespace ackboard {
namespace {

using StepNames = std::vector<std::string_view>;

StepNames path_steps(std::string_view path) {
  StepNames steps;
  while (true) {
    const std::size_t dot = path.find('.');
    steps.push_back(path.substr(0, dot));
    if (dot == std::string_view::npos) return steps;
    path.remove_prefix(dot + 1);
  }
}

template <class List>
auto element_at(const List& list, std::string_view step) -> decltype(&list[0]) {
  std::size_t at = 0;
  const auto [end, fault] = std::from_chars(step.data(), step.data() + step.size(), at);
  const bool inside = fault == std::errc{} && end == step.data() + step.size() && at < list.size();
  return inside ? &list[at] : nullptr;
}

std::span<const ParamSpec> params_of(const BoardDraft& draft, std::string_view list,
                                     std::string_view element) {
  if (list == "links") return link_params();
  if (list == "faults") {
    const FaultDraft* fault = element_at(draft.faults, element);
    return fault == nullptr ? std::span<const ParamSpec>() : fault->kind->params();
  }
  for (const PartDraft& part : draft.parts) {
    if (part.name == element) return part.kind->params();
  }
  return {};
}

using Names = std::vector<std::string>;

bool is_among(const Names& names, std::string_view name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

Names part_names(const BoardDraft& draft) {
  Names names;
  for (const PartDraft& part : draft.parts) names.push_back(part.name);
  return names;
}

Names link_names(const BoardDraft& draft) {
  Names names;
  for (const LinkDraft& link : draft.links) names.push_back(link.from + "->" + link.to);
  return names;
}

// Of a fault: parts that can have it. A name that leads to the next complaint is no help.
Names parts_that_fit(const BoardDraft& draft, std::string_view list) {
  Names names;
  for (const PartDraft& part : draft.parts) {
    if (list != "faults" || part.kind->can_crash) names.push_back(part.name);
  }
  return names;
}

bool joins_parts(const BoardDraft& draft) {
  const Names parts = part_names(draft);
  return std::all_of(draft.links.begin(), draft.links.end(), [&](const LinkDraft& link) {
    return is_among(parts, link.from) && is_among(parts, link.to);
  });
}

// "payments->broker" of "broker->payments"; nothing of what is no link.
std::string backwards(std::string_view link) {
  constexpr std::string_view kArrow = "->";
  const std::size_t arrow = link.find(kArrow);
  if (arrow == std::string_view::npos) return {};
  return std::string(link.substr(arrow + kArrow.size())) + "->" + std::string(link.substr(0, arrow));
}

// A link that is right but for its direction before one of other parts.
std::string nearest_of(const std::string& wrong, const Names& right) {
  const std::string reversed = backwards(wrong);
  if (is_among(right, reversed)) return reversed;
  const std::vector<std::string_view> views(right.begin(), right.end());
  const std::string nearest = nearest_name(wrong, views);
  return nearest.empty() ? nearest_name(reversed, views) : nearest;
}

// The parameter that the problem is about, if it names a part or a link.
const ParamSpec* reference_at(const BoardDraft& draft, const StepNames& steps) {
  if (steps.size() != 3) return nullptr;
  for (const ParamSpec& spec : params_of(draft, steps[0], steps[1])) {
    const bool refers = spec.type == ParamType::part || spec.type == ParamType::link;
    if (refers && spec.name == steps[2]) return &spec;
  }
  return nullptr;
}

// If the value names no part or no link: says which there are, and the nearest.
void tell_right_names(const BoardDraft& draft, const StepNames& steps, const Node& value, Problem& problem) {
  const ParamSpec* spec = reference_at(draft, steps);
  if (spec == nullptr || value.kind != Node::Kind::string) return;
  const bool of_part = spec->type == ParamType::part;
  if (is_among(of_part ? part_names(draft) : link_names(draft), value.text)) return;
  if (!of_part && !joins_parts(draft)) return;  // it may follow from that, which has a complaint of its own
  const Names right = of_part ? parts_that_fit(draft, steps[0]) : link_names(draft);
  if (right.empty()) return;
  problem.message += "; expected " + choice_text(std::vector<std::string_view>(right.begin(), right.end()));
  problem.nearest = nearest_of(value.text, right);
}

// A step's `to` names a part, and its condition can be a word that names no effect. `value` is a step or a
// list of steps. Returns the nearest of those names, if the problem is about a wrong one.
std::string nearest_in_steps(const BoardDraft& draft, const Node& value, const BoardProblem& problem) {
  const Names parts = part_names(draft);
  for (const Node& step : value.items) {
    const Node* to = step.find("to");
    if (to != nullptr && is_among(problem.message.values, to->text) && !is_among(parts, to->text))
      return nearest_of(to->text, parts);
  }
  for (const char* key : {"if", "unless"}) {
    if (const Node* condition = value.find(key);
        condition != nullptr && condition->text == problem.unknown_name)
      return nearest_of(condition->text,
                        {std::string(kRedelivered), std::string(kEnough), std::string(kNewer)});
  }
  return {};
}

}  // namespace

const Node& nearest_node(const Node& root, std::string_view path) {
  const Node* node = &root;
  while (!path.empty()) {
    const std::string_view step = first_key(*node, path);
    path.remove_prefix(std::min(step.size() + 1, path.size()));
    const Node* next = node->kind == Node::Kind::array ? element_at(node->items, step) : node->find(step);
    if (next == nullptr) break;
    node = next;
  }
  return *node;
}

Problem located(const Node& document, const BoardDraft& draft, BoardProblem problem) {
  const StepNames steps = path_steps(problem.path);
  const Node& stated = nearest_node(document, problem.path);
  // The problem of a link with a list of parts is about the one that its message names.
  const auto is_named = [&problem](const Node& item) { return is_among(problem.message.values, item.text); };
  const auto named = std::ranges::find_if(stated.items, is_named);
  const Node& node =
      steps.front() == "links" && steps.size() == 3 && named != stated.items.end() ? *named : stated;
  Problem told{node.place, problem.path, said(problem.message), {}};
  tell_right_names(draft, steps, node, told);
  if (const std::vector<std::string_view> known(problem.known_names.begin(), problem.known_names.end());
      !known.empty()) {
    told.message += "; expected " + choice_text(known);
    told.nearest = nearest_name(problem.unknown_name, known);
  }
  if (told.nearest.empty()) told.nearest = nearest_in_steps(draft, node, problem);
  return told;
}

std::string_view element_of(std::string_view path) {
  const std::size_t list_end = path.find('.');
  if (list_end == std::string_view::npos) return path;
  return path.substr(0, path.find('.', list_end + 1));
}

namespace {

constexpr std::size_t kMostNodesJudged = 2'000'000;
constexpr std::size_t kLongestSetting = 60;  // that a sentence repeats

std::size_t count_nodes(const Node& node) {
  std::size_t count = 1;
  for (const Node& item : node.items) count += count_nodes(item);
  for (const Member& member : node.members) count += count_nodes(member.value);
  return count;
}

void add_places(const Node& node, std::set<Place>& places) {
  places.insert(node.place);
  for (const Node& item : node.items) add_places(item, places);
  for (const Member& member : node.members) {
    places.insert(member.place);
    add_places(member.value, places);
  }
}

// One value that a patch sets, or one member that it takes away.
struct Leaf {
  std::vector<std::size_t> steps;  // indices of members
  std::string path;
  Place place;
};

void add_leaves(const Node& patch, const Leaf& way, std::vector<Leaf>& leaves) {
  for (std::size_t at = 0; at < patch.members.size(); ++at) {
    const Member& member = patch.members[at];
    Leaf next = way;
    next.steps.push_back(at);
    next.path = longer_path(way.path, member.name);
    next.place = member.value.place;
    const bool changes_members = member.value.kind == Node::Kind::object && !member.value.members.empty();
    if (changes_members) add_leaves(member.value, next, leaves);
    if (!changes_members) leaves.push_back(std::move(next));
  }
}

Node without(Node patch, const Leaf& leaf) {
  Node* node = &patch;
  for (std::size_t at = 0; at + 1 < leaf.steps.size(); ++at)
    node = &node->members.own()[leaf.steps[at]].value;
  std::vector<Member>& members = node->members.own();
  members.erase(members.begin() + static_cast<std::ptrdiff_t>(leaf.steps.back()));
  return patch;
}

bool is_same(const Problem& left, const Problem& right) {
  return left.path == right.path && left.message == right.message;
}

bool has(const std::vector<Problem>& problems, const Problem& wanted) {
  return std::any_of(problems.begin(), problems.end(),
                     [&wanted](const Problem& problem) { return is_same(problem, wanted); });
}

bool leads_into(std::string_view path, std::string_view other) {
  return path == other || (path.starts_with(other) && path[other.size()] == '.');
}

// "board.users.jobs" of "variants.busy.board.users.jobs".
std::string_view without_variant(std::string_view path) {
  if (!path.starts_with("variants.")) return path;
  const std::size_t dot = path.find('.', std::string_view("variants.").size());
  return dot == std::string_view::npos ? path : path.substr(dot + 1);
}

bool concerns(const Setting& setting, std::string_view path) {
  const std::string_view changed = without_variant(setting.first);
  return leads_into(path, setting.first) || leads_into(setting.first, path) || leads_into(path, changed) ||
         leads_into(changed, path);
}

std::string setting_text(const Setting& setting) {
  const std::string text = setting.first + '=' + setting.second;
  const bool plain = text.size() <= kLongestSetting && text.find_first_of(" \"'\\") == std::string::npos;
  return "with --set " + (plain ? text : in_quotes(text));
}

void blame(Problem& problem, const Setting& setting) {
  problem.place = {};
  problem.message = with_remark(std::move(problem.message), setting_text(setting));
}

std::size_t common_length(std::string_view left, std::string_view right) {
  const auto end = std::mismatch(left.begin(), left.end(), right.begin(), right.end()).first;
  return static_cast<std::size_t>(end - left.begin());
}

// The change whose path is nearest to that of the problem: a guess where no single change explains it.
const Leaf* nearest_leaf(const std::vector<Leaf>& leaves, std::string_view path) {
  const auto nearest =
      std::max_element(leaves.begin(), leaves.end(), [path](const Leaf& left, const Leaf& right) {
        return common_length(left.path, path) < common_length(right.path, path);
      });
  return nearest == leaves.end() ? nullptr : &*nearest;
}

// Takes the problems out of `strays` that this document does not have, if leaving the change out made
// nothing else wrong (which might hide them).
std::vector<Problem*> gone(std::vector<Problem*>& strays, const std::vector<Problem>& before,
                           const std::vector<Problem>& now) {
  std::vector<Problem*> explained;
  const bool hides =
      std::any_of(now.begin(), now.end(), [&](const Problem& one) { return !has(before, one); });
  if (hides) return explained;
  std::erase_if(strays, [&](Problem* stray) {
    if (has(now, *stray)) return false;
    explained.push_back(stray);
    return true;
  });
  return explained;
}

}  // namespace

Node changed(const Node& base, const Node& patch, std::span<const Setting> settings,
             std::vector<Problem>& problems) {
  Node document = merge_patch(with_keys_of_new_kinds(base, patch), patch);
  for (const auto& [path, text] : settings) {
    if (auto set = set_text(document, current_path(document, path), text); !set)
      problems.push_back(std::move(set.error()));
    WrittenKeys().standardize(document, problems);
  }
  add_more_faults(document);
  if (!settings.empty()) standardize_words(document);
  move_settings_to_preset_calls(document);
  return document;
}

void name_settings(std::vector<Problem>& problems, std::span<const Setting> settings) {
  for (Problem& problem : problems) {
    if (problem.place.line != 0) continue;
    const auto last = std::find_if(settings.rbegin(), settings.rend(), [&problem](const Setting& setting) {
      return concerns(setting, problem.path);
    });
    if (last != settings.rend()) blame(problem, *last);
  }
}

ProblemOrigins::ProblemOrigins(const Node& base, Judge judge)
    : base_(base), judge_(std::move(judge)), nodes_(count_nodes(base)) {}

bool ProblemOrigins::may_judge() {
  judged_ += nodes_;
  return judged_ <= kMostNodesJudged;
}

const std::vector<Problem>& ProblemOrigins::of_base() {
  if (!knows_base_) of_base_ = judge_(base_);
  knows_base_ = true;
  return of_base_;
}

void ProblemOrigins::settle(std::vector<Problem>& problems, const Node& patch,
                            std::span<const Setting> settings) {
  if (problems.empty() || (patch.members.empty() && settings.empty())) return;
  std::set<Place> own{Place{}};
  add_places(patch, own);
  std::set<std::tuple<Place, std::string, std::string>> innocent;
  for (const Problem& problem : of_base()) innocent.emplace(problem.place, problem.path, problem.message);
  std::vector<Problem*> strays;
  for (Problem& problem : problems) {
    const bool of_patch = own.find(problem.place) != own.end();
    const bool was_there = innocent.count({problem.place, problem.path, problem.message}) != 0;
    if (!of_patch && !was_there) strays.push_back(&problem);
  }
  if (strays.empty()) return;
  const std::vector<Problem> before = problems;
  std::vector<Problem> ignored;

  for (std::size_t at = settings.size(); at > 0 && !strays.empty() && may_judge(); --at) {
    std::vector<Setting> others(settings.begin(), settings.end());
    others.erase(others.begin() + static_cast<std::ptrdiff_t>(at - 1));
    const std::vector<Problem> now = judge_(changed(base_, patch, others, ignored));
    for (Problem* stray : gone(strays, before, now)) blame(*stray, settings[at - 1]);
  }
  std::vector<Leaf> leaves;
  add_leaves(patch, {}, leaves);
  for (std::size_t at = 0; at < leaves.size() && !strays.empty() && may_judge(); ++at) {
    const std::vector<Problem> now = judge_(changed(base_, without(patch, leaves[at]), settings, ignored));
    for (Problem* stray : gone(strays, before, now)) stray->place = leaves[at].place;
  }
  for (Problem* stray : strays) {
    if (const Leaf* leaf = nearest_leaf(leaves, stray->path)) {
      stray->place = leaf->place;
    } else if (!settings.empty()) {
      blame(*stray, settings.back());
    }
  }
}

}  // namespace ackboard
