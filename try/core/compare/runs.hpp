// Simple questions about a history, which every kind of comparison asks.
#pragma once

#include <functional>

#include "try/core/history.hpp"

namespace ackboard::trial {

std::vector<std::reference_wrapper<const Run>> finished_runs(const History& history);
// The job to compare with. A run can have more jobs than the fault-free one, whose last job then stands in.
const Job& fault_free_job(const History& history, std::uint32_t number);
// The request at this point. It is empty if the run did not reach the point.
const Sight& sight_at(const Run& run, const Moment& moment);
bool has_concurrent_run(const History& history);
bool works_after_ack(const History& history);
// Whether the consumer may keep state where Ackboard sees no write.
bool may_miss_writes(const History& history);
// Whether the consumer may work outside of a delivery.
bool may_have_relay(const History& history);
// Like may_have_relay(), but reads that directly follow the acknowledgment do not count.
bool may_write_later(const History& history);
// Whether all work after a response passes through a queue that Ackboard reads. It is then over when that
// queue is empty.
bool works_only_through_queue(const TrialOptions& options, const History& history);
// Whether the consumer had finished the job before it received the job again. Even an at-least-once effect
// must not repeat then.
bool repeats_finished_job(const History& history, const Run& run);

const PlaceInfo& info_at(const History& history, const StorePlace& place);

// How many payments may have made the changes.
struct PaymentRange {
  double least = 1, most = 1;
};

// From the payments that the run owes to those that it has sent.
PaymentRange payments_of(const Run& run);

}  // namespace ackboard::trial
