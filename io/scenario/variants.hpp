// The variants of a file, before they are applied, and the names at its top.
#pragma once

#include <cstdint>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "io/document/spot.hpp"
#include "io/scenario/scenario.hpp"

namespace ackboard {

// All names that may stand at the top of a file.
std::span<const std::string_view> scenario_members();

// Those of them that a variant may change: "board", "goals", ...
std::span<const std::string_view> variable_members();

bool is_one_of(std::span<const std::string_view> names, std::string_view name);

// What holds for the file as a whole.
struct ScenarioHead {
  std::string name;
  std::string summary;
  std::uint64_t seed = 1;
  std::vector<const MeasureKind*> show{};
};

ScenarioHead read_head(const Spot& document);

struct VariantPatch : VariantHead {
  Node changes;  // a merge patch of the members that a variant may change, and "more_faults"
};

// The variant "default", which changes nothing.
VariantPatch base_patch(const std::string& label);

// Reads the member "expect" of `owner`, if it has one: "pass", "fail", or {"fail": "duplicates"}.
void read_expectation(const Spot& owner, VariantHead& head);

// In the order of the file. Without any: one named "default" that changes nothing and is labelled with the
// name of the scenario.
std::vector<VariantPatch> read_variant_patches(const Spot& document, const std::string& scenario_name);

// Puts the "more_faults" of a variant behind the faults that there are; last, so that `--set faults=...`
// leaves them.
void add_more_faults(Node& document);

// Whether each fault of the file is injected in some variant, which inherits it or states it again.
bool keep_faults_of_file(const Node& file, const std::vector<VariantPatch>& patches);

// An object without the members that have none of these names.
Node without_others(const Node& object, std::span<const std::string_view> names);

}  // namespace ackboard
