#include "gui/logic/scene.hpp"

#include <algorithm>
#include <utility>

#include "sim/parts/broker.hpp"
#include "sim/totals.hpp"

namespace ackboard {

std::size_t Customer::times(std::uint8_t effect) const {
  std::size_t count = 0;
  for (const Taken& each : taken) {
    if (each.effect != effect || each.ink != Writing::ink) continue;
    if (!each.undoes) ++count;
    if (each.undoes && !each.again) --count;
  }
  return count;
}

Scene::Scene(const Board& board) : customers(board.jobs), board_(&board), totals_(board) {
  if (board.has_versions) versions.assign(board.users_of(JobId{0}).entities, kNoJob);
  for (std::uint32_t job = 0; job < board.jobs; ++job) customers[job].standing = Standing(board, JobId{job});
  auto rows = std::make_shared<std::vector<std::vector<BoardStep>>>();
  for (const Part& part : board.parts)
    std::erase_if(rows->emplace_back(part.steps),
                  [](const BoardStep& step) { return step.role == StepRole::tests; });
  rows_ = std::move(rows);
}

std::optional<std::int64_t> Scene::balance() const {
  if (!has_total(*board_, JobId{0}, money_of(*board_))) return std::nullopt;
  return totals_.value(JobId{0}, money_of(*board_));
}

const Held* Scene::attempt(AttemptKey key) const {
  const auto found =
      std::find_if(held.begin(), held.end(), [&](const Held& each) { return each.key == key; });
  return found == held.end() ? nullptr : &*found;
}

const Held* Scene::latest(PartId replica) const {
  const auto found = std::find_if(held.rbegin(), held.rend(), [&](const Held& each) {
    return each.runs && (replica == kNoPart ? is_on_stage(*board_, each.part) : each.part == replica);
  });
  return found == held.rend() ? nullptr : &*found;
}

bool Scene::has_ahead(const Held& attempt, bool charge) const {
  const std::vector<BoardStep>& steps = steps_of(attempt.part);
  return std::any_of(steps.begin() + (attempt.done + 1), steps.end(), [&](const BoardStep& step) {
    return has_effect(step.role) && !step.undoes && (step.effect == money_of(*board_)) == charge;
  });
}

const std::vector<BoardStep>& Scene::steps_of(PartId worker) const { return (*rows_)[index(worker)]; }

int Scene::standing(const Held& attempt) const {
  const std::vector<BoardStep>& steps = steps_of(attempt.part);
  const auto next = static_cast<std::size_t>(attempt.done + 1);
  if (next >= attempt.end || attempt.is_known || attempt.failed) return attempt.done;
  const bool is_long =
      has_effect(steps[next].role) || steps[next].role == StepRole::publishes || attempt.waits;
  return is_long || attempt.done < 0 ? attempt.done + 1 : attempt.done;
}

Held* Scene::held_by(const Entry& entry) {
  return const_cast<Held*>(attempt({entry.message, entry.delivery}));
}

Kept* Scene::kept(MessageId message) {
  const auto found =
      std::find_if(queue.begin(), queue.end(), [&](const Kept& each) { return each.message == message; });
  return found == queue.end() ? nullptr : &*found;
}

// It stands at the step that found the number.
void Scene::find_known(Held& attempt) {
  attempt.is_known = true;
  const std::vector<BoardStep>& steps = steps_of(attempt.part);
  for (auto at = static_cast<std::size_t>(attempt.done + 1); at < steps.size(); ++at) {
    if (!deduplicates(steps[at].role)) continue;
    attempt.done = static_cast<int>(at);
    return;
  }
}

void Scene::take(const Entry& entry) {
  ++entries_;
  switch (entry.what) {
    case What::crashed:
      forget_erased();
      broken.push_back({entry.part});
      if (const Held* attempt = latest(entry.part))
        broken.back() = {entry.part, attempt->done, attempt->job, attempt->opened};
      return;
    case What::restarted:
      std::erase_if(broken, [&](const Broken& each) { return each.part == entry.part; });
      return;
    case What::told_failed:
      customers[index(entry.job)].told_failed = true;
      return;
    case What::keys_erased:
      std::erase_if(notes, [&](const Note& note) { return note.keeper == entry.part; });
      return;
    case What::key_forgotten:
      std::erase_if(notes,
                    [&](const Note& note) { return note.keeper == entry.part && note.job == entry.job; });
      return;
    default:
      break;
  }
  if (entry.job == kNoJob) return;
  totals_.read(entry);
  customers[index(entry.job)].standing.read(EntryId{entries_}, entry);
  if (entry.what == What::selected) selected.push_back(entry.job);
  if (entry.what == What::update_lost) customers[index(entry.job)].overwrote = true;
  if (entry.what == What::undone || entry.what == What::undone_again) return take_undo(entry);
  take_of_queue(entry);
  take_of_attempt(entry);
  if (!std::exchange(follows_waiver_, entry.what == What::waived)) take_effect(entry);
  take_version(entry);
  if (entry.what > What::end_of_built_in) take_claim(entry);
}

void Scene::take_undo(const Entry& entry) {
  const AttemptKey key{entry.message, entry.delivery};
  std::vector<Taken>& taken = customers[index(entry.job)].taken;
  const auto pending = std::erase_if(taken, [&](const Taken& each) {
    return each.by == key && each.effect == entry.detail && each.ink == Writing::pencil;
  });
  taken.push_back({entry.detail, Writing::ink, entry.what == What::undone_again, key, true});
  Held* attempt = held_by(entry);
  if (attempt == nullptr || pending > 0) return;
  advance(*attempt,
          board_->parts[index(entry.part)].role == Role::called ? StepRole::calls : StepRole::applies,
          entry.detail);
  attempt->asks = false;
}

void Scene::take_claim(const Entry& entry) {
  const std::string_view name = name_of(entry.what);
  const bool claims = name == "claimed", writes = claims || name == "claim_completed";
  if (writes || name == "claim_released" || name == "claim_expired")
    std::erase_if(notes,
                  [&](const Note& note) { return note.keeper == entry.part && note.job == entry.job; });
  if (writes) notes.push_back({entry.part, entry.job, Writing::ink, {entry.message, entry.delivery}, claims});
}

// The trace has the write first, and then says whether its condition failed.
void Scene::take_version(const Entry& entry) {
  if (versions.empty()) return;
  JobId& version = versions[index(entry.job) % versions.size()];
  Customer& customer = customers[index(entry.job)];
  const bool writes =
      entry.what == What::applied || entry.what == What::unchanged || entry.what == What::rewritten;
  if (writes && board_->effects_of(entry.job)[entry.detail].sets)
    replaced_ = std::exchange(version, entry.job);
  if (entry.what == What::overwrote) customer.overwrote = true;
  if (entry.what == What::kept_newer) customer.kept_newer = true, version = replaced_;
}

void Scene::take_of_queue(const Entry& entry) {
  Kept* copy = kept(entry.message);
  switch (entry.what) {
    case What::stored:
      queue.push_back({entry.job, entry.message, entry.part});
      if (entry.part != broker_of(*board_)) std::erase(relayed, entry.job);
      return;
    case What::put_in_outbox:
      return outbox.push_back(entry.job);
    case What::published:
      if (entry.part != relay_of(*board_)) return;
      std::erase(outbox, entry.job);
      return relayed.push_back(entry.job);
    case What::redriven:
      customers[index(entry.job)].set_aside = false;
      std::erase(set_aside, entry.job);
      [[fallthrough]];
    case What::reopened:
      if (copy == nullptr) queue.push_back({entry.job, entry.message, entry.part, 1});
      return;
    case What::sent:
      forget_erased();
      if (copy != nullptr) copy->deliveries = entry.delivery;
      if (copy != nullptr) copy->is_out = true;
      [[fallthrough]];
    case What::renewed:
      if (copy != nullptr) copy->leased = entry.at;
      return;
    case What::returned:
    case What::lease_ended:
    case What::send_failed:
      if (copy != nullptr) copy->is_out = false;
      return;
    case What::dead_lettered:
    case What::rejected:
    case What::dropped:
    case What::lost_in_crash:
    case What::skipped:
      if (entry.what == What::dead_lettered) customers[index(entry.job)].set_aside = true;
      if (entry.what == What::dead_lettered) set_aside.push_back(entry.job);
      if (entry.what == What::rejected) return;  // what becomes of it follows
      break;
    case What::settled:
      break;
    default:
      return;
  }
  std::erase_if(queue, [&](const Kept& each) { return each.message == entry.message; });
}

std::size_t Scene::free_seat(PartId replica) const {
  std::size_t seat = 0;
  while (std::any_of(held.begin(), held.end(), [&](const Held& each) {
    return each.runs && each.part == replica && each.seat == seat;
  }))
    ++seat;
  return seat;
}

// The next step of that role is done; steps that were skipped lie behind it.
void Scene::advance(Held& attempt, StepRole role, std::uint8_t effect) {
  const std::vector<BoardStep>& steps = steps_of(attempt.part);
  for (auto at = static_cast<std::size_t>(attempt.done + 1); at < attempt.end; ++at) {
    const bool is_it = steps[at].role == role && (effect == 0xFF || steps[at].effect == effect);
    if (!is_it) continue;
    attempt.done = static_cast<int>(at);
    return;
  }
}

void Scene::take_of_attempt(const Entry& entry) {
  if (entry.what == What::received)
    return held.push_back({entry.job, {entry.message, entry.delivery}, entry.part}), void();
  Held* attempt = held_by(entry);
  if (attempt == nullptr) return;
  if (finds_key(entry.what)) return attempt->waits = false, find_known(*attempt);
  const Part& worker = board_->parts[index(attempt->part)];
  switch (entry.what) {
    case What::condition_met:
      return;
    case What::step_skipped:
      attempt->done = row_of_step(worker, guarded_place(entry.detail));
      return;
    case What::giving_up:
      attempt->done = static_cast<int>(std::exchange(attempt->end, steps_of(attempt->part).size())) - 1;
      attempt->failed = false;
      return;
    case What::total_read:
      attempt->waits = false;
      attempt->read = totals_.value(entry.job, entry.detail);
      return advance(*attempt, StepRole::reads);
    case What::lease_ended:
      attempt->is_late = true;
      return;
    case What::recognized:
      return advance(*attempt, StepRole::calls);
    case What::put_in_outbox:
      return advance(*attempt, StepRole::publishes);
    case What::attempt_started:
      // The latest stands last.
      attempt->seat = free_seat(attempt->part);
      attempt->runs = true;
      attempt->end = static_cast<std::size_t>(row_of_step(worker, worker.handler_steps));
      std::rotate(held.begin() + (attempt - held.data()), held.begin() + (attempt - held.data()) + 1,
                  held.end());
      return;
    case What::transaction_begun:
      advance(*attempt, StepRole::opens);
      attempt->opened = attempt->done;
      return;
    case What::key_not_found:
      return advance(*attempt, StepRole::looks_up);
    case What::waiting_for_key:
    case What::waiting_for_row:
      attempt->waits = true;
      return;
    case What::key_recorded:
    case What::key_taken_up:
      attempt->waits = false;
      advance(*attempt, StepRole::records);
      if (entry.what == What::key_recorded)
        notes.push_back(
            {entry.part, entry.job, attempt->opened >= 0 ? Writing::pencil : Writing::ink, attempt->key});
      return;
    case What::called:
      attempt->asks = true;
      return;
    case What::result_saved:
      return advance(*attempt, StepRole::saves);
    case What::transaction_committed:
      for (Note& note : notes) {
        if (note.by == attempt->key && note.ink == Writing::pencil) note.ink = Writing::ink;
      }
      advance(*attempt, StepRole::closes);
      attempt->opened = -1;
      return;
    case What::rolled_back:
      attempt->opened = -1;
      return erase(attempt->key);
    case What::acknowledged:
    case What::marked:
      return advance(*attempt, StepRole::acknowledges);
    case What::threw:
    case What::timed_out:
    case What::failed:
      attempt->failed = true;
      return;
    case What::attempt_ended:
    case What::attempt_stopped:
    case What::discarded:
      std::erase_if(held, [key = attempt->key](const Held& each) { return each.key == key; });
      return;
    case What::effect_done:
    case What::applied:
    case What::applied_again:
    case What::unchanged:
    case What::rewritten:
      return;  // take_effect advances the attempt
    default:
      const bool has_next = attempt->done + 1 < static_cast<int>(attempt->end);
      if (event_kind(entry.what).ends_step && has_next) ++attempt->done;
      return;
  }
}

void Scene::take_effect(const Entry& entry) {
  if (entry.what == What::rolled_back)
    return erase({entry.message, entry.delivery});  // its worker may be gone
  const bool is_done =
      entry.what == What::applied || entry.what == What::applied_again || entry.what == What::applied_late;
  const bool is_repeat = entry.what == What::unchanged || entry.what == What::rewritten;
  if (!is_done && !is_repeat && entry.what != What::effect_done) return;
  const AttemptKey key{entry.message, entry.delivery};
  if (Held* attempt = held_by(entry)) {
    const bool is_call = board_->parts[index(entry.part)].role == Role::called;
    if (attempt->opened >= 0 || is_call || entry.what != What::effect_done)
      advance(*attempt, is_call ? StepRole::calls : StepRole::applies, entry.detail);
    attempt->asks = attempt->waits = false;
  }
  std::vector<Taken>& taken = customers[index(entry.job)].taken;
  const auto noted = std::find_if(taken.begin(), taken.end(), [&](const Taken& each) {
    return each.by == key && each.effect == entry.detail && each.ink == Writing::pencil;
  });
  const bool again = entry.what == What::applied_again;
  if (is_repeat) {
    if (noted != taken.end()) taken.erase(noted);
  } else if (is_done && noted != taken.end()) {
    noted->ink = Writing::ink;
    noted->again = again;
  } else {
    taken.push_back({entry.detail, is_done ? Writing::ink : Writing::pencil, again, key});
  }
}

void Scene::erase(AttemptKey key) {
  for (Note& note : notes) {
    if (note.by == key && note.ink == Writing::pencil) note.ink = Writing::erased;
  }
  for (Customer& customer : customers) {
    for (Taken& each : customer.taken) {
      if (each.by == key && each.ink == Writing::pencil) each.ink = Writing::erased;
    }
  }
}

// What was erased is seen until something new begins.
void Scene::forget_erased() {
  std::erase_if(notes, [](const Note& note) { return note.ink == Writing::erased; });
  for (Customer& customer : customers)
    std::erase_if(customer.taken, [](const Taken& each) { return each.ink == Writing::erased; });
}

int row_of_step(const Part& worker, std::size_t place) {
  const auto before = std::span(worker.steps).first(place);
  return static_cast<int>(std::count_if(before.begin(), before.end(),
                                        [](const BoardStep& step) { return step.role != StepRole::tests; }));
}

std::uint8_t money_of(const Board& board) {
  for (const Part& part : board.parts) {
    for (std::size_t at = 0; at < part.effects.size(); ++at) {
      if (part.effects[at].is_charge()) return static_cast<std::uint8_t>(at);
    }
  }
  return 0;
}

PartId worker_of(const Board& board) {
  const auto found = std::find_if(board.parts.begin(), board.parts.end(),
                                  [](const Part& part) { return part.role == Role::consumer; });
  return found == board.parts.end() ? kNoPart
                                    : PartId{static_cast<std::uint16_t>(found - board.parts.begin())};
}

bool is_on_stage(const Board& board, PartId part) {
  return board.parts[index(part)].first_replica == index(worker_of(board));
}

std::size_t replica_index(const Board& board, PartId part) {
  const Part& replica = board.parts[index(part)];
  return static_cast<std::size_t>(std::count_if(board.parts.data(), &replica, [&](const Part& each) {
    return each.first_replica == replica.first_replica;
  }));
}

PartId broker_of(const Board& board) {
  return board.links[index(board.parts[index(worker_of(board))].links.front())].server;
}

Duration lease_of(const Board& board, std::uint32_t delivery) {
  const QueueKind& kind = *board.parts[index(broker_of(board))].queue_kind;
  const auto& params = board.params<BrokerParams>(broker_of(board));
  if (kind.is_sender) return params.response_timeout;
  if (!kind.is_timed()) return {};
  if (params.backoff.empty()) return params.lease;
  return params.backoff[std::clamp<std::size_t>(delivery, 1, params.backoff.size()) - 1];
}

PartId relay_of(const Board& board) {
  for (const Link& link : board.links) {
    if (link.talk == Talk::relaying) return link.client;
  }
  return kNoPart;
}

bool finds_key(What what) {
  return what == What::suppressed || (what > What::end_of_built_in && name_of(what) == "found_completed");
}

bool is_elsewhere(const Board& board) {
  const PartId worker = worker_of(board);
  if (worker == kNoPart) return false;
  const std::vector<BoardStep>& steps = board.parts[index(worker)].steps;
  return std::any_of(steps.begin(), steps.end(), [&](const BoardStep& step) {
    return step.role == StepRole::calls && step.effect == money_of(board);
  });
}

}  // namespace ackboard
