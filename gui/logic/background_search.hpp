// A search on a thread of its own, with progress, that can be called off.
#pragma once

#include <atomic>
#include <cstdint>
#include <memory>
#include <optional>
#include <thread>

#include "verdict/search_verdict.hpp"

namespace ackboard {

struct FinishedSearch : JudgedSearch {
  Variant variant;  // that was searched
  SearchOptions options;
};

// A level's star has its own rule (levels/level/judge.hpp), which needs only the counterexamples.
enum class SearchFor : std::uint8_t { verdict, star };

inline JudgedSearch search_for(SearchFor purpose, const Variant& variant, SearchOptions options) {
  options.always_counts_work = true;
  if (purpose == SearchFor::star) return {search(variant.board, variant.goals, options)};
  return judge_search(variant, options);
}

class BackgroundSearch {
 public:
  BackgroundSearch() = default;
  ~BackgroundSearch() { cancel(); }
  BackgroundSearch(const BackgroundSearch&) = delete;
  BackgroundSearch& operator=(const BackgroundSearch&) = delete;

  // Tries every fault as the options say; the faults that the variant has hit as well. A search that still
  // runs is called off. `stop` and `progress` of the options are its own.
  void start(Variant variant, SearchOptions options, SearchFor purpose = SearchFor::verdict);
  // Calls it off and waits for it; the next check is at most a run away.
  void cancel();

  // Until its result was taken: one that ended since is still to be told.
  [[nodiscard]] bool is_running() const { return work_ != nullptr; }
  // How much of the present stage is done, and its size. The first stage with faults has the number 1.
  [[nodiscard]] std::uint32_t stage() const { return stage_; }
  [[nodiscard]] std::uint64_t judged() const { return judged_; }
  [[nodiscard]] std::uint64_t all() const { return all_; }
  // The result, once; nothing while it runs.
  std::optional<FinishedSearch> take();

 private:
  std::thread thread_;
  std::atomic<bool> stop_{false};
  std::atomic<bool> done_{false};
  std::atomic<std::uint32_t> stage_{0};
  std::atomic<std::uint64_t> judged_{0};
  std::atomic<std::uint64_t> all_{0};
  std::unique_ptr<FinishedSearch> work_;
};

}  // namespace ackboard
