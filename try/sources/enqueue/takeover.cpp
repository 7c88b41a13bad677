#include "try/sources/enqueue/takeover.hpp"

#include <algorithm>

namespace ackboard::trial {

bool is_named_step(MomentKind kind) {
  return !is_unnamed_step(kind) && !is_sqlite_write(kind) && kind != MomentKind::written;
}

std::size_t named_steps_of_copy(const Job& job) {
  std::size_t steps = 0;
  for (const auto& [kind, count] : job.seen_of_copy) steps += is_named_step(kind) ? count : 0;
  return steps;
}

bool is_paused_after_claim(const Run& run) {
  const auto pause = run.moments.begin() + static_cast<std::ptrdiff_t>(run.moments_at_hit);
  const auto wave =
      run.moments.begin() + static_cast<std::ptrdiff_t>(run.wave_ends.empty() ? 0 : run.wave_ends.back());
  return wave < pause && std::ranges::any_of(wave, pause - 1, is_named_step, &Moment::kind);
}

bool has_taken_paused_job(const Run& run) {
  const auto pause = run.moments.begin() + static_cast<std::ptrdiff_t>(run.moments_at_hit);
  const auto next = std::ranges::find_if(pause, run.moments.end(), is_named_step, &Moment::kind);
  return is_paused_after_claim(run) && next != run.moments.end() && next->job == 1;
}

}  // namespace ackboard::trial
