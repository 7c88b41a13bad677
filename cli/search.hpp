// Searches the variants of a scenario, within a budget of time; what that amounted to, for renderers.
#pragma once

#include <chrono>
#include <cstdint>
#include <memory>
#include <optional>
#include <string>
#include <vector>

#include "cli/exit_status.hpp"
#include "cli/terminal.hpp"
#include "cli/verified_fix.hpp"
#include "io/counterexample/shrink.hpp"
#include "io/scenario/scenario.hpp"
#include "sim/search/search.hpp"
#include "sim/search/state_table.hpp"
#include "sim/time.hpp"
#include "verdict/broken_goal.hpp"
#include "verdict/search_verdict.hpp"

namespace ackboard {

struct VariantSearch : JudgedSearch {
  const Variant* variant = nullptr;
  std::vector<BrokenGoal> broken{};  // result.breaks, explained
  std::optional<VerifiedFix> fix{};
  bool skipped_pairs = false;  // see ScenarioSearch::may_skip_pairs
};

// The counterexample that --out asked for.
struct WrittenFile {
  std::string file;
  const VariantSearch* of = nullptr;
  std::uint32_t jobs = 0, jobs_before = 0;
  std::vector<std::string> faults;  // that the search added, in words
  ShrinkEnd end = ShrinkEnd::finished;
  std::uint64_t most_schedules = 0;  // that were allowed to look for fewer jobs
};

// Of a search that is divided among machines, by variant. See SearchOptions.
struct SearchParts {
  std::uint32_t part = 0, parts = 1;
  std::vector<std::unique_ptr<StateTable>> given{};
  std::vector<std::uint64_t> fingerprints{};  // of a run of each variant by the engines that gave them
  std::vector<std::vector<KnownState>> learned{};
};

enum class SearchEnd : std::uint8_t { finished, schedules, budget, memory, interrupted };  // the last wins

struct ScenarioSearch {
  std::string name;
  std::string summary;
  std::string budget;                           // as it was given
  std::optional<std::uint64_t> most_schedules;  // in all variants together
  bool keeps_faults = false;
  bool may_skip_pairs = false;  // if there are very many, and a single fault already fails
  SearchOptions options;
  SearchParts* parts = nullptr;             // of a search that is divided
  std::vector<VariantSearch> variants;      // in the order of the file
  std::vector<std::string> left_out;        // variants that are there to fail
  std::vector<std::string> without_goals;   // variants that have nothing to break
  std::vector<std::string> without_faults;  // variants whose faults were left out
  SearchEnd end = SearchEnd::finished;
  std::optional<WrittenFile> written;
  std::string not_written;  // why --out wrote nothing; empty: it did, or was not asked for
};

ExitStatus status_of(const VariantSearch& variant, const ScenarioSearch& search);
ExitStatus status_of(const ScenarioSearch& search);

// When a search has to end: its budget of time, or an interrupt. The only clock of a search is here; the
// engine asks. Starts when it is made. May be asked from any thread.
class SearchLimit {
 public:
  explicit SearchLimit(std::optional<Duration> budget);

  // The whole budget, if there is one, or so many hundredths of it are over; or an interrupt has come.
  [[nodiscard]] bool reached(std::int64_t hundredths = 100) const;
  [[nodiscard]] std::optional<Duration> budget() const { return budget_; }

 private:
  using Clock = std::chrono::steady_clock;

  std::optional<Duration> budget_;
  Clock::time_point start_;
};

// find_cause(), in the terms of the board's broker product.
void explain_break(const Variant& variant, const SearchOptions& options, BrokenGoal& broken);

// Why the run with this seed violates the goal. Empty if no job explains it.
std::string cause_of_violation(const Variant& variant, const Goal& goal, std::uint64_t seed);

// Looks for a fix for each variant that has a counterexample, until the limit is reached.
void find_fixes(ScenarioSearch& search, const SearchLimit& limit);

// Searches each variant of `scenario` into `search`, which has the options, and says on standard error how
// much there is to try. Stops when so many hundredths of the budget are over or an interrupt has come; what
// comes after that is judged without faults only.
void search_variants(const std::vector<Variant>& variants, const SearchLimit& limit, std::int64_t hundredths,
                     ScenarioSearch& search, Console& console);

}  // namespace ackboard
