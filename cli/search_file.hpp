// The search of one scenario file: chooses its variants, searches them, and saves the counterexample.
#pragma once

#include <optional>
#include <vector>

#include "cli/commands.hpp"
#include "cli/input.hpp"
#include "cli/search.hpp"

namespace ackboard {

SearchOptions search_options_of(const Scenario& scenario, const SearchArguments& arguments);

class FileSearch {
 public:
  // Precondition: `file` has a scenario. `arguments` must outlive this object.
  FileSearch(const ScenarioFile& file, const SearchArguments& arguments);
  FileSearch(const FileSearch&) = delete;
  FileSearch& operator=(const FileSearch&) = delete;

  // Whether every variant is expected to fail, so that there is nothing to search.
  [[nodiscard]] bool is_empty() const { return variants_.empty(); }
  // Why the file cannot be searched. An empty search is one of the reasons.
  [[nodiscard]] const std::vector<Problem>& problems() const { return problems_; }

  // Precondition: there are no problems. Returns the status of the file. Progress goes to `console`.
  ExitStatus run(std::optional<Duration> budget, Console& console);

  // The variants of result(), as the file has them. The search itself may have added jobs to a copy.
  [[nodiscard]] const std::vector<Variant>& variants() const { return variants_; }
  [[nodiscard]] const ScenarioSearch& result() const { return search_; }

 private:
  const SearchArguments& arguments_;
  ScenarioSearch search_;
  std::vector<Variant> variants_;
  std::vector<Problem> problems_;
  SearchParts own_shard_;
};

}  // namespace ackboard
