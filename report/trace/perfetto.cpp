// https://ui.perfetto.dev opens the trace events of Chrome. A part is a process there. What takes time (an
// attempt, a message on its way) is a stretch with an id of its own, for many go on at once; what happens at
// a moment is a mark.
#include <ostream>
#include <string>
#include <unordered_map>

#include "explain/playback/flights.hpp"
#include "io/json/json.hpp"
#include "io/text/quoted_text.hpp"
#include "report/json/entry_json.hpp"
#include "report/trace/trace_formats.hpp"

namespace ackboard {
namespace {

class EventWriter {
 public:
  explicit EventWriter(std::ostream& out) : out_(out) {
    out_ << "{\"displayTimeUnit\": \"ms\", \"traceEvents\": [";
  }
  ~EventWriter() { out_ << "\n]}\n"; }
  EventWriter(const EventWriter&) = delete;
  EventWriter& operator=(const EventWriter&) = delete;

  void add_process(std::size_t process, const std::string& name) {
    add({{"ph", "M"}, {"name", "process_name"}, {"pid", process}, {"tid", 0}, {"args", {{"name", name}}}});
  }

  void add_stretch(std::size_t process, const std::string& name, const char* category, Time from, Time to,
                   const Json& args) {
    const std::uint64_t id = ++stretches_;
    for (const bool ends : {false, true}) {
      Json event = {{"ph", ends ? "e" : "b"},
                    {"cat", category},
                    {"name", name},
                    {"id", id},
                    {"pid", process},
                    {"tid", 0},
                    {"ts", microseconds(ends ? to : from)}};
      if (!ends) event["args"] = args;
      add(event);
    }
  }

  void add_mark(std::size_t process, const std::string& name, Time at, const Json& args) {
    add({{"ph", "i"},
         {"s", "p"},
         {"name", name},
         {"pid", process},
         {"tid", 0},
         {"ts", microseconds(at)},
         {"args", args}});
  }

 private:
  static double microseconds(Time at) { return static_cast<double>(at.time_since_epoch().count()) / 1e3; }

  void add(const Json& event) {
    out_ << (is_first_ ? "\n" : ",\n") << escaped_json(json_line(event));
    is_first_ = false;
  }

  std::ostream& out_;
  bool is_first_ = true;
  std::uint64_t stretches_ = 0;
};

std::string with_job(std::string_view what, JobId job) {
  const std::string text = name_as_words(what);
  return job == kNoJob ? text : text + " " + std::to_string(job_number(job));
}

bool ends_attempt(What what) { return what == What::attempt_ended || what == What::attempt_stopped; }

}  // namespace

void write_perfetto(const Recording& recording, JobId job, std::ostream& out) {
  EventWriter events(out);
  const Board& board = recording.board();
  for (std::size_t part = 0; part < board.parts.size(); ++part)
    events.add_process(part + 1, board.parts[part].name);
  for (std::size_t link = 0; link < board.links.size(); ++link)
    events.add_process(board.parts.size() + link + 1, board.links[link].name);

  std::unordered_map<std::uint64_t, std::uint32_t> begun;  // attempts, by message and delivery
  const std::span<const Entry> trace = recording.trace();
  const auto add_attempt = [&](const Entry& start, Time end) {
    events.add_stretch(index(start.part) + 1, with_job("attempt at job", start.job), "attempt", start.at, end,
                       {{"job", job_json(start.job)}, {"delivery", start.delivery}});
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
    } else {
      events.add_mark(index(entry.part) + 1, with_job(name_of(entry.what), entry.job), entry.at,
                      entry_json(board, entry, EntryId{at + 1}));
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
      events.add_stretch(
          board.parts.size() + index(lane.link) + 1,
          with_job(std::string(is_lost ? "lost " : "") + std::string(name_of(lane.kind)) + " of job",
                   flight.job),
          "crossing", flight.start, end, {{"job", job_json(flight.job)}, {"delivery", flight.number}});
    }
  }
}

}  // namespace ackboard
