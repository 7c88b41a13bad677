// The topics that exist before the consumer starts: those of --kafka and --topics.
#pragma once

#include "try/trial.hpp"

namespace ackboard::trial::kafka {

inline constexpr std::int64_t kUsualPartitions = 2, kMostPartitions = 1000;  // one for each of two processes

bool is_topic_name(const std::string& name);

struct Topics {
  explicit Topics(const TrialOptions& options);

  std::map<std::string, std::int64_t> partitions;  // by name
  std::string error;
};

}  // namespace ackboard::trial::kafka
