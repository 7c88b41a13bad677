// The settings that can make a job late, and the values with which an experiment relaxes each of them.
#pragma once

#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "explain/time/time_account.hpp"
#include "sim/board.hpp"

namespace ackboard {

struct LimitKind {
  enum class Is : std::uint8_t {
    capacity,    // how much runs at once; it is raised
    processes,   // how many replicas run; it is raised
    grouping,    // how many messages one worker takes from the others; it is lowered
    recovery,    // how long a job waits after something has failed; it is shortened
    interval,    // how long a job waits although nothing has failed; it is shortened
    time_limit,  // how long work may take before it is given up; it is raised
    work,        // how long the work itself takes; it is shortened
  };
  std::string_view setting;  // a parameter of a part, or an option of a step
  Is is{};
  Spent causes{};
  const char* words = nullptr;  // a sentence without its period; {1} is the part, {2} the value, {3} the key
  std::optional<Role> role{};   // of the part, if several roles have a parameter of this name
  bool is_of_step = false;

  [[nodiscard]] bool counts_workers() const { return is == Is::capacity && causes == Spent::worker; }
};

// One setting of one part with a new value.
struct Relaxation {
  const LimitKind* kind = nullptr;
  PartId part{};         // its first replica
  std::size_t step = 0;  // in the handler, if the setting is a step's
  Value from, to;
  std::size_t handler = 0;    // its ordinal, if the setting is a step's
  bool is_giving_up = false;  // the step is in its `on_giving_up`
};

// The values to try for one setting, from the mildest to the strongest.
using Ladder = std::vector<Relaxation>;

// The settings of the parts on the late job's path. Those that took most of its time come first, and
// replicas come last, because they get around nearly every limit of a worker and so explain least.
std::vector<Ladder> limits_on_path(const Board& board, const TimeAccount& account);

// Also raises `vcpu` if the new number of workers needs that.
void relax(BoardDraft& draft, const Relaxation& relaxation);

// A value of that setting as a scenario file has it: "45 s".
std::string limit_text(const Board& board, const Relaxation& limit, const Value& value);

}  // namespace ackboard
