// The variants that --id-check and --idempotency-key make of one board.
#pragma once

#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"

namespace ackboard {

// "--id-check".
std::string switch_flag(Switch which);

struct SwitchedVariants {
  std::vector<Variant> variants;  // off before on, so the last one decides the status
  std::vector<Problem> problems, notes;
  std::vector<std::string> unswitched{};  // why a switch was left out while another one applies
};

// `is_named` says that --variant chose the board. Otherwise it is the file's base board.
SwitchedVariants switched_variants(const Variant& original, bool is_named, const SwitchRequest& request);

// The label of a variant after --set. It says "(changed)" if a setting has moved a switch, or replaced a
// value of the variant's `patch`. `before` is the variant's document without the settings.
std::string label_after_settings(const Variant& variant, const Node& before, const Node& patch);

}  // namespace ackboard
