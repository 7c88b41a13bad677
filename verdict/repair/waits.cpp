#include "verdict/repair/waits.hpp"

#include <algorithm>

#include "explain/product_terms.hpp"
#include "explain/story/claims.hpp"
#include "explain/story/story.hpp"
#include "io/text/layout.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "io/values/goal_text.hpp"
#include "sim/search/probes.hpp"

namespace ackboard {
namespace {

constexpr std::uint64_t kEventsOfOneWait = 1'000'000, kEventsOfAllWaits = 8'000'000;
constexpr Duration kNoticeableWait = 5s;

void run_with(Simulation& simulation, RunOptions options, const Schedule& faults) {
  options.event_limit = kEventsOfOneWait;
  simulation.reset(options);
  simulation.inject(faults);
  while (simulation.step()) {
  }
}

JobWait wait_after(Simulation& simulation, std::uint64_t seed, const Schedule& faults) {
  run_with(simulation, {.seed = seed}, faults);
  const Tally& tally = simulation.finish();
  JobWait wait{.faults = faults, .deliveries = tally.counters.deliveries, .is_cut = !tally.completed_at};
  if (wait.is_cut && tally.ending == Ending::drained) return wait;  // a lost job does not wait
  wait.takes = wait.beyond =
      std::max(tally.completed_at.value_or(tally.ended_at), tally.first_published) - tally.first_published;
  for (const Injection& fault : faults) wait.beyond -= std::min(fault.amount, wait.beyond);
  return wait;
}

// The event that ends a wait, from the longest kind of wait to the shortest. {1} is its component.
struct WaitCause {
  What what;
  const char* words;
};
std::vector<WaitCause> causes_of_waits() {
  return {{What::key_forgotten, "It waits until its idempotency key expires at {1}."},
          {What::selected, "It waits for the scan of {1}."},
          {What::dead_lettered, "It waits in the <dead letters> of {1}."},
          {claim_events().expired, "It waits until its claim expires in {1}."},
          {What::lease_ended, "It waits until the <lease> expires at {1}."},
          {What::failed, "It waits for the retries of {1}."}};
}

}  // namespace

JobWait longest_wait(const Board& board, const SearchOptions& options, const std::vector<Schedule>& more) {
  std::vector<Schedule> schedules;
  for (const Probe& probe : probes_at(board, options, first_jobs(board, 1))) {
    if (probe.is_searched) schedules.push_back({probe.fault});
  }
  schedules.insert(schedules.end(), more.begin(), more.end());
  Simulation simulation(board);
  JobWait longest;
  std::uint64_t events = 0;
  // A delayed message makes its job wait without any fault.
  const Duration usual = board.longest_delay > 0s ? wait_after(simulation, options.seed, {}).beyond : 0s;
  for (const Schedule& faults : schedules) {
    if (events > kEventsOfAllWaits) break;
    JobWait wait = wait_after(simulation, options.seed, faults);
    wait.beyond -= std::min(usual, wait.beyond);
    events += simulation.state().counters.events;
    // Of two similar waits, the first has no more faults.
    if (wait.beyond > longest.beyond + longest.beyond / 20) longest = std::move(wait);
  }
  return longest;
}

std::string wait_sentence(const Board& board, std::uint64_t seed, const JobWait& wait,
                          const JobWait& original) {
  if (wait.beyond < kNoticeableWait) return {};
  Simulation simulation(board);
  run_with(simulation, {.seed = seed, .keep = Keep::trace}, wait.faults);
  const std::span<const Entry> trace = simulation.trace();
  const Time end = simulation.finish().completed_at.value_or(kNever);
  bool is_new = wait.is_cut || original.is_cut || wait.beyond >= original.beyond + kNoticeableWait;
  std::string cause;
  for (const WaitCause& each : causes_of_waits()) {
    const auto entry =
        std::find_if(trace.begin(), trace.end(), [&each](const Entry& one) { return one.what == each.what; });
    if (entry == trace.end() || entry->at > end) continue;
    cause = " " + say_in(terms_of(board), each.words, {in_quotes(board.parts[index(entry->part)].drafted)});
    is_new = is_new || each.what == What::key_forgotten;
    break;
  }
  if (!is_new) return {};
  std::vector<std::string> faults;
  faults.reserve(wait.faults.size());
  for (const Injection& fault : wait.faults) faults.push_back(fault_words(board, fault));
  return std::string("A job takes ") + (wait.is_cut ? "more than " : "") +
         measure_text(*find_measure_kind("latency_max"), wait.takes.count()) +
         (wait.deliveries > 1 ? " and " + number_text(wait.deliveries) + " deliveries" : "") + " if you " +
         listed(faults) + "." + cause;
}

}  // namespace ackboard
