// Decides whether a changed design passes, as cheaply as possible. It remembers every counterexample that a
// search has found, and replays those before it searches again.
#pragma once

#include <cstdint>
#include <memory>
#include <optional>
#include <vector>

#include "verdict/repair/remedy.hpp"
#include "verdict/search_verdict.hpp"

namespace ackboard {

using MeasureList = std::vector<const MeasureKind*>;

struct ScreenOptions {
  SearchOptions search{};     // with most_faults 0, only the run with the variant's own faults is checked
  bool keeps_faults = false;  // the search injects the variant's own faults too
  // True: Screener::examine() also tries as many sets of several faults as the budget allows. False: it
  // leaves them to Screener::confirm().
  bool samples_sets = false;
  MeasureList tolerated_in_run{}, tolerated_in_search{};  // goals that may stay violated
};

struct TriedDesign {
  Variant variant;   // with the changes, and with its own faults
  Variant searched;  // from variant_to_search()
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
  bool passes = false;     // without a failure, false means that the design could not be judged
  JudgedSearch search{};   // the deepest search of the design
  MeasureList violated{};  // in the last run or search, tolerated goals included
};

class Screener {
 public:
  Screener(const Variant& original, ScreenOptions options);

  [[nodiscard]] const Variant& original() const { return original_; }
  // An estimate of the effort so far, in simulated events. It is the same on every machine.
  [[nodiscard]] std::uint64_t work() const { return work_; }
  [[nodiscard]] bool is_stopped() const { return options_.search.stop && options_.search.stop(); }

  // Nothing if the reader rejects the document, or notes that a changed parameter has no effect on this
  // board or product, if the real product would reject it, or if an effect is gone.
  std::optional<TriedDesign> read(const Node& document, const std::vector<Remedy>& changes);

  // Whether the design does better under the faults of this failure. It takes one run.
  bool improves_on(const TriedDesign& design, const Violation& failure);
  // Replays the known counterexamples. Returns the first that the design fails.
  std::optional<Violation> replay_all(const TriedDesign& design);
  // Runs the design with its own faults, replays the known counterexamples and searches single faults.
  Screening examine(const TriedDesign& design, Timings timings);
  // The complete search of `ackboard search`, up to the first violation. Precondition: examine() passed.
  Screening confirm(const TriedDesign& design);

 private:
  struct Counterexample {
    std::shared_ptr<const Board> board;
    std::vector<Injection> faults;
    const MeasureKind* measure;
    Duration pause;  // that the search assumed
    bool needs_burst;
    bool is_set;           // it has several faults, so a search of single faults does not find it
    bool is_long = false;  // the violation comes after the screen's limit on events
  };

  Screening run_with_own_faults(const TriedDesign& design);
  [[nodiscard]] Duration assumed_pause(const Variant& variant) const;
  [[nodiscard]] SearchOptions limited_options(const Variant& variant) const;
  bool fails(const Variant& variant, const Counterexample& known);
  bool fails(const TriedDesign& design, std::size_t counterexample, std::optional<Variant>& burst);
  Screening search_variant(const Variant& variant, const SearchOptions& options, bool is_burst);
  Screening learn(const Variant& variant, const std::vector<Goal>& goals, JudgedSearch search, bool is_burst);

  const Variant& original_;
  ScreenOptions options_;
  std::vector<std::uint32_t> original_hits_;  // of the variant's own faults
  std::uint64_t run_length_ = 0;              // of the original, in events
  std::vector<Counterexample> known_;
  std::uint64_t work_ = 0;
};

}  // namespace ackboard
