// https://ui.perfetto.dev opens the trace events of Chrome. A part is a process there. What takes time (an
// attempt, a message on its way) is a stretch with an id of its own, for many go on at once; what happens at
// a moment is a mark.
#include <ostream>
#include <string>
#include <unordered_map>
#include <utility>

#include "explain/board_words.hpp"
#include "explain/playback/flights.hpp"
#include "io/text/quoted_text.hpp"
#include "report/trace/trace_formats.hpp"
#include "report/trace/trace_writer.hpp"

namespace ackboard {
namespace {

class EventWriter {
 public:
  EventWriter(const Board& board, std::ostream& out) : board_(board), json_(board, out) {
    json_.raw(R"({"displayTimeUnit": "ms", "traceEvents": [)");
  }
  void finish() { json_.raw("\n]}\n").flush(); }

  void add_process(std::size_t process, const std::string& name) {
    begin_event().number(R"({"ph":"M","name":"process_name","pid":)", process);
    json_.string(R"(,"tid":0,"args":{"name":)", name).raw("}}");
  }

  // The names of stretches and marks need no escapes. A topic or a handler's name has no special characters.
  void add_stretch(std::size_t process, const std::string& name, const char* category, Time from, Time to,
                   JobId job, std::uint32_t delivery) {
    ++stretches_;
    for (const bool ends : {false, true}) {
      begin_event().raw(ends ? R"({"ph":"e","cat":")" : R"({"ph":"b","cat":")").raw(category);
      json_.raw(R"(","name":")").raw(name).number(R"(","id":)", stretches_).number(R"(,"pid":)", process);
      json_.time(R"(,"tid":0,"ts":)", ends ? to : from, 1us);
      if (!ends)
        json_.ordinal(R"(,"args":{"job":)", job_number(job)).number(R"(,"delivery":)", delivery).raw("}");
      json_.raw("}");
    }
  }

  void add_mark(const std::string& name, const Entry& entry, EntryId id) {
    begin_event()
        .raw(R"({"ph":"i","s":"p","name":")")
        .raw(name)
        .number(R"(","pid":)", index(shown_part(board_, entry.part)) + 1);
    json_.time(R"(,"tid":0,"ts":)", entry.at, 1us).raw(R"(,"args":)").open_entry(entry, id).raw("}}");
  }

 private:
  TraceWriter& begin_event() { return json_.raw(std::exchange(is_first_, false) ? "\n" : ",\n"); }

  const Board& board_;
  TraceWriter json_;
  bool is_first_ = true;
  std::uint64_t stretches_ = 0;
};

std::string with_job(std::string_view what, JobId job) {
  const std::string text = name_as_words(what);
  return job == kNoJob ? text : text + " " + std::to_string(job_number(job));
}

std::string with_name(std::string text, const std::string& name) {
  if (!name.empty()) text += " (" + name + ")";
  return text;
}

// The hidden sender of a producer's requests stores nothing that a reader knows of.
bool is_internal_mark(const Board& board, const Entry& entry) {
  return (entry.what == What::published || entry.what == What::stored || entry.what == What::confirmed) &&
         is_request_route(board, entry.route);
}

bool ends_attempt(What what) { return what == What::attempt_ended || what == What::attempt_stopped; }

}  // namespace

void write_perfetto(const Recording& recording, JobId job, std::ostream& out) {
  EventWriter events(recording.board(), out);
  const Board& board = recording.board();
  for (std::size_t part = 0; part < board.parts.size(); ++part) {
    if (!board.parts[part].sends_requests()) events.add_process(part + 1, board.parts[part].name);
  }
  for (std::size_t link = 0; link < board.links.size(); ++link) {
    if (index(board.links[link].connection) == link)
      events.add_process(board.parts.size() + link + 1, board.links[link].name);
  }

  std::unordered_map<std::uint64_t, std::uint32_t> begun;  // attempts, by message and delivery
  const std::span<const Entry> trace = recording.trace();
  const auto add_attempt = [&](const Entry& start, Time end) {
    events.add_stretch(index(start.part) + 1,
                       with_name(with_job("attempt at job", start.job), board.handler_at(start)->name()),
                       "attempt", start.at, end, start.job, start.delivery);
  };
  for (std::uint32_t at = 0; at < trace.size(); ++at) {
    const Entry& entry = trace[at];
    if (job != kNoJob && entry.job != job) continue;
    const std::uint64_t key = (std::uint64_t{index(entry.message)} << 32U) | entry.delivery;
    if (entry.what == What::attempt_started) {
      begun[key] = at;
    } else if (const auto start = begun.find(key); ends_attempt(entry.what) && start != begun.end()) {
      add_attempt(trace[start->second], entry.at);
      begun.erase(start);
    } else if (!is_internal_mark(board, entry)) {
      events.add_mark(with_job(name_of(entry.what), entry.job), entry, EntryId{at + 1});
    }
  }
  // What still ran when the run ended, in the order of its beginning.
  for (std::uint32_t at = 0; at < trace.size() && !begun.empty(); ++at) {
    const std::uint64_t key = (std::uint64_t{index(trace[at].message)} << 32U) | trace[at].delivery;
    const auto start = begun.find(key);
    if (start != begun.end() && start->second == at) add_attempt(trace[at], recording.end());
  }
  const Flights flights(recording);
  for (const Lane& lane : flights.lanes()) {
    for (const Flight& flight : lane.flights) {
      if (job != kNoJob && flight.job != job) continue;
      const bool is_lost = flight.end != FlightEnd::arrived;
      Time end = flight.start + (flight.end == FlightEnd::lost ? lane.way / 2 : lane.way);
      if (board.links[index(lane.link)].spread && !is_lost && flight.ended != kNoEntry)
        end = recording.entry(flight.ended).at;
      const Link& link = board.links[index(lane.link)];
      const std::string what =
          (is_lost ? "lost " : "") + std::string(crossing_names()[index(stated_crossing(link, lane.kind))]);
      events.add_stretch(
          board.parts.size() + index(link.connection) + 1,
          with_name(with_job(what + " of job", flight.job), board.routes[index(flight.route)].topic),
          "crossing", flight.start, end, flight.job, flight.number);
    }
  }
  events.finish();
}

}  // namespace ackboard
