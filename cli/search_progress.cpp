#include "cli/search_progress.hpp"

#include <algorithm>
#include <ostream>

#include "cli/progress.hpp"
#include "io/scenario/open_values.hpp"
#include "verdict/search/search_words.hpp"

namespace ackboard {
namespace {

std::string announced_text(const Variant& variant, const SearchOptions& options) {
  const SearchSize size = size_of_search(variant, options);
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

std::string search_progress_text(const WorkDone& work, std::chrono::milliseconds passed,
                                 std::optional<Duration> budget, std::size_t variants) {
  std::string text = budget ? bar_text(static_cast<std::uint64_t>(passed / 1ms),
                                       static_cast<std::uint64_t>(std::max<std::int64_t>(*budget / 1ms, 1)))
                            : bar_text(work.done, std::max<std::uint64_t>(work.all, 1));
  if (work.stage != nullptr)
    text +=
        std::string(" ") + work.stage + ": " + number_text(work.done) + " of " + number_text(work.all) + ",";
  text += " " + std::to_string(passed / 1s) + " s";
  if (variants == 1) return text;
  return text + ", variant " + std::to_string(work.step + 1) + " of " + std::to_string(variants);
}

void search_with_progress(const ScenarioSearch& search, const Context& context, const Console& console,
                          const std::function<void(const Context&)>& run) {
  SearchOptions options = search.options;
  options.stop = [&context] { return context.should_stop(); };
  for (const VariantSearch& each : search.variants) {
    if (has_open_values(*each.stated)) continue;
    const std::string text = announced_text(*each.stated, options);
    if (!context.should_stop()) console.error << paragraph("", text, console.error_style.columns);
  }
  const WatchedWork work(console, context, [&search](const WorkDone& now, std::chrono::milliseconds passed) {
    return search_progress_text(now, passed, search.settings.budget, search.variants.size());
  });
  run(work.context());
}

}  // namespace ackboard
