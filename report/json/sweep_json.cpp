#include "report/json/sweep_json.hpp"

#include "io/text/older_names.hpp"
#include "report/json/problems_json.hpp"
#include "verdict/sweep/sweep_shard.hpp"

namespace ackboard {

Json sweep_json(const SweepResult& sweep) {
  Json rows = Json::array();
  for (const SweepRow& row : sweep.rows) rows.push_back(sweep_row_json(row));
  return {{"schema_version", kSchemaVersion},
          {"engine", kEngine},
          {"command", "sweep"},
          {"status", static_cast<int>(sweep.status)},
          {"file", sweep.file},
          {"scenario", sweep.scenario},
          {"paths", sweep.paths},
          {"seeds", sweep.seeds},
          {"minimize", sweep.minimize != nullptr ? Json(report_name(*sweep.minimize)) : Json()},
          {"best", value_or_null(sweep.best)},
          {"rows", std::move(rows)},
          {"notes", notes_json(sweep.notes)}};
}

}  // namespace ackboard
