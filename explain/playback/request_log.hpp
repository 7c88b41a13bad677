// Requests to databases and providers, and their answers, as they crossed the links of a run. Most of them
// leave no line in the trace when they are sent, so they are noted while the board runs.
#pragma once

#include <cstddef>
#include <vector>

#include "sim/fault.hpp"
#include "sim/simulation.hpp"

namespace ackboard {

struct RequestCrossing {
  Time at{};                // when it was sent
  EntryId last = kNoEntry;  // the last line on its job at that time
  FaultPoint point{};       // which it is: a request or an answer, over which link, for which step
  EntryId lost = kNoEntry;  // the line that says so, if it was
  bool has_come = false;    // else it reached a connection that was gone
};

class RequestLog {
 public:
  // Watches the run from now on, if anybody on its board is asked for something.
  explicit RequestLog(Simulation& simulation);
  // After each event.
  void look();
  // All of them, in the order of sending. The run is watched no more.
  std::vector<RequestCrossing> take();

 private:
  struct Pending {
    std::size_t crossing;
    Time arrives;
    std::uint16_t session;
  };

  void add(const FaultPoint& point);
  void add_losses(std::size_t first);
  void look_who_came();

  Simulation& simulation_;
  bool watches_;
  std::vector<FaultPoint> points_;  // of the last event
  std::vector<LinkRow> links_;      // before the last event
  std::size_t entries_ = 0;         // the same
  std::vector<RequestCrossing> crossings_;
  std::vector<Pending> on_their_way_;
};

}  // namespace ackboard
