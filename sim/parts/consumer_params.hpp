// The declarations that all parts share which run a handler.
#pragma once

#include <string_view>
#include <vector>

#include "sim/parts/consumer.hpp"

namespace ackboard {

// Over which a part that runs a handler takes its messages.
inline const Link& link_of(const Board& board, std::size_t part) {
  return board.links[index(board.parts[part].links.front())];
}

std::vector<ParamSpec> consumer_params(const ConsumerParams& defaults, std::string_view handling_time_source);
// Of a part of which there can be several, each crashing and restarting by itself.
ParamSpec replicas_param();
Sentence pointless_compensation(const Board& board, std::size_t part);
void add_worker_params(std::vector<ParamSpec>& all);
Sentence refused_by_runtime(const Board& board, std::size_t part, std::string_view param);  // PartKind::lacks
void adapt_consumer(Board& board, PartId part);
void check_consumer(const Board& board, PartId part, std::vector<PartKind::Complaint>& complaints);
void lay_out_consumer(Board& board, PartId part);

// Returns the key of ConsumerParams::workers. A provider's "concurrency" limits the requests of its callers.
inline std::string_view concurrency_key(const ConsumerParams& params) {
  return params.is_provider ? "workers" : "concurrency";
}

}  // namespace ackboard
