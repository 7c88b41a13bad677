// How much a search has to try: said before it begins, and how far it is while it goes on.
#pragma once

#include <chrono>
#include <cstdint>
#include <optional>
#include <string>
#include <utility>

#include "cli/console.hpp"
#include "verdict/search/scenario_search.hpp"

namespace ackboard {

// "[###.................] pairs, 3 s, about 20 s left, variant 1 of 2". The bar is the share of the estimated
// time that has passed, and keeps its length when the estimate grows.
class SearchProgress {
 public:
  SearchProgress(SearchPolicy settings, std::size_t variants)
      : settings_(std::move(settings)), variants_(variants) {}

  std::string text(const WorkDone& work, std::chrono::milliseconds passed);

 private:
  using Seconds = std::chrono::duration<double>;

  [[nodiscard]] Seconds left_of_variant() const;

  SearchPolicy settings_;
  std::size_t variants_, thousandths_ = 0;
  WorkDone work_;
  Seconds now_{}, stage_start_{}, variant_start_{};
};

// Calls `run` with a context that shows progress.
void show_search_progress(const ScenarioSearch& search, const Context& context, const Console& console,
                          const std::function<void(const Context&)>& run);
// Says on standard error how much there is to try, and then calls show_search_progress().
void search_with_progress(const ScenarioSearch& search, const Context& context, const Console& console,
                          const std::function<void(const Context&)>& run);

}  // namespace ackboard
