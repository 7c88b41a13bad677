#include "explain/playback/flights.hpp"

#include <algorithm>

#include "explain/board_words.hpp"
#include "sim/parts/users.hpp"

namespace ackboard {
namespace {

std::size_t first_after(const std::vector<Flight>& flights, Time time) {
  const auto at = std::upper_bound(flights.begin(), flights.end(), time,
                                   [](Time when, const Flight& flight) { return when < flight.start; });
  return static_cast<std::size_t>(at - flights.begin());
}

// Collects flights in the order of the trace; what an entry says of an earlier one is filled in there.
class Collector {
 public:
  Collector(const Recording& recording, std::vector<Lane>& lanes)
      : recording_(recording), lanes_(lanes), of_entry_(recording.trace().size() + 1, kNowhere) {}

  void take(EntryId id, const Entry& entry) {
    switch (entry.what) {
      case What::published:
        if (part(entry.part).role == Role::called) return;              // a provider's event crosses no link
        if (is_request_route(recording_.board(), entry.route)) return;  // its delivery is the request
        return add(
            recording_.board().link_between(
                part(entry.part), recording_.board().routes[index(entry.route)].broker, Talk::publishing),
            Crossing::publish, {entry.at, id, kNoEntry, entry.job, kNoMessage, entry.delivery});
      case What::stored:
      case What::not_subscribed:
        if (is_stored_again(id, entry)) return;
        end(entry.cause, id, FlightEnd::arrived);
        return answer(id, entry, false);
      case What::refused:
        end(entry.cause, id, FlightEnd::arrived);
        return answer(id, entry, true);
      case What::sent:
        return add_delivery(id, entry);
      case What::acknowledged:
        return add(link_of(entry), Crossing::acknowledgment,
                   {entry.at, id, kNoEntry, entry.job, entry.message, copy_of(entry), entry.delivery});
      case What::confirmed:
      case What::told_failed:
      case What::received:
      case What::settled:
        return end(entry.cause, id, FlightEnd::arrived);
      case What::confirm_lost:
      case What::delivery_lost:
      case What::acknowledgment_lost:
        return end(entry.cause, id, FlightEnd::lost);
      case What::publish_lost:
        return end(entry.cause, id, is_broker(entry.part) ? FlightEnd::undelivered : FlightEnd::lost);
      case What::discarded:
        return end_discarded(id, entry);
      case What::settled_nothing:
        return is_broker(entry.part) ? end(entry.cause, id, FlightEnd::undelivered) : take_back(entry.cause);
      default:
        return;
    }
  }

 private:
  static constexpr std::uint64_t kNowhere = ~std::uint64_t{0};

  [[nodiscard]] const Part& part(PartId id) const { return recording_.board().parts[index(id)]; }

  [[nodiscard]] bool is_broker(PartId id) const { return part(id).role == Role::broker; }
  [[nodiscard]] LinkId link_of(const Entry& entry) const {
    const auto queue_of = [this](LinkId link) { return recording_.board().links[index(link)].queue; };
    const std::span<const LinkId> inputs = part(entry.part).input_links();
    return *std::ranges::find(inputs, entry.queue, queue_of);
  }
  [[nodiscard]] std::uint32_t copy_of(const Entry& entry) const {
    return recording_.last_state().messages[index(entry.message)].copy;
  }

  void add(LinkId link, Crossing kind, Flight flight) {
    flight.route = recording_.entry(flight.sent).route;
    if (flight.number > 0) flight.queue = recording_.entry(flight.sent).queue;
    Lane& lane = lanes_[index(link) * kCrossings + static_cast<std::size_t>(kind)];
    of_entry_[index(flight.sent)] =
        (std::uint64_t{index(link) * kCrossings + static_cast<std::size_t>(kind)} << 32U) |
        lane.flights.size();
    lane.flights.push_back(flight);
  }

  // Deliveries are numbered in the order in which brokers sent them.
  void add_delivery(EntryId id, const Entry& entry) {
    const DeliveryRow& row = recording_.last_state().deliveries[deliveries_++];
    add(row.link, Crossing::delivery,
        {entry.at, id, kNoEntry, entry.job, entry.message, copy_of(entry), entry.delivery});
  }

  // One publish is stored once for each queue, and gets one confirm, which follows the last of them.
  [[nodiscard]] bool is_stored_again(EntryId id, const Entry& entry) const {
    for (const Entry& next : recording_.trace().subspan(index(id))) {
      if (next.what == What::stored) return next.cause == entry.cause && next.route == entry.route;
      if (next.what != What::delayed && next.what != What::slowed) break;
    }
    return false;
  }

  // The broker's answer to a publish, if the users await one.
  void answer(EntryId id, const Entry& entry, bool refused) {
    Flight* publish = flight_of(entry.cause);
    if (publish == nullptr) return;
    const LinkId link = lanes_[of_entry_[index(entry.cause)] >> 32U].link;
    if (!recording_.board().links[index(link)].confirms) return;
    Flight flight{entry.at, id, kNoEntry, entry.job, entry.message, publish->copy};
    flight.refused = refused;
    add(link, Crossing::confirm, flight);
  }

  Flight* flight_of(EntryId sent) {
    const std::uint64_t where = of_entry_[index(sent)];
    if (where == kNowhere) return nullptr;
    return &lanes_[where >> 32U].flights[where & 0xFFFFFFFFU];
  }

  void end(EntryId sent, EntryId ended, FlightEnd how) {
    if (recording_.board().has_services && sent != kNoEntry && recording_.entry(sent).what == What::slowed)
      sent = recording_.entry(sent).cause;
    Flight* flight = flight_of(sent);
    if (flight == nullptr || flight->ended != kNoEntry) return;
    flight->ended = ended;
    flight->end = how;
    if (how != FlightEnd::arrived) {
      lanes_[of_entry_[index(sent)] >> 32U].bad.push_back(
          static_cast<std::uint32_t>(of_entry_[index(sent)] & 0xFFFFFFFFU));
    }
  }

  // A delivery that reached a lost connection, not one that waited in the buffer of one.
  void end_discarded(EntryId id, const Entry& entry) {
    if (recording_.entry(entry.cause).what == What::sent) end(entry.cause, id, FlightEnd::undelivered);
  }

  // Its connection was gone: it never left.
  void take_back(EntryId sent) {
    const std::uint64_t where = of_entry_[index(sent)];
    if (where == kNowhere) return;
    lanes_[where >> 32U].flights.pop_back();
    of_entry_[index(sent)] = kNowhere;
  }

  const Recording& recording_;
  std::vector<Lane>& lanes_;
  std::vector<std::uint64_t> of_entry_;  // lane and index of the flight that an entry sent
  std::size_t deliveries_ = 0;
};

}  // namespace

Lane::Stretch Lane::started_within(Time now, Duration lasts) const {
  return {first_after(flights, now - lasts), first_after(flights, now)};
}

Lane::Stretch Lane::bad_within(Time now, Duration lasts) const {
  const auto after = [&](Time time) {
    const auto at = std::upper_bound(bad.begin(), bad.end(), time, [&](Time when, std::uint32_t flight) {
      return when < flights[flight].start;
    });
    return static_cast<std::size_t>(at - bad.begin());
  };
  return {after(now - lasts), after(now)};
}

double Lane::place(const Flight& flight, Time now, Duration way) {
  const double most = flight.end == FlightEnd::lost ? 0.5 : 1.0;
  if (way <= Duration::zero()) return most;
  const double gone = static_cast<double>((now - flight.start).count()) / static_cast<double>(way.count());
  return std::clamp(gone, 0.0, most);
}

Flights::Flights(const Recording& recording) {
  const Board& board = recording.board();
  for (std::uint16_t at = 0; at < board.links.size(); ++at) {
    for (std::uint8_t kind = 0; kind < kCrossings; ++kind) {
      Lane lane;
      lane.link = LinkId{at};
      lane.kind = Crossing{kind};
      lane.forwards =
          lane.kind == Crossing::publish || lane.kind == Crossing::delivery || lane.kind == Crossing::request;
      lane.way = board.links[at].way;
      lanes_.push_back(std::move(lane));
    }
  }
  Collector collector(recording, lanes_);
  std::uint32_t id = 0;
  for (const Entry& entry : recording.trace()) collector.take(EntryId{++id}, entry);
  add_requests(recording);
  for (Lane& lane : lanes_) std::sort(lane.bad.begin(), lane.bad.end());
}

void Flights::add_requests(const Recording& recording) {
  for (const RequestCrossing& crossing : recording.requests()) {
    const FaultPoint& point = crossing.point;
    Lane& lane = lanes_[point.place * kCrossings + point.what];
    Flight flight{.start = crossing.at,
                  .sent = crossing.last,
                  .ended = crossing.lost,
                  .job = point.job,
                  .copy = point.copy,
                  .number = point.number,
                  .step = point.step,
                  .request = point.request,
                  .route = point.route,
                  .queue = QueueId{point.queue}};
    if (!crossing.has_come) flight.end = FlightEnd::undelivered;
    if (crossing.lost != kNoEntry) flight.end = FlightEnd::lost;
    if (flight.end != FlightEnd::arrived) lane.bad.push_back(static_cast<std::uint32_t>(lane.flights.size()));
    lane.flights.push_back(flight);
  }
}

FaultPoint Flights::point_of(const Lane& lane, const Flight& flight) {
  return {.question = Question::crossing,
          .what = static_cast<std::uint8_t>(lane.kind),
          .after = false,
          .step = flight.step,
          .place = static_cast<std::uint16_t>(lane.link),
          .request = static_cast<std::uint8_t>(flight.request),
          .queue = static_cast<std::uint8_t>(flight.queue),
          .job = flight.job,
          .copy = flight.copy,
          .number = flight.number,
          .route = flight.route};
}

}  // namespace ackboard
