#include "io/counterexample/shrink.hpp"

#include <algorithm>
#include <bit>
#include <cstddef>
#include <optional>
#include <utility>

#include "io/counterexample/counterexample.hpp"
#include "io/document/document.hpp"
#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/scenario/board_reader.hpp"
#include "sim/report.hpp"

namespace ackboard {
namespace {

constexpr std::uint32_t kJobsOfQuickRun = 50;  // a longer run counts as several schedules

bool is_publisher(const Node& part) {
  const Node* kind = part.find(kKindMember);
  const PartKind* found = kind != nullptr ? find_part_kind(kind->text) : nullptr;
  return found != nullptr && found->role == Role::publisher;
}

std::optional<Variant> with_jobs(const Variant& variant, std::uint32_t jobs) {
  Variant fewer = variant;
  Node* board = fewer.document.find("board");
  if (board == nullptr) return std::nullopt;
  for (Member& part : board->members.own()) {
    if (is_publisher(part.value)) limit_jobs(part.value, jobs);
  }
  return reread(std::move(fewer));
}

std::optional<Variant> without_fault(const Variant& variant, std::size_t at) {
  Variant fewer = variant;
  Node* faults = fewer.document.find("faults");
  if (faults == nullptr || at >= faults->items.size()) return std::nullopt;
  std::vector<Node>& items = faults->items.own();
  items.erase(items.begin() + static_cast<std::ptrdiff_t>(at));
  return reread(std::move(fewer));
}

std::uint32_t most_jobs(const Board& board) {
  std::uint32_t most = 0;
  for (const Part& part : board.parts) most = std::max(most, part.jobs);
  return most;
}

std::uint64_t schedules_of(const SearchResult& result) {
  std::uint64_t sum = 0;
  for (const SearchDepth& depth : result.depths) sum += depth.schedules;
  return sum + result.timings.safe + result.timings.broken;
}

std::vector<FaultPlace> places_of(const Board& board, const std::vector<Injection>& faults) {
  std::vector<FaultPlace> places;
  for (const Injection& fault : faults) {
    if (fault.point.question != Question::pausing) places.push_back(place_of(board, fault.point));
  }
  std::sort(places.begin(), places.end());
  return places;
}

// Of the same goal by the same kinds of faults at the same places. A goal that is missed without any fault is
// missed for another reason than one that faults break.
const Break* same_break(const SearchResult& result, const Board& board, const Break& wanted) {
  const auto found = std::find_if(result.breaks.begin(), result.breaks.end(), [&](const Break& each) {
    return each.bit == wanted.bit && each.fault_count() == wanted.fault_count() &&
           places_of(board, each.faults) == places_of(board, wanted.faults);
  });
  return found == result.breaks.end() ? nullptr : &*found;
}

// Only faults like those, at most as many.
SearchOptions alike_only(const SearchOptions& options, const Break& found) {
  SearchOptions alike = options;
  alike.most_faults = static_cast<std::uint32_t>(found.fault_count());
  alike.timings = found.is_timing ? Timings::all : Timings::none;
  for (const Injection& fault : found.faults) alike.only_alike.push_back(fault.point);
  return alike;
}

bool misses(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options,
            std::uint64_t bit) {
  return (judge_schedule(board, goals, options, {}) & bit) != 0;
}

// Whether faults are what breaks the goal: it is met where none hits, not even the file's own.
bool is_met_without_faults(Board board, const std::vector<Goal>& goals, const SearchOptions& options,
                           std::uint64_t bit) {
  board.faults.clear();
  return !misses(board, goals, options, bit);
}

// Whether the same faults, or others like them, which `found` has then, break the same goal of that board. If
// it is missed without them, it is missed for another reason.
bool breaks_too(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options,
                Break& found) {
  if (!found.faults.empty() && misses(board, goals, options, found.bit)) return false;
  if ((judge_schedule(board, goals, options, found.faults) & found.bit) != 0) return true;
  const SearchResult result = search(board, goals, alike_only(options, found));
  const Break* same = same_break(result, board, found);
  if (same == nullptr) return false;
  found.faults = same->faults;
  return true;
}

// Leaves out each fault of the variant's own that the break does not need.
Variant with_needed_faults(Variant variant, const SearchOptions& options, Break& found) {
  for (std::size_t at = variant.board.faults.size(); at-- > 0;) {
    if (options.stop && options.stop()) return variant;
    std::optional<Variant> fewer = without_fault(variant, at);
    if (fewer && breaks_too(fewer->board, fewer->goals, options, found)) variant = std::move(*fewer);
  }
  return variant;
}

// How often each fault of the variant's own hits in that run.
std::vector<std::uint32_t> hits_of(const Variant& variant, const SearchOptions& options, const Break& found) {
  Simulation simulation(variant.board);
  simulation.reset({.seed = options.seed});
  simulation.inject(found.faults);
  while (simulation.step()) {
    const bool asks = simulation.state().counters.events % 100'000 == 0;
    if (asks && options.stop && options.stop()) break;
  }
  return report_of(simulation, {}).faults;
}

// Whether every other fault draws as before when this one is left out: not so if it is the first of two
// alike.
bool moves_no_draw(const Board& before, const Board& fewer, std::size_t left_out) {
  for (std::size_t at = 0; at < fewer.faults.size(); ++at) {
    if (fewer.faults[at].name_hash != before.faults[at + (at >= left_out ? 1 : 0)].name_hash) return false;
  }
  return true;
}

// Leaves out each fault of the variant's own that hits nothing, unless another would then hit elsewhere.
Variant without_idle_faults(Variant variant, const SearchOptions& options, const Break& found) {
  if (variant.board.faults.empty()) return variant;
  const std::vector<std::uint32_t> hits = hits_of(variant, options, found);
  for (std::size_t at = hits.size(); at-- > 0;) {
    if (hits[at] > 0) continue;
    std::optional<Variant> fewer = without_fault(variant, at);
    if (fewer && moves_no_draw(variant.board, fewer->board, at)) variant = std::move(*fewer);
  }
  return variant;
}

// Below the least or above the most of a goal that has both: too few and too many are missed for other
// reasons. 0 for any other goal.
int side_missed(const Board& board, const std::vector<Goal>& goals, const SearchOptions& options,
                std::uint64_t bit, const std::vector<Injection>& faults) {
  const auto at = static_cast<std::size_t>(std::countr_zero(bit));
  if (at >= goals.size() || !goals[at].least || !goals[at].most) return 0;
  Simulation simulation(board);
  simulation.reset({.seed = options.seed, .event_limit = options.event_limit});
  simulation.inject(faults);
  while (simulation.step()) {
    const bool asks = simulation.state().counters.events % 100'000 == 0;
    if (asks && options.stop && options.stop()) return 0;
  }
  const std::optional<std::int64_t> value = goals[at].measure->value(simulation.finish(), board);
  if (!value) return 0;
  return *value < *goals[at].least || (*value == *goals[at].least && !goals[at].least_allowed) ? -1 : 1;
}

// Bisects for the fewest jobs with which the very same faults violate the goal.
Variant without_later_jobs(Variant variant, const SearchOptions& options, const Break& found) {
  const int side = side_missed(variant.board, variant.goals, options, found.bit, found.faults);
  for (std::uint32_t too_few = 0; too_few + 1 < most_jobs(variant.board) && !options.is_stopped();) {
    const std::uint32_t jobs = (too_few + most_jobs(variant.board)) / 2;
    std::optional<Variant> fewer = with_jobs(variant, jobs);
    if (fewer && most_jobs(fewer->board) == jobs && !misses(fewer->board, fewer->goals, options, found.bit) &&
        (judge_schedule(fewer->board, fewer->goals, options, found.faults) & found.bit) != 0 &&
        side_missed(fewer->board, fewer->goals, options, found.bit, found.faults) == side) {
      variant = std::move(*fewer);
    } else {
      too_few = jobs;
    }
  }
  return variant;
}

Shrunk with_fewest_jobs(const Variant& variant, const SearchOptions& options, const Break& found,
                        std::uint64_t most_schedules) {
  const SearchOptions alike = alike_only(options, found);
  const bool faults_matter = is_met_without_faults(variant.board, variant.goals, options, found.bit);
  const int side = side_missed(variant.board, variant.goals, options, found.bit, found.faults);
  std::uint64_t schedules = 0;
  for (std::uint32_t jobs = 1; jobs < most_jobs(variant.board); ++jobs) {
    if (options.stop && options.stop()) return {variant, found.faults, ShrinkEnd::stopped};
    if (schedules > most_schedules) return {variant, found.faults, ShrinkEnd::limit};
    std::optional<Variant> fewer = with_jobs(variant, jobs);
    if (!fewer) continue;
    if (faults_matter && !is_met_without_faults(fewer->board, fewer->goals, options, found.bit)) continue;
    const SearchResult result = search(fewer->board, fewer->goals, alike);
    const Break* same = same_break(result, fewer->board, found);
    if (same != nullptr &&
        side_missed(fewer->board, fewer->goals, options, found.bit, same->faults) == side) {
      return {std::move(*fewer), same->faults, ShrinkEnd::finished};
    }
    schedules += (schedules_of(result) + 1) * (jobs < kJobsOfQuickRun ? 1 : jobs / 5);
  }
  return {variant, found.faults, ShrinkEnd::finished};
}

// One that holds without being written is taken back in words.
void drop_goal(Variant& variant, const MeasureKind& measure) {
  std::erase_if(variant.goals, [&measure](const Goal& goal) { return goal.measure == &measure; });
  Node* goals = variant.document.find("goals");
  if (goals == nullptr) return;
  std::erase_if(goals->members.own(), [&measure](const Member& each) { return each.name == measure.name; });
  std::vector<Goal> implied;
  add_implied_goals(implied, variant.board);
  const bool is_implied = std::any_of(implied.begin(), implied.end(),
                                      [&measure](const Goal& goal) { return goal.measure == &measure; });
  if (is_implied) goals->members.own().push_back({std::string(measure.name), {}, string_node("any")});
}

}  // namespace

void limit_jobs(Node& users, std::uint32_t jobs) {
  jobs *= static_cast<std::uint32_t>(std::max<std::size_t>(node_at(users, "cases").items.size(), 1));
  Node* number = users.find("jobs");
  if (number != nullptr && number->integer > std::int64_t{jobs}) {
    *number = value_from_text(std::to_string(jobs));
  }
  Node* arrivals = users.find("arrivals");
  if (arrivals != nullptr && arrivals->items.size() > jobs) arrivals->items.own().resize(jobs);
}

Shrunk shrink(const Variant& variant, const SearchOptions& given, const Break& found,
              std::uint64_t most_schedules) {
  SearchOptions options = given;
  options.assume = variant.assume;
  const std::vector<Goal>& goals = variant.goals;
  // A goal that counts on the file's faults, and is missed with them and without: what a smaller board misses
  // would be another story.
  const bool counts_on_faults = found.faults.empty() && !variant.board.faults.empty() &&
                                !is_met_without_faults(variant.board, goals, options, found.bit);
  if (counts_on_faults)
    return {without_idle_faults(variant, options, found), found.faults, ShrinkEnd::finished};
  Break same = found;
  Variant needed = with_needed_faults(variant, options, same);
  if (variant.board.jobs > kJobsOfQuickRun) needed = without_later_jobs(std::move(needed), options, same);
  Shrunk shrunk = with_fewest_jobs(needed, options, same, most_schedules);
  same.faults = shrunk.faults;
  shrunk.variant = with_needed_faults(std::move(shrunk.variant), options, same);
  shrunk.variant = without_idle_faults(std::move(shrunk.variant), options, same);
  shrunk.faults = same.faults;
  const MissedGoals before = judge_schedule(variant.board, goals, options, found.faults);
  const MissedGoals alone = judge_schedule(shrunk.variant.board, shrunk.variant.goals, options, {});
  const MissedGoals now = judge_schedule(shrunk.variant.board, shrunk.variant.goals, options, shrunk.faults);
  const MissedGoals dropped = (alone | (now & ~before)) & ~found.bit;
  for (std::size_t at = 0; at < goals.size(); ++at) {
    if ((dropped & (MissedGoals{1} << at)) != 0) drop_goal(shrunk.variant, *goals[at].measure);
  }
  return shrunk;
}

}  // namespace ackboard
