#include "gui/views/message_menu.hpp"

#include <vector>

#include "gui/logic/fault_by_hand.hpp"
#include "gui/logic/texts.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

constexpr const char* kMenu = "message";

const Lane& lane_of(const Player& player, const PickedFlight& picked) {
  return player.session.board(picked.board).flights.lanes()[picked.lane];
}

const Flight* flight_of(const Player& player, const PickedFlight& picked) {
  if (picked.board >= player.session.boards()) return nullptr;
  const Lane& lane = lane_of(player, picked);
  return picked.flight < lane.flights.size() ? &lane.flights[picked.flight] : nullptr;
}

// Of a request or an answer: what was asked for.
std::string step_asked(const Player& player, const PickedFlight& picked) {
  const Board& board = player.session.board(picked.board).playback.board();
  const Link& link = board.links[index(lane_of(player, picked).link)];
  if (link.talk != Talk::asking) return {};
  const Flight& flight = *flight_of(player, picked);
  if (flight.request == 0) return say("a rollback");
  const FaultPoint point = Flights::point_of(lane_of(player, picked), flight);
  const BoardHandler& handler = board.handler_of(QueueId{point.queue}, point.route, link.client);
  const std::string step(handler.steps[flight.step].kind->name);
  return handler.name().empty() ? step : say("{1} in {2}", {step, handler.name()});
}

// {1}: the job.
const char* crossing_words(Crossing crossing) {
  switch (crossing) {
    case Crossing::publish:
      return later("Publish of job {1}");
    case Crossing::confirm:
      return later("Confirm of job {1}");
    case Crossing::delivery:
      return later("Delivery of job {1}");
    case Crossing::acknowledgment:
      return later("Acknowledgment of job {1}");
    case Crossing::request:
      return later("Request of job {1}");
    case Crossing::answer:
      return later("Response to job {1}");
  }
  return "";
}

}  // namespace

std::string flight_words(const Player& player, const PickedFlight& picked) {
  const Flight* flight = flight_of(player, picked);
  if (flight == nullptr) return {};
  const Board& board = player.session.board(picked.board).playback.board();
  const Lane& lane = lane_of(player, picked);
  const Link& link = board.links[index(lane.link)];
  std::string words = say(crossing_words(stated_crossing(link, lane.kind)), {job_number(flight->job)});
  const std::string& topic = board.routes[index(Flights::point_of(lane, *flight).route)].topic;
  if (const std::string step = step_asked(player, picked); !step.empty()) {
    words = say("{1}, for {2}", {words, step});
  } else if (!topic.empty()) {
    words = say("{1}, topic {2}", {words, topic});
  }
  if (flight->number > 0)
    words = say(link.carries_requests ? later("{1}, attempt {2}") : later("{1}, delivery {2}"),
                {words, flight->number});
  if (flight->refused) words = say("{1} (refused)", {words});
  if (flight->is_repeat()) words = say("{1} (duplicate)", {words});
  if (flight->end == FlightEnd::lost) words = say("{1}: lost", {words});
  if (flight->end != FlightEnd::undelivered) return words;
  return lane.kind == Crossing::acknowledgment ? say("{1}: too late to count", {words})
                                               : say("{1}: its connection is gone", {words});
}

void pick(Player& player, const PickedFlight& picked) {
  player.session.cursor().clock().pause();
  player.picked = picked;
  player.bring_to_front(picked.board);
  player.menu_wanted = true;
}

bool pick_next(Player& player) {
  std::vector<PickedFlight> on_their_way;
  const Time now = player.session.cursor().now();
  for (const std::size_t board : player.session.shown()) {
    const BoardRun& run = player.session.board(board);
    const std::size_t entries = run.playback.entries_at(player.session.cursor().position(board));
    for (std::size_t at = 0; at < run.flights.lanes().size(); ++at) {
      const Lane& lane = run.flights.lanes()[at];
      const Lane::Stretch stretch = lane.started_within(now, lane.way);
      for (std::size_t flight = stretch.first; flight < stretch.last; ++flight) {
        if (index(lane.flights[flight].sent) <= entries) on_their_way.push_back({board, at, flight});
      }
    }
  }
  if (on_their_way.empty()) return false;
  std::size_t next = 0;
  for (std::size_t at = 0; player.picked && at < on_their_way.size(); ++at) {
    if (on_their_way[at] == *player.picked) next = (at + 1) % on_their_way.size();
  }
  pick(player, on_their_way[next]);
  return true;
}

void draw_message_menu(Player& player, std::size_t board) {
  if (!player.picked || player.picked->board != board) return;
  if (player.menu_wanted) ImGui::OpenPopup(kMenu);
  player.menu_wanted = false;
  if (!ImGui::BeginPopup(kMenu)) return;
  player.message_menu_open = true;
  const PickedFlight picked = *player.picked;
  if (const Flight* flight = flight_of(player, picked)) {
    heading(player.ui, flight_words(player, picked));
    text(player.ui.theme.faint, player.ui.fonts.small,
         say("sent at {1}", {exact_text(flight->start - kStart)}));
    const bool can_lose = board == 0 && flight->end != FlightEnd::lost;
    const bool loses = can_lose && button(player.ui, "Lose it", ButtonLook::accent);
    if (can_lose) ImGui::SameLine();
    const bool asks = button(player.ui, "Why is it here?");
    if (loses || asks) ImGui::CloseCurrentPopup();
    if (asks) show_story(player, board, flight->job);
    if (loses) lose(player, picked);
  }
  ImGui::EndPopup();
}

void lose(Player& player, const PickedFlight& picked) {
  const Flight* flight = flight_of(player, picked);
  if (flight == nullptr) return;
  if (flight->end == FlightEnd::lost) return player.tell("It is lost already.");
  const BoardRun& run = player.session.board(picked.board);
  const std::string words = flight_words(player, picked);
  Node fault = loss_of(run.playback, lane_of(player, picked), *flight);
  player.picked.reset();
  player.session.add_fault(std::move(fault), say("lose: {1}", {words}));
  player.tell(say("Lost: {1}. It is a fault of the scenario now; Ctrl+Z takes it back.", {words}));
}

void crash_now(Player& player, const std::string& part) {
  if (!player.can_run()) return;
  const Playback& playback = player.session.board(0).playback;
  const auto id = playback.board().find_part(part);
  if (!id || !playback.board().parts[index(*id)].kind->can_crash) {
    return player.tell(say("{1} cannot crash.", {part}), true);
  }
  player.session.cursor().clock().pause();
  const Time now = player.session.cursor().now();
  player.session.add_fault(crash_of(playback, *id, now), say("crash {1}", {part}));
  player.tell(say("{1} crashes at {2}. Ctrl+Z takes it back.", {part, exact_text(now - kStart)}));
}

void show_story(Player& player, std::size_t board, JobId job) {
  player.selection.board = board;
  player.selection.job = job;
  player.drawer = Drawer::story;
}

}  // namespace ackboard
