// Random scenarios with topics, several handlers in a worker, cycles, cases, delays and requests.
#pragma once

#include <cstdint>
#include <nlohmann/json.hpp>

namespace ackboard {

// The scenario of that number, with its faults and with goals on duplicates and lost writes.
nlohmann::ordered_json random_services(std::uint64_t number);

// A tree of workers with one handler each, written in two ways that must give the same counts.
struct TwinScenarios {
  nlohmann::ordered_json with_topics, with_brokers;
};
TwinScenarios random_twins(std::uint64_t number);

}  // namespace ackboard
