// Scenarios: JSON files that hold a board, its faults and goals, and variants of them to compare.
//
// Everything is judged before anything runs: a scenario is there exactly if nothing was wrong, and of what
// was wrong all is told at once, with its place. What parts, faults, protocols and measures a file may name,
// and with which parameters, is read off their declarations.
#pragma once

#include <cstdint>
#include <expected>
#include <functional>
#include <optional>
#include <string>
#include <string_view>
#include <utility>
#include <vector>

#include "io/document/document.hpp"
#include "io/switches/switch_request.hpp"
#include "sim/assumptions.hpp"
#include "sim/board.hpp"
#include "sim/goals.hpp"

namespace ackboard {

struct Spot;

inline constexpr std::string_view kLevelMember = "level";
// How the first comment of a scenario from `ackboard import` begins.
inline constexpr const char* kSignOfImport = "Imported from ";

// What a variant says of itself.
struct VariantHead {
  std::string name;          // "default" in a file without variants
  std::string label;         // for people; the variant's name if the file gives none
  bool expect_miss = false;  // it is there to fail: "expect": "fail"
  std::vector<const MeasureKind*>
      expected_misses{};           // of {"fail": ["duplicates"]}: these at least; empty: any
  std::string label_in_file{};     // set if --set may have changed `label`; test names keep this one
  std::string switch_arguments{};  // " --id-check on" selects it again; empty for a variant of the file
  std::string switched_from{};     // the variant of the file that was switched; empty for its base board
  bool is_for_comparison = false;  // it has a `both` switch off, so its result does not decide the status

  [[nodiscard]] bool may_fail() const { return expect_miss || is_for_comparison; }
};

// The arguments with which a command runs only this variant: " --variant NAME".
std::string selection_of(const VariantHead& variant);

// A limit that the file states, but that the simulation ignores on this board.
struct IgnoredLimit {
  enum class On : std::uint8_t { attempts, time_unacknowledged, messages_in_flight, queue_length };
  On on{};
  PartId part{};
  std::int64_t amount = 0;  // a count, or nanoseconds
  std::string words, why;   // "board.topic.max_attempts of 3", "does nothing: ..."
};

// A named change to the rest of the file, already applied.
struct Variant : VariantHead {
  Board board;
  std::vector<Goal> goals;  // the implied ones last
  Node
      document;  // what the board and the goals were read from: the file's members with the variant's changes
  // Why it would prove nothing that the goals are met, as far as the file shows it: nobody wrote one, one was
  // taken away or is always met. Each as the end of a sentence.
  std::vector<std::string> doubts{};
  bool replaces_faults = false;  // the file has faults that it does not meet, for it brings its own list
  Assumptions assume{};          // "search": {"assume": ...}
  // What a search of this variant is expected to do: "search": {"expect": ...}, or else its "expect".
  bool search_expects_miss = false;
  std::vector<const MeasureKind*> search_expected_misses{};
  bool leaves_faults_untested = false;  // it replaces the file's faults, and no other variant keeps them
  bool file_has_recovery = false;  // expects_recovery() is true of some variant of the file, chosen or not
  std::vector<IgnoredLimit> ignored_limits{};
};

// Whether the variant has a compensation or a scheduler, or a goal that allows undone jobs.
bool expects_recovery(const Variant& variant);

struct Scenario {
  std::string name;
  std::string summary;
  std::uint64_t seed = 1;
  std::vector<Variant> variants;  // in the order of the file, at least one
  bool states_variants = true;    // else the one variant is called "default"
  // What is right, but hardly what was meant: a value that makes no difference in any variant of the file, a
  // goal that is always met or never. Sorted by place.
  std::vector<Problem> notes;
  bool is_level = false;                   // the file has the member "level"
  std::vector<const MeasureKind*> show{};  // measures that tables are to have, besides those with a goal
  std::string unswitched{};         // sentences that say why a switch that was asked for has not been applied
  std::vector<Problem> rejected{};  // those of the notes that rejected_settings_of() gives
};

// What the command line changes.
struct ReadOptions {
  std::optional<std::uint64_t> seed{};  // stronger than the file's and than one in `set`
  // Dotted paths and values, in this order. "variants.name..." changes a variant's patch, another path every
  // variant that is read after its patch was applied.
  std::vector<std::pair<std::string, std::string>> set{};
  std::vector<std::string> variants{};  // by name; empty: all
  // Reads and validates the member "level", if the file has one. Without it, that member is ignored.
  std::function<void(const Spot& document, const Spot& level)> read_level{};
  // Applied after `set`, to each of `variants`, or else to the file's base board.
  SwitchRequest switches{};
};

// Whether the variant has "outcomes", and no goal of its own on them. That counts as a written goal.
bool has_default_goal_on_outcomes(const Variant& variant);

// The variant with the goals that a search judges by: its own, changed by the file's "search": {"goals":
// ...}. Of the member "search", its document keeps only the assumptions.
Variant for_search(Variant variant);

// Fails with at least one problem, sorted by place, and never throws on bad input. Variants that the options
// leave out are judged too, as the file has them.
std::expected<Scenario, std::vector<Problem>> read_scenario(std::string_view text,
                                                            const ReadOptions& options);

}  // namespace ackboard
