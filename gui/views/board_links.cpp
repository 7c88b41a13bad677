// The lines between the cards, with their protocols.
#include <algorithm>
#include <cmath>
#include <string>
#include <utility>
#include <vector>

#include "gui/logic/texts.hpp"
#include "gui/views/board_drawing.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

// Beside the links: from left to right on a board that goes down, and the other way round.
float aside(const BoardDrawing& drawing, PartId part, bool across) {
  const ImVec2 centre = drawing.layout.centres[index(part)];
  return across ? centre.y : centre.x;
}

bool goes_across(const BoardDrawing& drawing, const Link& link) {
  return drawing.layout.goes_across(link.from, link.to);
}

// Where a link meets the edge of a card, from its middle: several at one edge keep clear of one another, in
// the order of where they lead, so that they do not cross.
float port_of(const BoardDrawing& drawing, const Link& link, PartId at) {
  const bool leaves = link.from == at, across = goes_across(drawing, link);
  const auto other_end = [&](const Link& each) {
    return aside(drawing, leaves ? each.to : each.from, across);
  };
  float before = 0;
  float after = 0;
  for (const Link& each : drawing.run.playback.board().links) {
    if ((leaves ? each.from : each.to) != at || goes_across(drawing, each) != across) continue;
    if (other_end(each) < other_end(link)) ++before;
    if (other_end(each) > other_end(link)) ++after;
  }
  const float edge = across ? drawing.layout.card.y : drawing.layout.card.x;
  return (before - after) / 2 * std::min(drawing.size(60), edge / (before + after + 1));
}

// The ends of a link at the edges of its cards.
Track ends_of(const BoardDrawing& drawing, const Link& link) {
  const float port = port_of(drawing, link, link.from), other_port = port_of(drawing, link, link.to);
  const ImVec2 from = drawing.layout.centres[index(link.from)];
  const ImVec2 to = drawing.layout.centres[index(link.to)];
  const ImVec2 half(drawing.layout.card.x / 2, drawing.layout.card.y / 2);
  // Backwards where the board is folded.
  const float right = to.x > from.x ? half.x : -half.x, down = to.y > from.y ? half.y : -half.y;
  if (goes_across(drawing, link)) return {{from.x + right, from.y + port}, {to.x - right, to.y + other_port}};
  return {{from.x + port, from.y + down}, {to.x + other_port, to.y - down}};
}

void draw_lines(const BoardDrawing& drawing, LinkId link, bool up) {
  const Theme& theme = drawing.player.ui.theme;
  for (const bool forwards : {true, false}) {
    const Track track = track_of(drawing, link, forwards);
    drawing.list.AddLine(track.from, track.to, up ? theme.border : faded(theme.bad, 0.5F),
                         drawing.size(up ? 2.0F : 1.5F));
  }
}

// Where the words about a link stand: its protocol, and below or above that whether it is down.
struct LinkWords {
  ImVec2 protocol, down;
};

// A link that leans has them on the side that it leans to, clear of its lines and of its neighbour.
LinkWords words_beside(const BoardDrawing& drawing, const Track& track, bool across, ImVec2 extent,
                       ImVec2 down) {
  const ImVec2 middle = track.at(0.5);
  const float along = std::max(1.0F, across ? track.to.x - track.from.x : track.to.y - track.from.y);
  const float leans = across ? track.to.y - track.from.y : track.to.x - track.from.x;
  const float slope = std::abs(leans) / along;
  if (across) {
    const float away = drawing.size(18) + slope * extent.x / 2 + extent.y / 2;
    const float y = middle.y + (leans < 0 ? -away : away) - extent.y / 2;
    return {{middle.x - extent.x / 2, y}, {middle.x - down.x / 2, y + (leans < 0 ? -extent.y : extent.y)}};
  }
  const float away = drawing.size(18) + slope * extent.y;
  const float x = leans < 0 ? middle.x - away - extent.x : middle.x + away;
  return {{x, middle.y - extent.y}, {leans < 0 ? x + extent.x - down.x : x, middle.y}};
}

LinkWords words_at(const BoardDrawing& drawing, const Track& track, bool across, ImVec2 extent, ImVec2 down) {
  const ImVec2 middle = track.at(0.5);
  if (across)
    return {{middle.x - extent.x / 2, middle.y - drawing.size(54)},
            {middle.x - down.x / 2, middle.y + drawing.size(30)}};
  // Clear of the counts beside the messages, where there is room.
  const float x = std::max(
      middle.x + drawing.size(36),
      std::min(middle.x + drawing.size(54), drawing.list.GetClipRectMax().x - extent.x - drawing.size(6)));
  const float y = middle.y - extent.y / 2;
  return {{x, y}, {x, y + drawing.size(15)}};
}

struct Area {
  ImVec2 from, to;
};

// Below those that are there already, and not cut off at the edge of the board.
ImVec2 made_room(const BoardDrawing& drawing, ImVec2 at, ImVec2 extent, std::vector<Area>& taken) {
  at.x = std::min(at.x, drawing.list.GetClipRectMax().x - extent.x - drawing.size(4));
  for (const Area& area : taken) {
    const bool overlaps = at.x < area.to.x && area.from.x < at.x + extent.x && at.y < area.to.y &&
                          area.from.y < at.y + extent.y;
    if (overlaps) at.y = area.to.y;
  }
  taken.push_back({at, {at.x + extent.x, at.y + extent.y}});
  return at;
}

// "http1 · 1 ms". A round trip that varies has a "~" before its median or mean.
std::string link_words(const Link& link) {
  if (link.protocol == nullptr) return say("events");
  return std::string(link.protocol->name) + (link.spread ? " · ~" : " · ") + exact_text(link.round_trip);
}

void draw_protocol(const BoardDrawing& drawing, const Link& link, bool up, bool is_named,
                   std::vector<Area>& taken) {
  const Ui& ui = drawing.player.ui;
  const std::string words = link_words(link);
  const std::string lost = say("✗ down");
  const Track track = ends_of(drawing, link);
  const bool across = goes_across(drawing, link);
  const bool leans = std::abs(across ? track.from.y - track.to.y : track.from.x - track.to.x) > 1;
  const float size = drawing.size(12.5F);
  ImFont* font = ui.fonts.regular_for(size);
  const ImVec2 extent = text_size(font, size, words), down = text_size(font, size, lost);
  const LinkWords place = (leans ? words_beside : words_at)(drawing, track, across, extent, down);
  const float margin = drawing.size(2);  // another link may pass behind the words
  const auto write = [&](ImVec2 at, ImVec2 room, const std::string& text, ImU32 color) {
    at = made_room(drawing, at, room, taken);
    drawing.list.AddRectFilled({at.x - margin, at.y}, {at.x + room.x + margin, at.y + room.y},
                               ui.theme.background);
    drawing.list.AddText(font, size, at, color, text.c_str());
  };
  if (is_named) write(place.protocol, extent, words, ui.theme.faint);
  if (!up) write(is_named ? place.down : place.protocol, down, lost, ui.theme.bad);
}

// A provider's events cross no link, so they get an arrow.
void draw_notification(const BoardDrawing& drawing, PartId provider, PartId broker,
                       std::vector<Area>& taken) {
  Link way;
  way.from = provider;
  way.to = broker;
  const auto [from, to] = ends_of(drawing, way);
  const float share = drawing.size(12) / std::max(1.0F, std::hypot(to.x - from.x, to.y - from.y));
  const ImVec2 head((to.x - from.x) * share, (to.y - from.y) * share), base(to.x - head.x, to.y - head.y);
  const ImU32 colour = drawing.player.ui.theme.faint;
  drawing.list.AddLine(from, base, colour, drawing.size(2));
  drawing.list.AddTriangleFilled(to, {base.x - head.y / 2, base.y + head.x / 2},
                                 {base.x + head.y / 2, base.y - head.x / 2}, colour);
  draw_protocol(drawing, way, true, true, taken);
}

}  // namespace

Track track_of(const BoardDrawing& drawing, LinkId id, bool forwards) {
  const Link& link = drawing.run.playback.board().links[index(id)];
  Track track = ends_of(drawing, link);
  if (!forwards) std::swap(track.from, track.to);
  // Each direction keeps to its right, along the edges of the cards.
  const float side = drawing.size(forwards ? 14.0F : -14.0F);
  const ImVec2 aside = goes_across(drawing, link) ? ImVec2(0, -side) : ImVec2(side, 0);
  track.from = {track.from.x + aside.x, track.from.y + aside.y};
  track.to = {track.to.x + aside.x, track.to.y + aside.y};
  return track;
}

void draw_links(const BoardDrawing& drawing) {
  const Board& board = drawing.run.playback.board();
  const State& state = drawing.run.playback.state_at(drawing.position);
  for (std::uint16_t at = 0; at < board.links.size(); ++at)
    draw_lines(drawing, LinkId{at}, state.links[at].client_up);
  std::vector<Area> taken;
  for (std::uint16_t at = 0; at < board.links.size(); ++at) {
    // The links of replicas are alike.
    const bool is_named = board.links[at].first_replica == at;
    draw_protocol(drawing, board.links[at], state.links[at].client_up, is_named, taken);
  }
  for (std::uint16_t at = 0; at < board.parts.size(); ++at) {
    if (board.parts[at].notifies != kNoPart)
      draw_notification(drawing, PartId{at}, board.parts[at].notifies, taken);
  }
}

}  // namespace ackboard
