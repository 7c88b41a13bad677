#include "sim/search/fault_places.hpp"

namespace ackboard {

FaultPlace place_of(const Board& board, const FaultPoint& point) {
  if (point.question == Question::moment) {
    const FaultKind& kind = kind_of(board, point);
    return {(point.after ? "silent " : "") + std::string(kind.name),
            kind.is_of_link ? board.links[point.place].name : board.parts[point.place].name};
  }
  const std::string& place =
      is_of_link(point.question) ? board.links[point.place].name : board.parts[point.place].name;
  const auto step = [&point] { return std::string(step_kinds()[point.what]->name); };
  switch (point.question) {
    case Question::crossing:
      return {"lose " + std::string(name_of(Crossing{point.what})), place};
    case Question::connection:
      return {"disconnect with " + std::string(name_of(Crossing{point.what})), place};
    case Question::membership:
      return {"rebalance", board.parts[index(board.links[point.place].client)].name};
    case Question::step_boundary:
      return {(point.after ? "crash after " : "crash before ") + step(), place};
    case Question::answering:
      if (board.parts[point.place].role != Role::called) return {"fail at " + step(), place};
      return {point.after ? "fail after the work" : "fail", place};
    case Question::working:
      return {"slow", place};
    case Question::pausing:
      return {"pause before " + step(), place};
    case Question::asking_again:
      return {"repeat", place};
    case Question::event_handled:
    case Question::travelling:
    case Question::moment:
    case Question::routing:
      break;
  }
  return {"crash after " + std::string(name_of(Handled{point.what})), place};
}

}  // namespace ackboard
