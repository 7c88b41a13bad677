// The partitions of the topic on the stage, at one moment of a run.
#pragma once

#include <cstddef>
#include <vector>

#include "gui/logic/board_run.hpp"

namespace ackboard {

struct TopicPartition {
  std::vector<MessageId> log;  // by offset
  std::size_t committed = 0;   // the offset at which the next reader begins
  PartId reader = kNoPart;     // the replica that read from it last
};

// After so many entries of the trace. Empty if the broker on the stage has no offsets.
std::vector<TopicPartition> topic_partitions(const BoardRun& run, std::size_t entries);

}  // namespace ackboard
