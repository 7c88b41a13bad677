// Decides whether a changed design passes, as cheaply as possible. It remembers every counterexample that a
// search has found, and replays those before it searches again.
#pragma once

#include <cstdint>
#include <map>
#include <memory>
#include <optional>
#include <string>
#include <utility>
#include <vector>

#include "verdict/repair/remedy.hpp"
#include "verdict/search_verdict.hpp"

namespace ackboard {

using MeasureList = std::vector<const MeasureKind*>;

bool includes(const MeasureList& measures, const MeasureKind* measure);
void add_missing(MeasureList& measures, const MeasureList& more);

// A search passes only if the duplicates that no goal covers do not occur either.
std::vector<Goal> goals_of_pass(const Variant& variant);

struct ScreenOptions {
  SearchOptions search{};     // with most_faults 0, only the run with the variant's own faults is checked
  bool keeps_faults = false;  // the search injects the variant's own faults too
  // True: Screener::examine() also tries as many sets of several faults as the budget allows. False: it
  // leaves them to Screener::confirm().
  bool samples_sets = false;
  MeasureList tolerated_in_run{}, tolerated_in_search{};  // goals that may stay violated
  // On a large board, Screener::confirm() searches only the first jobs and the busiest one. That is never
  // enough for a repair.
  bool confirms_first_jobs = false;
  // The complete searches so far, by document. Copies of these options share them, so they must keep
  // `search`.
  std::shared_ptr<std::map<std::string, JudgedSearch>> searches =
      std::make_shared<std::map<std::string, JudgedSearch>>();
};

struct TriedDesign {
  Variant variant;   // with the changes, and with its own faults
  Variant searched;  // from variant_to_search()
  // Caches `searched` with other traffic. A variant is null if its scope is of no use.
  mutable std::vector<std::pair<Scope, std::shared_ptr<const Variant>>> scopes{};
};

// One violated goal, and the faults that violate it.
struct Violation {
  static constexpr std::size_t kOwnFaults = SIZE_MAX;
  std::size_t counterexample = kOwnFaults;  // an index into the screen's list
  const MeasureKind* measure = nullptr;     // null: the run never finishes
  std::optional<std::int64_t> value{};      // only with kOwnFaults
};

struct Screening {
  std::optional<Violation> failure{};
  bool passes = false;            // without a failure, false means that the design could not be judged
  JudgedSearch search{};          // the deepest search of the design
  MeasureList violated{};         // in the last run or search, tolerated goals included
  MeasureList violated_in_run{};  // under the variant's own faults, tolerated goals included
  std::uint32_t first_jobs = 0;   // not 0: the search was only of a board with so many jobs
};

class Screener {
 public:
  Screener(const Variant& original, ScreenOptions options);

  [[nodiscard]] const Variant& original() const { return original_; }
  // An estimate of the effort so far, in simulated events. It is the same on every machine.
  [[nodiscard]] std::uint64_t work() const { return work_; }
  [[nodiscard]] bool is_large() const { return size_.is_large; }
  [[nodiscard]] bool is_stopped() const { return options_.search.stop && options_.search.stop(); }

  // Nothing if the reader rejects the document, or notes that a changed parameter has no effect on this
  // board or product, if the real product would reject it, or if an effect is gone.
  std::optional<TriedDesign> read(const Node& document, const std::vector<Remedy>& changes);

  // Whether the design does better under the faults of this failure. It takes one run.
  bool improves_on(const TriedDesign& design, const Violation& failure);
  // Whether both are the same forced faults, which only had to last for another time.
  [[nodiscard]] bool is_same_failure(const Violation& one, const Violation& other) const;
  // Replays the known counterexamples. Returns the first that the design fails.
  std::optional<Violation> replay_all(const TriedDesign& design);
  // Runs the design with its own faults, replays the known counterexamples and searches single faults.
  Screening examine(const TriedDesign& design, Timings timings);
  // The complete search of `ackboard search`, up to the first violation of a goal that is not tolerated.
  // Precondition: examine() passed.
  Screening confirm(const TriedDesign& design);
  // If a duplicate or a loss returns once faults outlast the timers and limits that the changes raise, this
  // is a sentence that says so. Otherwise it is empty.
  std::string reliance_of(const TriedDesign& design, const std::vector<Remedy>& changes);
  // See wait_sentence().
  std::string wait_of(const TriedDesign& design);
  // Why examine() has rejected designs that violated no goal, each as the end of a sentence.
  [[nodiscard]] const std::vector<std::string>& rejections() const { return rejections_; }

 private:
  struct Counterexample {
    std::shared_ptr<const Board> board;
    std::vector<Injection> faults;
    const MeasureKind* measure;
    Duration pause;  // that the search assumed
    Scope scope;
    bool is_set;             // it has several faults, so a search of single faults does not find it
    bool is_long = false;    // the violation comes after the screen's limit on events
    bool is_forced = false;  // see forced_faults.hpp
  };

  Screening run_with_own_faults(const TriedDesign& design);
  [[nodiscard]] Duration assumed_pause(const Variant& variant) const;
  [[nodiscard]] SearchOptions limited_options(const Variant& variant) const;
  bool fails(const Variant& variant, const Counterexample& known);
  bool fails(const TriedDesign& design, const Counterexample& known);
  [[nodiscard]] std::uint64_t run_length_of(const Variant& variant) const;
  const Variant* in_scope(const TriedDesign& design, Scope scope);
  Screening search_known_places(const TriedDesign& design);
  Screening search_scopes(const TriedDesign& design, Timings timings);
  Screening search_variant(const Variant& variant, const SearchOptions& options, Scope scope);
  Screening search_completely(const Variant& searched, Scope of_searched);
  Screening learn(const Variant& variant, const std::vector<Goal>& goals, JudgedSearch search, Scope scope);

  // These are in screener_honesty.cpp.
  const TriedDesign& original_design();
  Scope smallest_scope(const TriedDesign& design);
  SearchResult force_recoveries(const Variant& variant, ReachLog& reached, bool ends_at_violation);
  Screening search_recoveries(const TriedDesign& design, ReachLog& reached);
  bool hides_recovery(const Variant& variant, ReachLog& reached);
  bool skips_work(const TriedDesign& design);
  bool postpones_failure(const TriedDesign& design);

  const Variant& original_;
  std::optional<TriedDesign> original_design_;
  std::optional<Reach> original_reach_;  // under forced faults
  std::vector<std::string> rejections_;
  ScreenOptions options_;
  std::vector<std::uint32_t> original_hits_;  // of the variant's own faults
  std::uint64_t run_length_ = 0;              // of the original, in events
  SearchSize size_;                           // of the original
  Scope small_;                               // the traffic that is searched first
  MeasureList ever_violated_;                 // by any design
  std::vector<Counterexample> known_;
  std::uint64_t work_ = 0;
};

}  // namespace ackboard
