#include "io/scenario/variants.hpp"

#include <algorithm>
#include <array>
#include <expected>
#include <map>
#include <optional>
#include <set>

#include "io/document/error_limit.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/scenario/stated_links.hpp"
#include "io/text/nearest.hpp"
#include "io/text/older_names.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

constexpr std::array<std::string_view, 17> kScenarioMembers{
    "$schema",  "version", "name",  "summary", "seed",        "board",    "links", "faults", "goals",
    "outcomes", "show",    "until", "search",  "not_modeled", "variants", "level", "try"};
constexpr std::array<std::string_view, 8> kVariableMembers{"board",    "links", "faults", "goals",
                                                           "outcomes", "until", "search", "not_modeled"};
constexpr std::array<std::string_view, 11> kVariantMembers{"label",  "expect",      "board",      "links",
                                                           "faults", "more_faults", "goals",      "outcomes",
                                                           "until",  "search",      "not_modeled"};

void check_version(const Spot& document) {
  const std::optional<Spot> version = document.find("version");
  if (!version) return document.complain("\"version\" is missing; expected \"version\": 1.");
  const auto number = version->node.is_number() ? parse_amount(Quantity::count, plain_number(version->node))
                                                : std::unexpected(AmountError{});
  const bool known = number && *number == 1;
  if (!known) version->complain_expected("version 1, the only one that this program reads");
}

const MeasureKind* read_measure_name(const Spot& spot) {
  if (!spot.expect(Node::Kind::string, "the name of a measure")) return nullptr;
  const MeasureKind* measure = measure_named(spot.node.text);
  if (measure == nullptr) spot.complain_no_such("measure", names_of(measure_kinds()));
  return measure;
}

std::string read_name(const Spot& document) {
  const std::optional<Spot> name = document.find("name");
  if (!name) {
    document.complain("\"name\" is missing; expected a short name of the scenario.");
    return {};
  }
  if (!name->expect(Node::Kind::string, "a string, the name of the scenario")) return {};
  if (name->node.text.empty()) name->complain("The name is empty.");
  return name->node.text;
}

std::string read_text(const Spot& document, std::string_view member) {
  const std::optional<Spot> text = document.find(member);
  return text && text->expect(Node::Kind::string, "a string") ? text->node.text : std::string();
}

std::uint64_t read_seed(const Spot& document) {
  const std::optional<Spot> seed = document.find("seed");
  if (!seed) return ScenarioHead{}.seed;
  const auto number = seed->node.is_number() ? parse_amount(Quantity::count, plain_number(seed->node))
                                             : std::unexpected(AmountError{});
  if (number) return static_cast<std::uint64_t>(*number);
  seed->complain_expected("a whole number from 0 to 9223372036854775807");
  return 0;
}

}  // namespace

std::span<const std::string_view> scenario_members() { return kScenarioMembers; }
std::span<const std::string_view> variable_members() { return kVariableMembers; }

namespace {

// What a variant may hold: those, "label", "expect" and "more_faults".
std::span<const std::string_view> variant_members() { return kVariantMembers; }

}  // namespace

bool is_one_of(std::span<const std::string_view> names, std::string_view name) {
  return std::find(names.begin(), names.end(), name) != names.end();
}

namespace {

std::vector<const MeasureKind*> read_shown(const Spot& document) {
  std::vector<const MeasureKind*> shown;
  const std::optional<Spot> list = document.find("show");
  if (!list || !list->expect(Node::Kind::array, "a list of measures, such as [\"monthly_cost\"]"))
    return shown;
  for (std::size_t at = 0; at < list->node.items.size() && !has_too_many_errors(document.problems); ++at) {
    if (const MeasureKind* measure = read_measure_name(list->at(at))) shown.push_back(measure);
  }
  return shown;
}

}  // namespace

ScenarioHead read_head(const Spot& document) {
  check_version(document);
  read_text(document, "$schema");
  ScenarioHead head;
  head.name = read_name(document);
  head.summary = read_text(document, "summary");
  head.seed = read_seed(document);
  head.show = read_shown(document);
  return head;
}

namespace {

constexpr std::size_t kMostVariants = 10'000;

// Each variant has a board of its own, so a file of 100 KB could take gigabytes and minutes.
constexpr std::size_t kMostElements = 1'000'000;

// The parts, links and faults of one variant, with those of all replicas.
std::size_t elements_of(const Node& file, const Node& variant) {
  constexpr std::int64_t kMostReplicas = 100;  // more are an error of their own
  std::map<std::string, std::size_t> replicas;
  for (const Node* document : {&file, &variant}) {
    for (const Member& part : node_at(*document, "board").members) {
      std::size_t& count = replicas.try_emplace(part.name, 1).first->second;
      const Node& stated = node_at(part.value, "replicas");
      if (!stated.is_number()) continue;
      const std::int64_t number = parse_amount(Quantity::count, plain_number(stated)).value_or(1);
      count = static_cast<std::size_t>(std::clamp<std::int64_t>(number, 1, kMostReplicas));
    }
  }
  const auto list_of = [&](std::string_view name) -> const SharedList<Node>& {
    return node_at(variant.find(name) != nullptr ? variant : file, name).items;
  };
  const auto replicas_at = [&](const Node& link, std::string_view end) {
    std::size_t parts = 0;
    for (const std::string& name : ends_of_link(link, end))
      parts += replicas.contains(name) ? replicas.at(name) : 1;
    return parts;
  };
  std::size_t count = list_of("faults").size();
  for (const auto& part : replicas) count += part.second;
  for (const Node& link : list_of("links")) count += replicas_at(link, "from") * replicas_at(link, "to");
  return count;
}

bool has_too_many_elements(const Node& file, const Node& variants) {
  std::size_t count = 0;
  for (const Member& variant : variants.members) {
    count += elements_of(file, variant.value);
    if (count > kMostElements) return true;
  }
  return false;
}

std::string read_label(const Spot& variant, const std::string& name) {
  const std::optional<Spot> label = variant.find("label");
  if (!label || !label->expect(Node::Kind::string, "a string, the label of the variant")) return name;
  return label->node.text.empty() ? name : label->node.text;
}

constexpr std::string_view kMoreFaults = "more_faults";

void check_members(const Spot& variant) {
  for (const Member& member : variant.node.members) {
    if (has_too_many_errors(variant.problems)) break;
    if (is_one_of(variant_members(), member.name)) continue;
    if (is_one_of(scenario_members(), member.name)) {
      variant.complain_name(
          member, "A variant cannot change " + in_quotes(member.name) + "; set it at the top of the file.");
    } else {
      variant.complain_unknown(member, variant_members());
    }
  }
}

VariantPatch read_patch(const std::string& name, const Spot& variant) {
  check_members(variant);
  VariantPatch patch;
  patch.name = name;
  patch.label = read_label(variant, name);
  read_expectation(variant, patch);
  patch.changes = without_others(variant.node, variable_members());
  const std::optional<Spot> more = variant.find(kMoreFaults);
  if (more && more->expect(Node::Kind::array, "a list of faults"))
    patch.changes.members.own().push_back({std::string(kMoreFaults), more->node.place, more->node});
  return patch;
}

}  // namespace

VariantPatch base_patch(const std::string& label) {
  VariantPatch patch;
  patch.name = "default";
  patch.label = label;
  patch.changes.kind = Node::Kind::object;
  return patch;
}

void read_expectation(const Spot& owner, VariantHead& head) {
  static constexpr std::string_view kExpectations[] = {"pass", "fail"};
  static constexpr std::string_view kFail[] = {"fail"};
  const std::optional<Spot> expect = owner.find("expect");
  if (!expect) return;
  const std::string form = R"("pass" or "fail", or the goal that must fail: {"fail": "duplicates"})";
  if (expect->node.kind != Node::Kind::object) {
    if (!expect->expect(Node::Kind::string, form)) return;
    head.expect_miss = expect->node.text == "fail";
    if (!is_one_of(kExpectations, expect->node.text))
      expect->complain_expected(form, nearest_name(expect->node.text, kExpectations));
    return;
  }
  expect->refuse_others(kFail);
  const std::optional<Spot> missed = expect->find("fail");
  if (!missed) return expect->complain("\"fail\" is missing; expected " + form + '.');
  head.expect_miss = true;
  const bool is_list = missed->node.kind == Node::Kind::array;
  if (is_list && missed->node.items.empty()) missed->complain("Expected at least one measure.");
  for (std::size_t at = 0; at < (is_list ? missed->node.items.size() : 1); ++at) {
    if (has_too_many_errors(owner.problems)) break;
    const MeasureKind* measure = read_measure_name(is_list ? missed->at(at) : *missed);
    if (measure != nullptr) head.expected_misses.push_back(measure);
  }
}

std::vector<VariantPatch> read_variant_patches(const Spot& document, const std::string& scenario_name) {
  const std::optional<Spot> variants = document.find("variants");
  if (!variants) return {base_patch(scenario_name)};
  std::vector<VariantPatch> patches;
  if (!variants->expect(Node::Kind::object, "an object of variants")) return patches;
  if (variants->node.members.size() > kMostVariants) {
    variants->complain("The file has more than the limit of 10,000 variants.");
    return patches;
  }
  if (has_too_many_elements(document.node, variants->node)) {
    variants->complain(
        "All variants together have more than the limit of 1,000,000 parts, links and faults, replicas "
        "included.");
    return patches;
  }
  for (const Member& member : variants->node.members) {
    const Spot variant = variants->at(member);
    if (member.name.empty()) variants->complain_name(member, "A variant needs a name.");
    if (!variant.expect(Node::Kind::object, "an object with what the variant changes")) continue;
    patches.push_back(read_patch(member.name, variant));
  }
  if (variants->node.members.empty()) patches.push_back(base_patch(scenario_name));
  return patches;
}

namespace {

// The order of the members does not matter.
std::set<std::string> members_as_text(const Node& fault) {
  std::set<std::string> members;
  for (const Member& member : fault.members) members.insert(member.name + ':' + document_text(member.value));
  return members;
}

}  // namespace

bool keep_faults_of_file(const Node& file, const std::vector<VariantPatch>& patches) {
  const Node* faults = file.find("faults");
  const auto inherits = [](const VariantPatch& patch) { return patch.changes.find("faults") == nullptr; };
  if (faults == nullptr || std::any_of(patches.begin(), patches.end(), inherits)) return true;
  std::set<std::set<std::string>> restated;
  for (const VariantPatch& patch : patches) {
    for (const std::string_view list : {std::string_view("faults"), kMoreFaults}) {
      const Node* own = patch.changes.find(list);
      if (own == nullptr) continue;
      for (const Node& fault : own->items) restated.insert(members_as_text(fault));
    }
  }
  return std::all_of(faults->items.begin(), faults->items.end(),
                     [&restated](const Node& fault) { return restated.contains(members_as_text(fault)); });
}

void add_more_faults(Node& document) {
  const Node* more = document.find(kMoreFaults);
  if (more == nullptr) return;
  const Node added = *more;
  std::erase_if(document.members.own(), [](const Member& member) { return member.name == kMoreFaults; });
  Node* faults = document.find("faults");
  if (faults == nullptr) {
    document.members.own().push_back({"faults", added.place, added});
  } else {
    std::vector<Node>& items = faults->items.own();
    items.insert(items.end(), added.items.begin(), added.items.end());
  }
}

Node without_others(const Node& object, std::span<const std::string_view> names) {
  Node kept = empty_node(Node::Kind::object);
  kept.place = object.place;
  for (const Member& member : object.members) {
    if (is_one_of(names, member.name)) kept.members.push_back(member);
  }
  return kept;
}

}  // namespace ackboard
