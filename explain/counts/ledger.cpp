#include "explain/counts/ledger.hpp"

#include <algorithm>
#include <string_view>
#include <utility>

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

Ledger::Ledger(const Board& board) : customers(board.jobs), board_(&board), totals_(board) {
  if (board.has_versions) versions.assign(board.users_of(JobId{0}).entities, kNoJob);
  for (std::uint32_t job = 0; job < board.jobs; ++job) customers[job].standing = Standing(board, JobId{job});
}

std::optional<std::int64_t> Ledger::balance() const {
  if (!has_total(*board_, JobId{0}, money_of(*board_))) return std::nullopt;
  return totals_.value(JobId{0}, money_of(*board_));
}

bool Ledger::has_key_of(AttemptKey attempt) const {
  return std::any_of(notes.begin(), notes.end(),
                     [&](const Note& note) { return note.by == attempt && note.ink != Writing::erased; });
}

void Ledger::read(const Entry& entry) {
  ++entries_;
  if (entry.what == What::crashed || entry.what == What::sent) forget_erased();
  if (entry.what == What::keys_erased)
    std::erase_if(notes, [&](const Note& note) { return note.keeper == entry.part; });
  if (entry.job == kNoJob) return;
  totals_.read(entry);
  customers[index(entry.job)].standing.read(EntryId{entries_}, entry);
  if (entry.what == What::transaction_begun) open_.push_back(attempt_key(entry));
  if (entry.what == What::transaction_committed) end_transaction(attempt_key(entry), Writing::ink);
  if (entry.what == What::rolled_back) end_transaction(attempt_key(entry), Writing::erased);
  read_key(entry);
  if (!std::exchange(follows_waiver_, entry.what == What::waived)) read_effect(entry);
  read_mark(entry);
}

void Ledger::read_key(const Entry& entry) {
  const AttemptKey by = attempt_key(entry);
  if (entry.what == What::key_recorded) {
    const bool is_open = std::find(open_.begin(), open_.end(), by) != open_.end();
    notes.push_back({entry.part, entry.job, is_open ? Writing::pencil : Writing::ink, by});
    return;
  }
  const std::string_view name = name_of(entry.what);
  const bool claims = name == "claimed", writes = claims || name == "claim_completed";
  if (writes || name == "claim_released" || name == "claim_expired" || entry.what == What::key_forgotten)
    std::erase_if(notes,
                  [&](const Note& note) { return note.keeper == entry.part && note.job == entry.job; });
  if (writes) notes.push_back({entry.part, entry.job, Writing::ink, by, claims});
}

// The entry that says what a commit did replaces the write in pencil.
void Ledger::read_effect(const Entry& entry) {
  const What what = entry.what;
  const bool undoes = what == What::undone || what == What::undone_again;
  const bool counts =
      undoes || what == What::applied || what == What::applied_again || what == What::applied_late;
  std::vector<Taken>& taken = customers[index(entry.job)].taken;
  if (what == What::effect_done) taken.push_back({entry.detail, Writing::pencil, false, attempt_key(entry)});
  if (!counts && what != What::unchanged && what != What::rewritten) return;
  auto place = std::find_if(taken.begin(), taken.end(), [&](const Taken& each) {
    return each.by == attempt_key(entry) && each.effect == entry.detail && each.ink == Writing::pencil;
  });
  if (place != taken.end()) place = taken.erase(place);
  const bool again = what == What::applied_again || what == What::undone_again;
  if (counts) taken.insert(place, {entry.detail, Writing::ink, again, attempt_key(entry), undoes});
}

// The trace has a write first, and then says whether its condition failed.
void Ledger::read_mark(const Entry& entry) {
  Customer& customer = customers[index(entry.job)];
  JobId no_version = kNoJob;
  JobId& version = versions.empty() ? no_version : versions[index(entry.job) % versions.size()];
  switch (entry.what) {
    case What::applied:
    case What::unchanged:
    case What::rewritten:
      if (board_->effects_of(entry.job)[entry.detail].sets) replaced_ = std::exchange(version, entry.job);
      return;
    case What::kept_newer:
      customer.kept_newer = true;
      version = replaced_;
      return;
    case What::overwrote:
    case What::update_lost:
      customer.overwrote = true;
      return;
    case What::told_failed:
      customer.told_failed = true;
      return;
    case What::dead_lettered:
      customer.set_aside = true;
      set_aside.push_back(entry.job);
      return;
    case What::redriven:
      customer.set_aside = false;
      std::erase(set_aside, entry.job);
      return;
    default:
      return;
  }
}

// Committed effects get entries of their own, so a commit changes only the keys.
void Ledger::end_transaction(AttemptKey attempt, Writing result) {
  std::erase(open_, attempt);
  for (Note& note : notes) {
    if (note.by == attempt && note.ink == Writing::pencil) note.ink = result;
  }
  if (result != Writing::erased) return;
  for (Customer& customer : customers) {
    for (Taken& each : customer.taken) {
      if (each.by == attempt && each.ink == Writing::pencil) each.ink = Writing::erased;
    }
  }
}

void Ledger::forget_erased() {
  std::erase_if(notes, [](const Note& note) { return note.ink == Writing::erased; });
  for (Customer& customer : customers)
    std::erase_if(customer.taken, [](const Taken& each) { return each.ink == Writing::erased; });
}

std::uint8_t money_of(const Board& board) {
  for (const JobGroup& group : board.groups) {
    for (std::size_t at = 0; at < group.effects.size(); ++at) {
      if (group.effects[at].is_charge()) return static_cast<std::uint8_t>(at);
    }
  }
  return 0;
}

}  // namespace ackboard
