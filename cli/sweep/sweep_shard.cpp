#include "cli/sweep/sweep_shard.hpp"

#define XXH_INLINE_ALL
#include <xxhash.h>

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
  for (const Json& axis : json.at("axes"))
    plan.axes.push_back(
        {axis.at("path").get<std::string>(), axis.at("values").get<std::vector<std::string>>()});
  json.at("seeds").get_to(plan.seeds);
  json.at("minimize").get_to(plan.minimize);
  return plan;
}

}  // namespace

std::string sweep_shard_text(const SweepPlan& plan, const std::vector<Json>& rows) {
  const std::string line = Json{{"sweep_shard", plan_json(plan)}, {"rows", rows}}.dump(
      -1, ' ', true, Json::error_handler_t::replace);
  return line + '\n' + shard_checksum(line) + '\n';
}

bool is_sweep_shard(std::string_view text) { return text.starts_with(kStartOfSweepShard); }

std::string read_sweep_shard(std::string_view text, SweepArguments& arguments) {
  if (!is_sweep_shard(text)) return "is not a shard of a sweep, but the first file is";
  const std::string_view line = text.substr(0, text.find_first_of("\r\n"));
  if (text.find(shard_checksum(line), line.size()) == std::string_view::npos)
    return "is incomplete or damaged; run that shard again";
  const Json shard = Json::parse(line);
  const Json& plan = shard.at("sweep_shard");
  if (plan.at("engine") != kEngine) return "comes from another version of Ackboard";
  const Json& rows = shard.at("rows");
  if (arguments.known.empty()) {
    arguments.plan = plan_of_json(plan);
    arguments.known.resize(rows.size());
  }
  if (plan != plan_json(arguments.plan)) return "belongs to another sweep than the first file";
  for (std::size_t at = 0; at < rows.size(); ++at) {
    if (!rows[at].is_null()) arguments.known.at(at) = rows[at];
  }
  return {};
}

}  // namespace ackboard
