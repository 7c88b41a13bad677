#include "gui/logic/partitions.hpp"

#include <algorithm>

#include "gui/logic/scene.hpp"

namespace ackboard {

std::vector<TopicPartition> topic_partitions(const BoardRun& run, std::size_t entries) {
  const Board& board = run.playback.board();
  const PartId broker = broker_of(board);
  const Part& topic = board.parts[index(broker)];
  if (!topic.queue_kind->has_positions) return {};
  std::vector<TopicPartition> all(board.queues[index(topic.queues.front())].partitions);
  for (const Entry& entry : run.playback.trace().first(entries)) {
    if (entry.message == kNoMessage) continue;
    const MessageRow& message = run.playback.last_state().messages[index(entry.message)];
    if (message.queue != topic.queues.front()) continue;
    TopicPartition& partition = all[message.partition];
    std::vector<MessageId>& log = partition.log;
    const auto offset =
        static_cast<std::size_t>(std::find(log.begin(), log.end(), entry.message) - log.begin());
    if (entry.what == What::stored) log.push_back(entry.message);
    if (entry.what == What::received) partition.reader = entry.part;
    if (entry.what == What::settled || entry.what == What::skipped)
      partition.committed = std::max(partition.committed, offset + 1);
    if (entry.what == What::reopened) partition.committed = std::min(partition.committed, offset);
  }
  return all;
}

}  // namespace ackboard
