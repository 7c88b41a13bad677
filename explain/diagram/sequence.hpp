// A failure as a sequence diagram: which parts, messages and events it shows. figure.hpp lays it out.
#pragma once

#include <cstddef>
#include <cstdint>
#include <string>
#include <string_view>
#include <vector>

#include "explain/playback/recording.hpp"
#include "explain/story/story.hpp"

namespace ackboard {

struct SequenceLane {
  std::string name;       // of the replica: "worker 2"
  std::string drafted;    // of the part in the file: "worker"
  std::string_view kind;  // PartKind::name
};

enum class RowMark : std::uint8_t { none, fault, damage };

struct SequenceRow {
  enum class Kind : std::uint8_t { note, message, response, gap };
  Kind kind = Kind::note;
  Time at{};
  EntryId entry = kNoEntry;
  JobId job = kNoJob;
  std::size_t from = 0, to = 0;  // lanes, which are equal unless the row is an arrow
  std::string text{};
  RowMark mark = RowMark::none;
  bool is_lost = false;

  [[nodiscard]] bool is_arrow() const { return kind == Kind::message || kind == Kind::response; }
};

struct Sequence {
  std::vector<SequenceLane> lanes{};
  std::vector<SequenceRow> rows{};  // empty if no job explains the failure, as with a cost goal
  std::string cause{};

  [[nodiscard]] bool has_damage_at(std::string_view drafted) const;
};

// Shows one job, and the deliveries of other jobs that the cause mentions. By default that is the job that
// decided the cause. Routine responses are left out, and a gap row replaces the middle of a long diagram.
Sequence sequence_of(const Recording& recording, const Cause& cause, JobId job = kNoJob);

// Explains a violated goal of this measure. Null stands for a run that never finishes.
Sequence failure_sequence(const Recording& recording, const MeasureKind* measure);

// Replays the variant with a search's faults first. Of several causes, it shows the one with which `told`
// begins. The result is empty if the board is too large to trace.
Sequence failure_sequence(const Variant& variant, std::uint64_t seed, const MeasureKind* measure,
                          const std::vector<Injection>& faults, const std::string& told = {});

// Appends the diagram unless it is empty or the list has one with the same cause.
void add_distinct(std::vector<Sequence>& sequences, Sequence sequence);

// Replaces "job" with the noun in all texts.
Sequence with_noun(Sequence sequence, std::string_view noun);

// The row's text, which begins with "Fault:" or "Damage:" if the row is marked.
std::string marked_text(const SequenceRow& row);

// Whether the event shows a fault itself, and not a consequence of one.
bool is_fault_event(What what);

}  // namespace ackboard
