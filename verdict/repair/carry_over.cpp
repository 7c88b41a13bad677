#include "verdict/repair/carry_over.hpp"

#include <algorithm>

namespace ackboard {
namespace {

const std::vector<BoardStep>& steps_at_point(const Board& board, const FaultPoint& point) {
  static const std::vector<BoardStep> kNoSteps;
  const QueueId queue{point.queue};
  if (!std::ranges::contains(board.routes[index(point.route)].takers, queue, &Route::Taker::queue))
    return kNoSteps;
  return board.handler_of(queue, point.route).steps;
}

// These identify a row on every board that has it. A producer shares its name with the sender of its
// requests, and the queues of a connection share the name of its link.
auto identity_on(const Board& /*board*/, const Part& part) {
  return std::tuple(std::string_view(part.name), part.sends_requests());
}
auto identity_on(const Board& board, const Route& route) {
  return std::tuple(identity_on(board, board.parts[index(route.broker)]), std::string_view(route.topic));
}
auto identity_on(const Board& board, const BrokerQueue& queue) {
  return std::tuple(identity_on(board, board.parts[index(queue.broker)]), std::string_view(queue.name),
                    std::string_view(queue.topic));
}
auto identity_on(const Board& board, const Link& link) {
  return std::tuple(std::string_view(link.name), link.talk,
                    link.talk == Talk::consuming
                        ? std::optional(identity_on(board, board.queues[index(link.queue)]))
                        : std::nullopt);
}

// Changes `number` from that of a row on one board to that of the same row on the other. False if it is gone.
template <class Row, class Number>
bool renumber(Number& number, std::vector<Row> Board::*rows, const Board& from, const Board& to) {
  const auto found =
      std::ranges::find(to.*rows, identity_on(from, (from.*rows)[static_cast<std::size_t>(number)]),
                        [&to](const Row& row) { return identity_on(to, row); });
  number = static_cast<Number>(found - (to.*rows).begin());
  return found != (to.*rows).end();
}

// Finds the point's place, message and step on a changed board. Returns false if one of them is gone.
bool carry_over(FaultPoint& point, const Board& from, const Board& to) {
  const bool is_at_link =
      point.question == Question::moment ? kind_of(from, point).is_of_link : is_of_link(point.question);
  const std::vector<BoardStep>& before = steps_at_point(from, point);
  if (!(is_at_link ? renumber(point.place, &Board::links, from, to)
                   : renumber(point.place, &Board::parts, from, to)) ||
      (point.job != kNoJob && !renumber(point.route, &Board::routes, from, to)) ||
      (point.has_delivery() && !renumber(point.queue, &Board::queues, from, to)))
    return false;

  const bool is_at_step = point.request > 0 || point.question == Question::step_boundary ||
                          point.question == Question::pausing || point.question == Question::working ||
                          point.question == Question::answering;
  const std::vector<BoardStep>& after = steps_at_point(to, point);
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
