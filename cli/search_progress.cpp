#include "cli/search_progress.hpp"

#include <algorithm>
#include <ostream>
#include <vector>

#include "cli/progress.hpp"
#include "io/scenario/open_values.hpp"
#include "io/text/unit_text.hpp"
#include "verdict/search/search_words.hpp"

namespace ackboard {
namespace {

// Sets of so many, whatever their order.
double sets_of(std::uint64_t all, std::uint32_t faults) {
  double sets = 1;
  for (std::uint32_t taken = 0; taken < faults; ++taken) {
    if (taken >= all) return 0;
    sets *= static_cast<double>(all - taken) / (taken + 1);
  }
  return sets;
}

// Two digits of it: an estimate has no more. Beyond what anybody could try one number is as good as another.
std::uint64_t rough(double estimate) {
  constexpr double most = 1e18;
  const double capped = std::min(estimate, most);
  std::uint64_t unit = 1;
  while (capped / static_cast<double>(unit) >= 100) unit *= 10;
  return static_cast<std::uint64_t>(capped / static_cast<double>(unit) + 0.5) * unit;
}

// Says how much there is to try, and returns of how many schedules in all that is; 0: not known.
double announce(const ScenarioSearch& search, const Context& context, const Console& console) {
  const SearchPolicy& settings = search.settings;
  double expected = 0;
  bool all_known = true;
  for (const VariantSearch& each : search.variants) {
    const Variant& variant = *each.stated;
    const std::string name = printable(variant.name);
    if (has_open_values(variant)) continue;
    if (const auto single_faults = count_faults(variant, search.options, context)) {
      console.error << paragraph("", announced_text(name, *single_faults, search.options.most_faults),
                                 console.error_style.columns);
      expected += expected_schedules(*single_faults, search.options.most_faults);
      continue;
    }
    all_known = false;
    // Faults can come at every moment of a run, and this one has no last moment.
    if (context.should_stop() || settings.budget || settings.most_schedules) continue;
    console.error << name << " never finishes, even without a fault, so the search can take very long. "
                  << "Limit it with --budget 10s or --max-schedules 100000.\n";
  }
  if (settings.most_schedules)
    return std::min(all_known ? expected : 1e18, static_cast<double>(*settings.most_schedules));
  return all_known ? expected : 0;
}

}  // namespace

double expected_schedules(const SingleFaults& single_faults, std::uint32_t most_faults) {
  double sum = 1 + static_cast<double>(single_faults.all);
  for (std::uint32_t faults = 2; faults <= most_faults; ++faults)
    sum += sets_of(single_faults.together, faults);
  return sum;
}

std::string announced_text(const std::string& name, const SingleFaults& single_faults,
                           std::uint32_t most_faults) {
  std::vector<std::string> more;
  for (std::uint32_t faults = 2; faults <= most_faults; ++faults) {
    const std::uint64_t sets = rough(sets_of(single_faults.together, faults));
    if (sets > 0) more.push_back(schedules_text(sets, faults));
  }
  const std::string text = "Searching " + name + ": " + schedules_text(single_faults.all, 1);
  return text + (more.empty() ? "." : " and about " + listed(more) + ".");
}

std::string search_progress_text(const SearchProgress& progress) {
  const auto elapsed = static_cast<std::uint64_t>(std::max<std::int64_t>(progress.passed.count(), 1));
  const std::uint64_t expected = rough(progress.expected);
  std::string text;
  if (progress.budget) {
    const auto budget = std::chrono::ceil<std::chrono::milliseconds>(*progress.budget).count();
    text = bar_text(elapsed, static_cast<std::uint64_t>(budget)) + " ";
  } else if (expected > 0) {
    text = bar_text(progress.schedules, expected) + " ";
  }
  text += number_text(progress.schedules);
  if (expected > 0) text += " of about " + number_text(expected);
  text += " fault schedules, " + number_text(progress.schedules * 1000 / elapsed) + "/s, " +
          std::to_string(elapsed / 1000) + " s";
  if (progress.variants == 1) return text;
  return text + ", variant " + std::to_string(progress.variant) + " of " + std::to_string(progress.variants);
}

void search_with_progress(const ScenarioSearch& search, const Context& context, const Console& console,
                          const std::function<void(const Context&)>& run) {
  const SearchProgress plan{.budget = search.settings.budget,
                            .expected = announce(search, context, console),
                            .variants = search.variants.size()};
  const WatchedWork work(console, context, [&plan](const WorkDone& now, std::chrono::milliseconds passed) {
    return search_progress_text({now.done, passed, plan.budget, plan.expected, now.step + 1, plan.variants});
  });
  run(work.context());
}

}  // namespace ackboard
