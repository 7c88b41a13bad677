// Keeps user text from acting as a command in a CI log.
//
// GitHub's runner executes an output line that starts with "::" after any white space, and a line that
// contains "##[" (actions/runner, ActionCommand.cs). Azure Pipelines and TeamCity put a word before the
// bracket. Line wrapping can move any word of a name to the start of a line, so the stream itself is
// filtered.
#pragma once

#include <cstdint>
#include <ostream>
#include <streambuf>
#include <string_view>

namespace ackboard {

// Filters a stream for as long as the guard lives. A leading "::" becomes ": :". The bracket of "##[" becomes
// the JSON escape for a bracket, so JSON output keeps its values.
class LogGuard : public std::streambuf {
 public:
  explicit LogGuard(std::ostream& stream) : stream_(stream), target_(stream.rdbuf(this)) {}
  ~LogGuard() override;
  LogGuard(const LogGuard&) = delete;
  LogGuard& operator=(const LogGuard&) = delete;

  // Writes workflow commands of our own to `stream`, whose guard then alters only "##[".
  static void write_commands(std::ostream& stream, std::string_view commands);

 protected:
  int_type overflow(int_type character) override;
  std::streamsize xsputn(const char* text, std::streamsize size) override;
  int sync() override { return target_->pubsync(); }

 private:
  enum class Line : std::uint8_t { blank, one_colon, text };

  // Advances by one byte. Returns what to write in its place, or nothing if the byte is harmless.
  std::string_view replacement_for(char byte);
  bool pass_on(std::string_view text);

  std::ostream& stream_;
  std::streambuf* target_;
  Line line_ = Line::blank;
  int hashes_ = 0;  // 1 after "#"; 2 after "##" and any letters
  bool is_open_ = false;
};

}  // namespace ackboard
