#include "explain/story/version_history.hpp"

#include <algorithm>

#include "sim/entities.hpp"

namespace ackboard {

VersionHistory::VersionHistory(const Chronicle& chronicle)
    : chronicle_(chronicle), versions_(chronicle.board().jobs), newest_(chronicle.board().entities) {
  for (std::uint32_t id = 1; id <= chronicle.trace().size(); ++id) read(EntryId{id});
}

std::uint32_t VersionHistory::version_of(JobId job) const {
  return chronicle_.board().tracks_arrivals ? versions_[index(job)] : job_number(job);
}

std::span<const VersionHistory::Write> VersionHistory::writes_to(std::size_t cell) const {
  const auto found = writes_.find(cell);
  return found == writes_.end() ? std::span<const Write>() : std::span(found->second);
}

void VersionHistory::read(EntryId id) {
  const Board& board = chronicle_.board();
  const Entry& entry = chronicle_[id];
  if (entry.job == kNoJob || board.users_of(entry.job).entities == 0) return;
  std::uint32_t& newest = newest_[entity_of(board, entry.job)];
  switch (entry.what) {
    case What::arrived:
      versions_[index(entry.job)] = ++newest;
      return;
    case What::fetched:
      fetches_[{entry.message, entry.delivery, steps_behind(id).at(entry.detail).read_column}] = {newest, id};
      versions_at_[id] = newest;
      return;
    case What::waived:
      waived_.emplace(entry.job, entry.detail);
      return;
    case What::applied:
    case What::applied_late:
    case What::rewritten:
    case What::unchanged:
      return read_write(id);
    default:
      return;
  }
}

// A skipped conditional write counts as applied, and is followed by `kept_newer`.
void VersionHistory::read_write(EntryId id) {
  const Entry& entry = chronicle_[id];
  if (chronicle_[entry.cause].what == What::waived) return;
  waived_.erase({entry.job, entry.detail});
  if (index(id) < chronicle_.trace().size() && chronicle_.trace()[index(id)].what == What::kept_newer) return;
  // Two consumers of one queue may differ in whether their step sets or adds.
  std::optional<Write> write;
  for (const BoardStep& step : steps_behind(id)) {
    if (!step.sets || step.undoes || step.effect != entry.detail) continue;
    const auto fetch = fetches_.find({entry.message, entry.delivery, step.read_column});
    write = fetch != fetches_.end() ? fetch->second : write.value_or(Write{version_of(entry.job)});
  }
  if (!write) return;
  writes_[cell_of(chronicle_.board(), entry.job, entry.detail)].push_back(
      {write->version, write->fetched, id});
  versions_at_[id] = write->version;
}

const std::vector<BoardStep>& VersionHistory::steps_behind(EntryId id) const {
  static const std::vector<BoardStep> kNoSteps;
  const BoardHandler* const handler = chronicle_.handler_at(chronicle_.attempt_behind(id));
  return handler != nullptr ? handler->steps : kNoSteps;
}

}  // namespace ackboard
