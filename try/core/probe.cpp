#include "try/core/probe.hpp"

#include <algorithm>

namespace ackboard::trial {

EffectProbe::Readings EffectProbe::readings_of(const Job& job) const {
  Readings readings;
  for (const EffectCommand& command : supervisor_.commands())
    readings[command.title()] = reading_of(command, history.fault_free(), job);
  return readings;
}

void EffectProbe::compare(const Job& job, bool is_explained) {
  for (auto& [title, reading] : readings_of(job)) {
    if (!is_explained && reading != last_[title]) traits.unseen_effects.insert(title);
    last_[title] = std::move(reading);
  }
}

Task<> EffectProbe::at(MomentKind point, Job& job) {
  const Run& run = history.fault_free();
  if (job.run != 0 || &job != &run.jobs.back() || supervisor_.commands().empty() || !options.fault.empty())
    co_return;
  const bool is_before =
      point == MomentKind::committing || point == MomentKind::calling || point == MomentKind::writing;
  const bool is_after =
      point == MomentKind::committed || point == MomentKind::called || point == MomentKind::written;
  const bool has_states = std::ranges::any_of(supervisor_.commands(), &EffectCommand::is_state);
  const bool reads_start = !std::exchange(has_started_, true) && has_states;
  has_seen_write_ = has_seen_write_ || is_after;
  if (has_ended_ || !(is_before || is_after || reads_start)) co_return;
  // SQLite still holds its lock after a commit, and a concurrent write can take effect during a count.
  if (point == MomentKind::written || supervisor_.is_probing) {
    is_writing_ = true;
    co_return;
  }
  const bool was_writing = std::exchange(is_writing_, false);
  const Elapsed start = loop.now();
  supervisor_.is_probing = true;
  const bool is_counted = co_await supervisor_.count_effects(true, Timeouts::kProbes);
  supervisor_.is_probing = false;
  // The pause is not the consumer's time.
  const Elapsed pause = loop.now() - start;
  spent_ += pause;
  job.last_seen_at += pause;
  if (job.is_settled) job.settled_at += pause;
  if (is_counted) compare(job, reads_start || was_writing || is_writing_ || is_after);
  is_writing_ = is_writing_ || is_before;
  const auto is_complete = [&](const auto& usual) {
    return last_[usual.first].size() >= usual.second.size();
  };
  has_ended_ = !is_counted || spent_ > Timeouts::kProbes ||
               (!has_states && std::ranges::all_of(readings_of(run.jobs.front()), is_complete));
}

void EffectProbe::finish() {
  if (!options.fault.empty()) return;
  if (!has_seen_write_) last_.clear();
  compare(history.fault_free().jobs.back(), has_seen_write_ && (has_ended_ || is_writing_));
}

}  // namespace ackboard::trial
