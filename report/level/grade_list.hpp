// The grades of several boards, with one row for each.
#pragma once

#include <cstddef>
#include <optional>
#include <string>
#include <vector>

#include "io/json/json.hpp"
#include "io/text/layout.hpp"
#include "levels/level/grading.hpp"

namespace ackboard {

struct GradeRow {
  std::string name;
  ExitStatus status = ExitStatus::bad_input;
  std::string remark{};  // what the next star needs, or the error
  std::string level{};
  std::optional<std::size_t> stars{};  // empty after an error
  Json grade = nullptr;                // see answer_json()
};

GradeRow grade_row(std::string name, const AnswerResult& result);

std::string grade_list_text(const std::vector<GradeRow>& rows, const Style& style);
Json grade_list_json(const std::vector<GradeRow>& rows);

}  // namespace ackboard
