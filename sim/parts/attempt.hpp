// One run of the handler for one delivery. Its phase (AttemptPhase) changes only in this class:
//
//   idle -> running -> idle        running <-> reconnecting, paused        running -> failing -> idle
//
// A handler with a final cleanup ends through `releasing`, unless it fails.
//
// On its last try, a failed attempt goes through `running` and `failing` once more, for `on_giving_up`.
//
// A lost connection can fail or stop an attempt in any phase, even inside one of its own sends.
#pragma once

#include "sim/parts/consumer.hpp"
#include "sim/parts/subscription.hpp"

namespace ackboard {

class Attempt : ConsumerContext {
 public:
  Attempt(Consumer& consumer, std::uint32_t id)
      : ConsumerContext(consumer),
        consumer_(consumer),
        row_(row_at(id)),
        handler_(&handler_of(row_)),
        id_(id) {}

  void start(DeliveryId delivery, const Link& link);  // `link` has carried the delivery
  void stop(EntryId cause);
  void on_step_done();
  void on_answer(std::uint32_t call, Answer answer, const Event& event);
  void on_timer(Signal signal);
  // A request that the worker serves in its own memory is due, or so is its timer.
  void on_own_request(const Event& event);
  void on_connection_up(LinkId link);
  void on_connection_lost(LinkId link, EntryId cause);

 private:
  // Steps (attempt.cpp). complete_step() and finish_step() return whether the next step can run now.
  void advance();
  bool is_hit_before();
  bool pauses();
  bool misses_requirement();
  Duration begin_work(const BoardStep& step);
  bool complete_step(const BoardStep& step, const Errand& errand);
  bool end_step(const BoardStep& step, StepResult result);
  bool finish_step(const BoardStep& step, StepResult result);
  bool crashes_at(bool after);
  void crash(Duration restart_after, bool after);
  void fail(OnFailure then);
  [[nodiscard]] bool is_past_cleanup(const BoardStep& step) const;
  void clean_up(std::uint8_t steps);
  void end_handler();
  void release();
  void end_failed();
  [[nodiscard]] bool has_to_give_up();
  void give_up();
  void end_giving_up();
  void skip_guarded_step(const BoardStep& condition);
  void end(bool fails_batch = false);
  void become_idle(ClientSide outcome);
  FaultPoint point_at(Question question);
  Duration time_of(const BoardStep& step) {
    return step.takes.is_fixed() ? step.takes.mean : draw_time(step);
  }
  Duration draw_time(const BoardStep& step);
  std::uint64_t key_of(const BoardStep& step, std::uint32_t call = kNone);

  // Requests (attempt_requests.cpp).
  void begin_request(const BoardStep& step);
  void ask();
  void ask_itself(std::uint8_t step);
  void ask_again();
  void ignore_error();
  bool send_request(LinkId over, std::uint8_t step, bool rolls_back);
  void publish(std::uint32_t call);
  void stage(const BoardStep& step);
  Passage note_published(SubmissionId id, LinkId link);
  void roll_back();
  [[nodiscard]] LinkId transaction_link() const;

  bool is_in(AttemptPhase phase) {
    return simulation_.require(row_.phase == phase, "an attempt was in the wrong phase for an event");
  }
  // A function on a lease broker has no way to nack, so its failed delivery returns when the lease ends.
  [[nodiscard]] OnFailure retry_later() {
    return settings().on_failure == OnFailure::leave ? OnFailure::leave : OnFailure::requeue;
  }
  void track_transaction(const BoardStep& step) {
    if (step.role == StepRole::opens || step.role == StepRole::closes)
      row_.open = step.role == StepRole::opens;
  }
  void cancel_event() {
    if (row_.event != kNone) simulation_.state().queue.cancel(row_.event);
    row_.event = kNone;
  }
  ACKBOARD_INLINE void schedule(Duration after, Signal signal) {
    row_.event = simulation_.schedule(after, {.part = part_id_, .signal = signal, .subject = id_});
  }
  [[nodiscard]] const BoardStep& current_step() const { return handler_->steps[row_.step]; }
  const Link& input() { return link_of(row_.delivery); }
  const ClientSettings& settings() { return input().settings; }
  Subscription subscription() { return {*this, delivery_row(row_.delivery).link}; }
  std::uint32_t count_attempt(JobId job);
  [[nodiscard]] Reach::OfHandler& reached() {
    return simulation_.reach().handlers[part_.first_handler + row_.handler];
  }
  [[nodiscard]] bool is_store(LinkId link) const { return simulation_.board().links[index(link)].to_store; }
  Store own_store() { return {simulation_, part_id_, params_}; }
  Errand own_errand() { return {part_id_, id_, row_.delivery, handler_->steps.data(), &row_.entry}; }

  Consumer& consumer_;
  AttemptRow& row_;
  const BoardHandler* handler_;  // of the row's delivery
  const std::uint32_t id_;
  bool has_paused_ = false;  // before the current step
};

}  // namespace ackboard
