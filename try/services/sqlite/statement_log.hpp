// Adds the statements of SQLite to the transcript of a probe. SQLite has no connection to proxy, so scripts
// in Python and Node write them to a log. Those scripts change the timing, and no judged run has them.
//
// Each line is a JSON object with the statement's "id". The first has "sql" and "parameters". A later one has
// an "error", or the number of "rows" that were changed or read so far. Opening the log is a watched system
// call, so a script writes {} to wait until its statement has a place in the transcript.
#pragma once

#include <fstream>

#include "try/live/service.hpp"
#include "try/live/transcript.hpp"

namespace ackboard::trial {

// Has the consumer load those scripts. The preloads for source lines can then take their statements.
void add_sqlite_patches(Consumer& consumer, const std::string& folder);

class StatementLog {
 public:
  explicit StatementLog(const ServiceContext& context) : context_(context) {}

  // Does nothing outside the first run of a probe.
  void attach(Consumer& consumer);
  void read();

 private:
  void add(const std::string& record);

  struct Statement {
    std::string id;
    TranscriptEntry line;
    bool has_rows;
  };
  ServiceContext context_;
  std::ifstream file_;
  std::string partial_record_;
  std::deque<Statement> recent_;  // the latest first
};

}  // namespace ackboard::trial
