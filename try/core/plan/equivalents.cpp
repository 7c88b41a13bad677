#include "try/core/plan/equivalents.hpp"

#include <boost/algorithm/string.hpp>

namespace ackboard::trial {
namespace {

using TableNames = std::set<std::string>;

std::string bare_table_name(const StorePlace& place) {
  return boost::to_lower_copy(place.name.substr(place.name.rfind('.') + 1));
}

TableNames tables_in(const std::string& statement, const TableNames& tables) {
  TableNames words;
  boost::split(words, boost::to_lower_copy(statement), !(boost::is_alnum() || boost::is_any_of("_$")));
  std::erase_if(words, [&](const std::string& word) { return !tables.contains(word); });
  return words;
}

// A kill before the next event cannot stop these requests, and no later event confirms them.
bool is_unconfirmed_write(MomentKind kind) {
  return is_publish(kind) || kind == MomentKind::unnamed_entry || kind == MomentKind::batch_entry ||
         kind == MomentKind::broker_commit;
}

}  // namespace

bool may_miss_writes(const History& history) {
  const Traits& traits = history.traits;
  return !traits.watches_files || traits.has_unwatched_state || !traits.other_servers.empty() ||
         !traits.unseen_effects.empty() || !traits.uncompared.empty();
}

Equivalents::Equivalents(const Choices& choices) : choices_(choices) {
  std::vector<Point> points = points_of(choices.history.fault_free());
  group_kills(points);
  std::erase_if(points, [](const Point& each) {
    return each.moment.kind == MomentKind::connecting || is_unnamed_read(each.moment.kind);
  });
  group_pauses(points);
}

void Equivalents::group_kills(const std::vector<Point>& points) {
  std::optional<Moment> first;
  std::set<std::uint32_t> written;  // the jobs with a durable step since their last point for a kill
  for (const Point& point : points) {
    const Moment& moment = point.moment;
    const InjectionPoint& at = point_of(moment.kind, choices_.source);
    const bool lasts = point.durability == Durability::lasting && moment.kind != MomentKind::connecting;
    if ((follows_write(at) && lasts) || moment.kind == MomentKind::settled) written.insert(moment.job);
    if (written.contains(moment.job) || party_at(moment.kind) == Party::source ||
        (first && first->job != moment.job))
      first.reset();
    if (at.faults >= PointFaults::kill && !is_one_time_point(choices_.history, moment)) {
      if (written.erase(moment.job) > 0) after_durable_steps_.insert(moment);
      // A kill at the delivery runs none of the handler's code, so the next point stands for it.
      if (first && first->kind == MomentKind::delivered) kills_[std::exchange(*first, moment)] = moment;
      if (first && *first != moment) kills_[moment] = *first;
      if (!first) first = moment;
    } else if (first) {
      kills_[moment] = *first;  // SIGTERM can come at a query too
    }
    if (lasts && !at.is_inbound) first.reset();  // a parallel request may come before the response
    if (is_unconfirmed_write(moment.kind)) written.insert(moment.job);
  }
}

// A pause before a read and one after it differ only if the other message changes what is read. So a row of
// reads keeps the pauses at its ends, and those after each statement that may read a written table. Of a
// repeated statement, and of all other reads together, the first two count.
void Equivalents::group_pauses(const std::vector<Point>& points) {
  constexpr int kReadsWithOwnPause = 2;
  TableNames known, written;
  for (const auto& each : choices_.history.stores.places) known.insert(bare_table_name(each.first));
  for (const RowChange& row : choices_.history.fault_free().stores.rows)
    written.insert(bare_table_name(row.place));
  const auto is_read = [](const Point& each) {
    return each.moment.kind == MomentKind::queried && each.durability == Durability::read;
  };
  for (const Point& point : points) {
    if (!is_read(point)) written.merge(tables_in(point.operation, known));
  }
  std::map<std::string, int> reads;
  for (std::size_t next = 1; next < points.size(); ++next) {
    const Point &read = points[next - 1], &point = points[next];
    if (!is_read(read) || !is_read(point) || read.moment.job != point.moment.job) {
      reads.clear();
      continue;
    }
    // An unknown name may be a view.
    const bool may_change =
        !tables_in(read.operation, written).empty() || tables_in(read.operation, known).empty();
    if (++reads[may_change ? read.operation : ""] > kReadsWithOwnPause)
      pauses_[point.moment] = pauses_.contains(read.moment) ? pauses_.at(read.moment) : read.moment;
  }
}

std::optional<TrialFault> Equivalents::substitute_for(const TrialFault& fault) const {
  if (!choices_.merges_faults()) return std::nullopt;
  TrialFault other = fault;
  const auto& [action, moment, order] = fault;
  const bool pauses = (makes_copy(action) || is_race(action) || action == FaultAction::sigterm) &&
                      !kind_of(action).points_from;
  // Two handlers in one process also share its memory, which any line between two reads may use.
  const bool shares_memory =
      action != FaultAction::sigterm &&
      !(makes_copy(action) && source_has(choices_.source, SourceProperty::duplicates_in_second_process)) &&
      !choices_.schedule_of({fault}).has_two_processes;
  if (pauses && !shares_memory && pauses_.contains(moment)) other.moment = pauses_.at(moment);
  // Without a signal handler, SIGTERM is a kill.
  if (action == FaultAction::sigterm && !choices_.history.traits.may_handle_sigterm)
    other.action = FaultAction::kill;
  while (other.action == FaultAction::kill && kills_.contains(other.moment))
    other.moment = kills_.at(other.moment);
  const bool can_run = choices_.allows(kind_of(other.action), {other.moment}) &&
                       !is_one_time_point(choices_.history, other.moment) &&
                       !choices_.is_skipped(choices_.schedule_of({other}));
  return other != fault && can_run ? std::optional(other) : std::nullopt;
}

bool Equivalents::follows_durable_step(const Moment& moment) const {
  return after_durable_steps_.contains(moment) ||
         (may_miss_writes(choices_.history) && moment.kind != MomentKind::delivered);
}

}  // namespace ackboard::trial
