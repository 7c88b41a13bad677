// What a film says about deliveries: why a run has so many, and what became of each delivery of one job.
#pragma once

#include <string>
#include <vector>

#include "explain/film/board_film.hpp"
#include "explain/story/chronicle.hpp"
#include "sim/tally.hpp"

namespace ackboard {

// Returns "The 13 deliveries are 10 first deliveries and 3 redeliveries." and a sentence for each of the
// first few causes of the redeliveries. It is empty if the run has no redelivery.
std::string explain_deliveries(const Chronicle& chronicle, const Counters& counters);

// In the order in which the broker sent them. Only the deliveries to these subscribers count.
std::vector<DeliveryEnd> delivery_ends(const Chronicle& chronicle, const JobTrack& track,
                                       const SubscriberSet& subscribers);

}  // namespace ackboard
