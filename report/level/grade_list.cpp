#include "report/level/grade_list.hpp"

#include <algorithm>
#include <utility>

#include "io/text/unit_text.hpp"
#include "report/level/answer.hpp"

namespace ackboard {

GradeRow grade_row(std::string name, const AnswerResult& result) {
  return {std::move(name),
          status_of(result),
          missing_star_words(result),
          result.level->name,
          result.judgement.stars.count(),
          answer_json(result)};
}

std::string grade_list_text(const std::vector<GradeRow>& rows, const Style& style) {
  constexpr std::size_t kHeadWidth = 5, kLeastRemarkWidth = 30;
  std::size_t names = kHeadWidth, levels = kHeadWidth, passed = 0, errors = 0;
  for (const GradeRow& row : rows) {
    names = std::max(names, display_width(printable(row.name)));
    levels = std::max(levels, row.level.size());
    passed += std::size_t{row.status == ExitStatus::all_met};
    errors += std::size_t{!row.stars};
  }
  const auto line = [&](const std::string& name, const std::string& level, const std::string& stars,
                        const std::string& remark) {
    const std::string cells = padded(printable(name), names + kColumnGap) +
                              padded(level, levels + kColumnGap) + padded(stars, kHeadWidth + kColumnGap);
    if (remark.empty()) return without_end_spaces(cells) + "\n";
    return paragraph(cells, printable(remark),
                     std::max(style.columns, display_width(cells) + kLeastRemarkWidth));
  };
  std::string text = inked(style, Ink::bold, line("board", "level", "stars", "why not more"));
  for (const GradeRow& row : rows) {
    text += row.stars ? line(row.name, row.level, std::to_string(*row.stars), row.remark)
                      : line(row.name, "-", "-", "Error: " + row.remark);
  }
  return text + "\n" + counted(rows.size(), "board") + ": " + number_text(passed) +
         " with at least one star" + (errors > 0 ? ", " + number_text(errors) + " not graded.\n" : ".\n");
}

Json grade_list_json(const std::vector<GradeRow>& rows) {
  Json boards = Json::array();
  for (const GradeRow& row : rows) {
    boards.push_back({{"name", printable(row.name)},
                      {"status", static_cast<int>(row.status)},
                      {"error", row.stars ? Json() : Json(printable(row.remark))},
                      {"grade", row.grade}});
  }
  return {{"schema_version", kSchemaVersion}, {"engine", kEngine}, {"boards", std::move(boards)}};
}

}  // namespace ackboard
