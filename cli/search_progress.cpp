#include "cli/search_progress.hpp"

#include <algorithm>
#include <ostream>

#include "cli/progress.hpp"
#include "io/scenario/open_values.hpp"
#include "verdict/search/search_words.hpp"

namespace ackboard {
namespace {

std::string announced_text(const Variant& variant, const SearchOptions& options, const SearchSize& size) {
  const std::string head =
      variant.name == "default" ? "Searching: " : "Searching " + printable(variant.name) + ": ";
  if (size.chooses_jobs)
    return head + "the first jobs in depth, then chosen jobs of all " + number_text(variant.board.jobs) + ".";
  const std::string more = options.most_faults == 1   ? "."
                           : options.most_faults == 2 ? ", then pairs."
                                                      : ", then pairs and larger sets.";
  return head +
         (size.is_endless ? "the single faults at the start of a run that never finishes"
                          : schedules_text(size.single_faults, 1)) +
         more +
         (size.is_large ? " This can take long. Without --faults and --kinds, the search chooses jobs." : "");
}

}  // namespace

// A stage's size is known only when it starts. The later stages usually take a certain share of the time
// before them, and their limits on work keep that short.
SearchProgress::Seconds SearchProgress::left_of_variant() const {
  constexpr double kAfterMargins = 0.1, kAfterLastFaults = 0.4, kAfterEarlyStage = 1.5;
  constexpr Seconds kLongestRest = 1min;
  const std::string_view stage = work_.stage == nullptr ? "" : work_.stage;
  const bool is_margins = stage == "margins", is_timed = stage == "timed pairs";
  const Seconds spent = now_ - variant_start_;
  Seconds left = (now_ - stage_start_) * static_cast<double>(work_.all - std::min(work_.done, work_.all)) /
                 static_cast<double>(std::max<std::uint64_t>(work_.done, 1));
  // These stages end at their limit on work, often long before their last task.
  if (is_margins) left = std::min(left, spent * kAfterMargins);
  if (work_.done == 0 || (is_timed && !settings_.tries_all_timings)) left = std::min(left, spent);
  const double share = is_margins                               ? kAfterMargins
                       : is_timed || settings_.most_faults == 1 ? kAfterLastFaults
                                                                : kAfterEarlyStage;
  return left + std::min((spent + left) * share, kLongestRest);
}

std::string SearchProgress::text(const WorkDone& work, std::chrono::milliseconds passed) {
  constexpr std::size_t kWholeBar = 1000;
  // A new stage has started at some time since the previous call.
  if (work.step != work_.step || work.stage != work_.stage || work.all != work_.all || work.done < work_.done)
    stage_start_ = (now_ + passed) / 2;
  if (work.step != work_.step) variant_start_ = stage_start_;
  work_ = work;
  now_ = passed;
  Seconds whole =
      (now_ + left_of_variant()) * static_cast<double>(variants_) / static_cast<double>(work.step + 1);
  if (settings_.budget) whole = std::clamp<Seconds>(*settings_.budget, now_, std::max(whole, now_));
  if (whole > 0s)
    thousandths_ = std::max(thousandths_, static_cast<std::size_t>(now_ / whole * double{kWholeBar}));
  std::string text = bar_text(thousandths_, kWholeBar) + " " +
                     (work.stage == nullptr ? "starting" : work.stage) + ", " + std::to_string(passed / 1s) +
                     " s, " +
                     time_left_text(std::chrono::duration_cast<std::chrono::milliseconds>(whole - now_));
  if (variants_ == 1) return text;
  return text + ", variant " + std::to_string(work.step + 1) + " of " + std::to_string(variants_);
}

void search_with_progress(const ScenarioSearch& search, const Context& context, const Console& console,
                          const std::function<void(const Context&)>& run) {
  SearchOptions options = search.options;
  options.stop = [&context] { return context.should_stop(); };
  for (const VariantSearch& each : search.variants) {
    if (has_open_values(*each.stated)) continue;
    const SearchSize size = size_of_search(*each.stated, options);
    // A terminal has the progress line, so it needs only a warning.
    if (console.progress == ProgressShown::in_place && (size.chooses_jobs || !size.is_large)) continue;
    const std::string text = announced_text(*each.stated, options, size);
    if (!context.should_stop()) console.error << paragraph("", text, console.error_style.columns);
  }
  show_search_progress(search, context, console, run);
}

void show_search_progress(const ScenarioSearch& search, const Context& context, const Console& console,
                          const std::function<void(const Context&)>& run) {
  SearchProgress progress(search.settings, search.variants.size());
  const WatchedWork work(console, context,
                         [&progress](const WorkDone& now, std::chrono::milliseconds passed) {
                           return progress.text(now, passed);
                         });
  run(work.context());
}

}  // namespace ackboard
