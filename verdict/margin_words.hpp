// Explains a margin: what may last how long, and what happens beyond that.
#pragma once

#include <memory>
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/search/margins.hpp"

namespace ackboard {

// `reason` and `harm` are untranslated, so that a browser's Worker can send them to the page.
struct ExplainedMargin : Margin {
  std::string reason{};  // what gives way; {1} is `culprit`. Empty if the trace shows no such thing.
  std::string culprit{};
  std::string harm{};                         // the violated goal
  std::shared_ptr<const Variant> in_scope{};  // set if the limit was found with fewer jobs than the file has
  std::optional<Duration> arrival{};          // see Scope
};

ExplainedMargin explain_margin(const Variant& variant, std::uint64_t seed, const Margin& margin);

std::string_view assumption_name(Assumption assumption);  // as in a scenario: "retry_within"

// "margin for outage of postgres".
std::string margin_name(const Margin& margin);
// "postgres is down for up to"; the margin's duration follows.
std::string margin_condition(const Margin& margin);
// "then bank has forgotten the idempotency key (duplicate)", or that no limit was found.
std::string margin_beyond(const ExplainedMargin& margin);
// Both as one sentence: "Safe while postgres is down for up to 37 s; then ...".
std::string margin_sentence(const ExplainedMargin& margin);

inline bool has_no_limit(const Margin& margin) { return margin.safe_up_to == kLongestMargin; }
// Sums up the margins without a limit. Empty if there is none.
std::string unlimited_margins_sentence(const std::vector<ExplainedMargin>& margins);
// A sentence for each margin with a limit, and then one for all the others.
std::vector<std::string> margin_sentences(const std::vector<ExplainedMargin>& margins);

}  // namespace ackboard
