#include "explain/counts/blamed_step.hpp"

#include <algorithm>

#include "explain/diagram/job_tracks.hpp"

namespace ackboard {
namespace {

const BoardStep* step_in_role(const BoardHandler& handler, std::initializer_list<StepRole> roles) {
  for (const StepRole role : roles) {
    for (const BoardStep& step : handler.handler()) {
      if (step.role == role) return &step;
    }
  }
  return nullptr;
}

// The step that is meant to stop duplicates.
const BoardStep* guard_of(const BoardHandler& handler) {
  return step_in_role(handler, {StepRole::records, StepRole::custom, StepRole::looks_up});
}

const BoardStep* step_behind_write(const JobTracks& tracks, const Cause& cause) {
  const Chronicle& chronicle = tracks.chronicle();
  EntryId id = cause.decided;
  while (id != kNoEntry && !is_write_event(chronicle[id].what)) id = chronicle[id].cause;
  const BoardStep* const write = tracks.step_of(id);
  if (write == nullptr || write->undoes) return write;
  const BoardHandler& handler = handler_of(chronicle, *tracks.delivery_of(id));
  const BoardStep* guard = guard_of(handler);
  if (cause.harm.kind == StoryHarm::Kind::overwrite)
    guard = write->adds_to_read ? step_in_role(handler, {StepRole::reads}) : nullptr;
  const bool lacks_key = write->role == StepRole::calls && write->key != KeyOf::business_id &&
                         find_param_value(chronicle.part_of(id), "idempotency_keys") != Value{false};
  return guard == nullptr || lacks_key ? write : guard;
}

// The last step that took an effect away, or kept a retry from applying it.
const BoardStep* step_behind_end(const JobTracks& tracks, const StoryHarm& harm) {
  const Chronicle& chronicle = tracks.chronicle();
  const std::span<const EntryId> entries = chronicle.entries_of(harm.job);
  for (std::size_t left = entries.size(); left > 0; --left) {
    const EntryId id = entries[left - 1];
    const What what = chronicle[id].what;
    const DeliveryTrack* const delivery = tracks.delivery_of(id);
    if (delivery == nullptr || !delivery->has(What::attempt_started)) continue;
    if (what == What::undone) return tracks.step_of(id);
    if (what == What::suppressed && delivery->has(What::status_unmatched))
      return tracks.step_of((*delivery)[What::status_unmatched]);
    if (what == What::suppressed) return guard_of(handler_of(chronicle, *delivery));
    const EntryId stopped = std::max((*delivery)[What::attempt_stopped], (*delivery)[What::failed]);
    if (what == What::acknowledged && stopped > id) return tracks.step_of(id);
  }
  return harm.evidence.empty() ? nullptr : tracks.step_of(harm.evidence.front());
}

}  // namespace

std::optional<StepSource> blamed_step(const Chronicle& chronicle, const Cause& cause) {
  using Kind = StoryHarm::Kind;
  if (cause.harm.kind == Kind::other || cause.harm.kind == Kind::dead_letter) return std::nullopt;
  const JobTracks tracks(chronicle);
  const BoardStep* const blamed = cause.harm.kind == Kind::end_state ? step_behind_end(tracks, cause.harm)
                                                                     : step_behind_write(tracks, cause);
  for (const BoardHandler& handler : chronicle.board().handlers) {
    for (const BoardStep& step : handler.steps) {
      if (&step == blamed) return source_of_step(chronicle.board(), handler, step);
    }
  }
  return std::nullopt;
}

}  // namespace ackboard
