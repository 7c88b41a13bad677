// Finds the cause that the diagram of a violated goal shows.
#include <algorithm>
#include <optional>
#include <utility>

#include "explain/diagram/sequence.hpp"
#include "io/counterexample/counterexample.hpp"

namespace ackboard {
namespace {

constexpr std::uint32_t kMostJobsInDiagram = 20'000;  // the trace of more takes gigabytes

Cause cause_to_draw(const Recording& recording, const MeasureKind* measure, const std::string& told) {
  constexpr std::size_t kMostOfOneJob = 16;
  if (const auto kind = measure != nullptr ? kind_of_story(*measure) : std::nullopt) {
    const std::vector<Story> stories =
        tell_first_stories(recording.board(), recording.trace(), *kind, kMostOfOneJob);
    auto story = std::find_if(stories.begin(), stories.end(),
                              [&](const Story& each) { return told.starts_with(each.sentence); });
    if (story == stories.end()) story = stories.begin();
    if (story != stories.end()) return {story->sentence, story->entries, story->entry};
  }
  return tell_cause(recording.board(), recording.trace(),
                    measure != nullptr ? measure->told_by : ToldBy::held,
                    recording.report().outcome.ending == Ending::event_limit);
}

// A cause may not mention a fault that only changed the timing. The diagram shows it anyway.
void mention_faults(const Recording& recording, std::size_t count, Cause& cause) {
  const auto is_fault = [&](EntryId id) {
    return id != kNoEntry && is_fault_event(recording.entry(id).what);
  };
  std::vector<EntryId>& entries = cause.entries;
  auto shown = static_cast<std::size_t>(std::count_if(entries.begin(), entries.end(), is_fault));
  for (std::uint32_t at = 1; at <= recording.trace().size() && shown < count; ++at) {
    const EntryId id{at};
    if (!is_fault(id) || std::find(entries.begin(), entries.end(), id) != entries.end()) continue;
    entries.insert(entries.begin(), id);
    ++shown;
  }
}

}  // namespace

Sequence failure_sequence(const Recording& recording, const MeasureKind* measure) {
  return sequence_of(recording, cause_to_draw(recording, measure, {}));
}

Sequence failure_sequence(const Variant& variant, std::uint64_t seed, const MeasureKind* measure,
                          const std::vector<Injection>& faults, const std::string& told) {
  if (variant.board.jobs > kMostJobsInDiagram) return {};
  std::optional<Variant> replayed = variant;
  if (!faults.empty()) {
    SearchOptions options;
    options.seed = seed;
    add_schedule(replayed->document, variant, options, faults);
    replayed = reread(std::move(*replayed));
  }
  if (!replayed) return {};
  const Recording recording(*replayed, seed);
  Cause cause = cause_to_draw(recording, measure, told);
  if (cause.sentence.empty()) return {};
  if (told.starts_with(cause.sentence)) cause.sentence = told;
  if (variant.board.faults.empty()) mention_faults(recording, faults.size(), cause);
  return sequence_of(recording, cause);
}

void add_distinct(std::vector<Sequence>& sequences, Sequence sequence) {
  const auto is_same = [&](const Sequence& each) { return each.cause == sequence.cause; };
  if (!sequence.rows.empty() && std::none_of(sequences.begin(), sequences.end(), is_same))
    sequences.push_back(std::move(sequence));
}

}  // namespace ackboard
