// What crosses a link is an arrow, with a cross where it was lost; what a part does is a note over it.
#include <algorithm>
#include <ostream>
#include <string>
#include <vector>

#include "explain/board_words.hpp"
#include "explain/playback/flights.hpp"
#include "explain/story/story.hpp"
#include "explain/story/webhook.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "report/trace/trace_formats.hpp"

namespace ackboard {

// A semicolon ends a line of a diagram, and "#" begins a character by its number.
std::string diagram_text(std::string_view text) {
  std::string shown;
  for (const char letter : printable(text)) {
    if (letter == ';' || letter == '#' || letter == '<' || letter == '>' || letter == '%' || letter == '$' ||
        letter == '`') {
      shown += "#" + std::to_string(static_cast<int>(letter)) + ";";
    } else {
      shown += letter;
    }
  }
  return shown;
}

namespace {

struct DiagramLine {
  Time at{};
  std::size_t order = 0;  // of the trace, where several happen at one time
  std::string text;
};

std::string participant(PartId part) { return "p" + std::to_string(index(part)); }

std::string crossing_text(const Lane& lane, const Flight& flight, const Board& board) {
  const Link& link = board.links[index(lane.link)];
  const PartId from = shown_part(board, lane.forwards ? link.from : link.to),
               to = shown_part(board, lane.forwards ? link.to : link.from);
  std::string what(crossing_names()[index(stated_crossing(link, lane.kind))]);
  if (lane.kind == Crossing::delivery) what += " " + std::to_string(flight.number);
  if (lane.kind == Crossing::acknowledgment && is_webhook_part(board, link.server)) what = "2xx";
  if (const std::string& topic = board.routes[index(flight.route)].topic; !topic.empty())
    what += (link.talk == Talk::asking ? " for " : " of ") + diagram_text(topic);
  if (flight.refused) what += ", refused";
  const bool arrived = flight.end == FlightEnd::arrived;
  if (!arrived) what += ", lost";
  return participant(from) + (arrived ? "->>" : "-x") + participant(to) + ": " + what + " at " +
         rounded_text(flight.start.time_since_epoch());
}

// The arrows say these already.
bool is_crossing(What what) {
  constexpr What kCrossingsOfTrace[] = {What::published,    What::publish_lost,        What::stored,
                                        What::sent,         What::delivery_lost,       What::received,
                                        What::settled,      What::confirmed,           What::acknowledged,
                                        What::confirm_lost, What::acknowledgment_lost, What::request_lost,
                                        What::answer_lost};
  return std::find(std::begin(kCrossingsOfTrace), std::end(kCrossingsOfTrace), what) !=
         std::end(kCrossingsOfTrace);
}

}  // namespace

void write_mermaid(const Recording& recording, JobId job, std::ostream& out) {
  const Board& board = recording.board();
  std::vector<DiagramLine> lines;
  const Flights flights(recording);
  for (const Lane& lane : flights.lanes()) {
    for (const Flight& flight : lane.flights) {
      if (flight.job == job)
        lines.push_back({flight.start, index(flight.sent), crossing_text(lane, flight, board)});
    }
  }
  for (const Moment& moment : tell_job(board, recording.trace(), job)) {
    const What what = recording.entry(moment.entry).what;
    if (const PartId sender = board.parts[index(moment.part)].notifies;
        what == What::published && sender != kNoPart) {
      lines.push_back({moment.at, index(moment.entry),
                       participant(moment.part) + "->>" + participant(sender) + ": event at " +
                           rounded_text(moment.at.time_since_epoch())});
    }
    if (is_crossing(what)) continue;
    lines.push_back(
        {moment.at, index(moment.entry),
         "Note over " + participant(shown_part(board, moment.part)) + ": " +
             diagram_text(moment.handler.empty() ? moment.words : moment.handler + ": " + moment.words)});
  }
  std::stable_sort(lines.begin(), lines.end(), [](const DiagramLine& left, const DiagramLine& right) {
    return left.at != right.at ? left.at < right.at : left.order < right.order;
  });
  out << "sequenceDiagram\n";
  for (std::uint16_t part = 0; part < board.parts.size() && !board.parts[part].sends_requests(); ++part)
    out << "  participant " << participant(PartId{part}) << " as " << diagram_text(board.parts[part].name)
        << "\n";
  for (const DiagramLine& line : lines) out << "  " << line.text << "\n";
}

}  // namespace ackboard
