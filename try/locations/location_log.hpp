// The records that the preloads write, and the search for the one that belongs to a request. This does no
// I/O.
//
// Each line is a JSON object. "ports" has the two ports of the socket to which the consumer is about to
// write, its own first, or two zeros for SQLite. A new connection has 0 and its server's port. "text" is the
// start of the bytes, and "stack" has the frames as [file, line], from the innermost one.
#pragma once

#include <deque>
#include <map>
#include <string_view>

#include "try/core/code_place.hpp"

namespace ackboard::trial {

using SocketPorts = std::pair<std::uint16_t, std::uint16_t>;
inline constexpr std::uint16_t kUnknownPort = 1;  // of a server that native code connects to

class LocationLog {
 public:
  // Files below `working_folder` get relative paths.
  explicit LocationLog(std::string working_folder) : working_folder_(std::move(working_folder)) {}

  // Takes the next bytes of the log. It ignores malformed lines.
  void add(std::string_view bytes);
  // The location of a request that has just arrived on this socket. `request` describes it, and may be empty.
  CodeLocation take(SocketPorts ports, std::string_view request);
  // All processes share one list of SQLite statements. This goes back to that of a process that was paused.
  void rewind_sqlite(CodeLocation paused) { sockets_[{}] = {{}, std::move(paused)}; }

  struct Record {
    std::string text;
    CodeLocation location;
  };
  // A file lock shows no SQL, so these are the only source of the statements that went to SQLite.
  [[nodiscard]] const std::vector<Record>& sqlite_statements() const { return sqlite_; }

 private:
  void add_line(std::string_view line);

  struct Socket {
    std::deque<Record> unread;
    CodeLocation last;  // of the latest request, whose bytes may cause several events
  };
  std::string working_folder_, partial_line_;
  std::map<SocketPorts, Socket> sockets_;
  std::vector<Record> sqlite_;
};

}  // namespace ackboard::trial
