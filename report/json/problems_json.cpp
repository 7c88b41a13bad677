#include "report/json/problems_json.hpp"

namespace ackboard {

namespace {

Json problem_json(const Problem& problem) {
  const bool has_place = problem.place.line > 0;
  return {{"line", has_place ? Json(problem.place.line) : Json()},
          {"column", has_place ? Json(problem.place.column) : Json()},
          {"path", problem.path},
          {"message", problem.message}};
}

}  // namespace

Json errors_json(const std::vector<Problem>& problems) {
  Json errors = Json::array();
  for (const Problem& problem : problems) {
    errors.push_back(problem_json(problem));
    errors.back()["nearest"] = text_or_null(problem.nearest);
  }
  return errors;
}

Json problems_json(const std::optional<std::string>& file, const std::vector<Problem>& problems) {
  return {
      {"schema_version", kSchemaVersion}, {"file", value_or_null(file)}, {"errors", errors_json(problems)}};
}

Json notes_json(const std::vector<Problem>& notes) {
  Json list = Json::array();
  for (const Problem& note : notes) list.push_back(problem_json(note));
  return list;
}

}  // namespace ackboard
