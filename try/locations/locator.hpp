// Finds the lines of the consumer's code behind its failures. After the verdict, the first failure of each
// cause runs again. In Node, Python and Ruby, a preloaded script logs the call stack of each write to a
// socket. PHP's stack is read from its memory, and a JVM gives a thread dump at each request. A dump ends a
// Go program, so each of its lines takes a run.
#pragma once

#include <fstream>

#include "try/live/source.hpp"
#include "try/locations/location_log.hpp"
#include "try/locations/places.hpp"
#include "try/locations/stack_reader.hpp"
#include "try/process/program_parts.hpp"

namespace ackboard::trial {

class Locator : private SourceContext {
 public:
  explicit Locator(const SourceContext& context);

  // The runs to repeat. There are none if nothing failed, or if the consumer has another runtime.
  [[nodiscard]] std::vector<FaultSchedule> schedules(const History& judged);
  // Call these around each of those runs, which must start a new process.
  void begin_run();
  void end_run();

  // Makes each process log where it connects. Such a trial must not be judged.
  void trace_connections();
  std::optional<CodeLine> line_of_connection(std::uint16_t port);

  void add_places(TrialAnswer& answer) const { trial::add_places(answer, runs()); }
  // The repeated runs, with the chosen frame of each request.
  [[nodiscard]] std::vector<LocatedRun> runs() const;

 private:
  void open_log();
  void add_preloads(Consumer& consumer) const;
  [[nodiscard]] std::string advice_on_missing_lines() const;
  void read_log();
  void locate(StoryLine& line, const Connection& connection);
  [[nodiscard]] CodeLocation locate_in_php(const StoryLine& line, const Connection& connection) const;
  Task<> locate_by_dump(Run& run, ConnectionPointer connection);
  Task<> end_when_silent(std::size_t located_runs);

  bool has_preload_ = false;  // the fault-free run has shown a process of Node, Python or Ruby
  bool has_php_ = false;
  bool has_records_ = false;  // a preload has logged a request
  Runtime runtime_ = Runtime::other;
  StackReader stacks_{*this};
  std::vector<StoryLine> wanted_;  // in a Go program, one step for each run
  std::size_t dumps_ = 0;          // in this run
  std::set<MomentKind> inspected_points_;
  std::optional<LocationLog> log_;  // during a run
  std::ifstream file_;
  CodeLocation last_sqlite_;      // of the first copy of a payment
  std::vector<LocatedRun> runs_;  // with whole stacks
};

}  // namespace ackboard::trial
