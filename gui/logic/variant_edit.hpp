// Edits of the variants and goals of a scenario file. Each function takes the file and returns the changed
// one.
#pragma once

#include <string>
#include <string_view>

#include "io/document/document.hpp"

namespace ackboard {

// Returns the variant as a scenario without variants, for the functions of board_edit.hpp. The variant's
// "more_faults" stay a member of their own.
Node scenario_of(const Node& document, std::string_view variant);
// Stores such a scenario again: as the variant's difference from the file, or in the file itself if no other
// variant depends on it.
Node with_scenario(Node document, std::string_view variant, const Node& scenario);

// Stores it as the variant's difference from the file, also if the file has no other variant.
Node with_variant_patch(Node document, std::string_view variant, const Node& scenario);

// Appends a copy of the variant. A file without variants gets two: the original and the copy.
Node with_variant_copied(Node document, std::string_view variant);
Node without_variant(Node document, std::string_view variant);
// Makes the variant the whole file.
Node with_only_variant(Node document, std::string_view variant);
// The new name also replaces the label.
Node with_variant_renamed(Node document, std::string_view variant, const std::string& name);
Node with_expected_failure(Node document, std::string_view variant, bool is_expected);

// All variants share a goal, unless one states its own value. A null goal removes it from all of them.
Node with_goal(Node document, std::string_view variant, std::string_view measure, const Node& goal);

}  // namespace ackboard
