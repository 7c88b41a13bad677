#include "explain/story/standing.hpp"

namespace ackboard {

Standing::Standing(const Board& board, JobId job)
    : board_(&board), rules_(&end_rules_of(board, job)), rows_(board.effects_of(job).size()) {
  if (rules_->statuses.all.any()) effects_.standing[rules_->statuses.first] = true;
  judge(kNoEntry);
}

void Standing::read(EntryId id, const Entry& entry) {
  if (board_ != nullptr && board_->has_statuses) follow_handler(entry);
  switch (entry.what) {
    case What::giving_up:
    case What::selected:
      if (!board_->has_services) return;
      effects_.had_recovery = true;
      break;
    case What::waived:
      effects_.waived[entry.detail] = true;
      return;
    case What::applied_late:
      effects_.waived[entry.detail] = false;
      break;
    case What::declined:
      rows_[entry.detail].is_declined = true;
      break;
    case What::applied:
    case What::applied_again:
    case What::undone:
      rules_->statuses.all[entry.detail] ? change_status(entry) : change(entry, entry.what == What::undone);
      break;
    case What::rewritten:
    case What::unchanged:
      if (!rules_->statuses.all[entry.detail]) return;
      change_status(entry);
      break;
    default:
      return;
  }
  judge(id);
}

void Standing::follow_handler(const Entry& entry) {
  const std::pair delivery{entry.message, entry.delivery};
  if (entry.what == What::attempt_started) progress_[delivery] = {board_->handler_at(entry)};
  if (entry.what == What::giving_up) progress_[delivery].passed = (std::uint64_t{1} << entry.detail) - 1;
  if (entry.what == What::step_skipped)
    progress_[delivery].passed |= std::uint64_t{1} << guarded_place(entry.detail);
}

void Standing::change(const Entry& entry, bool is_undo) {
  Row& row = rows_[entry.detail];
  is_undo ? --row.count : ++row.count;
  (is_undo ? effects_.undone : effects_.applied)[entry.detail] = true;
  if (stands(entry.detail) == (row.count > 0)) return;
  effects_.standing.flip(entry.detail);
  row.is_declined = false;
  if (!rules_->obligations.empty())
    row.changed_by = board_->routes[index(entry.route)].subscriber_in(entry.queue);
}

void Standing::change_status(const Entry& entry) {
  const StatusRules& rules = rules_->statuses;
  effects_.standing = (effects_.standing & ~rules.all).set(entry.detail);
  if (entry.what == What::applied) effects_.applied[entry.detail] = true;
  Progress& own = progress_[{entry.message, entry.delivery}];
  if (own.handler == nullptr) return;
  const std::vector<BoardStep>& steps = own.handler->steps;
  // A write that arrives after its handler has given up finds only passed steps, and takes the last.
  std::size_t writer = 0;
  for (std::size_t at = 0; at < steps.size(); ++at) {
    if (!steps[at].kind->sets_status || steps[at].effect != entry.detail) continue;
    writer = at;
    if ((own.passed >> at & 1U) == 0) break;
  }
  own.passed |= std::uint64_t{1} << writer;
  effects_.transitions |= 1U << steps[writer].transition;
}

void Standing::judge(EntryId id) {
  JobEffects job = effects_;
  for (std::size_t at = 0; at < rows_.size(); ++at) {
    const Row& row = rows_[at];
    job.is_declined = job.is_declined || row.is_declined;
    if (row.changed_by) job.add_obligations(*rules_, at, *row.changed_by);
  }
  end_ = end_of(*board_, *rules_, job);
  if (end_.is_applied != (completed_ != kNoEntry)) completed_ = end_.is_applied ? id : kNoEntry;
}

}  // namespace ackboard
