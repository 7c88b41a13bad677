// The messages on the links of a board, and the places where lost ones ended.
#include <algorithm>

#include "gui/views/board_view.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kMostNumbered = 40;  // more on one link are drawn small, without numbers
constexpr std::size_t kMostGliding = 12;
constexpr double kGlide_s = 0.35;        // on the screen, for a message that is too fast to be seen
constexpr double kCross_s = 1.5;         // that a cross stays on the screen
constexpr Duration kLeastCross = 150ms;  // and in the time of the simulation

// One lane of one board, as it is drawn now.
class LaneDrawing {
 public:
  LaneDrawing(Player& player, std::size_t board, const BoardCanvas& canvas, std::size_t lane)
      : player_(player),
        canvas_(canvas),
        signs_(canvas.signs()),
        picked_{board, lane},
        run_(player.session.board(board)),
        lane_(run_.flights.lanes()[lane]),
        now_(player.session.cursor().now()),
        entries_(run_.playback.entries_at(player.session.cursor().position(board))) {}

  void draw(std::optional<PickedFlight>& under_pointer) {
    const bool glides = !player_.ui.reduced_motion && player_.session.cursor().clock().is_playing() &&
                        simulated(kGlide_s) > lane_.way;
    const Duration way = glides ? simulated(kGlide_s) : lane_.way;
    Lane::Stretch flying = lane_.started_within(now_, way);
    if (glides) flying.first = std::max(flying.first + kMostGliding, flying.last) - kMostGliding;
    const Lane::Stretch lost = lane_.bad_within(now_, lane_.way + std::max(kLeastCross, simulated(kCross_s)));
    if (flying.first == flying.last && lost.first == lost.last) return;
    path_ = canvas_.path(link_.first_replica, lane_.forwards);
    draw_flying(flying, way, under_pointer);
    for (std::size_t at = lost.first; at < lost.last; ++at) {
      const Flight& flight = lane_.flights[lane_.bad[at]];
      if (index(flight.sent) > entries_ || !is_at_its_end(flight)) continue;
      const ImVec2 point = path_.at(flight.end == FlightEnd::lost ? 0.5 : 1);
      signs_.cross(point, signs_.px(7), player_.ui.theme.warning);
      look_for_pointer(lane_.bad[at], point, under_pointer);
    }
  }

 private:
  // How much simulated time passes in that many seconds on the screen.
  [[nodiscard]] Duration simulated(double seconds) const {
    return Duration{
        static_cast<std::int64_t>(seconds * player_.session.cursor().clock().speed().value_or(0) * 1e9)};
  }

  [[nodiscard]] bool is_at_its_end(const Flight& flight) const {
    return now_ - flight.start >= (flight.end == FlightEnd::lost ? lane_.way / 2 : lane_.way);
  }

  void draw_flying(Lane::Stretch stretch, Duration way, std::optional<PickedFlight>& under_pointer) {
    const Theme& theme = player_.ui.theme;
    ImDrawList& list = *ImGui::GetWindowDrawList();
    const float small = stretch.last - stretch.first > kMostNumbered ? signs_.px(3.5F) : 0;
    std::size_t together = 0;  // those that were sent at one instant lie on one another
    for (std::size_t at = stretch.first; at < stretch.last; ++at) {
      const Flight& flight = lane_.flights[at];
      if (index(flight.sent) > entries_ || (flight.end == FlightEnd::lost && is_at_its_end(flight))) continue;
      const double share = Lane::place(flight, now_, way);
      const ImVec2 point = path_.at(share);
      look_for_pointer(at, point, under_pointer);
      ++together;
      if (small > 0) {
        list.AddRectFilled({point.x - small, point.y - small}, {point.x + small, point.y + small},
                           flight.is_repeat() ? theme.warning
                           : lane_.forwards   ? theme.accent
                                              : theme.good);
      } else if (at + 1 == stretch.last || lane_.flights[at + 1].start != flight.start) {
        canvas_.draw_message(path_, share, job_number(flight.job), lane_.forwards,
                             flight.is_repeat() || flight.refused);
        if (together > 1)
          signs_.centred({point.x, point.y + signs_.px(20)}, kSmallText, theme.text,
                         "×" + std::to_string(together), true);
        together = 0;
      }
    }
  }

  void look_for_pointer(std::size_t flight, ImVec2 point, std::optional<PickedFlight>& under_pointer) {
    const Box box = Box{point, point}.grown(reach_);
    if (player_.ui.records)
      player_.ui.note(std::string(name_of(stated_crossing(link_, lane_.kind))) + " of job " +
                          std::to_string(job_number(lane_.flights[flight].job)),
                      box.from, box.to);
    if (box.contains(pointer_)) under_pointer = PickedFlight{picked_.board, picked_.lane, flight};
  }

  Player& player_;
  const BoardCanvas& canvas_;
  Signs signs_;
  PickedFlight picked_;
  const BoardRun& run_;
  const Lane& lane_;
  const Link& link_ = run_.playback.board().links[index(lane_.link)];
  Time now_;
  std::size_t entries_;  // written up to now
  LinkPath path_{};
  ImVec2 pointer_ = ImGui::GetIO().MousePos;
  float reach_ = player_.ui.px(player_.ui.is_narrow ? 22 : 11);
};

}  // namespace

std::optional<PickedFlight> draw_flights(Player& player, std::size_t board, const BoardCanvas& canvas) {
  std::optional<PickedFlight> under_pointer;
  for (std::size_t lane = 0; lane < player.session.board(board).flights.lanes().size(); ++lane)
    LaneDrawing(player, board, canvas, lane).draw(under_pointer);
  return under_pointer;
}

}  // namespace ackboard
