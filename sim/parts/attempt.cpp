// How a consumer runs the steps of its handler, and what becomes of a delivery whose handler fails.
#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"

namespace ackboard {

// Runs steps until one takes time, waits or asks somebody else, or the attempt is over.
void Consumer::advance(std::uint32_t attempt) {
  AttemptRow& row = row_at(attempt);
  const Errand errand = errand_of(row);
  const BoardStep* const end = part_.steps.data() + part_.steps.size();
  // There may be no step at all: a client library that acknowledges by itself leaves none of `ack`.
  for (const BoardStep* at = part_.steps.data() + row.step; at != end; ++at) {
    const BoardStep& step = *at;
    if (asked_ != 0 && is_hit_before(attempt)) return;
    if (step.link != kNoLink && !row.throws) return ask(attempt);
    if (step.takes_time) {
      const Duration takes = time_of_step(row, step);
      if (!row.running) return;  // its acknowledgment was lost with its connection
      if (takes > Duration::zero()) {
        row.event =
            simulation_.schedule(takes, {.part = part_id_, .signal = Signal::step_done, .subject = attempt});
        return;
      }
    }
    if (!complete_step(row, step, errand)) return;
  }
  end_attempt(row);
  start_attempts();
}

// Asks the faults: whether the part dies before this step, and whether the step will end in an error.
bool Consumer::is_hit_before(std::uint32_t attempt) {
  if (crashes_at(attempt, false)) return true;
  AttemptRow& row = row_at(attempt);
  const bool may_throw = (asked_ & only(Question::answering)) != 0;
  row.throws = may_throw && simulation_.hit(point_at(Question::answering, row)).hits;
  return false;
}

Duration Consumer::time_of_step(AttemptRow& row, const BoardStep& step) {
  if (step.charges) ++simulation_.state().counters.provider_calls;
  Duration takes = time_of(step, row);
  if (step.waits && row.batch == kNone && !row.throws) {
    acknowledge(row, false);
    takes = sum_of(takes, link_.round_trip);
  }
  if (takes > Duration::zero() && (asked_ & only(Question::working)) != 0)
    takes = simulation_.time_of_work(point_at(Question::working, row), takes, row.delivery, row.entry);
  return takes;
}

// The time of a step that is done inside the part has passed.
bool Consumer::complete_step(AttemptRow& row, const BoardStep& step, const Errand& errand) {
  if (row.throws) {
    note(What::threw, row);
    row.kept_by = row.entry;
    fail(row);
    return false;
  }
  StepResult result = StepResult::go_on;
  if (step.topic != kNoLink) {
    stage(row, step.topic);
  } else if (step.role == StepRole::acknowledges) {
    if (!row.acknowledged) acknowledge(row, row.step + 1U == part_.steps.size());
  } else {
    result = store().run(errand, step, row.step, step.key == KeyOf::none ? 0 : key_of(row));
  }
  if (result != StepResult::go_on || asked_ != 0 || !row.running) return finish_step(row, step, result);
  know_of_transaction(row, step);
  return go_on_after(row, step);
}

// Whoever did the step.
bool Consumer::finish_step(AttemptRow& row, const BoardStep& step, StepResult result) {
  if (!row.running || result == StepResult::wait) return false;  // stopped with its connection, or waiting
  if (result == StepResult::refuse) {
    row.kept_by = row.entry;
    fail(row);
    return false;
  }
  know_of_transaction(row, step);
  if (asked_ != 0 && crashes_at(row_index(row), true)) return false;
  if (result == StepResult::go_on) return go_on_after(row, step);
  suppress(row);
  if (!row.running) return false;  // its acknowledgment was lost with its connection
  end_attempt(row);
  start_attempts();
  return false;
}

FaultPoint Consumer::point_at(Question question, const AttemptRow& row) {
  const MessageRow& message = message_of(row);
  // How long something takes is asked of a part, whatever its step is called.
  const std::uint8_t what = question == Question::working ? 0 : step_of(row).kind_index;
  return {question,
          what,
          false,
          row.step,
          static_cast<std::uint16_t>(part_id_),
          0,
          static_cast<std::uint8_t>(message.queue),
          message.job,
          message.copy,
          delivery_row(row.delivery).number};
}

bool Consumer::ask_for_crash(std::uint32_t attempt, bool after) {
  const AttemptRow& row = row_at(attempt);
  FaultPoint point = point_at(Question::step_boundary, row);
  point.after = after;
  const auto verdict = simulation_.hit(point);
  if (!verdict.hits) return false;
  simulation_.crash(part_id_, verdict.amount, row.entry, crashed_at_step(row.step, after));
  return true;
}

Duration Consumer::time_of(const BoardStep& step, const AttemptRow& row) {
  if (!step.handling) return step.takes;
  if (params_.handling_time.shape == Delay::Shape::fixed) return params_.handling_time.mean;
  const double drawn = simulation_.exponential(simulation_.stream(part_id_), index(job_of(row)), row.number);
  return scaled(params_.handling_time.mean, drawn);
}

// In the 40 bits that key_named() has for it. Where the broker gives the ids, each message of each queue has
// its own, and another one when it is moved back. Else its publisher names it: anew for each publish, but who
// sends it on from an outbox names the row there.
std::uint64_t Consumer::name_of_message(const AttemptRow& row) const {
  constexpr std::uint64_t kByBroker = 0x80;
  const MessageId id = simulation_.state().deliveries[row.delivery].message;
  const MessageRow& message = simulation_.state().messages[index(id)];
  if (simulation_.params<BrokerParams>(message.broker).names_messages)
    return ((kByBroker | message.renamed) << 32U) | index(id);
  if (simulation_.board().parts[index(message.broker)].origin == message.broker)
    return (std::uint64_t{message.copy} << 32U) | index(message.job);
  return static_cast<std::uint32_t>(message.submission);
}

// What the step passes as the name of the payment; 0: nothing. `call`: the request that carries it.
std::uint64_t Consumer::key_of(const AttemptRow& row, std::uint32_t call) {
  const BoardStep& step = step_of(row);
  const MessageRow& message = message_of(row);
  if (step.key == KeyOf::business_id && message.identity == 0)
    return kKeyOfRecord | (step.record_at + index(message.job));
  const auto named = [&](std::uint64_t name) { return key_named(step.key, step.key_space, name); };
  const auto with = [&](std::uint32_t which) {
    return named((std::uint64_t{which} << 32U) | index(message.job));
  };
  switch (step.key) {
    case KeyOf::none:
      return 0;
    case KeyOf::business_id:
      return with(message.identity);
    case KeyOf::message_id:
      return named(name_of_message(row));
    case KeyOf::delivery_tag:
      return named(delivery_row(row.delivery).tag);
    case KeyOf::fresh:
      return named(call);
    case KeyOf::per_call:
      return named(row.first_call);
  }
  return 0;
}

// A repeat: what is open is undone, and the broker need not send it again. One that comes to its record only
// after its effect was not stopped.
void Consumer::suppress(AttemptRow& row) {
  if (!row.has_effect) ++simulation_.state().counters.suppressed;
  note(What::suppressed, row);
  if (row.open) roll_back(row);
  if (!row.acknowledged) acknowledge(row, true);
}

// A dead process cannot say so: the database hears that its connection is gone.
void Consumer::roll_back(AttemptRow& row) {
  row.open = row.blocked = false;
  row.call = kNone;  // or the loss of this very request would be the end of an attempt that is over
  if (part_.store == kNoLink) return store().roll_back(errand_of(row));
  if (simulation_.state().parts[index(part_id_)].up) send_request(row, part_.store, true);
}

// A step ended in an error, or somebody that it needs did not answer. What is open is undone; what becomes of
// the delivery is decided when this event is over, for other code is running.
void Consumer::fail(AttemptRow& row, OnFailure then) {
  if (row.failing) return;
  const bool is_last = params_.gives_up_after && delivery_row(row.delivery).number >= *params_.gives_up_after;
  if (then == OnFailure::requeue && link_.has_positions && is_last) then = OnFailure::refuse;
  State& state = simulation_.state();
  if (row.event != kNone) state.queue.cancel(row.event);
  row.call = kNone;
  note(What::failed, row, static_cast<std::uint8_t>(then), row.kept_by);
  row.failing = true;
  row.failure = static_cast<std::uint8_t>(then);
  if (row.open) roll_back(row);
  const bool waits = then == OnFailure::requeue && !(row.batch != kNone && params_.lists_failures);
  row.event =
      simulation_.schedule(waits ? params_.requeue_after : Duration::zero(),
                           {.part = part_id_, .signal = Signal::pause_over, .subject = row_index(row)});
}

void Consumer::end_failed(AttemptRow& row) {
  const auto then = OnFailure{row.failure};
  if (then == OnFailure::crash)
    return simulation_.crash(part_id_, kUsualRestart, row.entry, crashed_at_step(row.step, false));
  if (row.batch == kNone) {
    settle_failed(row, then);
    if (!row.running) return;  // its acknowledgment was lost with its connection
    end_attempt(row);
    return start_attempts();
  }
  delivery_row(row.delivery).in_batch =
      then == OnFailure::ack ? InBatch::to_acknowledge : InBatch::to_give_back;
  const bool ends_all = !params_.lists_failures && then != OnFailure::ack;
  if (ends_all) drop_buffered(delivery_row(row.delivery).next_buffered, row.entry);
  end_attempt(row);
  if (ends_all) settle_batch(row, true);
  start_attempts();
}

void Consumer::settle_failed(AttemptRow& row, OnFailure then) {
  if (row.acknowledged) return;
  if (then == OnFailure::ack) return acknowledge(row, true);
  if (then == OnFailure::requeue) give_back(row, AcknowledgmentAux::gives_back);
  if (then == OnFailure::refuse) give_back(row, AcknowledgmentAux::refuses);
}

}  // namespace ackboard
