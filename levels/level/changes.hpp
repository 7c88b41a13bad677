// What a player changed on a level's board, apart from how it was written.
//
// Two boards are equal if their changes are: a board is rebuilt from the level and its changes before it is
// judged, so neither the order of its parts nor defaults that it spells out can alter a run.
#pragma once

#include <cstddef>
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "levels/level/level.hpp"
#include "sim/handler.hpp"

namespace ackboard {

struct Change {
  std::size_t rule = 0;  // an index into Lesson::may_change
  Value value;           // of that parameter; monostate: not set
};

// In the order of the rules, each at most once, and only what differs from the untouched board.
using Changes = std::vector<Change>;

bool operator==(const Change& left, const Change& right);

// A value as it is compared and kept: a handler is its steps, whatever preset it was asked for by.
Value canonical(Value value);

// A setting's value as a player reads it. An unset parameter is shown by its effect, such as "never".
std::string setting_text(const ParamSpec& spec, const Value& value);

// Fails with a sentence for the player if the rule does not allow the value.
std::expected<void, std::string> check_allowed(const ChangeRule& rule, const Value& value);

// What a rule with a range allows: "1 to 10", "at least 1 s". Empty if it has no bounds of its own.
std::string range_words(const ChangeRule& rule);

// Whether `board`, the member of that name in a document, has exactly the parts of the level.
bool has_parts_of(const Level& level, const Node& board);

// The changes of a board whose parameters are those; nothing if it has other parts.
Changes changes_between(const Level& level, const Board& board);

// The untouched document with the changes, and the variant that it makes. Complains if the changed values do
// not fit together: more workers than the machine runs.
Node document_with(const Level& level, const Changes& changes);
std::optional<Variant> variant_with(const Level& level, const Changes& changes,
                                    std::vector<Problem>& problems);

// How one list of steps became another: the fewest steps added, removed and moved.

struct StepChange {
  std::string words;                 // "commit added", "ack moved"
  std::vector<HandlerStep> without;  // the new list with this change taken back
};

std::vector<StepChange> step_changes(const std::vector<HandlerStep>& before,
                                     const std::vector<HandlerStep>& after);

// The single changes of a board, each of which can be taken back alone.
// A changed parameter is one change. A handler that is built from steps has one for each step that was added,
// removed or moved.

struct SingleChange {
  std::string words;  // "board.payments.prefetch", "board.payments.handler: commit added"
  Changes without;    // all changes but this one
};

std::vector<SingleChange> single_changes(const Level& level, const Changes& changes);

// Returns the rule's path as solution codes and JSON reports spell it (io/text/older_names.hpp).
std::string report_path(const Level& level, const ChangeRule& rule);

}  // namespace ackboard
