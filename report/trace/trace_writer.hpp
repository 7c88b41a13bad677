// Writes the JSON of an exported trace. Building a Json value for each entry would cost 100 times as much as
// the run.
#pragma once

#include <cstdint>
#include <iosfwd>
#include <string>
#include <string_view>
#include <vector>

#include "sim/board.hpp"
#include "sim/entry.hpp"

namespace ackboard {

class TraceWriter {
 public:
  TraceWriter(const Board& board, std::ostream& out);

  // Adds JSON syntax, or a text that needs no escapes.
  TraceWriter& raw(std::string_view text);
  // Each of these adds `before` as raw text, and then a value.
  TraceWriter& string(std::string_view before, const std::string& text);
  TraceWriter& number(std::string_view before, std::uint64_t value);
  TraceWriter& ordinal(std::string_view before, std::uint32_t value);  // null for 0
  TraceWriter& time(std::string_view before, Time at, Duration unit);  // `unit` is a power of ten
  // Adds the object of entry_json() without its closing brace.
  TraceWriter& open_entry(const Entry& entry, EntryId id);
  // Writes the buffered text to the stream. The caller must do this at the end.
  void flush();

 private:
  const Board& board_;
  std::ostream& out_;
  std::vector<std::string> parts_;  // their names as JSON strings
  std::string buffer_;
};

}  // namespace ackboard
