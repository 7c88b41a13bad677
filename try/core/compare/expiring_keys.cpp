#include "try/core/compare/expiring_keys.hpp"

#include <algorithm>
#include <chrono>
#include <set>

#include "io/text/quoted_text.hpp"
#include "try/core/compare/runs.hpp"

namespace ackboard::trial {
namespace {

// A stream holds messages, and no record of a finished payment.
std::optional<FaultAction> first_fault_to_end(const History& history, const RowChange& row) {
  const PlaceInfo& info = info_at(history, row.place);
  const FurtherFaults& sender = history.traits.further;
  if (!row.before.empty() || !row.after.contains(kExpiryColumn) || info.is_stream || info.lifetime_s == 0 ||
      info.lifetime_s >= sender.retry_window_s)
    return std::nullopt;
  return info.lifetime_s < sender.known_retry_window_s ? FaultAction::expired_key
                                                       : FaultAction::expired_later;
}

}  // namespace

// A queue can keep a message for weeks, but few outages last longer than a weekend. The margin is for a key
// that was read some time after it had been set.
void set_retry_windows(const TrialOptions& options, bool is_stripe, FurtherFaults& further) {
  using std::chrono::hours;
  using std::chrono::seconds;
  constexpr hours kWeekend(72);
  constexpr seconds kMargin(600);
  const bool is_shopify = !options.setting("shopify").empty();
  const hours window =
      std::min(hours(is_shopify ? kShopifyRetryHours : source_of(options).retry_hours), kWeekend);
  further.retry_window_s = (window - kMargin).count();
  further.known_retry_window_s = is_stripe || is_shopify
                                     ? further.retry_window_s
                                     : (std::chrono::floor<seconds>(Timeouts::kHorizon) - kMargin).count();
}

bool has_keys_to_end(const History& history, FaultAction action) {
  return std::ranges::any_of(
      history.runs.at(history.fault_free_runs - 1).stores.rows,
      [&](const RowChange& row) { return first_fault_to_end(history, row) == action; });
}

std::vector<RowChange> expiring_rows(const History& history, const Run& run) {
  std::vector<RowChange> rows;
  for (const RowChange& row : run.stores.rows) {
    const std::optional<FaultAction> first = first_fault_to_end(history, row);
    if (first && (first == FaultAction::expired_key || run.starts_with(*first))) rows.push_back(row);
  }
  return rows;
}

std::string keys_beyond_known_retries(const History& history, const Run& run) {
  if (!run.starts_with(FaultAction::expired_later)) return "";
  std::set<std::string> names;
  for (const RowChange& row : history.runs.at(history.fault_free_runs - 1).stores.rows) {
    if (first_fault_to_end(history, row) == FaultAction::expired_later) names.insert(row.place.name);
  }
  return listed({names.begin(), names.end()});
}

}  // namespace ackboard::trial
