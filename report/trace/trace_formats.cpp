#include "report/trace/trace_formats.hpp"

#include <ostream>

#include "io/text/quoted_text.hpp"
#include "report/json/entry_json.hpp"

namespace ackboard {
namespace {

// What people count from 1, and null for none.
Json counted_json(std::uint32_t id, std::uint32_t none) {
  return id == none ? Json() : Json(std::uint64_t{id} + 1);
}

}  // namespace

Json seconds_json(Time at) { return amount_json(Unit::duration, at.time_since_epoch().count()); }

Json job_json(JobId job) {
  return counted_json(static_cast<std::uint32_t>(job), static_cast<std::uint32_t>(kNoJob));
}

Json message_json(MessageId message) {
  return counted_json(static_cast<std::uint32_t>(message), static_cast<std::uint32_t>(kNoMessage));
}

Json entry_json(const Board& board, const Entry& entry, EntryId id) {
  return {{"entry", static_cast<std::uint32_t>(id)},
          {"at", seconds_json(entry.at)},
          {"what", name_of(entry.what)},
          {"part", board.parts[index(entry.part)].name},
          {"job", job_json(entry.job)},
          {"message", message_json(entry.message)},
          {"delivery", entry.message != kNoMessage && entry.delivery > 0 ? Json(entry.delivery) : Json()}};
}

const std::vector<TraceFormat>& trace_formats() {
  static const std::vector<TraceFormat> formats = {
      {"jsonl", "one line of JSON for each event", false, write_jsonl},
      {"perfetto", "a timeline of all parts, for ui.perfetto.dev", false, write_perfetto},
      {"mermaid", "a sequence diagram of one job, for Markdown", true, write_mermaid},
  };
  return formats;
}

void write_jsonl(const Recording& recording, JobId job, std::ostream& out) {
  const std::span<const Entry> trace = recording.trace();
  for (std::uint32_t at = 0; at < trace.size(); ++at) {
    const Entry& entry = trace[at];
    if (job != kNoJob && entry.job != job) continue;
    Json json = entry_json(recording.board(), entry, EntryId{at + 1});
    json["cause"] = entry.cause == kNoEntry ? Json() : Json(static_cast<std::uint32_t>(entry.cause));
    out << escaped_json(json_line(json)) << "\n";
  }
}

}  // namespace ackboard
