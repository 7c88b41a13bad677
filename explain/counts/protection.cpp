#include "explain/counts/protection.hpp"

#include <algorithm>

#include "explain/counts/attempts.hpp"
#include "explain/counts/run_summary.hpp"

namespace ackboard {
namespace {

std::optional<Safeguard> safeguard_shown_by(What what) {
  static constexpr std::pair<What, Safeguard> kShownBy[] = {{What::status_unmatched, Safeguard::status_guard},
                                                            {What::waiting_for_row, Safeguard::row_lock},
                                                            {What::step_skipped, Safeguard::refund_condition},
                                                            {What::kept_newer, Safeguard::conditional_write},
                                                            {What::redriven, Safeguard::redrive},
                                                            {What::recognized, Safeguard::idempotency_key},
                                                            {What::ignored, Safeguard::deduplication_window},
                                                            {What::renewed, Safeguard::heartbeat},
                                                            {What::dead_lettered, Safeguard::dead_letter},
                                                            {What::rolled_back, Safeguard::rollback},
                                                            {What::returned, Safeguard::redelivery},
                                                            {What::lease_ended, Safeguard::redelivery}};
  for (const auto& [event, safeguard] : kShownBy) {
    if (event == what) return safeguard;
  }
  return finds_key(what) ? std::optional(Safeguard::recorded_key) : std::nullopt;
}

class ProtectionFinder {
 public:
  explicit ProtectionFinder(const Recording& recording)
      : recording_(recording),
        money_(money_of(recording.board())),
        end_(recording.board()),
        now_(recording.board()),
        attempts_(recording.board()) {
    for (const Entry& entry : recording.trace()) end_.read(entry);
  }

  std::optional<Protection> find() && {
    std::uint32_t at = 0;
    for (const Entry& entry : recording_.trace()) {
      now_.read(entry);
      attempts_.read(entry);
      ++at;
      if (const auto by = safeguard_shown_by(entry.what); by && entry.job != kNoJob)
        consider(*by, EntryId{at});
    }
    return best_;
  }

 private:
  void consider(Safeguard by, EntryId id) {
    const Entry& entry = recording_.entry(id);
    const Held* attempt = attempts_.attempt(attempt_key(entry));
    const bool found_key = by == Safeguard::recorded_key && attempt != nullptr && attempt->done >= 0;
    const std::string_view step = found_key ? last_step(*attempt).kind->name : "";
    if ((!best_ || by < best_->by) && has_protected(by, entry, attempt)) {
      best_ = Protection{by, id, step, found_key && delivery_has(What::waiting_for_key, entry)};
    } else if (found_key && best_ && best_->by == Safeguard::idempotency_key &&
               attempt_key(recording_.entry(best_->moment)) == attempt->key &&
               attempts_.has_ahead(*attempt, false)) {
      best_->step = step;
    }
  }

  [[nodiscard]] bool has_protected(Safeguard by, const Entry& entry, const Held* attempt) const {
    const Customer& customer = end_.customers[index(entry.job)];
    if (by == Safeguard::status_guard)
      return attempt != nullptr && recording_.board().parts[index(attempt->part)].first_replica ==
                                       index(worker_of(recording_.board()));
    if (by == Safeguard::dead_letter) return customer.set_aside;
    if (customer.times(money_) != 1) return false;
    const auto trace = recording_.trace();
    const auto charge = std::find_if(trace.begin(), trace.end(), [&](const Entry& each) {
      return each.job == entry.job && each.detail == money_ &&
             (each.what == What::applied || each.what == What::applied_late);
    });
    switch (by) {
      case Safeguard::refund_condition:
        return attempt != nullptr && last_step(*attempt).undoes && delivery_has(What::giving_up, entry);
      case Safeguard::idempotency_key:
        return &*charge < &entry;
      case Safeguard::redrive:
      case Safeguard::rollback:
      case Safeguard::redelivery:
        return &entry < &*charge && attempt_key(entry) != attempt_key(*charge);
      case Safeguard::recorded_key:
        // A key stops only the steps after it, and a key that this attempt wrote shows no duplicate.
        return attempt != nullptr && attempts_.has_ahead(*attempt, true) && !now_.has_key_of(attempt->key);
      default:
        return true;
    }
  }

  [[nodiscard]] const BoardStep& last_step(const Held& attempt) const {
    return attempts_.steps_of(attempt)[static_cast<std::size_t>(attempt.done)];
  }

  [[nodiscard]] bool delivery_has(What what, const Entry& of) const {
    const auto trace = recording_.trace();
    return std::any_of(trace.begin(), trace.end(), [&](const Entry& each) {
      return each.what == what && attempt_key(each) == attempt_key(of);
    });
  }

  const Recording& recording_;
  std::uint8_t money_;
  Ledger end_, now_;
  Attempts attempts_;
  std::optional<Protection> best_;
};

}  // namespace

std::optional<Protection> protection_of(const Recording& recording) {
  return ProtectionFinder(recording).find();
}

}  // namespace ackboard
