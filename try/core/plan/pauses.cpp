#include "try/core/plan/pauses.hpp"

#include <boost/algorithm/string.hpp>

#include "try/core/plan/equivalents.hpp"
#include "try/core/plan/lockstep_cover.hpp"
#include "try/core/plan/usual_steps.hpp"
#include "try/core/require.hpp"

namespace ackboard::trial {
namespace {

using TableNames = std::set<std::string>;

std::string bare_table_name(const StorePlace& place) {
  return boost::to_lower_copy(place.name.substr(place.name.rfind('.') + 1));
}

bool is_sql_statement(MomentKind kind) {
  return kind == MomentKind::queried || kind == MomentKind::unnamed_read;
}

// The tables that the snapshots cover, and that no message of these runs writes. Any other name, such as that
// of a view, may stand for rows that change.
TableNames constant_tables(const History& history, const std::set<const Run*>& runs) {
  TableNames tables;
  for (const auto& each : history.stores.places) tables.insert(bare_table_name(each.first));
  for (const auto& each : history.stores.unread) tables.erase(bare_table_name(each.first));
  for (const Run* const run : runs) {
    for (const RowChange& row : run->stores.rows) tables.erase(bare_table_name(row.place));
    // A snapshot misses a row that is written and deleted again, and a write that matched no row this time.
    std::set<std::string> writes;
    for (const Job& job : run->jobs) {
      for (const Sight& sight : job.sights) {
        if (sight.durability != Durability::read && !boost::istarts_with(sight.operation, "select"))
          writes.insert(sight.operation);
      }
    }
    for (const std::string& write : writes) {
      TableNames words;
      boost::split(words, boost::to_lower_copy(write), !(boost::is_alnum() || boost::is_any_of("_$")));
      for (const std::string& word : words) tables.erase(word);
    }
  }
  return tables;
}

// Divides the steps of a delivery into stretches without a conflict. A conflict is a read without a lock of
// something that may change, the end of a lock, a commit, and any request that is not SQL.
class Stretches {
 public:
  Stretches(const SourceKind& source, TableNames constant, bool counts_writes)
      : source_(source), constant_(std::move(constant)), counts_writes_(counts_writes) {}

  // Call this for each point in turn. The stretch before the first conflict has the number 0.
  std::size_t stretch_of(const Point& point) {
    const Sight& step = *point.sight;
    const MomentKind kind = point.moment.kind;
    if (kind == MomentKind::connecting || point_of(kind, source_).is_inbound) return number_;
    if (kind == MomentKind::committing) holds_lock_ = false;
    if (!is_sql_statement(kind)) return number_++;
    if (!step.continues_transaction && std::exchange(holds_lock_, false)) ++number_;
    holds_lock_ = holds_lock_ || step.durability != Durability::read;
    return is_conflict(step) ? number_++ : number_;
  }

 private:
  [[nodiscard]] bool is_conflict(const Sight& statement) const {
    const auto may_change = [this](const std::string& table) { return !constant_.contains(table); };
    if (statement.queue.is_of_library || std::ranges::any_of(statement.unlocked_reads, may_change))
      return true;
    if (statement.durability == Durability::read) return statement.unlocked_reads.empty();
    return statement.durability == Durability::lasting || counts_writes_;
  }

  const SourceKind& source_;
  TableNames constant_;
  bool counts_writes_, holds_lock_ = false;
  std::size_t number_ = 0;
};

// Two messages in one process also share its memory, whose writes Ackboard cannot see.
bool shares_memory(const Choices& choices, const FaultKind& kind) {
  const bool goes_to_second_process =
      makes_copy(kind.action) && source_has(choices.source, SourceProperty::duplicates_in_second_process);
  return !kind.makes(Move::terminate) && !goes_to_second_process && !choices.has_two_processes(kind);
}

std::size_t count_among(const std::set<Moment>& points, const std::map<Moment, Moment>& left_out) {
  return static_cast<std::size_t>(
      std::ranges::count_if(points, [&](const Moment& each) { return left_out.contains(each); }));
}

// Only a race shows all that the other payment does to the memory, so a trial runs those that it can afford.
// A step at which the lockstep run did not hold both payments, as under a shared row lock, always keeps its
// pause. The others keep theirs unless there are too many; "Not tested" then counts them.
void keep_pauses_for_memory(const LockstepCover& cover, std::map<Moment, Moment>& left_out) {
  constexpr std::size_t kAffordablePauses = 20;
  for (const Moment& moment : cover.out_of_step) left_out.erase(moment);
  if (count_among(cover.in_step, left_out) > kAffordablePauses) return;
  for (const Moment& moment : cover.in_step) left_out.erase(moment);
}

}  // namespace

std::map<Moment, Moment> equivalent_pauses(const Choices& choices, const FaultKind& kind,
                                           const std::vector<Point>& points, const Run& rivals,
                                           const std::string& order) {
  const History& history = choices.history;
  const bool has_shared_memory = shares_memory(choices, kind);
  // In one process, only `race` has a lockstep run to stand for its pauses, and not if a request such as a
  // mail names no payment. Every other fault in one process keeps all of its pauses.
  if (!choices.options.setting("exhaustive").empty() || may_miss_writes(history) ||
      (has_shared_memory && !(kind.action == FaultAction::race && has_lockstep(choices))))
    return {};
  const WarmUpSteps warm_up(history);
  std::set<const Run*> runs{&rivals};
  // What only the trial's very first payment writes is constant in all later runs.
  for (std::size_t each = history.fault_free_runs > 1 ? 1 : 0; each < history.fault_free_runs; ++each)
    runs.insert(&history.runs[each]);
  // A shutdown can come between any two writes, although no other message sees them yet.
  const bool is_shutdown = kind.makes(Move::terminate);
  const Stretches fresh(choices.source, constant_tables(history, runs), is_shutdown);
  // An endpoint and its worker take their steps side by side.
  std::map<bool, Stretches> senders;
  std::map<std::pair<bool, std::size_t>, Moment> first_pauses;
  std::map<Moment, Moment> others;
  std::vector<Moment> before_conflicts;
  for (const Point& point : points) {
    const Moment& moment = point.moment;
    if (moment.job != 1) continue;
    const bool sender = point.sight->is_of_worker;
    const std::size_t stretch = senders.try_emplace(sender, fresh).first->second.stretch_of(point);
    const TrialFault fault{kind.action, moment, order};
    if (!choices.allows(kind, point) || choices.is_skipped(choices.schedule_of({fault})) ||
        (!kind.points_from && (is_one_time_point(history, moment) || is_left_to_library(history, fault))))
      continue;
    // Each commit, call and mail keeps the pauses around it, at which the message holds the most locks. So
    // does a read that fills a cache, which the other payment may find half full.
    const bool can_go = (is_sql_statement(moment.kind) || is_unnamed_read(moment.kind) ||
                         moment.kind == MomentKind::looked_up) &&
                        !(has_shared_memory && warm_up.need_new_process(moment));
    if (can_go && stretch == 0 && !is_shutdown && !sender) {
      before_conflicts.push_back(moment);  // it is as if the other message had come first
      continue;
    }
    const auto [first, is_first] = first_pauses.try_emplace({sender, stretch}, moment);
    if (!is_first && can_go) others[moment] = first->second;
  }
  for (const Moment& moment : before_conflicts) {
    const Moment& other = first_pauses.empty() ? before_conflicts.front() : first_pauses.begin()->second;
    if (other != moment) others[moment] = other;
  }
  if (has_shared_memory) keep_pauses_for_memory(lockstep_cover(choices, points), others);
  for (const auto& each : others)
    require(!others.contains(each.second), "a pause stands for one that is left out");
  return others;
}

std::map<Moment, Moment> equivalent_pauses(const Choices& choices, const FaultKind& kind) {
  const bool pauses = makes_copy(kind.action) || is_race(kind.action) || is_sigterm(kind.action);
  if (!pauses || kind.interleaves || kind.hits_first_point_only) return {};
  const std::optional<FaultAction> with_rivals = kind.points_from              ? kind.points_from
                                                 : sends_siblings(kind.action) ? FaultAction::siblings_first
                                                                               : kind.reference;
  const Run* const rivals = with_rivals ? choices.run_of(workload_fault(kind_of(*with_rivals))) : nullptr;
  const Run &usual = choices.history.usual_run(),
            &plain = choices.history.runs.at(choices.history.fault_free_runs - 1);
  return equivalent_pauses(
      choices, kind, kind.points_from ? choices.points_of_first_wave(*kind.points_from) : points_of(usual),
      rivals != nullptr ? *rivals : plain);
}

std::size_t races_left_to_lockstep(const Choices& choices) {
  const FaultKind& race = kind_of(FaultAction::race);
  if (!shares_memory(choices, race)) return 0;
  return count_among(lockstep_cover(choices, points_of(choices.history.usual_run())).in_step,
                     equivalent_pauses(choices, race));
}

}  // namespace ackboard::trial
