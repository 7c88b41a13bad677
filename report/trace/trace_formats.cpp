#include "report/trace/trace_formats.hpp"

#include <ostream>

#include "explain/board_words.hpp"
#include "report/json/entry_json.hpp"
#include "report/trace/trace_writer.hpp"

namespace ackboard {
namespace {

// What people count from 1, and null for none.
Json counted_json(std::uint32_t id, std::uint32_t none) {
  return id == none ? Json() : Json(std::uint64_t{id} + 1);
}

// `before` is the number of entries that the run had before these.
void add_json_lines(TraceWriter& writer, std::span<const Entry> entries, std::uint64_t before, JobId job) {
  for (const Entry& entry : entries) {
    const EntryId id{static_cast<std::uint32_t>(++before)};
    if (job != kNoJob && entry.job != job) continue;
    writer.open_entry(entry, id).ordinal(R"(,"cause":)", static_cast<std::uint32_t>(entry.cause)).raw("}\n");
  }
  writer.flush();
}

void stream_jsonl(const Board& board, std::uint64_t seed, JobId job, std::ostream& out) {
  constexpr std::uint64_t kEventsAtOnce = 1024;
  TraceWriter writer(board, out);
  Simulation simulation(board);
  simulation.reset(shown_run_options(board, seed, Keep::trace));
  for (bool goes_on = true; goes_on && out; simulation.clear_trace()) {
    goes_on = simulation.step(kEventsAtOnce);
    add_json_lines(writer, simulation.trace(),
                   simulation.state().counters.entries - simulation.trace().size(), job);
  }
}

}  // namespace

Json seconds_json(Time at) { return amount_json(Unit::duration, at.time_since_epoch().count()); }

Json job_json(JobId job) {
  return counted_json(static_cast<std::uint32_t>(job), static_cast<std::uint32_t>(kNoJob));
}

Json message_json(MessageId message) {
  return counted_json(static_cast<std::uint32_t>(message), static_cast<std::uint32_t>(kNoMessage));
}

Json summary_json(const Sequence& sequence) {
  if (sequence.headline.empty()) return {};
  Json steps = Json::array();
  for (const SequenceStep& step : sequence.steps) steps.push_back(step.text);
  return {{"headline", sequence.headline}, {"steps", std::move(steps)}};
}

Json entry_json(const Board& board, const Entry& entry, EntryId id) {
  Json json = {
      {"entry", static_cast<std::uint32_t>(id)},
      {"at", seconds_json(entry.at)},
      {"what", name_of(entry.what)},
      {"part", board.parts[index(entry.part)].name},
      {"job", job_json(entry.job)},
      {"message", message_json(entry.message)},
      {"delivery", entry.message != kNoMessage && entry.delivery > 0 ? Json(entry.delivery) : Json()}};
  if (const std::string& topic = topic_of(board, entry); !topic.empty()) json["topic"] = topic;
  if (const std::string& handler = handler_name_of(board, entry); !handler.empty()) json["handler"] = handler;
  return json;
}

const std::vector<TraceFormat>& trace_formats() {
  static const std::vector<TraceFormat> formats = {
      {"jsonl", "one line of JSON for each event", false, write_jsonl, stream_jsonl},
      {"perfetto", "a timeline of all parts, for ui.perfetto.dev", false, write_perfetto},
      {"mermaid", "a sequence diagram of one job, for Markdown", true, write_mermaid},
  };
  return formats;
}

void write_jsonl(const Recording& recording, JobId job, std::ostream& out) {
  TraceWriter writer(recording.board(), out);
  add_json_lines(writer, recording.trace(), 0, job);
}

}  // namespace ackboard
