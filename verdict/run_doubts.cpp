#include "verdict/run_doubts.hpp"

#include <algorithm>
#include <any>

#include "io/scenario/open_values.hpp"
#include "io/scenario/unchecked_effects.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/value_text.hpp"
#include "sim/parts/broker.hpp"
#include "sim/queues/products.hpp"

namespace ackboard {
namespace {

bool asks_for(const Variant& variant, std::string_view measure) {
  return std::any_of(variant.goals.begin(), variant.goals.end(),
                     [measure](const Goal& goal) { return goal.measure->name == measure; });
}

// A goal on "effects" says something about duplicates only if it has an upper bound.
bool covers_duplicates_of(const Goal& goal, std::string_view effect) {
  const MeasureKind& measure = *goal.measure;
  if (measure.told_by != ToldBy::duplicate) return false;
  if (!measure.effect.empty() && measure.effect != effect) return false;
  if (measure.name.starts_with("effects")) return goal.most.has_value();
  return measure.name != "jobs_charged_twice" || effect == "charge";
}

}  // namespace

std::vector<std::string_view> effects_without_duplicate_goal(const Variant& variant) {
  std::vector<std::string_view> effects = effect_names(variant.board);
  for (const Goal& goal : variant.goals)
    std::erase_if(effects, [&goal](std::string_view effect) { return covers_duplicates_of(goal, effect); });
  return effects;
}

std::optional<std::string> doubt_about_uncovered_duplicates(const Variant& variant, const RunReport& report) {
  // Only a board with several effects has a measure for each.
  const bool has_one_effect = effect_names(variant.board).size() == 1;
  const std::vector<std::string_view> uncovered = effects_without_duplicate_goal(variant);
  std::vector<std::string> found;
  std::string measure;
  for (const std::string_view effect : uncovered) {
    const std::string name = has_one_effect ? "duplicates" : "duplicates of " + std::string(effect);
    const std::int64_t count = value_of(report, name).value_or(0);
    if (count == 0) continue;
    measure = found.empty() ? name : "duplicates";
    found.push_back(counted(static_cast<std::size_t>(count), "duplicate") + " of " + in_quotes(effect));
  }
  if (found.empty()) return std::nullopt;
  return "no goal covers its " + listed(found) + " (add " + in_quotes(measure) +
         R"(: "none", or "any" to allow them))";
}

std::optional<std::string> doubt_about_replaced_faults(const Variant& variant) {
  if (!variant.leaves_faults_untested) return std::nullopt;
  return R"(its "faults" replace those of the file, and no variant keeps them (write "more_faults" to add to )"
         "them, or remove them from the file)";
}

std::optional<std::int64_t> value_of(const RunReport& report, std::string_view measure) {
  const auto result = std::find_if(report.measures.begin(), report.measures.end(),
                                   [&](const MeasureResult& each) { return each.measure->name == measure; });
  return result == report.measures.end() ? std::nullopt : result->value;
}

bool is_settled(const RunReport& report) {
  return value_of(report, "settled").value_or(report.outcome.ending == Ending::drained ? 1 : 0) != 0;
}

std::vector<std::string> doubts_of(const Variant& variant, const RunReport& report) {
  std::vector<std::string> doubts = variant.doubts;
  for (std::string& doubt : doubts_about_blind_goals(variant)) doubts.push_back(std::move(doubt));
  for (const std::size_t at : idle_faults(variant.board, report.faults)) {
    doubts.push_back("`faults." + std::to_string(at) + "` (" + fault_text(variant.board.faults[at]) +
                     ") was never triggered; if that is intended, add \"optional\": true to it");
  }
  for (const Part& part : variant.board.parts) {
    if (part.role != Role::broker || !asks_for(variant, "order_kept")) continue;
    const auto& params = *std::any_cast<BrokerParams>(&part.params);
    if (!params.product || promises_order(*params.product) || params.message_groups) continue;
    doubts.push_back(std::string(queue_product_names()[static_cast<std::size_t>(*params.product)]) +
                     " does not guarantee order, so the real broker may reorder these messages");
  }
  // Real ones come again as soon as the consumer restarts, or when the broker has waited long enough.
  const bool holds_messages = is_settled(report) && !value_of(report, "drain_time");
  if (holds_messages && !asks_for(variant, "drain_time")) {
    doubts.push_back(
        "a broker or an outbox still holds messages at the end of the run; add a goal on drain_time, or "
        "\"drain_time\": \"any\" if that is intended");
  }
  return doubts;
}

}  // namespace ackboard
