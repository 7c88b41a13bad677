#include "sim/search/episode_table.hpp"

#include "sim/search/fault_menu.hpp"

namespace ackboard {
namespace {

// An episode with more events is left to RunJudge, which recognizes loops.
constexpr std::uint64_t kMostEpisodeEvents = 20'000;

class EpisodeSimulator {
 public:
  EpisodeSimulator(const Board& board, const JobCycle& cycle, const SearchOptions& options,
                   std::span<const Injection> faults, RunJudge& judge, bool only_lists)
      : board_(board),
        cycle_(cycle),
        judge_(judge),
        only_lists_(only_lists),
        menu_(board, options, faults),
        first_faults_(faults),
        schedule_(faults.begin(), faults.end()),
        // Single faults also follow other episodes, after any number of jobs. Pairs only repeat with the
        // period.
        stride_(faults.empty() ? 1 : cycle.period()),
        trunk_(board),
        branch_(board),
        tail_(board) {
    schedule_.emplace_back();
  }

  EpisodeTable run(const Simulation::Snapshot& start) {
    first_event_ = start.state.counters.events;
    RunOptions options = judge_.run_options();
    options.event_limit = std::min(options.event_limit, first_event_ + kMostEpisodeEvents);
    for (Simulation* each : {&trunk_, &branch_, &tail_}) each->reset(options);
    trunk_.restore(start);
    trunk_.inject(first_faults_);
    trunk_.watch(&points_, menu_.questions());
    table_.is_complete = follow_trunk() && !judge_.was_stopped();
    for (Simulation* each : {&trunk_, &branch_, &tail_}) {
      if (!only_lists_) judge_.simulation().reach().add(each->reach());
    }
    return std::move(table_);
  }

 private:
  [[nodiscard]] bool is_needed(std::uint32_t jobs) const { return (board_.jobs - jobs) % stride_ == 0; }

  // Returns false if the episode is too long.
  bool follow_trunk() {
    while (fork_until_arrival(table_.faults)) {
      const std::uint32_t arrived = cycle_.arrived(trunk_);
      if (const auto phase = is_idle(trunk_) ? cycle_.phase_of(trunk_) : std::nullopt) {
        table_.idle = {arrived, *phase, cycle_.damage_of(trunk_, arrived, table_.engine_fault)};
        return true;
      }
      if (!is_needed(arrived)) continue;
      trunk_.save(at_arrival_);
      trunk_.state().queue.take();
      has_arrivals_ = false;
      fork_until_arrival(table_.after_last_arrival[arrived]);
      has_arrivals_ = true;
      if (!trunk_.state().queue.empty()) return false;
      trunk_.restore(at_arrival_);
    }
    return trunk_.state().queue.empty();
  }

  // Runs at least one event, and tries each fault on the way. Returns false if the run ends before the next
  // arrival.
  bool fork_until_arrival(std::vector<EpisodeTable::Fault>& faults) {
    do {
      if (judge_.ask_to_stop()) return false;
      if (!only_lists_) trunk_.save(before_);
      const std::size_t asked_before = points_.size();
      if (!trunk_.step()) return false;
      if (trunk_.injections_hit() < first_faults_.size()) continue;
      for (std::size_t at = std::max(asked_before, trunk_.points_at_last_hit()); at < points_.size(); ++at) {
        const FaultKind* kind = menu_.kind_at(points_[at]);
        if (kind == nullptr) continue;
        for (const Duration amount : menu_.amounts_at(points_[at]))
          faults.push_back(fork({points_[at], amount}, *kind));
      }
    } while (!trunk_.is_at_arrival());
    return true;
  }

  EpisodeTable::Fault fork(const Injection& injection, const FaultKind& kind) {
    if (only_lists_) return {.injection = injection, .kind = &kind, .arrived = cycle_.arrived(trunk_)};
    ++table_.simulated;
    schedule_.back() = injection;
    branch_.restore(before_);
    branch_.inject(schedule_);
    const std::size_t first = table_.results.size();
    branch_.step();
    branch_.inject({});  // all have hit, and a run without faults asks no questions
    if (has_arrivals_) {
      follow_branch();
    } else {
      table_.results.push_back(result_without_arrivals(branch_, {}));
    }
    return {injection,
            &kind,
            kind.telling(injection.point),
            static_cast<std::uint32_t>(before_.state.counters.events - first_event_),
            cycle_.arrived(trunk_),
            static_cast<std::uint32_t>(first),
            static_cast<std::uint32_t>(table_.results.size() - first)};
  }

  void follow_branch() {
    std::optional<std::uint32_t> touched;
    while (branch_.run_to_arrival()) {
      if (const auto finished =
              is_idle(branch_) ? cycle_.arrived(branch_) : cycle_.recovered(branch_, touched)) {
        table_.results.push_back(result_of(branch_, *finished));
        return;
      }
      if (cycle_.are_later_jobs_irrelevant(branch_, touched)) {
        table_.results.push_back(result_without_arrivals(branch_, touched));
        return;
      }
      table_.results.push_back(EpisodeTable::kUnknown);
      if (is_needed(cycle_.arrived(branch_))) {
        tail_.continue_from(branch_);
        table_.results.back() = result_without_arrivals(tail_, touched);
        if (table_.results.back() == EpisodeTable::kUnknown) return;
      }
      branch_.step();
    }
    table_.results.push_back(result_at_end(branch_));
  }

  std::uint16_t result_without_arrivals(Simulation& simulation, std::optional<std::uint32_t> touched) {
    if (simulation.is_at_arrival()) simulation.state().queue.take();
    const Counters& counters = simulation.state().counters;
    for (Counters last = counters; simulation.step();) {
      if (counters.held == last.held && (touched || counters.deliveries == last.deliveries)) continue;
      last.held = counters.held;
      last.deliveries = counters.deliveries;
      if (const auto finished = counters.held > 0 ? cycle_.recovered(simulation, touched) : std::nullopt)
        return result_of(simulation, *finished);
    }
    return result_at_end(simulation);
  }

  std::uint16_t result_at_end(Simulation& ended) {
    return ended.state().queue.empty() ? result_of(ended, cycle_.arrived(ended)) : EpisodeTable::kUnknown;
  }

  std::uint16_t result_of(Simulation& simulation, std::uint32_t finished) {
    const JobCycle::Damage damage = cycle_.damage_of(simulation, finished, table_.engine_fault);
    std::vector<EpisodeTable::Outcome>& outcomes = table_.outcomes;
    std::size_t at = 0;
    while (at < outcomes.size() && outcomes[at].damage != damage) ++at;
    if (at == outcomes.size() && at < EpisodeTable::kUnknown)
      outcomes.push_back({damage, cycle_.missed(damage)});
    return static_cast<std::uint16_t>(at);
  }

  const Board& board_;
  const JobCycle& cycle_;
  RunJudge& judge_;
  bool only_lists_;
  FaultMenu menu_;
  std::span<const Injection> first_faults_;
  std::vector<Injection> schedule_;  // those, and the fault that is being added
  std::uint32_t stride_;
  Simulation trunk_;   // runs with the first faults
  Simulation branch_;  // runs with one more
  Simulation tail_;    // continues the branch without arrivals
  Simulation::Snapshot before_, at_arrival_;
  std::uint64_t first_event_ = 0;
  bool has_arrivals_ = true;  // the trunk
  std::vector<FaultPoint> points_;
  EpisodeTable table_;
};

}  // namespace

EpisodeTable simulate_episodes(const Board& board, const JobCycle& cycle, const SearchOptions& options,
                               std::size_t phase, std::span<const Injection> faults, RunJudge& judge,
                               bool only_lists) {
  return EpisodeSimulator(board, cycle, options, faults, judge, only_lists).run(cycle.phases()[phase].start);
}

}  // namespace ackboard
