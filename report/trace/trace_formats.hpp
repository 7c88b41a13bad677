// The trace of a run for other programs.
#pragma once

#include <iosfwd>
#include <string_view>
#include <vector>

#include "explain/playback/recording.hpp"

namespace ackboard {

struct TraceFormat {
  std::string_view name, meaning;
  bool is_of_one_job;
  // `job`: kNoJob for all.
  void (*write)(const Recording& recording, JobId job, std::ostream& out);
  // Writes the same text during the run, and keeps no trace. Null if the format needs the whole trace.
  void (*stream)(const Board& board, std::uint64_t seed, JobId job, std::ostream& out) = nullptr;
};

const std::vector<TraceFormat>& trace_formats();

// A line of JSON for each entry.
void write_jsonl(const Recording& recording, JobId job, std::ostream& out);
// The trace events of Chrome, which ui.perfetto.dev opens.
void write_perfetto(const Recording& recording, JobId job, std::ostream& out);
// A text within a line of a diagram.
std::string diagram_text(std::string_view text);
// A sequence diagram of one job.
void write_mermaid(const Recording& recording, JobId job, std::ostream& out);

}  // namespace ackboard
