#include "explain/counts/attempts.hpp"

#include <algorithm>
#include <span>
#include <utility>

namespace ackboard {
namespace {

// The role of the step that this event ends, if the event says nothing else.
std::optional<StepRole> role_ended_by(What what) {
  switch (what) {
    case What::recognized:
      return StepRole::calls;
    case What::put_in_outbox:
      return StepRole::publishes;
    case What::transaction_begun:
      return StepRole::opens;
    case What::transaction_committed:
      return StepRole::closes;
    case What::key_not_found:
      return StepRole::looks_up;
    case What::key_recorded:
    case What::key_taken_up:
      return StepRole::records;
    case What::total_read:
      return StepRole::reads;
    case What::result_saved:
      return StepRole::saves;
    case What::acknowledged:
    case What::marked:
      return StepRole::acknowledges;
    default:
      return std::nullopt;
  }
}

bool reports_write(What what) {
  return what == What::effect_done || what == What::applied || what == What::applied_again ||
         what == What::applied_late || what == What::unchanged || what == What::rewritten ||
         what == What::undone || what == What::undone_again;
}

}  // namespace

Attempts::Attempts(const Board& board) : board_(&board), totals_(board) {
  auto rows = std::make_shared<std::vector<std::vector<BoardStep>>>();
  for (const BoardHandler& handler : board.handlers)
    std::erase_if(rows->emplace_back(handler.steps),
                  [](const BoardStep& step) { return step.role == StepRole::tests; });
  rows_ = std::move(rows);
}

const Held* Attempts::attempt(AttemptKey key) const {
  const auto found =
      std::find_if(held.begin(), held.end(), [&](const Held& each) { return each.key == key; });
  return found == held.end() ? nullptr : &*found;
}

bool Attempts::has_ahead(const Held& attempt, bool charge) const {
  const std::vector<BoardStep>& steps = steps_of(attempt);
  return std::any_of(steps.begin() + (attempt.done + 1), steps.end(), [&](const BoardStep& step) {
    return has_effect(step.role) && !step.undoes && (step.effect == money_of(*board_)) == charge;
  });
}

const std::vector<BoardStep>& Attempts::steps_of(PartId worker) const {
  static const std::vector<BoardStep> kNoSteps;
  const Part& part = board_->parts[index(worker)];
  return part.handlers > 0 ? (*rows_)[part.first_handler] : kNoSteps;
}

const std::vector<BoardStep>& Attempts::steps_of(const Held& attempt) const {
  return (*rows_)[index(board_->id_of(*attempt.handler))];
}

int Attempts::standing(const Held& attempt) const {
  const int next = attempt.done + 1;
  if (std::cmp_greater_equal(next, attempt.end) || attempt.is_known || attempt.failed) return attempt.done;
  const StepRole role = steps_of(attempt)[static_cast<std::size_t>(next)].role;
  const bool is_long = has_effect(role) || role == StepRole::publishes || attempt.waits;
  return is_long || attempt.done < 0 ? next : attempt.done;
}

void Attempts::read(const Entry& entry) {
  if (entry.job == kNoJob) return;
  totals_.read(entry);
  const bool is_waived = std::exchange(follows_waiver_, entry.what == What::waived);
  if (entry.what == What::received)
    return held.push_back({.job = entry.job,
                           .key = attempt_key(entry),
                           .part = entry.part,
                           .handler = board_->handler_at(entry)});
  const auto found = std::find_if(held.begin(), held.end(),
                                  [&](const Held& each) { return each.key == attempt_key(entry); });
  if (found == held.end() || is_waived) return;
  if (entry.what == What::attempt_started) return start(found);
  if (entry.what == What::attempt_ended || entry.what == What::attempt_stopped ||
      entry.what == What::discarded) {
    held.erase(found);
  } else if (entry.what == What::status_unmatched) {
    advance(*found, StepRole::applies);
    found->is_known = true;
    found->waits = false;
  } else if (finds_key(entry.what)) {
    if (!found->is_known) find_known(*found);
  } else if (reports_write(entry.what)) {
    read_write(*found, entry);
  } else {
    read_step(*found, entry);
  }
}

void Attempts::start(std::vector<Held>::iterator attempt) {
  const auto has_that_seat = [&](const Held& each) {
    return each.runs && each.part == attempt->part && each.seat == attempt->seat;
  };
  while (!attempt->runs && std::any_of(held.begin(), held.end(), has_that_seat)) ++attempt->seat;
  attempt->runs = true;
  attempt->end = static_cast<std::size_t>(row_of_step(*attempt->handler, attempt->handler->handler_steps));
  std::rotate(attempt, attempt + 1, held.end());
}

void Attempts::read_step(Held& attempt, const Entry& entry) {
  const What what = entry.what;
  if (const std::optional<StepRole> role = role_ended_by(what)) {
    advance(attempt, *role);
    attempt.waits = false;
    if (*role == StepRole::opens) attempt.opened = attempt.done;
    if (*role == StepRole::closes) attempt.opened = -1;
    if (*role == StepRole::reads) attempt.read = totals_.value(entry.job, entry.detail);
  } else if (what == What::step_skipped) {
    attempt.done = row_of_step(*attempt.handler, guarded_place(entry.detail));
  } else if (what == What::giving_up) {
    attempt.done = static_cast<int>(std::exchange(attempt.end, steps_of(attempt).size())) - 1;
    attempt.failed = false;
  } else if (what == What::lease_ended) {
    attempt.is_late = true;
  } else if (what == What::waiting_for_key || what == What::waiting_for_row) {
    attempt.waits = true;
  } else if (what == What::called) {
    attempt.asks = true;
  } else if (what == What::rolled_back) {
    attempt.opened = -1;
  } else if (what == What::threw || what == What::timed_out || what == What::failed) {
    attempt.failed = true;
  } else if (what != What::condition_met && event_kind(what).ends_step &&
             std::cmp_less(attempt.done + 1, attempt.end)) {
    ++attempt.done;
  }
}

// Outside a transaction, the entry after `effect_done` ends the step.
void Attempts::read_write(Held& attempt, const Entry& entry) {
  const bool is_call = board_->parts[index(entry.part)].role == Role::called;
  if (attempt.opened >= 0 || is_call || entry.what != What::effect_done)
    advance(attempt, is_call ? StepRole::calls : StepRole::applies, entry.detail);
  attempt.asks = attempt.waits = false;
}

// Marks the next step of that role as done, and with it the steps that were skipped before it.
void Attempts::advance(Held& attempt, StepRole role, std::optional<std::uint8_t> effect) const {
  const std::vector<BoardStep>& steps = steps_of(attempt);
  for (int at = attempt.done + 1; std::cmp_less(at, attempt.end); ++at) {
    const BoardStep& step = steps[static_cast<std::size_t>(at)];
    if (step.role != role || (effect && step.effect != *effect)) continue;
    attempt.done = at;
    return;
  }
}

// Moves the attempt to the step that found its key.
void Attempts::find_known(Held& attempt) const {
  attempt.is_known = true;
  attempt.waits = false;
  const std::vector<BoardStep>& steps = steps_of(attempt);
  const auto found = std::find_if(steps.begin() + (attempt.done + 1), steps.end(),
                                  [](const BoardStep& step) { return deduplicates(step.role); });
  if (found != steps.end()) attempt.done = static_cast<int>(found - steps.begin());
}

int row_of_step(const BoardHandler& handler, std::size_t place) {
  const auto before = std::span(handler.steps).first(place);
  return static_cast<int>(std::count_if(before.begin(), before.end(),
                                        [](const BoardStep& step) { return step.role != StepRole::tests; }));
}

bool finds_key(What what) {
  return what == What::suppressed || (what > What::end_of_built_in && name_of(what) == "found_completed");
}

}  // namespace ackboard
