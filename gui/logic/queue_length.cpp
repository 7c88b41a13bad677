#include "gui/logic/queue_length.hpp"

namespace ackboard {

std::vector<QueueSample> queue_lengths(Playback& playback) {
  constexpr int kIntervals = 160;
  std::vector<QueueSample> samples;
  for (int interval = 0; interval <= kIntervals; ++interval) {
    const Time at =
        interval == kIntervals ? playback.end() : kStart + (playback.end() - kStart) / kIntervals * interval;
    const State& state = playback.state_at(playback.position_at(at));
    QueueSample& sample = samples.emplace_back(QueueSample{at});
    for (const MessageRow& row : state.messages) {
      if (playback.board().parts[index(row.broker)].sends_requests()) continue;  // a request is in no queue
      sample.messages += row.state == MessageState::ready || row.state == MessageState::unsettled ? 1U : 0U;
    }
    for (const auto& part : state.parts) sample.has_outage = sample.has_outage || !part.up;
  }
  return samples;
}

}  // namespace ackboard
