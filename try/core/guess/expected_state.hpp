// What one payment changes in the stores, learned from the last two fault-free runs.
#pragma once

#include "try/core/compare/runs.hpp"
#include "try/core/guess/change_sum.hpp"
#include "try/core/guess/names.hpp"

namespace ackboard::trial {

// What is the same about a column for every payment.
enum class Invariant : std::uint8_t {
  change,    // of a number
  value,     // the new one
  days,      // by which a time moves
  presence,  // it gets some value, such as a generated ID
  elements,  // that a list gains
  growth,    // of a list whose new elements vary, such as generated codes
};

struct ExpectedColumn {
  Invariant invariant = Invariant::value;
  ColumnRole role = ColumnRole::unnamed;
};

struct ExpectedPlace {
  StorePlace place;
  PlaceRole role = PlaceRole::unnamed;
  PlaceSum step;                                  // of one payment
  std::map<std::string, ExpectedColumn> columns;  // those that are compared
  std::set<std::string> id_columns;               // those that name the payment, always in the same form
  std::set<std::string> distinct{};  // each payment has its own value: a running balance, or a charge's ID
  double payments = 1;               // that `step` stands for; more for the end state of another workload
  bool is_forced = false;            // by --compare
  bool counts_rows = true;           // false if --compare selects only some of its columns
  bool is_marker = false;            // a row holds nothing but one ID, as a deduplication record does
};

enum class IgnoredAs : std::uint8_t { bookkeeping, expiring, uneven, option };

struct ExpectedState {
  CompareRule rule;
  std::map<StorePlace, ExpectedPlace> own, shared;  // for the rows that name the payment, and for all others
  std::map<StorePlace, IgnoredAs> ignored_own, ignored_shared;
  std::map<std::string, IgnoredAs> ignored_columns;  // "orders.attempts"
  std::set<std::string> uneven;     // business tables and columns that the fault-free runs changed unevenly
  bool has_other_effects = false;   // at the provider, or named by the user
  bool has_uneven_changes = false;  // the first run may have created rows that later ones reuse

  // A cache, because each stage judges all runs again: those without a difference, with their numbers of
  // rows.
  mutable std::map<std::size_t, std::size_t> equal_runs;

  [[nodiscard]] bool compares_anything() const { return !own.empty() || !shared.empty(); }
  [[nodiscard]] bool has_one_effect() const { return !has_other_effects && own.size() + shared.size() == 1; }
};

ExpectedState expected_state_of(const TrialOptions& options, const History& history);
// The role of a place with these changes, after the corrections of --compare.
PlaceRole role_in(const History& history, const CompareRule& rule, const StorePlace& place,
                  const PlaceSum& sum);
// False if a later snapshot could not read the place, or if a relay deletes the rows of an outbox.
bool is_comparable(const History& history, const ExpectedPlace& expected);
}  // namespace ackboard::trial
