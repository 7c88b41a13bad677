// How users publish a job, await the answer of the broker, and publish it again.
#include <algorithm>

#include "sim/parts/producer.hpp"
#include "sim/parts/scheduler.hpp"
#include "sim/parts/users_run.hpp"

namespace ackboard {

void Users::publish(SubmissionId id, EntryId cause) {
  SubmissionRow& row = row_of(id);
  EntryId entry = note_published(row, cause);
  if (params_.confirms) {
    if (row.state == SubmissionState::unconfirmed) forget_unconfirmed(row);
    remember_unconfirmed(id, row);
  } else {
    accept(row);
  }
  const Passage whose{.job = row.job, .copy = job_of(row).publishes};
  const Event event{.signal = Signal::publish_arrives,
                    .link = link_id_,
                    .session = simulation_.state().links[index(link_id_)].client_session,
                    .subject = static_cast<std::uint32_t>(id),
                    .number = whose.copy};
  simulation_.send(Crossing::publish, event, entry, [&whose] { return whose; });
}

ACKBOARD_INLINE EntryId Users::note_published(SubmissionRow& row, EntryId cause) {
  JobRow& job = job_of(row);
  ++row.publishes;
  if (job.publishes++ == 0) {
    job.first_published = simulation_.now();
    job.place = ++simulation_.state().counters.published_jobs & JobRow::kMostPlaces;
  }
  row.last_published = simulation_.now();
  ++simulation_.state().counters.publishes;
  row.entry = simulation_.note(What::published, part_id_, row.job, kNoMessage, job.publishes, cause);
  return row.entry;
}

ACKBOARD_INLINE void Users::on_confirm(const Event& event) {
  const LinkRow& link = simulation_.state().links[index(link_id_)];
  if (!link.client_up || event.session != link.client_session) return;
  SubmissionRow& row = row_of(SubmissionId{event.subject});
  const bool refused = event.aux != 0;
  // Without confirms nothing is awaited, but what no queue took comes back.
  const bool is_returned = refused && !params_.confirms;
  if (row.state != SubmissionState::unconfirmed && !is_returned) return;
  if (is_returned) {
    row.state = SubmissionState::told_failed;
    job_of(row).accepted = is_accepted_otherwise(row.job);
    tell_schedulers(simulation_, row.job);
  } else {
    forget_unconfirmed(row);
  }
  row.entry = simulation_.note(refused ? What::told_failed : What::confirmed, part_id_, row.job, kNoMessage,
                               event.number, event.cause);
  if (!refused) return accept(row);
  row.state = SubmissionState::told_failed;
  job_of(row).told_failed = true;
}

// The first time it was asked for, or another.
bool Users::is_accepted_otherwise(JobId job) {
  const std::span<const SubmissionRow> others = later_submissions();
  const auto is_accepted = [job](const SubmissionRow& row) {
    return row.job == job && row.state == SubmissionState::accepted;
  };
  return is_accepted(row_of(first_of(job))) || std::any_of(others.begin(), others.end(), is_accepted);
}

void Users::on_confirm_overdue() {
  state_.timer = kNone;
  while (connection_is_up() && state_.oldest != kNone &&
         deadline(SubmissionId{state_.oldest}) <= simulation_.now()) {
    const SubmissionId id{state_.oldest};
    if (closes_at_confirm_timeout(simulation_.board(), link_id_)) {
      close_at_confirm_timeout(simulation_, link_id_, row_of(id).entry);
    } else if (may_publish_again(id)) {
      publish(id, row_of(id).entry);
    } else {
      tell_failed(id);
    }
  }
  watch_oldest();
}

ACKBOARD_INLINE void Users::accept(SubmissionRow& row) {
  row.state = SubmissionState::accepted;
  job_of(row).accepted = true;
  if (!simulation_.state().scans.empty()) tell_schedulers(simulation_, row.job);
}

// After the last publish the user is told that the job failed. It may have been done all the same.
void Users::tell_failed(SubmissionId id) {
  SubmissionRow& row = row_of(id);
  forget_unconfirmed(row);
  row.state = SubmissionState::told_failed;
  job_of(row).told_failed = true;
  row.entry =
      simulation_.note(What::told_failed, part_id_, row.job, kNoMessage, job_of(row).publishes, row.entry);
}

void Users::remember_unconfirmed(SubmissionId id, SubmissionRow& row) {
  row.state = SubmissionState::unconfirmed;
  row.previous = state_.newest;
  row.next = kNone;
  (state_.newest == kNone ? state_.oldest : row_of(SubmissionId{state_.newest}).next) =
      static_cast<std::uint32_t>(id);
  state_.newest = static_cast<std::uint32_t>(id);
}

ACKBOARD_INLINE void Users::forget_unconfirmed(const SubmissionRow& row) {
  (row.previous == kNone ? state_.oldest : row_of(SubmissionId{row.previous}).next) = row.next;
  (row.next == kNone ? state_.newest : row_of(SubmissionId{row.next}).previous) = row.previous;
  if (state_.oldest == kNone && state_.timer != kNone) {
    simulation_.state().queue.cancel(state_.timer);
    state_.timer = kNone;
  }
}

// One timer for all: the timeout is the same for each publish, so the oldest ends first. While the
// connection is down none runs; all are repeated when it is up again.
ACKBOARD_INLINE void Users::watch_oldest() {
  if (state_.timer != kNone || state_.oldest == kNone || !connection_is_up()) return;
  if (params_.confirm_timeout == kEndless) return;
  state_.timer = simulation_.state().queue.push(deadline(SubmissionId{state_.oldest}),
                                                {.part = part_id_, .signal = Signal::confirm_overdue});
}

}  // namespace ackboard
