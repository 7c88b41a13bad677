// A measure: one number about a run.
//
// All amounts are integers in the base unit of their Unit, so that a verdict never depends on rounding.
#pragma once

#include <cstdint>
#include <optional>
#include <span>
#include <string_view>
#include <vector>

namespace ackboard {

class Board;
struct EffectSum;
struct ProducerSum;
struct Tally;

enum class Unit : std::uint8_t {
  count,     // 1
  duration,  // nanoseconds
  money,     // millionths of a USD
  ratio,     // billionths
  rate,      // millionths a second
  truth,     // 0 or 1
};

// What the values of a unit can be.
struct UnitRange {
  std::int64_t least = 0;
  std::int64_t most = INT64_MAX;
  bool always_exists = true;  // so that a goal that every value meets is always met
};
constexpr UnitRange range_of(Unit unit) {
  switch (unit) {
    case Unit::duration:
    case Unit::rate:
      return {.always_exists = false};
    case Unit::ratio:
      return {.most = 1'000'000'000};
    case Unit::truth:
      return {.most = 1};
    case Unit::count:
    case Unit::money:
      break;
  }
  return {};
}

// What tells why a measure came out as it did: a job, or a story of its own (explain/story/story.hpp).
enum class ToldBy : std::uint8_t {
  last_applied,  // or one that was never applied
  slowest,
  out_of_order,
  told_failed,
  told_wrong,  // told that it had failed, though it has an effect
  half_done,
  held,      // by a broker at the end
  drained,   // held, or the last that left a broker
  repeated,  // the most often delivered
  queue_peak,
  duplicate,  // the story of one
  lost_write,
  dead_letter,
  stale,
  unapplied,  // like last_applied, but an undone or declined job comes before it
  undone,
  declined,
  wrong_total,
  below_minimum,
  wrong_outcome,
  nothing,  // no job decides it
};

struct MeasureKind {
  std::string_view name;     // as in a scenario: completion_time
  std::string_view label;    // as people read it: Completion time
  std::string_view meaning;  // one sentence
  Unit unit;
  std::string_view counted{};  // what a count counts: effects, jobs, messages, rows; empty for other units
  // Nothing where the value does not exist (the completion of a run that never completes).
  std::optional<std::int64_t> (*of)(const Tally&, const Board&);
  ToldBy told_by = ToldBy::last_applied;
  // Of one effect alone; nullptr: the measure knows none.
  std::uint64_t (*of_effect)(const EffectSum&) = nullptr;
  std::string_view effect{};  // which one it is of; empty: of all
  // Of one producer's jobs alone; nullptr: the measure knows none.
  std::optional<std::int64_t> (*of_producer)(const Tally&, const ProducerSum&) = nullptr;
  std::string_view producer{};  // which one it is of; empty: of all

  [[nodiscard]] std::optional<std::int64_t> value(const Tally& tally, const Board& board) const;
};

// Whether the measure counts something that went wrong with a job, such as a duplicate.
bool counts_harm(const MeasureKind& measure);

std::span<const MeasureKind* const> measure_kinds();
// Also the measure of one effect or producer, such as "duplicates of charge" or "latency_max of logins",
// whether or not a board has that.
const MeasureKind* find_measure_kind(std::string_view name);

// `applied` as its default goal counts it: with the declined jobs, and optionally the undone ones.
const MeasureKind& applied_or_withdrawn(bool with_undone);

// The names of the effects that the jobs of a board are to have, each once.
std::vector<std::string_view> effect_names(const Board& board);
// Those of one effect, for each effect of a board that has several.
std::vector<const MeasureKind*> measures_of_effects(const Board& board);
// The names of the producers that create jobs.
std::vector<std::string_view> producer_names(const Board& board);

}  // namespace ackboard
