#include "report/trial/try_time.hpp"

#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

std::string purpose_of(trial::TimeSink use, std::size_t starts) {
  using trial::TimeSink;
  switch (use) {
    case TimeSink::start:
      return "for " + counted(starts, "start") + " of your consumer";
    case TimeSink::consumer:
      return "in your consumer and its servers";
    case TimeSink::command:
      return "in commands such as --setup and --enqueue, and for the start of servers";
    case TimeSink::ackboard:
      return "in Ackboard, with its snapshots";
    case TimeSink::quiet:
      return "waiting to see that your consumer had finished";
    case TimeSink::blocked:
      return "waiting to see that a message was blocked";
    case TimeSink::retry:
      return "waiting for leases and redeliveries";
    case TimeSink::late_work:
      return "waiting for work after the acknowledgment";
    case TimeSink::timer:
      return "waiting for timers that a fault may have set";
  }
  return "";
}

}  // namespace

std::vector<std::string> time_phrases(const trial::TrialAnswer& answer) {
  std::vector<std::string> phrases;
  if (!answer.time) return phrases;
  for (const auto& [use, time] : answer.time->uses) {
    const auto tenths = (time.count() + 50) / 100;
    if (tenths > 0 || use == trial::TimeSink::start)
      phrases.push_back(std::to_string(tenths / 10) + "." + std::to_string(tenths % 10) + " s " +
                        purpose_of(use, answer.time->starts));
  }
  return phrases;
}

}  // namespace ackboard
