// Keeps a payment's requests as evidence for the cause of a failure.
#pragma once

#include "try/core/history.hpp"

namespace ackboard::trial {

// Call this before the injector sees the request. Returns its index in Job::requests. A consumer that retries
// without end keeps its first requests and its latest one.
inline std::size_t log_request(const Run& run, Job& job, Request request) {
  constexpr std::size_t kMostRequests = 200, kLongestText = 4'000;
  if (job.requests.size() == kMostRequests) job.requests.pop_back();
  // After the horizon, the restart for the next run may finish the work. That is no evidence of this run.
  const bool is_late = run.end == RunEnd::horizon && request.kind != Request::Kind::provider;
  request.text = request.text.substr(0, is_late ? 0 : kLongestText);
  request.key = request.key.substr(0, kLongestText);
  request.delivery = std::max(job.attempts, 1U);
  request.faults_before = run.hits;
  job.requests.push_back(std::move(request));
  return job.requests.size() - 1;
}

}  // namespace ackboard::trial
