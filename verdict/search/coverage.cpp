#include "verdict/search/coverage.hpp"

#include <array>

#include "sim/parts/effect_layout.hpp"

namespace ackboard {
namespace {

using PointKind = CoveragePoint::Kind;

bool has_step(std::uint32_t steps, std::size_t at) { return (steps >> at & 1U) != 0; }

std::string stated_step_words(const Board& board, const Part& part, const BoardStep& step) {
  const StatedStep stated = stated_step(part, step);
  std::string what(step.undoes ? "undo" : step.kind->name);
  if (has_effect(step.role)) what += " `" + board.effects_of(part)[step.effect].name + '`';
  return "step " + std::to_string(stated.place + 1) + " of " +
         (stated.is_giving_up ? "on_giving_up of " : "") + part.drafted + " (" + what + ")";
}

CoveragePoint point_of_step(const Board& board, const Part& part, const Reach::OfPart& reach,
                            std::size_t at) {
  const BoardStep& step = part.steps[at];
  const StatedStep stated = stated_step(part, step);
  const std::string path =
      "board." + part.drafted + '.' + std::string(stated.list()) + '.' + std::to_string(stated.place);
  if (step.role != StepRole::tests) {
    const bool has_list_begun = has_step(reach.begun, stated.is_giving_up ? part.handler_steps : 0);
    const bool stands_for_handler =
        !has_list_begun && !stated.is_giving_up && step.stated == part.steps.front().stated;
    return {
        .kind = PointKind::step,
        .name = part.drafted,
        .path = path,
        .words = stands_for_handler ? "the handler of " + part.drafted : stated_step_words(board, part, step),
        .is_reached = has_step(reach.begun, at),
        .is_implied = !has_list_begun && !stands_for_handler,
        .step = at};
  }
  const std::string key = step.condition.wants ? "if" : "unless";
  return {.kind = PointKind::branch,
          .name = part.drafted,
          .path = path + '.' + key,
          .words = "skipping " + stated_step_words(board, part, part.steps[step.condition.guards]) + " by `" +
                   key + ' ' + (step.condition.wants ? stated.step.if_true : stated.step.unless) + '`',
          .is_reached = has_step(reach.diverted, at),
          .is_implied = !has_step(reach.begun, at),
          .step = at};
}

void add_points_of(const Board& board, const Part& part, const Reach::OfPart& reach,
                   std::vector<CoveragePoint>& points) {
  const std::string path = "board." + part.drafted;
  if (part.role == Role::scheduler)
    points.push_back({PointKind::scan, part.drafted, path,
                      "a scan of " + part.drafted + " that selects a job", reach.has_selected});
  for (std::size_t at = 0; at < part.steps.size(); ++at) {
    if (at == part.handler_steps)
      points.push_back({PointKind::compensation, part.drafted, path + ".on_giving_up",
                        "on_giving_up of " + part.drafted, has_step(reach.begun, at), reach.begun == 0, at});
    points.push_back(point_of_step(board, part, reach, at));
  }
}

}  // namespace

std::string_view name_of(CoveragePoint::Kind kind) {
  constexpr std::array<std::string_view, 5> kNames{"step", "branch", "compensation", "scan", "outcome"};
  return kNames.at(index(kind));
}

Reach::OfPart reach_of(const Board& board, const Reach& reach, const Part& part) {
  Reach::OfPart sum;
  for (std::size_t at = 0; at < std::min(board.parts.size(), reach.parts.size()); ++at) {
    if (board.parts[at].first_replica == part.first_replica) sum.add(reach.parts[at]);
  }
  return sum;
}

std::vector<CoveragePoint> coverage_points(const Board& board, const Reach& reach) {
  std::vector<CoveragePoint> points;
  for (const Part& part : board.parts) {
    if (&board.parts[part.first_replica] == &part)
      add_points_of(board, part, reach_of(board, reach, part), points);
  }
  for (std::size_t at = 0; at < board.outcomes.size(); ++at) {
    const std::string& name = board.outcomes[at].name;
    points.push_back({PointKind::outcome, name, "outcomes." + name, "the outcome `" + name + '`',
                      (reach.outcomes >> at & 1U) != 0});
  }
  return points;
}

}  // namespace ackboard
