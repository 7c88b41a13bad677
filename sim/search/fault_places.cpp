#include "sim/search/fault_places.hpp"

namespace ackboard {

static FaultPlace place_without_handler(const Board& board, const FaultPoint& point) {
  if (point.question == Question::moment) {
    const FaultKind& kind = kind_of(board, point);
    return {(point.after ? "silent " : "") + std::string(kind.name),
            kind.is_of_link ? board.links[point.place].name : board.parts[point.place].name};
  }
  const std::string& place =
      is_of_link(point.question) ? board.links[point.place].name : board.parts[point.place].name;
  const auto step = [&point] { return std::string(step_kinds()[point.what]->name); };
  const auto crossing = [&] {
    return std::string(name_of(stated_crossing(board.links[point.place], Crossing{point.what})));
  };
  switch (point.question) {
    case Question::crossing:
      return {"lose " + crossing(), place};
    case Question::connection:
      return {"disconnect with " + crossing(), place};
    case Question::travelling:
      return {point.is_in_queue() ? "hold in the queue" : "hold back " + crossing(), place};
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
    case Question::moment:
    case Question::routing:
      break;
  }
  return {"crash after " + std::string(name_of(Handled{point.what})), place};
}

FaultPlace place_of_code(const Board& board, PlaceCode code) {
  FaultPoint point{};
  point.question = Question{static_cast<std::uint8_t>(code >> 28U)};
  point.what = static_cast<std::uint8_t>(code >> 20U);
  point.after = ((code >> 19U) & 1U) != 0;
  point.place = static_cast<std::uint16_t>((code >> 8U) & 0x7FFU);
  FaultPlace place = place_without_handler(board, point);
  if (const auto subscriber = static_cast<std::uint8_t>(code); subscriber != 0)
    place.place +=
        " (" + board.handler_of(SubscriberId{static_cast<std::uint8_t>(subscriber - 1)}).name() + ')';
  return place;
}

FaultPlace place_of(const Board& board, const FaultPoint& point) {
  return place_of_code(board, code_of(board, point));
}

}  // namespace ackboard
