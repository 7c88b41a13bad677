#include "report/text/measure_terms.hpp"

#include <algorithm>
#include <array>
#include <string_view>

#include "io/text/quoted_text.hpp"
#include "report/text/result_text.hpp"

namespace ackboard {
namespace {

constexpr std::array<std::string_view, 10> kSelfExplanatoryMeasures{
    "duplicates", "jobs_charged_twice", "completion_time", "lost_writes",  "dead_lettered",
    "error_rate", "monthly_cost",       "deliveries",      "redeliveries", "throughput"};

std::string definition_of_measure(const MeasureKind& measure) {
  const std::string label(measure.label);
  if (!measure.effect.empty()) {
    const std::string_view of_all = measure.label.substr(0, measure.label.rfind(" of "));
    return label + ": counts only the effect " + in_quotes(measure.effect) + ". " + in_quotes(of_all) +
           " counts every effect.";
  }
  const bool is_clear = measure.name.starts_with("latency") ||
                        std::find(kSelfExplanatoryMeasures.begin(), kSelfExplanatoryMeasures.end(),
                                  measure.name) != kSelfExplanatoryMeasures.end();
  return is_clear ? std::string() : label + ": " + std::string(measure.meaning);
}

}  // namespace

std::vector<std::string> measure_definitions(const std::vector<const MeasureKind*>& measures) {
  std::vector<std::string> definitions;
  for (const MeasureKind* measure : measures) add_once(definitions, definition_of_measure(*measure));
  return definitions;
}

}  // namespace ackboard
