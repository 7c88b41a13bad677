// How a handler asks others: its database, which answers unless the connection is lost, and other people's
// systems, which may keep silent. A broker that it publishes to is one of them: its answer is the confirm.
#include <algorithm>

#include "sim/parts/consumer.hpp"

namespace ackboard {

bool Consumer::waits_for_database(const AttemptRow& row) const {
  return row.call != kNone && simulation_.state().calls[row.call].link == part_.store;
}

void Consumer::ask(std::uint32_t attempt) {
  AttemptRow& row = row_at(attempt);
  const BoardStep& step = step_of(row);
  const bool is_of_database = step.link == part_.store;
  // Measured with pika's blocking connection: whoever writes into one that was given up gets an error.
  if (step.role == StepRole::publishes && is_given_up(step.link)) {
    const LinkRow& link = simulation_.state().links[index(step.link)];
    row.kept_by = simulation_.lose_connection(step.link, link.client_session, link.lost);
    return fail(row);
  }
  if (!is_of_database) {
    ++row.requests;
    if (step.role == StepRole::calls) note(What::called, row, row.requests, row.kept_by);
    row.event = simulation_.schedule(
        step.timeout, {.part = part_id_, .signal = Signal::answer_overdue, .subject = attempt});
  }
  if (send_request(row, step.link, false) || !row.running) return;
  if (is_of_database) {
    // A new connection is being opened, and the statement waits for it; one that is refused fails.
    const LinkRow& link = simulation_.state().links[index(step.link)];
    row.blocked = link.connecting != kNone;
    row.kept_by = link.lost;
    return row.blocked ? void() : fail(row);
  }
  simulation_.state().queue.cancel(row.event);
  row.event = kNone;
  row.kept_by = simulation_.state().links[index(step.link)].lost;
  ask_again(attempt);
}

// False if the connection is down.
bool Consumer::send_request(AttemptRow& row, LinkId over, bool rolls_back) {
  State& state = simulation_.state();
  const LinkRow& link = state.links[index(over)];
  if (!link.client_up) return false;
  const auto id = static_cast<std::uint32_t>(state.calls.size());
  if (row.first_call == kNone) row.first_call = id;
  if (!rolls_back) row.call = id;
  CallRow& call = state.calls.emplace_back();
  call.attempt = row_index(row);
  call.delivery = row.delivery;
  call.link = over;
  call.session = link.client_session;
  call.step = row.step;
  call.rolls_back = rolls_back;
  call.entry = row.entry;
  if (!rolls_back) {
    const BoardStep& step = step_of(row);
    call.key = key_of(row, id);
    call.request = std::max<std::uint8_t>(row.requests, 1);
    if (over == part_.store) call.takes = time_of(step, row);
    if (step.role == StepRole::publishes && over != part_.store) return publish(row, id);
  }
  const Event event{.signal = Signal::request_arrives, .link = over, .session = call.session, .subject = id};
  simulation_.send(Crossing::request, event, call.entry, [&] { return simulation_.passage_of(call); });
  return true;
}

// Always true: it was sent, whatever becomes of it.
bool Consumer::publish(AttemptRow& row, std::uint32_t id) {
  State& state = simulation_.state();
  CallRow& call = state.calls[id];
  const std::uint32_t first = state.calls[row.first_call].submission;
  const SubmissionId submission =
      first == kNone ? simulation_.submit_again(message_of(row), row.entry) : SubmissionId{first};
  call.submission = static_cast<std::uint32_t>(submission);
  SubmissionRow& own = state.submissions[index(submission)];
  own.state = SubmissionState::accepted;  // this attempt alone waits for it
  own.call = id;
  const PartId broker = simulation_.board().links[index(call.link)].server;
  const Passage whose{.job = own.job, .copy = ++simulation_.relayed_row(own.job, broker).publishes};
  call.entry = own.entry = simulation_.note(What::published, part_id_, own.job, kNoMessage, whose.copy,
                                            row.entry, link_detail(call.link));
  const Event event{.signal = Signal::publish_arrives,
                    .link = call.link,
                    .session = call.session,
                    .subject = static_cast<std::uint32_t>(submission),
                    .number = whose.copy};
  simulation_.send(Crossing::publish, event, call.entry, [&whose] { return whose; });
  return true;
}

// Into the transaction of its own position. One that its group has taken for dead cannot commit any more.
void Consumer::stage(AttemptRow& row, LinkId topic) {
  State& state = simulation_.state();
  const SubmissionId id = simulation_.submit_again(message_of(row), row.entry);
  SubmissionRow& own = state.submissions[index(id)];
  own.state = SubmissionState::accepted;
  const PartId broker = simulation_.board().links[index(topic)].server;
  const std::uint32_t number = ++simulation_.relayed_row(own.job, broker).publishes;
  own.entry = row.entry =
      simulation_.note(What::published, part_id_, own.job, kNoMessage, number, row.entry, link_detail(topic));
  state.staged.push_back({row.delivery, id, topic});
}

void Consumer::on_confirm(const Event& event) {
  Event answer = event;
  answer.subject = simulation_.state().submissions[event.subject].call;
  answer.aux = static_cast<std::uint8_t>(event.aux == 0 ? Answer::done : Answer::error);
  on_answer(answer);
}

void Consumer::on_answer(const Event& event) {
  const CallRow& call = simulation_.state().calls[event.subject];
  const LinkRow& link = simulation_.state().links[index(call.link)];
  AttemptRow& row = row_at(call.attempt);
  if (!link.client_up || link.client_session != event.session) return;
  if (!row.running || row.call != event.subject) return;  // nobody waits for it any more
  if (row.event != kNone) simulation_.state().queue.cancel(row.event);
  row.event = row.call = kNone;
  row.entry = event.cause;
  const std::uint32_t attempt = call.attempt;
  const auto answer = Answer{event.aux};
  if (answer != Answer::done && answer != Answer::repeat) {
    row.kept_by = event.cause;
    return on_refusal(attempt, answer);
  }
  if (finish_step(row, step_of(row), answer == Answer::repeat ? StepResult::repeat : StepResult::go_on))
    advance(attempt);
}

// There is an answer, and no result.
void Consumer::on_refusal(std::uint32_t attempt, Answer answer) {
  AttemptRow& row = row_at(attempt);
  const BoardStep& step = step_of(row);
  if (step.link == part_.store) return fail(row);
  AfterAnswer then = AfterAnswer::refuse;  // a request without a key stays wrong
  if (answer == Answer::busy) then = step.on_409;
  if (answer == Answer::mismatch) then = step.on_422;
  if (answer == Answer::error) then = step.on_error;
  switch (then) {
    case AfterAnswer::retry:
      return ask_again(attempt);
    case AfterAnswer::requeue:
      return fail(row, OnFailure::requeue);
    case AfterAnswer::refuse:
      return fail(row, OnFailure::refuse);
    case AfterAnswer::ack:
      return fail(row, OnFailure::ack);
  }
}

// After a pause that is doubled each time, up to ten times the first. After the last request the handler
// fails.
void Consumer::ask_again(std::uint32_t attempt) {
  AttemptRow& row = row_at(attempt);
  if (row.call != kNone) row.kept_by = simulation_.state().calls[row.call].entry;
  row.call = kNone;
  if (row.requests >= step_of(row).requests) return fail(row);
  const Duration pause = std::min<Duration>(params_.retry_pause * (1U << std::min(row.requests - 1U, 4U)),
                                            params_.retry_pause * 10);
  row.event =
      simulation_.schedule(pause, {.part = part_id_, .signal = Signal::pause_over, .subject = attempt});
}

void Consumer::on_pause_over(std::uint32_t attempt) {
  AttemptRow& row = row_at(attempt);
  row.event = kNone;
  row.failing ? end_failed(row) : ask(attempt);
}

}  // namespace ackboard
