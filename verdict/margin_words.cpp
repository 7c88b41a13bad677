#include "verdict/margin_words.hpp"

#include <algorithm>
#include <bit>
#include <map>

#include "explain/story/claims.hpp"
#include "io/scenario/search_settings.hpp"
#include "io/text/say.hpp"
#include "io/text/unit_text.hpp"
#include "sim/simulation.hpp"

namespace ackboard {
namespace {

const char* condition_words(Assumption assumption) {
  if (assumption == &Assumptions::outage) return later("{1} is down for up to");
  if (assumption == &Assumptions::pause) return later("{1} stalls for up to");
  return assumption == &Assumptions::retry_within ? later("a client retries within")
                                                  : later("dead letters are redriven within");
}

// Events that show a timer running out, from the most to the least telling. {1} is the component.
struct GivingWay {
  What what;
  const char* reason;
  bool is_protection = false;  // the event is missing beyond the margin
};
std::vector<GivingWay> ways_to_give() {
  return {
      {What::selected, later("{1} selects the job")},
      {What::expired, later("the message expires at {1}")},
      {What::overflowed, later("the queue at {1} overflows")},
      {What::refused, later("{1} is full")},
      {What::dead_lettered, later("the delivery attempts run out")},
      {What::dropped, later("the delivery attempts run out")},
      {What::told_failed, later("{1} gives up publishing")},
      {What::key_forgotten, later("{1} has forgotten the idempotency key")},
      {claim_events().expired, later("the key expires in {1}")},
      {What::timed_out, later("{1} reaches its timeout")},
      {What::renewal_ended, later("{1} stops renewing the lease")},
      {What::ignored, later("the deduplication window of {1} has passed"), true},
      {What::member_gone, later("the consumer group reassigns its partitions")},
      {What::given_up_on, later("{1} closes the connection")},
      {What::lease_ended, later("the lease expires")},
      {What::failed, later("the handler fails")},
      {What::send_failed, later("{1} gets no 2xx response in time")},
  };
}

using EventCounts = std::map<What, std::pair<std::uint64_t, PartId>>;  // with the component of the last one

EventCounts count_events(const Board& board, std::uint64_t seed, const Schedule& schedule) {
  Simulation simulation(board);
  simulation.reset({.seed = seed, .keep = Keep::trace, .event_limit = 50'000 + 4 * usual_run_length(board)});
  simulation.inject(schedule);
  while (simulation.step()) {
  }
  EventCounts counts;
  for (const Entry& entry : simulation.trace())
    counts[entry.what] = {counts[entry.what].first + 1, entry.part};
  return counts;
}

std::string harm_of_goal(const Variant& variant, MissedGoals bit, EventCounts& events) {
  const auto at = static_cast<std::size_t>(std::countr_zero(bit));
  if (at >= variant.goals.size() || variant.goals[at].measure->name == "settled")
    return later("the run never finishes");
  const MeasureKind& measure = *variant.goals[at].measure;
  if (measure.told_by == ToldBy::duplicate && counts_harm(measure)) return later("duplicate");
  if (measure.told_by == ToldBy::lost_write) return later("lost write");
  if (measure.told_by == ToldBy::stale) return later("stale value");
  if (measure.told_by == ToldBy::wrong_total) return later("wrong total");
  if (measure.told_by == ToldBy::wrong_outcome) return later("wrong outcome");
  if (measure.told_by == ToldBy::half_done && events[What::undone].first > 0) return later("job half done");
  const bool is_unfinished = measure.name == "applied" || measure.told_by == ToldBy::half_done;
  if ((is_unfinished || measure.told_by == ToldBy::dead_letter) && events[What::dead_lettered].first > 0)
    return later("dead letter");
  return is_unfinished ? later("job not applied") : std::string(measure.label);
}

}  // namespace

ExplainedMargin explain_margin(const Variant& variant, std::uint64_t seed, const Margin& margin) {
  ExplainedMargin explained{margin};
  if (margin.limit.faults.empty()) return explained;
  EventCounts within =
      count_events(variant.board, seed, with_duration(margin.limit.faults, margin.safe_up_to));
  EventCounts beyond = count_events(variant.board, seed, margin.limit.faults);
  explained.harm = harm_of_goal(variant, margin.limit.bit, beyond);
  for (const GivingWay& each : ways_to_give()) {
    const auto& [more, part] = (each.is_protection ? within : beyond)[each.what];
    if (more <= (each.is_protection ? beyond : within)[each.what].first) continue;
    explained.reason = each.reason;
    explained.culprit = variant.board.parts[index(part)].drafted;
    break;
  }
  return explained;
}

std::string_view assumption_name(Assumption assumption) {
  for (const AssumptionSpec& spec : assumption_specs()) {
    if (spec.member == assumption) return spec.param.name;
  }
  return {};
}

std::string margin_condition(const Margin& margin) {
  const Schedule& faults = margin.limit.faults;
  if (!faults.empty() && faults.back().point.question == Question::working && faults.back().point.request > 0)
    return say("a request to {1} stalls for up to", {margin.where});
  return say(condition_words(margin.assumption), {margin.where});
}

std::string margin_beyond(const ExplainedMargin& margin) {
  if (margin.harm.empty())
    return margin.safe_up_to == kLongestMargin ? say("no limit was found")
                                               : say("longer durations were not simulated");
  if (margin.reason.empty()) return say("then a goal is violated ({1})", {say(margin.harm)});
  return say("then {1} ({2})", {say(margin.reason, {margin.culprit}), say(margin.harm)});
}

std::string margin_sentence(const ExplainedMargin& margin) {
  return say("Safe while {1} {2}; {3}.",
             {margin_condition(margin), exact_text(margin.safe_up_to), margin_beyond(margin)});
}

std::string unlimited_margins_sentence(const std::vector<ExplainedMargin>& margins) {
  const auto unlimited = std::count_if(margins.begin(), margins.end(), has_no_limit);
  if (unlimited == 0) return {};
  return say(unlimited == std::ssize(margins)
                 ? later("All outages, pauses and delays that were tried are safe for up to {1}.")
                 : later("All other outages, pauses and delays that were tried are safe for up to {1}."),
             {exact_text(kLongestMargin)});
}

std::vector<std::string> margin_sentences(const std::vector<ExplainedMargin>& margins) {
  std::vector<std::string> sentences;
  for (const ExplainedMargin& margin : margins) {
    if (!has_no_limit(margin)) sentences.push_back(margin_sentence(margin));
  }
  if (sentences.size() < margins.size()) sentences.push_back(unlimited_margins_sentence(margins));
  return sentences;
}

std::string margin_name(const Margin& margin) {
  return "margin for " + std::string(assumption_name(margin.assumption)) +
         (margin.where.empty() ? "" : " of " + margin.where);
}

}  // namespace ackboard
