#include "verdict/search/coverage.hpp"

#include <array>

#include "sim/parts/effect_layout.hpp"

namespace ackboard {
namespace {

using PointKind = CoveragePoint::Kind;

bool has_step(std::uint32_t steps, std::size_t at) { return (steps >> at & 1U) != 0; }

// "worker", or "the handler `place` of orders".
std::string owner_words(const Board& board, const BoardHandler& handler) {
  const std::string& worker = board.part_of(handler).drafted;
  return handler.name().empty() ? worker : "the handler `" + handler.name() + "` of " + worker;
}

std::string stated_step_words(const Board& board, const BoardHandler& handler, const BoardStep& step) {
  const StatedStep stated = stated_step(handler, step);
  std::string what(step.undoes ? "undo" : step.kind->name);
  if (has_effect(step.role)) what += " `" + board.effects_of(handler)[step.effect].name + '`';
  return "step " + std::to_string(stated.place + 1) + " of " +
         (stated.is_giving_up ? "on_giving_up of " : "") + owner_words(board, handler) + " (" + what + ")";
}

CoveragePoint point_of_step(const Board& board, const BoardHandler& handler, const Reach::OfHandler& reach,
                            std::size_t at) {
  const BoardStep& step = handler.steps[at];
  const StatedStep stated = stated_step(handler, step);
  CoveragePoint point{.kind = PointKind::step,
                      .name = board.part_of(handler).drafted,
                      .path = path_of_step(board, handler, step),
                      .words = {},
                      .handler = board.id_of(handler),
                      .step = at};
  if (step.role != StepRole::tests) {
    const bool has_list_begun = has_step(reach.begun, stated.is_giving_up ? handler.handler_steps : 0);
    const bool stands_for_handler =
        !has_list_begun && !stated.is_giving_up && step.stated == handler.steps.front().stated;
    point.words = stands_for_handler
                      ? (handler.name().empty() ? "the handler of " : "") + owner_words(board, handler)
                      : stated_step_words(board, handler, step);
    point.is_reached = has_step(reach.begun, at);
    point.is_implied = !has_list_begun && !stands_for_handler;
    return point;
  }
  const std::string key = step.condition.wants ? "if" : "unless";
  point.kind = PointKind::branch;
  point.path += '.' + key;
  point.words = "skipping " + stated_step_words(board, handler, handler.steps[step.condition.guards]) +
                " by `" + key + ' ' + tested_name(handler, step) + '`';
  point.is_reached = has_step(reach.diverted, at);
  point.is_implied = !has_step(reach.begun, at);
  return point;
}

void add_points_of(const Board& board, const BoardHandler& handler, const Reach::OfHandler& reach,
                   std::vector<CoveragePoint>& points) {
  for (std::size_t at = 0; at < handler.steps.size(); ++at) {
    if (at == handler.handler_steps)
      points.push_back({PointKind::compensation, board.part_of(handler).drafted, board.path_of(handler, true),
                        "on_giving_up of " + owner_words(board, handler), has_step(reach.begun, at),
                        reach.begun == 0, board.id_of(handler), at});
    points.push_back(point_of_step(board, handler, reach, at));
  }
}

}  // namespace

std::string_view name_of(CoveragePoint::Kind kind) {
  constexpr std::array<std::string_view, 5> kNames{"step", "branch", "compensation", "scan", "outcome"};
  return kNames.at(index(kind));
}

Reach::OfHandler reach_of(const Board& board, const Reach& reach, const BoardHandler& handler) {
  Reach::OfHandler sum;
  for (std::size_t at = 0; at < std::min(board.handlers.size(), reach.handlers.size()); ++at) {
    if (&board.first_replica_of(board.handlers[at]) == &board.first_replica_of(handler))
      sum.add(reach.handlers[at]);
  }
  return sum;
}

Reach::OfScheduler reach_of(const Board& board, const Reach& reach, const Part& scheduler) {
  Reach::OfScheduler sum;
  for (std::size_t at = 0; at < std::min(board.parts.size(), reach.parts.size()); ++at) {
    if (board.parts[at].first_replica == scheduler.first_replica) sum.add(reach.parts[at]);
  }
  return sum;
}

std::vector<CoveragePoint> coverage_points(const Board& board, const Reach& reach) {
  std::vector<CoveragePoint> points;
  for (const Part& part : board.parts) {
    if (&board.parts[part.first_replica] != &part) continue;
    if (part.role == Role::scheduler)
      points.push_back({PointKind::scan, part.drafted, "board." + part.drafted,
                        "a scan of " + part.drafted + " that selects a job",
                        reach_of(board, reach, part).has_selected});
    for (const BoardHandler& handler : board.handlers_of(part))
      add_points_of(board, handler, reach_of(board, reach, handler), points);
  }
  for (std::size_t at = 0; at < board.outcomes.size(); ++at) {
    const std::string& name = board.outcomes[at].name;
    points.push_back({PointKind::outcome, name, "outcomes." + name, "the outcome `" + name + '`',
                      (reach.outcomes >> at & 1U) != 0});
  }
  return points;
}

}  // namespace ackboard
