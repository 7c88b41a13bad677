#include "sim/parts/attempt.hpp"

#include <algorithm>

#include "sim/courses.hpp"
#include "sim/entities.hpp"
#include "sim/merged_jobs.hpp"
#include "sim/parts/broker.hpp"
#include "sim/parts/producer.hpp"
#include "sim/parts/subscription.hpp"
#include "sim/stores/rows.hpp"

namespace ackboard {
namespace {

// Returns the message ID in the 40 bits that key_named() allows. A broker that assigns IDs gives a new one to
// each queue's copy and after each redrive. Users assign one per publish; a relay, one per outbox row.
std::uint64_t message_name(const Simulation& simulation, MessageId id) {
  constexpr std::uint64_t kByBroker = 0x80, kByProducer = 0x40;
  const MessageRow& message = simulation.state().messages[index(id)];
  if (simulation.params<BrokerParams>(message.broker).names_messages)
    return ((kByBroker | message.renamed) << 32U) | index(id);
  const Board& board = simulation.board();
  if (board.routes[index(message.route)].is_entry())
    return (std::uint64_t{message.copy} << 32U) | index(message.job);
  const DestinationId destination = simulation.state().submissions[index(message.submission)].destination;
  if (board.destinations[index(destination)].producer != kNoPart)
    return ((kByProducer | message.copy % kByProducer) << 32U) | index(message.submission);
  return static_cast<std::uint32_t>(message.submission);
}

}  // namespace

// Each subscriber counts its own attempts, so that it draws the same times whatever the others do.
ACKBOARD_INLINE std::uint32_t Attempt::count_attempt(JobId job) {
  State& state = simulation_.state();
  if (handler_->subscriber == SubscriberId{})
    return static_cast<std::uint32_t>(++state.jobs[index(job)].attempts);
  const std::size_t others = simulation_.board().subscribers.size() - 1;
  return ++state.attempt_counts[index(job) * others + index(handler_->subscriber) - 1];
}

ACKBOARD_INLINE void Attempt::start(DeliveryId id, const Link& link) {
  is_in(AttemptPhase::idle);
  DeliveryRow& delivery = simulation_.state().deliveries[index(id)];
  const MessageRow& message = simulation_.state().messages[index(delivery.message)];
  const std::uint8_t handler = link.handler_of_route[index(message.route)];
  handler_ = simulation_.view(part_id_).handlers + handler;
  row_ = {.started = simulation_.now(),
          .delivery = static_cast<std::uint32_t>(id),
          .number = count_attempt(message.job),
          .entry = delivery.entry,
          .batch = row_.batch,
          .poll_timer = row_.poll_timer,
          .silence_timer = row_.silence_timer,
          .kill_timer = row_.kill_timer,
          .handler = handler,
          .phase = AttemptPhase::running,
          .acknowledged = link.settings.auto_ack};
  simulation_.require(row_.number != 0, "a job has more attempts than its row can count");
  delivery.client_side = ClientSide::running;
  note(What::attempt_started, row_);
  advance();
}

ACKBOARD_INLINE void Attempt::on_step_done() {
  if (!is_in(AttemptPhase::running)) return;
  row_.event = kNone;
  if (complete_step(current_step(), own_errand())) advance();
}

// Runs steps until one takes time, waits or sends a request, or until the attempt ends.
void Attempt::advance() {
  const Errand errand = own_errand();
  const BoardStep* const last =
      handler_->steps.data() + (row_.gives_up ? handler_->steps.size() : handler_->handler_steps);
  std::uint32_t& begun = reached().begun;
  // With `auto_ack`, a handler that only acknowledges has no steps.
  for (const BoardStep* step = handler_->steps.data() + row_.step; step != last; ++step) {
    begun |= 1U << row_.step;
    if (asked_ != 0 && is_hit_before()) return;
    if (step->link != kNoLink && !row_.throws) return begin_request(*step);
    if (step->takes_time) {
      const Duration takes = begin_work(*step);
      if (!row_.is_active()) return;
      if (takes > Duration::zero()) return schedule(takes, Signal::step_done);
    }
    if (!complete_step(*step, errand)) return;
  }
  row_.gives_up ? end_giving_up() : end_handler();
}

ACKBOARD_INLINE bool Attempt::pauses() {
  if ((asked_ & only(Question::pausing)) == 0 || std::exchange(has_paused_, false)) return false;
  const auto verdict = simulation_.hit(point_at(Question::pausing));
  if (!verdict.hits) return false;
  note(What::slowed, row_);
  row_.phase = AttemptPhase::paused;
  schedule(verdict.amount, Signal::pause_over);
  return true;
}

bool Attempt::misses_requirement() {
  const BoardStep& step = current_step();
  if (step.required == BoardStep::kNoRequirement) return false;
  if (row_.open ? stands_in_transaction(simulation_, own_errand(), step.required)
                : simulation_.stands(message_of(row_.delivery).job, step.required))
    return false;
  row_.kept_by = note(What::effect_missing, row_, step.required);
  fail(!step.if_missing                       ? settings().on_failure
       : step.if_missing == IfMissing::ack    ? OnFailure::ack
       : step.if_missing == IfMissing::refuse ? OnFailure::refuse
                                              : retry_later());
  return true;
}

// Returns whether a fault pauses the handler or crashes the part before the current step, or the step lacks
// what it requires. Also decides whether the step will throw.
ACKBOARD_INLINE bool Attempt::is_hit_before() {
  if (pauses() || crashes_at(false) || misses_requirement()) return true;
  row_.throws =
      (asked_ & only(Question::answering)) != 0 && simulation_.hit(point_at(Question::answering)).hits;
  return false;
}

// Starts a step that runs inside the worker, and returns how long it takes.
ACKBOARD_INLINE Duration Attempt::begin_work(const BoardStep& step) {
  if (step.charges) ++simulation_.state().counters.provider_calls;
  Duration takes = time_of(step);
  if (step.waits && row_.batch == kNone && !row_.throws && !row_.acknowledged &&
      input().protocol->answers_acknowledgments) {
    subscription().acknowledge(row_, false);
    takes = sum_of(takes, input().round_trip);
  }
  if (takes > Duration::zero() && (asked_ & only(Question::working)) != 0)
    takes = simulation_.time_of_work(point_at(Question::working), takes, row_.delivery, row_.entry);
  return takes;
}

// Does the work of a step that runs inside the worker, once its time has passed.
ACKBOARD_INLINE bool Attempt::complete_step(const BoardStep& step, const Errand& errand) {
  StepResult result = StepResult::go_on;
  if (row_.throws) {
    note(What::threw, row_);
    result = StepResult::refuse;
  } else if (step.role == StepRole::acknowledges) {
    if (!row_.acknowledged) subscription().acknowledge(row_, row_.step + 1 == handler_->handler_steps);
  } else if (step.role >= StepRole::publishes && (step.topic != kNoLink || step.role == StepRole::custom)) {
    if (step.role == StepRole::custom) {
      ask_itself(row_.step);
      return false;
    }
    stage(step);
  } else {
    result = own_store().run(errand, step, row_.step, step.key == KeyOf::none ? 0 : key_of(step));
  }
  return end_step(step, result);
}

// Handles the common case of finish_step() without a call.
ACKBOARD_INLINE bool Attempt::end_step(const BoardStep& step, StepResult result) {
  if (result != StepResult::go_on || asked_ != 0 || !row_.is_active()) return finish_step(step, result);
  track_transaction(step);
  ++row_.step;
  return true;
}

// Acts on the result of a step, wherever the step ran.
bool Attempt::finish_step(const BoardStep& step, StepResult result) {
  if (!row_.is_active() || result == StepResult::wait) return false;
  if (result == StepResult::refuse) {
    row_.kept_by = row_.entry;
    fail(settings().on_failure);
    return false;
  }
  track_transaction(step);
  if (crashes_at(true)) return false;
  if (result == StepResult::go_on) {
    ++row_.step;
    return true;
  }
  reached().diverted |= 1U << row_.step;
  if (result == StepResult::skip || row_.gives_up) {
    result == StepResult::skip ? skip_guarded_step(step) : end_giving_up();
    return false;
  }
  // The delivery is a duplicate. It was not suppressed if the handler found that out only after its effect.
  if (!row_.has_effect) ++simulation_.state().counters.suppressed;
  note(What::suppressed, row_);
  if (step.key == KeyOf::entity && simulation_.board().merges_jobs)
    await_merge(simulation_, row_.delivery, handler_->handler().subspan(row_.step), row_.entry);
  roll_back();
  if (!row_.acknowledged) subscription().acknowledge(row_, true);
  if (row_.is_active()) end_handler();
  return false;
}

[[gnu::noinline]] void Attempt::skip_guarded_step(const BoardStep& condition) {
  row_.step = condition.condition.guards + 1;
  row_.requests = 0;
  row_.first_call = kNone;
  advance();
}

ACKBOARD_INLINE FaultPoint Attempt::point_at(Question question) {
  const Passage whose = simulation_.passage_of(delivery_row(row_.delivery));
  // A slow fault selects a part, whichever step it runs.
  const std::uint8_t what = question == Question::working ? 0 : current_step().kind_index;
  return {question,   what,        false,     row_.step,  static_cast<std::uint16_t>(part_id_),
          0,          whose.queue, whose.job, whose.copy, whose.number,
          whose.route};
}

ACKBOARD_INLINE bool Attempt::crashes_at(bool after) {
  if ((asked_ & only(Question::step_boundary)) == 0) return false;
  FaultPoint point = point_at(Question::step_boundary);
  point.after = after;
  const auto verdict = simulation_.hit(point);
  if (verdict.hits) crash(verdict.amount, after);
  return verdict.hits;
}

[[gnu::noinline]] void Attempt::crash(Duration restart_after, bool after) {
  if (settings().acks_on_crash.value_or(false) && !row_.acknowledged && row_.batch == kNone)
    subscription().acknowledge(row_, true);
  simulation_.crash(part_id_, restart_after, row_.entry, crashed_at_step(row_.step, after));
}

// Each step has a draw of its own, except that the steps with an exponential `handling_time` share one.
Duration Attempt::draw_time(const BoardStep& step) {
  const bool is_shared = step.handling && step.takes.shape == Delay::Shape::exponential;
  const auto use = static_cast<std::uint16_t>(is_shared ? 0 : &step - handler_->steps.data() + 1);
  return simulation_.draw(
      step.takes, part_id_,
      {(std::uint64_t{handler_->name_hash} << 32U) | index(message_of(row_.delivery).job), row_.number, use});
}

// Returns the key that the step sends in that request, or 0 if it has none.
ACKBOARD_INLINE std::uint64_t Attempt::key_of(const BoardStep& step, std::uint32_t call) {
  const MessageRow& message = message_of(row_.delivery);
  const auto named = [&](std::uint64_t name) { return key_named(step.key, step.key_space, name); };
  if (step.key == KeyOf::business_id) {
    if (message.identity == 0) return kKeyOfRecord | (step.record_at + index(message.job));
    return named((std::uint64_t{message.identity} << 32U) | index(message.job));
  }
  if (step.key == KeyOf::message_id)
    return named(message_name(simulation_, delivery_row(row_.delivery).message));
  if (step.key == KeyOf::delivery_tag) return named(delivery_row(row_.delivery).tag);
  if (step.key == KeyOf::none) return 0;
  if (step.key == KeyOf::entity) return named(entity_of(simulation_.board(), message.job));
  const std::uint32_t request = step.key == KeyOf::fresh ? call : row_.first_call;
  // A step on the worker's own table sends no request, so its place and its delivery make the key new.
  return named(request != kNone ? request : ((row_.step + std::uint64_t{1}) << 32U) | row_.delivery);
}

// Rolls back and starts the cleanup. A later event settles the delivery, because the caller is still running.
void Attempt::fail(OnFailure then) {
  if (!is_in(AttemptPhase::running)) return;
  const bool is_last =
      params_.gives_up_after && delivery_row(row_.delivery).number >= *params_.gives_up_after;
  if (then == OnFailure::requeue && input().has_positions && is_last) then = OnFailure::refuse;
  if (row_.gives_up) then = OnFailure{row_.failure};
  cancel_event();
  note(What::failed, row_, static_cast<std::uint8_t>(then), row_.kept_by);
  row_.phase = AttemptPhase::failing;
  row_.failure = static_cast<std::uint8_t>(then);
  const int begun = row_.step + (row_.call != kNone ? 1 : 0);  // an unanswered request may still be served
  roll_back();
  clean_up(static_cast<std::uint8_t>(row_.gives_up ? 0 : begun));
}

// Whether `on_giving_up` is still to run: the handler has refused the message, or failed on its last try.
bool Attempt::has_to_give_up() {
  const auto then = OnFailure{row_.failure};
  if (!handler_->compensates() || row_.gives_up || then == OnFailure::crash) return false;
  // A step can also acknowledge without having failed, as after a 409.
  if (then == OnFailure::ack)
    return settings().on_failure == OnFailure::ack ||
           (current_step().on_error == AfterAnswer::ack && current_step().on_409 != AfterAnswer::ack);
  if (then == OnFailure::refuse || (row_.acknowledged && !settings().puts_back)) return true;
  if (then == OnFailure::requeue && !simulation_.params<BrokerParams>(input().server).counts_given_back)
    return false;
  const std::int64_t tries =
      std::int64_t{delivery_row(row_.delivery).number} - message_of(row_.delivery).spared;
  return tries >= simulation_.board().parts[index(input().server)].tries;
}

void Attempt::give_up() {
  note(What::giving_up, row_, handler_->handler_steps);
  note_recovery(simulation_, message_of(row_.delivery).job);
  row_.gives_up = true;
  row_.phase = AttemptPhase::running;
  row_.step = handler_->handler_steps;
  row_.requests = 0;
  row_.first_call = kNone;
  row_.throws = false;
  row_.kept_by = kNoEntry;
  advance();
}

[[gnu::noinline]] void Attempt::end_giving_up() {
  row_.step = static_cast<std::uint8_t>(handler_->steps.size() - 1);
  row_.phase = AttemptPhase::failing;
  roll_back();
  clean_up(0);
}

// Whether the handler reached the step that ends this step's cleanup. Inside a transaction, it must have
// committed.
bool Attempt::is_past_cleanup(const BoardStep& step) const {
  const BoardStep* const failed = &current_step();
  const BoardStep* const end = std::find_if(&step, failed + 1, [&step](const BoardStep& each) {
    return each.kind->ends_cleanup && each.kind->follows == step.kind->name;
  });
  const auto commits = [](const BoardStep& each) { return each.role == StepRole::closes; };
  return end <= failed && (!end->is_inside || std::any_of(end, failed, commits));
}

ACKBOARD_INLINE void Attempt::end_handler() { handler_->final_cleanup == 0 ? end() : release(); }

[[gnu::noinline]] void Attempt::release() {
  const std::uint8_t done = row_.step;
  row_.step = handler_->final_cleanup - 1;
  row_.phase = AttemptPhase::releasing;
  clean_up(done);
}

// Sends the cleanups of the first `steps` steps, last first and one at a time. A failed handler then pauses.
void Attempt::clean_up(std::uint8_t steps) {
  const bool has_failed = row_.phase == AttemptPhase::failing;
  row_.call = kNone;
  while (steps-- > 0) {
    const BoardStep& step = handler_->steps[steps];
    const bool is_due = has_failed && step.kind->runs_on_failure(step) && !is_past_cleanup(step);
    if (!is_due && !step.kind->runs_at_end(step)) continue;
    if (step.link == kNoLink) return ask_itself(steps);
    if (send_request(step.link, steps, false)) return;
  }
  if (!has_failed) return schedule(Duration::zero(), Signal::pause_over);
  const bool waits =
      OnFailure{row_.failure} == OnFailure::requeue && !(row_.batch != kNone && settings().lists_failures);
  schedule(waits && !has_to_give_up() ? settings().requeue_after : Duration::zero(), Signal::pause_over);
}

void Attempt::on_timer(Signal signal) {
  row_.event = kNone;
  if (signal == Signal::answer_overdue) {
    if (row_.phase == AttemptPhase::reconnecting) row_.phase = AttemptPhase::running;
    if (!is_in(AttemptPhase::running)) return;
    const LinkId link = current_step().link;
    if (row_.call == kNone || !closes_at_confirm_timeout(simulation_.board(), link)) return ask_again();
    // The attempt retries when it learns that the connection is gone.
    return close_at_confirm_timeout(simulation_, link, simulation_.state().calls[row_.call].entry);
  }
  if (row_.phase == AttemptPhase::paused) {
    row_.phase = AttemptPhase::running;
    has_paused_ = true;
    return advance();
  }
  if (row_.phase == AttemptPhase::releasing) return end();
  row_.phase == AttemptPhase::failing ? end_failed() : ask();
}

void Attempt::end_failed() {
  if (has_to_give_up()) return give_up();
  const auto then = OnFailure{row_.failure};
  if (then == OnFailure::crash) return crash(kUsualRestart, false);
  if (row_.batch == kNone) {
    subscription().settle_failed(row_, then);
    return row_.is_active() ? end() : void();
  }
  DeliveryRow& delivery = delivery_row(row_.delivery);
  delivery.in_batch = then == OnFailure::ack ? InBatch::to_acknowledge : InBatch::to_give_back;
  const bool fails_batch = !settings().lists_failures && then != OnFailure::ack;
  if (fails_batch) drop_from(delivery.next_buffered, row_.entry);
  if (settings().lists_failures && then != OnFailure::ack &&
      settings().rest_of_batch != RestOfBatch::handle) {
    drop_from(delivery.next_buffered, row_.entry);
    const bool reports = settings().rest_of_batch == RestOfBatch::report;
    for (std::uint32_t at = delivery.next_buffered; at != kNone; at = delivery_row(at).next_buffered)
      delivery_row(at).in_batch = reports ? InBatch::to_give_back : InBatch::to_acknowledge;
  }
  end(fails_batch);
}

void Attempt::end(bool fails_batch) {
  note(What::attempt_ended, row_);
  become_idle(ClientSide::done);
  consumer_.on_attempt_ended(id_, fails_batch);
}

void Attempt::stop(EntryId cause) {
  cancel_event();
  if (!simulation_.state().waiting.empty()) forget_waiting(simulation_.state(), id_);
  roll_back();
  row_.entry = cause;
  delivery_row(row_.delivery).entry = note(What::attempt_stopped, row_);
  become_idle(ClientSide::lost);
}

// The attempt's time was wasted if another attempt applied the job.
ACKBOARD_INLINE void Attempt::become_idle(ClientSide outcome) {
  simulation_.require(row_.is_active() && !row_.open, "an attempt ended twice, or inside a transaction");
  row_.phase = AttemptPhase::idle;
  delivery_row(row_.delivery).client_side = outcome;
  if (row_.applied_first || !simulation_.is_applied(message_of(row_.delivery).job)) return;
  Duration& wasted = simulation_.state().counters.wasted_time;
  wasted = sum_of(wasted, simulation_.now() - row_.started);
}

}  // namespace ackboard
