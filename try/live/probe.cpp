#include "try/live/probe.hpp"

#include <algorithm>

#include "try/live/file_use.hpp"
#include "try/live/queue_watch.hpp"

namespace ackboard::trial {
namespace {

// The pause is not the consumer's time.
void discount_pause(Job& job, Elapsed pause) {
  job.last_seen_at += pause;
  if (job.is_settled) job.settled_at += pause;
}

}  // namespace

EffectProbe::Readings EffectProbe::readings_of(const Job& job) const {
  Readings readings;
  for (const EffectCommand& command : supervisor_.commands())
    readings[command.title()] = reading_of(command, history.fault_free(), job);
  return readings;
}

void EffectProbe::compare(const Job& job, bool is_explained) {
  for (auto& [title, reading] : readings_of(job)) {
    if (!is_explained && reading != last_[title]) traits.unseen_effects.insert(title);
    if (is_explained && !has_other_write_ && reading != last_[title]) changed_with_sqlite_.insert(title);
    last_[title] = std::move(reading);
  }
}

Task<> EffectProbe::mark_request(Job& job) {
  const std::string operation = job.sights.back().operation;
  if (supervisor_.is_probing || before_requests_.contains(operation)) co_return;
  const Elapsed start = loop.now();
  supervisor_.is_probing = true;
  co_await supervisor_.stores.mark(operation);
  const bool is_counted = co_await supervisor_.count_effects(true, Timeouts::kSlowPoll);
  supervisor_.is_probing = false;
  if (is_counted) before_requests_[operation] = readings_of(job);
  discount_pause(job, loop.now() - start);
}

Task<> EffectProbe::mark_http_request(MomentKind point, Job& job) {
  const Elapsed start = loop.now();
  const std::string request = history.fault_free().story.back().request;
  const bool was_probing = std::exchange(supervisor_.is_probing, true);
  co_await http_writes_.at(point, request);
  if (was_probing) co_return;
  supervisor_.is_probing = false;
  discount_pause(job, loop.now() - start);
}

Task<> EffectProbe::follow_job(Job& job) {
  const Elapsed start = loop.now();
  const bool was_probing = std::exchange(supervisor_.is_probing, true);
  co_await supervisor_.stores.queue().at_step(job);
  if (was_probing) co_return;
  supervisor_.is_probing = false;
  discount_pause(job, loop.now() - start);
}

Task<> EffectProbe::at(MomentKind point, Job& job) {
  const Run& run = history.fault_free();
  if (history.runs.size() == 1 && http_writes_.needs_snapshot(job.sights.back()))
    co_await mark_http_request(point, job);
  if (history.runs.size() == 1 && supervisor_.stores.queue().exists()) co_await follow_job(job);
  // An endpoint may go on with its start until it takes the first step for the payment.
  const bool ends_start =
      !is_unnamed_read(point) &&
      std::ssize(run.moments) - std::ranges::count_if(run.moments, is_unnamed_read, &Moment::kind) == 2 &&
      run.moments.front().kind == MomentKind::delivered &&
      source_has(options, SourceProperty::responds_to_sender) &&
      !point_of(point, source_of(options)).is_inbound && point != MomentKind::acknowledged &&
      loop.since(first_marked_at_) > Timeouts::kPoll;
  if ((run.moments.size() == 1 && point == MomentKind::delivered) || ends_start) {
    const Elapsed start = loop.now();
    supervisor_.is_probing = true;
    co_await supervisor_.stores.mark(kFirstDelivery);
    first_marked_at_ = loop.now();
    supervisor_.is_probing = false;
    discount_pause(job, loop.now() - start);
  }
  if (&job == &run.jobs.back() && point == MomentKind::requested) co_await mark_request(job);
  if (job.run != 0 || &job != &run.jobs.back() || supervisor_.commands().empty() || !options.fault.empty())
    co_return;
  const bool is_before = point == MomentKind::committing || point == MomentKind::calling ||
                         is_sqlite_write(point) || point == MomentKind::unnamed_calling ||
                         point == MomentKind::unnamed_query;
  const bool is_after = point == MomentKind::committed || named_form_of(point) == MomentKind::called ||
                        point == MomentKind::written;
  const bool has_states = std::ranges::any_of(supervisor_.commands(), &EffectCommand::is_state);
  const bool reads_start = !std::exchange(has_started_, true) && has_states;
  has_seen_write_ = has_seen_write_ || is_after;
  const bool is_other = (is_before || is_after) && !is_sqlite_write(point) && point != MomentKind::written;
  has_other_write_ = has_other_write_ || is_other;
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
  const Elapsed pause = loop.now() - start;
  spent_ += pause;
  discount_pause(job, pause);
  if (is_counted && reads_start) first_ = last_ = readings_of(job);
  if (is_counted) compare(job, was_writing || is_writing_ || is_after);
  if (is_counted) has_other_write_ = (is_other && is_before) || (has_other_write_ && is_writing_);
  is_writing_ = is_writing_ || is_before;
  const auto is_complete = [&](const auto& usual) {
    return last_[usual.first].size() >= usual.second.size();
  };
  has_ended_ = !is_counted || spent_ > Timeouts::kProbes ||
               (!has_states && std::ranges::all_of(readings_of(run.jobs.front()), is_complete));
}

Task<> EffectProbe::finish() {
  const Job& job = history.fault_free().jobs.back();
  for (const auto& [operation, readings] : before_requests_) {
    for (const EffectCommand& command : supervisor_.commands()) {
      if (readings.at(command.title()) != reading_of(command, history.fault_free(), job))
        history.stores.after[operation].effects.insert(command.name);
    }
  }
  if (!options.fault.empty()) co_return;
  if (!has_seen_write_) last_.clear();
  compare(job, has_seen_write_ && (has_ended_ || is_writing_));
  for (const EffectCommand& command : supervisor_.commands()) {
    const std::string title = command.title();
    if (job.states.contains(command.name) && command.is_state() && first_[title] == last_[title]) {
      traits.unchanged_states.insert(title);
      traits.unseen_effects.insert(title);
    }
    if (!loop.is_ok() || traits.sqlite_files.empty() || !changed_with_sqlite_.contains(title)) continue;
    const FileUse use(traits.sqlite_files);
    co_await supervisor_.run_command(command.option, command.script, true);
    if (!use.may_have_happened()) traits.unseen_effects.insert(title);
  }
}

}  // namespace ackboard::trial
