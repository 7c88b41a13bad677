#include "explain/board_words.hpp"

#include <algorithm>

namespace ackboard {

PartId shown_part(const Board& board, PartId part) {
  if (part == kNoPart || !board.parts[index(part)].sends_requests()) return part;
  return board.parts[index(part)].requester;
}

std::size_t replica_count(const Board& board, const Part& part) {
  return static_cast<std::size_t>(std::ranges::count_if(board.parts, [&part](const Part& each) {
    return each.first_replica == part.first_replica && !each.sends_requests();
  }));
}

std::vector<std::string> handler_names(const Board& board, const Part& part) {
  std::vector<std::string> names;
  for (const BoardHandler& handler : board.handlers_of(part)) {
    if (!handler.name().empty()) names.push_back(handler.name());
  }
  return names;
}

std::string with_handler(std::string who, const BoardHandler* handler) {
  if (handler != nullptr && !handler->name().empty()) who += " (`" + handler->name() + "`)";
  return who;
}

std::string handler_words(const Board& board, const BoardHandler& handler) {
  return with_handler(board.part_of(handler).name, &handler);
}

std::string drafted_handler_words(const Board& board, const BoardHandler& handler) {
  return with_handler(board.part_of(handler).drafted, &handler);
}

std::string topic_words(const Board& board, RouteId route) {
  const std::string& topic = board.routes[index(route)].topic;
  return topic.empty() ? topic : '`' + topic + '`';
}

bool is_request_route(const Board& board, RouteId route) {
  return board.parts[index(board.routes[index(route)].broker)].sends_requests();
}

bool has_route(const Entry& entry) {
  constexpr What kOfPublish[] = {What::published,   What::publish_lost,  What::refused, What::confirm_lost,
                                 What::confirmed,   What::told_failed,   What::ignored, What::unrouted,
                                 What::asked_again, What::not_subscribed};
  return entry.message != kNoMessage || std::ranges::contains(kOfPublish, entry.what);
}

const std::string& topic_of(const Board& board, const Entry& entry) {
  static const std::string kNoTopic;
  return has_route(entry) ? board.routes[index(entry.route)].topic : kNoTopic;
}

const std::string& handler_name_of(const Board& board, const Entry& entry) {
  static const std::string kNoName;
  return entry.message == kNoMessage ? kNoName : board.handler_at(entry)->name();
}

bool tests_case(const BoardHandler& handler, const Entry& entry) {
  return (entry.what == What::condition_met || entry.what == What::step_skipped) &&
         handler.steps[condition_place(entry.detail)].condition.on == Condition::On::job_case;
}

}  // namespace ackboard
