#include "explain/playback/request_log.hpp"

#include <algorithm>
#include <utility>

namespace ackboard {
namespace {

bool is_asking(const Link& link) { return link.talk == Talk::asking; }

bool is_request(const FaultPoint& point) { return Crossing{point.what} == Crossing::request; }

}  // namespace

RequestLog::RequestLog(Simulation& simulation)
    : simulation_(simulation),
      watches_(std::any_of(simulation.board().links.begin(), simulation.board().links.end(), is_asking)),
      links_(simulation.state().links) {
  if (watches_) simulation_.watch(&points_);
}

void RequestLog::look() {
  if (!watches_) return;
  look_who_came();
  const std::size_t before = crossings_.size();
  for (const FaultPoint& point : points_) {
    const bool crosses = point.question == Question::crossing;
    if (crosses && is_asking(simulation_.board().links[point.place])) add(point);
  }
  if (crossings_.size() > before) add_losses(before);
  points_.clear();
  links_ = simulation_.state().links;
  entries_ = simulation_.trace().size();
}

void RequestLog::add(const FaultPoint& point) {
  const std::span<const Entry> trace = simulation_.trace();
  std::size_t last = trace.size();
  while (last > 1 && trace[last - 1].job != point.job) --last;
  const LinkRow& link = links_[point.place];
  on_their_way_.push_back({crossings_.size(), simulation_.now() + simulation_.board().links[point.place].way,
                           is_request(point) ? link.client_session : link.server_session});
  crossings_.push_back({simulation_.now(), EntryId{static_cast<std::uint32_t>(last)}, point, kNoEntry, true});
}

// The lines that the last event wrote of what it lost. `first`: of its crossings.
void RequestLog::add_losses(std::size_t first) {
  const std::span<const Entry> trace = simulation_.trace();
  for (std::size_t at = entries_; at < trace.size(); ++at) {
    const bool is_of_request = trace[at].what == What::request_lost;
    if (!is_of_request && trace[at].what != What::answer_lost) continue;
    const auto from = crossings_.begin() + static_cast<std::ptrdiff_t>(first);
    const auto crossing = std::find_if(from, crossings_.end(), [&](const RequestCrossing& each) {
      return each.lost == kNoEntry && each.point.job == trace[at].job &&
             is_request(each.point) == is_of_request;
    });
    if (crossing != crossings_.end()) crossing->lost = EntryId{static_cast<std::uint32_t>(at + 1)};
  }
}

// What arrives in this event was met by the connection as it was before it. A request can arrive at the
// same time as its new connection, one event later.
void RequestLog::look_who_came() {
  std::erase_if(on_their_way_, [this](const Pending& pending) {
    if (pending.arrives > simulation_.now()) return false;
    RequestCrossing& crossing = crossings_[pending.crossing];
    const LinkRow& link = links_[crossing.point.place];
    crossing.has_come = is_request(crossing.point) ? link.server_up && link.server_session == pending.session
                                                   : link.client_up && link.client_session == pending.session;
    return crossing.has_come || pending.arrives < simulation_.now();
  });
}

std::vector<RequestCrossing> RequestLog::take() {
  if (watches_) simulation_.watch(nullptr);
  return std::move(crossings_);
}

}  // namespace ackboard
