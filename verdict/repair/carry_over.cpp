#include "verdict/repair/carry_over.hpp"

#include <algorithm>

namespace ackboard {
namespace {

const std::vector<BoardStep>& steps_at_queue(const Board& board, std::uint8_t queue) {
  static const std::vector<BoardStep> kNoSteps;
  if (queue >= board.queues.size() || board.queues[queue].consumers.empty()) return kNoSteps;
  return board.parts[index(board.links[index(board.queues[queue].consumers.front())].client)].steps;
}

// Finds the point's place and step on a changed board. Returns false if one of them is gone.
bool carry_over(FaultPoint& point, const Board& from, const Board& to) {
  const bool is_at_link =
      point.question == Question::moment ? kind_of(from, point).is_of_link : is_of_link(point.question);
  const auto link = is_at_link ? to.find_link(from.links[point.place].name) : std::nullopt;
  const auto part = is_at_link ? std::nullopt : to.find_part(from.parts[point.place].name);
  if (!link && !part) return false;
  point.place = static_cast<std::uint16_t>(link ? index(*link) : index(*part));
  const bool is_at_step = point.request > 0 || point.question == Question::step_boundary ||
                          point.question == Question::pausing || point.question == Question::working ||
                          point.question == Question::answering;
  const std::vector<BoardStep>&before = steps_at_queue(from, point.queue),
        &after = steps_at_queue(to, point.queue);
  if (!is_at_step || point.step >= before.size()) return true;
  const StepKind* kind = before[point.step].kind;
  auto earlier = std::count_if(before.begin(), before.begin() + point.step,
                               [kind](const BoardStep& step) { return step.kind == kind; });
  for (std::size_t at = 0; at < after.size(); ++at) {
    if (after[at].kind != kind || earlier-- > 0) continue;
    point.step = static_cast<std::uint8_t>(at);
    return true;
  }
  return false;
}

}  // namespace

std::optional<std::vector<Injection>> carried_over(std::vector<Injection> faults, const Board& from,
                                                   const Board& to) {
  for (Injection& fault : faults) {
    if (!carry_over(fault.point, from, to)) return std::nullopt;
  }
  return faults;
}

}  // namespace ackboard
