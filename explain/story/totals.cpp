#include "explain/story/totals.hpp"

#include <algorithm>

#include "io/text/say.hpp"
#include "sim/totals.hpp"

namespace ackboard {
namespace {

std::int32_t amounts_of(What what) {
  if (what == What::applied || what == What::applied_again) return 1;
  return what == What::undone || what == What::undone_again ? -1 : 0;
}

// The total that the entry reads or writes, just after it.
std::string value_after(const Chronicle& chronicle, EntryId id) {
  TotalReplay replay(chronicle.board());
  for (const Entry& entry : chronicle.trace().first(index(id))) replay.read(entry);
  return std::to_string(replay.value(chronicle[id].job, chronicle[id].detail));
}

std::string total_words(const Board& board, JobId job, std::size_t effect) {
  const Part& users = board.users_of(job);
  const std::string& name = board.effects_of(job)[effect].name;
  if (users.entities == 1) return say("the total `{1}`", {name});
  return say("the total `{1}` of entity {2}",
             {name, (index(job) - index(users.first_job)) % users.entities + 1});
}

// Says what the attempt of this write had read, and which job changed the total in between. Returns false if
// none did.
bool say_outdated_read(StoryDraft& draft, const Chronicle& chronicle, EntryId write) {
  const Board& board = chronicle.board();
  const Entry& own = chronicle[write];
  EntryId change = kNoEntry;
  for (EntryId id = write; id != kNoEntry; id = EntryId{static_cast<std::uint32_t>(id) - 1}) {
    const Entry& entry = chronicle[id];
    if (entry.detail != own.detail) continue;
    const bool is_own = entry.message == own.message && entry.delivery == own.delivery;
    const bool writes = amounts_of(entry.what) != 0 || entry.what == What::update_lost;
    if (!is_own && change == kNoEntry && writes && has_total(board, entry.job, entry.detail) &&
        total_place(board, entry.job, entry.detail) == total_place(board, own.job, own.detail))
      change = id;
    if (!is_own || entry.what != What::total_read) continue;
    if (change == kNoEntry) return false;
    draft.clause().say("{1} read {2} {3}", {job_words(own.job), value_after(chronicle, id), at_time(id)});
    draft.clause().say("{1} changed it to {2} {3}",
                       {job_words(chronicle[change].job), value_after(chronicle, change), at_time(change)});
    return true;
  }
  return false;
}

// Returns nothing if the total of this entity is right. `first` is the entity's first job.
std::optional<WrongTotal> check_total(const Chronicle& chronicle, const TotalReplay& replay, JobId first,
                                      std::size_t effect) {
  const Part& users = chronicle.board().users_of(first);
  std::int64_t applied = 0;
  EntryId lost = kNoEntry;
  JobId odd = kNoJob;
  for (std::size_t at = index(first); at < index(users.first_job) + users.jobs; at += users.entities) {
    const JobId job{static_cast<std::uint32_t>(at)};
    std::int64_t due = chronicle.standing_of(job).completed() != kNoEntry ? 1 : 0;
    applied += due;
    for (const EntryId id : chronicle.entries_of(job)) {
      if (chronicle[id].detail != effect) continue;
      due -= amounts_of(chronicle[id].what);
      if (chronicle[id].what == What::update_lost && lost == kNoEntry) lost = id;
    }
    if (due != 0 && odd == kNoJob) odd = job;
  }
  const std::int64_t value = replay.value(first, effect), expected = total_value(users, applied);
  if (value == expected) return std::nullopt;
  StoryDraft draft(chronicle);
  draft.say("{1} is {2} instead of {3}",
            {total_words(chronicle.board(), first, effect), std::to_string(value), std::to_string(expected)});
  if (lost == kNoEntry || !say_outdated_read(draft, chronicle, lost))
    return WrongTotal{{draft.sentence(), {}}, odd};
  draft.clause().say("{1} overwrote that with {2} {3}",
                     {job_words(chronicle[lost].job), value_after(chronicle, lost), at_time(lost)});
  return WrongTotal{{draft.sentence(), draft.entries(), lost}};
}

}  // namespace

void TotalReplay::read(const Entry& entry) {
  const std::int32_t change = amounts_of(entry.what);
  if ((change == 0 && entry.what != What::total_read && entry.what != What::update_lost) ||
      !has_total(*board_, entry.job, entry.detail))
    return;
  std::int32_t& amounts = amounts_[total_place(*board_, entry.job, entry.detail)];
  const std::tuple key(entry.message, entry.delivery, entry.detail);
  if (entry.what == What::total_read) reads_[key] = amounts;
  amounts = entry.what == What::update_lost ? reads_[key] + last_change_ : amounts + change;
  last_change_ = change;
}

std::int64_t TotalReplay::value(JobId job, std::size_t effect) const {
  if (!has_total(*board_, job, effect)) return 0;
  return total_value(board_->users_of(job), amounts_[total_place(*board_, job, effect)]);
}

WrongTotal find_wrong_total(const Chronicle& chronicle) {
  const Board& board = chronicle.board();
  TotalReplay replay(board);
  for (const Entry& entry : chronicle.trace()) replay.read(entry);
  for (const Part& users : board.parts) {
    for (std::uint32_t entity = 0; entity < users.entities; ++entity) {
      const JobId first{static_cast<std::uint32_t>(users.first_job) + entity};
      for (std::size_t effect = 0; effect < board.effects_of(users).size(); ++effect) {
        if (!has_total(board, first, effect)) continue;
        if (const auto wrong = check_total(chronicle, replay, first, effect)) return *wrong;
      }
    }
  }
  return {};
}

Cause tell_overdraft(const Chronicle& chronicle) {
  const std::span<const Entry> trace = chronicle.trace();
  const auto entry = std::find_if(trace.begin(), trace.end(),
                                  [](const Entry& each) { return each.what == What::overdrawn; });
  if (entry == trace.end()) return {};
  const EntryId id{static_cast<std::uint32_t>(entry - trace.begin() + 1)};
  const Board& board = chronicle.board();
  StoryDraft draft(chronicle);
  draft.say("{1} fell to {2} {3}, below its minimum of {4}",
            {total_words(board, entry->job, entry->detail), value_after(chronicle, id), at_time(id),
             std::to_string(board.users_of(entry->job).minimum.value_or(0))});
  const std::vector<BoardStep>& steps =
      board.parts[index(consumer_of(chronicle, chronicle.track(entry->job).delivery(*entry)))].steps;
  const bool is_tested = std::any_of(steps.begin(), steps.end(), [&](const BoardStep& step) {
    return step.condition.on == Condition::On::enough && steps[step.condition.guards].effect == entry->detail;
  });
  const bool has_raced = is_tested && say_outdated_read(draft, chronicle, id);
  draft.clause().say(has_raced ? later("{1} still relied on the value that it had read")
                               : later("{1} changed it without a test for `enough`"),
                     {job_words(entry->job)});
  return {draft.sentence(), draft.entries(), id};
}

}  // namespace ackboard
