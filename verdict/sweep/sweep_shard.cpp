#include "verdict/sweep/sweep_shard.hpp"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <expected>
#include <stdexcept>

#include "io/json/stored_values.hpp"
#include "io/text/older_names.hpp"
#include "io/values/goal_text.hpp"

namespace ackboard {
namespace {

constexpr std::string_view kStartOfSweepShard = R"({"sweep_shard":)";

std::string shard_checksum(std::string_view line) {
  return "end " + hexadecimal(XXH3_64bits(line.data(), line.size()));
}

Json plan_json(const SweepPlan& plan) {
  Json axes = Json::array();
  for (const SweepAxis& axis : plan.axes) axes.push_back({{"path", axis.path}, {"values", axis.values}});
  return {{"engine", kEngine},
          {"file", plan.file},
          {"text", std::vector<std::uint8_t>(plan.text.begin(), plan.text.end())},  // it may be UTF-16
          {"set", plan.read.set},
          {"seed", plan.read.seed ? Json(*plan.read.seed) : Json()},
          {"variants", plan.read.variants},
          {"switches", plan.read.switches.choices},
          {"axes", std::move(axes)},
          {"seeds", plan.seeds},
          {"minimize", plan.minimize}};
}

SweepPlan plan_of_json(const Json& json) {
  SweepPlan plan;
  json.at("file").get_to(plan.file);
  for (const Json& byte : json.at("text")) plan.text += static_cast<char>(byte.get<std::uint8_t>());
  json.at("set").get_to(plan.read.set);
  if (!json.at("seed").is_null()) plan.read.seed = json.at("seed").get<std::uint64_t>();
  json.at("variants").get_to(plan.read.variants);
  json.at("switches").get_to(plan.read.switches.choices);
  for (const Json& axis : json.at("axes"))
    plan.axes.push_back(
        {axis.at("path").get<std::string>(), axis.at("values").get<std::vector<std::string>>()});
  json.at("seeds").get_to(plan.seeds);
  json.at("minimize").get_to(plan.minimize);
  return plan;
}

Json interval_json(const std::optional<RateInterval>& interval) {
  return interval ? Json{{"low", interval->low}, {"high", interval->high}} : Json();
}

std::optional<RateInterval> interval_of_json(const Json& json) {
  if (json.is_null()) return std::nullopt;
  return RateInterval{json.at("low").get<double>(), json.at("high").get<double>()};
}

Json sweep_measure_json(const SweepMeasure& each) {
  const MeasureKind& measure = *each.measure;
  Json json = {{"label", label_text(measure)},
               {"unit", unit_name(measure)},
               {"goal", text_or_null(each.goal)},
               {"met", each.is_met},
               {"largest", amount_json(measure.unit, each.largest)},
               {"worst", amount_json(measure.unit, each.worst)},
               {"text", measure_text(measure, each.worst)}};
  if (each.total) json["total"] = *each.total;
  if (each.per_job) json["per_job"] = interval_json(each.per_job);
  json["implied"] = each.is_implied;
  return json;
}

SweepMeasure measure_of_json(const std::string& name, const Json& json) {
  SweepMeasure each{measure_named(name)};
  if (each.measure == nullptr) throw std::logic_error("a shard has the unknown measure " + name);
  if (json.at("goal").is_string()) json.at("goal").get_to(each.goal);
  json.at("met").get_to(each.is_met);
  json.at("implied").get_to(each.is_implied);
  each.largest = amount_of_json(each.measure->unit, json.at("largest"));
  each.worst = amount_of_json(each.measure->unit, json.at("worst"));
  if (json.contains("total")) each.total = json.at("total").get<std::uint64_t>();
  each.per_job = interval_of_json(member_of(json, "per_job"));
  return each;
}

SweepRow row_of_json(const Json& json) {
  SweepRow row{.variant = json.at("variant").get<std::string>(), .conclusion = Conclusion::error};
  json.at("values").get_to(row.values);
  json.at("seed").get_to(row.seed);
  for (const Conclusion each : {Conclusion::pass, Conclusion::fail, Conclusion::inconclusive}) {
    if (json.at("verdict") == Json(conclusion_name(each))) row.conclusion = each;
  }
  json.at("jobs").get_to(row.jobs);
  json.at("random").get_to(row.is_random);
  json.at("failed_seeds").get_to(row.failed_seeds);
  if (row.failed_seeds > 0) row.first_failed_seed = json.at("first_failed_seed").get<std::uint64_t>();
  row.per_seed = interval_of_json(json.at("per_seed"));
  for (const auto& item : json.at("measures").items())
    row.measures.push_back(measure_of_json(item.key(), item.value()));
  json.at("reasons").get_to(row.reasons);
  return row;
}

}  // namespace

Json sweep_row_json(const SweepRow& row) {
  Json measures = Json::object();
  for (const SweepMeasure& each : row.measures)
    measures[report_name(*each.measure)] = sweep_measure_json(each);
  return {{"variant", row.variant},
          {"values", row.values},
          {"seed", row.seed},
          {"verdict", conclusion_name(row.conclusion)},
          {"jobs", row.jobs},
          {"random", row.is_random},
          {"failed_seeds", row.failed_seeds},
          {"first_failed_seed", value_or_null(row.first_failed_seed)},
          {"per_seed", interval_json(row.per_seed)},
          {"measures", std::move(measures)},
          {"reasons", row.reasons}};
}

std::string sweep_shard_text(const SweepPlan& plan, const SweepRows& rows) {
  Json list = Json::array();
  for (const std::optional<SweepRow>& row : rows) list.push_back(row ? sweep_row_json(*row) : Json());
  const std::string line = json_line(Json{{"sweep_shard", plan_json(plan)}, {"rows", std::move(list)}}, true);
  return line + '\n' + shard_checksum(line) + '\n';
}

bool is_sweep_shard(std::string_view text) { return text.starts_with(kStartOfSweepShard); }

std::expected<void, std::string> read_sweep_shard(std::string_view text, SweepPlan& plan, SweepRows& rows) {
  if (!is_sweep_shard(text)) return std::unexpected("is not a shard of a sweep, but the first file is");
  const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
  if (text.find(shard_checksum(line), line.size()) == std::string_view::npos)
    return std::unexpected("is incomplete or damaged; run that shard again");
  const Json shard = parsed_json(line);
  const Json &its_plan = shard.at("sweep_shard"), &its_rows = shard.at("rows");
  if (its_plan.at("engine") != kEngine) return std::unexpected("comes from another version of Ackboard");
  if (rows.empty()) {
    plan = plan_of_json(its_plan);
    rows.resize(its_rows.size());
  }
  if (its_plan != plan_json(plan)) return std::unexpected("belongs to another sweep than the first file");
  for (std::size_t at = 0; at < its_rows.size(); ++at) {
    if (!its_rows[at].is_null()) rows.at(at) = row_of_json(its_rows[at]);
  }
  return {};
}

}  // namespace ackboard
