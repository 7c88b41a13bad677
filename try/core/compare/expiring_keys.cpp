#include "try/core/compare/expiring_keys.hpp"

#include <algorithm>
#include <chrono>
#include <set>

#include "io/text/quoted_text.hpp"
#include "try/core/compare/runs.hpp"

namespace ackboard::trial {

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
                                     : std::chrono::floor<seconds>(Timeouts::kHorizon).count();
}

bool expires_before_last_retry(const History& history, const StorePlace& place) {
  const std::int64_t lifetime_s = info_at(history, place).lifetime_s;
  return lifetime_s > 0 && lifetime_s < history.traits.further.retry_window_s;
}

std::vector<RowChange> expiring_rows(const History& history, const Run& run) {
  std::vector<RowChange> rows;
  for (const RowChange& row : run.stores.rows) {
    if (row.before.empty() && row.after.contains(kExpiryColumn) &&
        expires_before_last_retry(history, row.place))
      rows.push_back(row);
  }
  return rows;
}

std::string keys_beyond_known_retries(const History& history, const Run& run) {
  if (!run.starts_with(FaultAction::expired_key)) return "";
  std::set<std::string> names;
  for (const RowChange& row : expiring_rows(history, history.runs.at(history.fault_free_runs - 1))) {
    if (info_at(history, row.place).lifetime_s > history.traits.further.known_retry_window_s)
      names.insert(row.place.name);
  }
  return listed({names.begin(), names.end()});
}

}  // namespace ackboard::trial
