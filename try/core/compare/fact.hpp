// Rows, keys, requests, messages and mails in one form, which depends neither on payment IDs nor on the
// clock.
#pragma once

#include "try/core/compare/times.hpp"
#include "try/core/compare_rule.hpp"

namespace ackboard::trial {

// Stand for the store in the place of something that the consumer sent.
inline constexpr const char *kRequestStore = "(request)", *kMessageStore = "(message)",
                            *kMailStore = "(mail)";
inline constexpr std::string_view kMessagePrefix = "message:";
inline bool is_sent(const StorePlace& place) {
  return place.store == kRequestStore || place.store == kMessageStore || place.store == kMailStore;
}

// Of the requests or messages of one payment to one place.
inline constexpr std::size_t kMostRecordedSends = 200;

struct FactColumn {
  std::optional<FactValue> before, after;
};

struct Fact {
  enum class Action : std::uint8_t { added, changed, deleted };
  Action action = Action::added;
  JobId owner = 0;
  std::map<std::string, FactColumn> columns{};  // those that changed
  Values keys{};  // the columns that may tell its row from others, also if they did not change
  Present present{};
  double old_since_s = 0;  // the earliest time at which this trial can have written the old values
};
using Facts = std::map<StorePlace, std::vector<Fact>>;

// The facts of one payment, or the shared rows of a whole run.
struct HabitSample {
  std::vector<Fact> facts;
  double payments = 1;
};

// Leaves out what --compare excludes, and the places of known queue libraries.
Facts facts_of(const History& history, const Run& run, const Owners& owners, const CompareRule& rule);
const std::vector<Fact>& facts_at(const Facts& facts, const StorePlace& place);
bool belongs_to_library(const StorePlace& place);

}  // namespace ackboard::trial
