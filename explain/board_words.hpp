// How explanations name the parts, handlers and topics of a board.
#pragma once

#include <cstddef>
#include <string>
#include <vector>

#include "sim/board.hpp"

namespace ackboard {

// The part that a reader sees: the producer for the hidden sender of its requests, and otherwise the part
// itself.
PartId shown_part(const Board& board, PartId part);

// How many processes the file states for that part.
std::size_t replica_count(const Board& board, const Part& part);

// The names of a worker's `handlers`. Empty for any other part.
std::vector<std::string> handler_names(const Board& board, const Part& part);

// "orders (`place`)". Returns `who` alone if the handler is null or has no name.
std::string with_handler(std::string who, const BoardHandler* handler);

// "orders 2 (`place`)", which names the replica.
std::string handler_words(const Board& board, const BoardHandler& handler);

// "orders (`place`)", for all replicas.
std::string drafted_handler_words(const Board& board, const BoardHandler& handler);

// "`reply/reserved`". Empty for a route without a topic.
std::string topic_words(const Board& board, RouteId route);

// Whether the route's messages are the HTTP requests of a producer.
bool is_request_route(const Board& board, RouteId route);

// Whether Entry::route names the route of a message or a publish.
bool has_route(const Entry& entry);

// The topic of the entry's message or publish, without backticks. Empty if it has none.
const std::string& topic_of(const Board& board, const Entry& entry);

// The name of the handler that takes the entry's message. Empty if it has none.
const std::string& handler_name_of(const Board& board, const Entry& entry);

// Whether the entry is a `condition_met` or a `step_skipped` of that handler which tested the job's case.
bool tests_case(const BoardHandler& handler, const Entry& entry);

}  // namespace ackboard
