#include "tests/support/trace_standing.hpp"

#include <algorithm>
#include <set>

#include "explain/story/parts.hpp"
#include "explain/story/totals.hpp"
#include "sim/entities.hpp"
#include "sim/totals.hpp"

namespace ackboard {

namespace {

void add_counts(std::span<const Entry> trace, TraceMeasures& all) {
  const auto count = [trace](What what) { return std::ranges::count(trace, what, &Entry::what); };
  all["deliveries"] = count(What::sent);
  all["redeliveries"] = std::ranges::count_if(
      trace, [](const Entry& entry) { return entry.what == What::sent && entry.delivery > 1; });
  all["dead_lettered"] = count(What::dead_lettered) - count(What::redriven);
}

}  // namespace

bool has_detours(const Board& board) {
  return board.tracks_arrivals || board.judges_outcomes || board.has_rows || board.has_undos ||
         !board.schedulers.empty() || board.has_services ||
         std::ranges::any_of(board.handlers, &BoardHandler::compensates);
}

TraceMeasures standing_measures(std::span<const Entry> trace, const Board& board, const Tally& tally) {
  TotalReplay totals(board);
  std::set<std::uint32_t> below, wrong;
  std::int64_t duplicates = 0, applied = 0, undone = 0, declined = 0, half_done = 0, wrong_ends = 0, lost = 0;
  for (const Entry& entry : trace) {
    totals.read(entry);
    duplicates += std::int64_t{entry.what == What::applied_again || entry.what == What::undone_again};
    if (entry.what == What::overdrawn &&
        totals.value(entry.job, entry.detail) < board.users_of(entry.job).minimum)
      below.insert(entity_of(board, entry.job));
  }
  const Chronicle chronicle(board, trace);
  std::map<std::pair<std::uint32_t, std::size_t>, std::int64_t> surplus;  // by entity and cell
  for (std::uint32_t job = 0; job < board.jobs; ++job) {
    const Standing standing = chronicle.standing_of(JobId{job});
    const bool is_applied = standing.completed() != kNoEntry;
    applied += std::int64_t{is_applied};
    undone += std::int64_t{standing.is_undone()};
    declined += std::int64_t{standing.is_declined()};
    wrong_ends +=
        std::int64_t{standing.end().is_wrong && is_accepted(chronicle, chronicle.track(JobId{job}))};
    if (board.has_services) lost += std::ssize(lost_effects(chronicle, chronicle.track(JobId{job})));
    half_done += std::int64_t{standing.end().is_partial};
    const Part& users = board.users_of(JobId{job});
    for (std::size_t effect = 0; effect < board.effects_of_source(users).size(); ++effect) {
      if (!has_total(board, JobId{job}, effect)) continue;
      const auto total = surplus
                             .try_emplace({entity_of(board, JobId{job}), cell_of(board, JobId{job}, effect)},
                                          totals.value(JobId{job}, effect) - users.opening)
                             .first;
      if (standing.counts_in_total(effect)) total->second -= users.amount;
    }
  }
  for (const auto& [total, amount] : surplus) {
    if (amount != 0) wrong.insert(total.first);
  }
  TraceMeasures all{
      {"duplicates", duplicates}, {"applied", applied}, {"undone", undone}, {"declined", declined}};
  if (board.has_services) add_counts(trace, all);
  if (board.has_minimum) all["below_minimum"] = std::ssize(below);
  if (tally.ending != Ending::drained || !tally.drained_at || tally.deliveries_running > 0) return all;
  all["partially_applied"] = half_done;
  if (board.has_services) all["lost_writes"] = lost;
  if (board.judges_outcomes) all["wrong_outcomes"] = wrong_ends;
  if (board.total_rows > 0) all["wrong_totals"] = std::ssize(wrong);
  return all;
}

}  // namespace ackboard
