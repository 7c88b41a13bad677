// A level calls its jobs by the names of customers.
#pragma once

#include <string>

#include "explain/diagram/sequence.hpp"

namespace ackboard {

// "Dan", or "Customer 14".
std::string customer_name(JobId job);

// "Dan’s payment", "payment 14" or, if the jobs are versions of one thing, "event 2".
std::string payment_name(const Board& board, JobId job);

// Replaces each "job 4" with its payment_name().
std::string with_customer_names(std::string text, const Board& board);
Sequence with_customer_names(Sequence sequence, const Board& board);

}  // namespace ackboard
