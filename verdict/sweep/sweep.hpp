// Runs a scenario for every combination of some parameter values.
#pragma once

#include <cstdint>
#include <expected>
#include <optional>
#include <string>
#include <vector>

#include "io/scenario/scenario_file.hpp"
#include "verdict/context.hpp"
#include "verdict/exit_status.hpp"
#include "verdict/sweep/axis.hpp"
#include "verdict/sweep/sweep_row.hpp"

namespace ackboard {

// Everything that decides the result of a sweep.
struct SweepPlan {
  std::string file, text;
  ReadOptions read;
  std::vector<SweepAxis> axes;
  std::uint64_t seeds = 1;
  std::string minimize;  // a measure; empty: none
};

// By their number. A row that has not run is empty.
using SweepRows = std::vector<std::optional<SweepRow>>;

struct SweepResult {
  std::string file, scenario;
  std::vector<std::string> paths;  // of the axes
  std::uint64_t seeds = 1;
  const MeasureKind* minimize = nullptr;
  std::vector<SweepRow> rows{};
  std::vector<Problem> notes{};       // those that every row has
  std::optional<std::size_t> best{};  // the first passing row with the least value on its worst seed
  ExitStatus status = ExitStatus::all_met;
};

class Sweep {
 public:
  using Reader = ScenarioFile (*)(const std::string& file, std::string text, const ReadOptions& options);

  // Reads every combination. `plan` must outlive this object.
  Sweep(const SweepPlan& plan, Reader read);

  // Holds an error if the sweep cannot run. The other functions require that there is none.
  [[nodiscard]] const std::expected<void, InputError>& validity() const { return validity_; }

  // Fills in the empty rows of this shard (from 1), unless it is interrupted. Progress counts runs.
  void run(SweepRows& rows, std::uint32_t shard, std::uint32_t shards, const Context& context) const;

  // Precondition: no row is empty.
  [[nodiscard]] SweepResult result(SweepRows rows) const;

 private:
  std::expected<void, InputError> validate();
  [[nodiscard]] std::vector<std::string> values_at(std::size_t point) const;
  [[nodiscard]] ScenarioFile read_at(std::size_t point) const;
  [[nodiscard]] std::optional<SweepRow> run_row(std::size_t number, RowRun run) const;

  const SweepPlan& plan_;
  Reader read_;
  std::size_t points_ = 1,
              variants_ = 1;  // a point is a combination of values; the last axis changes fastest
  std::string name_;
  std::vector<Problem> notes_;
  std::expected<void, InputError> validity_;
};

}  // namespace ackboard
