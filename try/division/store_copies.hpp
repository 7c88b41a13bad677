// Gives each copy of --parallel its own PostgreSQL database and Redis servers. The originals
// are only read. The guard removes the copies, also if Ackboard is killed.
#pragma once

#include <expected>

#include "try/process/processes.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

// The longest time for copying one store.
inline constexpr std::chrono::seconds kCopyTime{60};

// Whether each copy starts its own temporary servers, and so can have its own clock.
bool copies_start_servers(const TrialOptions& options);

// The error of each function is the reason why the trial must run serially.

// Fails if the options alone rule out copies.
std::expected<void, std::string> check_options_for_copies(const TrialOptions& options);

// These change the options of each copy, whose folder must exist, so that they name its own stores.
std::expected<void, std::string> copy_postgres(std::vector<TrialOptions>& copies, const ProcessGuard& guard);
std::expected<void, std::string> copy_redis(std::vector<TrialOptions>& copies, const ProcessGuard& guard);

// Whether a --proxy leads to Redis, by its name or its URL.
bool is_redis_proxy(const std::string& name, const std::string& address);

}  // namespace ackboard::trial
