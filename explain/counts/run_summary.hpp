// How a run ended for its payments: who paid how often, and which well-known hazard did the damage.
#pragma once

#include <cstddef>
#include <cstdint>
#include <initializer_list>
#include <string>
#include <string_view>
#include <vector>

#include "explain/playback/recording.hpp"

namespace ackboard {

enum class Hazard : std::uint8_t {
  none,
  lost_update,
  wrong_refund,
  eager_scan,
  reordering,
  function_timeout
};

struct RunSummary {
  std::vector<std::size_t> charges{};  // by job, without the refunded ones
  std::size_t paid = 0;                // the number of jobs with a charge
  std::vector<JobId> paid_twice{};     // or more often
  std::vector<JobId> unpaid{};         // and neither dead-lettered, declined nor canceled
  std::vector<JobId> repeated{};       // delivered more than once to the first worker, by any message
  JobId wrongly_refunded = kNoJob;     // the first job that was refunded and keeps another effect
  JobId refunded_twice = kNoJob;       // the first job with an undo that had nothing to cancel
  std::string stale{};        // the effect whose newer value was overwritten, if that violates a goal
  JobId duplicated = kNoJob;  // the first job with any duplicate effect
  std::string duplicated_effect{};
  Hazard hazard = Hazard::none;
  // The first charged job with a wrong outcome to which another worker gave a status, such as "canceled".
  struct Contradiction {
    JobId job = kNoJob;
    std::string status{};
    bool is_charged_later = false;
  };
  Contradiction contradiction{};
};

RunSummary summary_of(const Recording& recording);

// Whether the run violates a goal on one of these measures.
bool violates(const RunReport& report, std::initializer_list<std::string_view> measures);
// Whether it violates a goal because effects are missing.
bool violates_by_losses(const RunReport& report);
// Whether it violates a goal about effects, and not only one such as time or cost.
bool is_incorrect(const RunReport& report);

// The first consumer, which is the worker that a level lets the player build. kNoPart if there is none.
PartId worker_of(const Board& board);

}  // namespace ackboard
