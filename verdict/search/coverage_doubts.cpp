#include "verdict/search/coverage_doubts.hpp"

#include <algorithm>
#include <optional>

#include "io/text/layout.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"
#include "sim/parts/broker.hpp"
#include "sim/parts/consumer.hpp"
#include "sim/parts/scheduler.hpp"
#include "verdict/search/coverage.hpp"

namespace ackboard {
namespace {

// After how many failed deliveries over that link the worker runs `on_giving_up`. Nothing if it retries for
// ever.
std::optional<std::int64_t> attempts_to_give_up(const Board& board, const Link& link) {
  const ClientSettings& params = link.settings;
  if (params.on_failure == OnFailure::crash) return std::nullopt;
  if (params.on_failure == OnFailure::refuse || params.on_failure == OnFailure::ack) return 1;
  if (params.on_failure == OnFailure::requeue && link.has_positions)
    return board.params<ConsumerParams>(link.client).gives_up_after;
  if (params.on_failure == OnFailure::requeue && !board.params<BrokerParams>(link.server).counts_given_back)
    return std::nullopt;
  const std::int64_t tries = board.parts[index(link.server)].tries;
  return tries == INT64_MAX ? std::nullopt : std::optional(tries);
}

std::optional<std::string> doubt_about_compensation(const Board& board, const SearchOptions& options,
                                                    const CoveragePoint& point, const BoardHandler& handler) {
  const bool fails_steps =
      std::find(options.kinds.begin(), options.kinds.end(), find_fault_kind("fail")) != options.kinds.end();
  std::optional<std::int64_t> attempts;
  for (const LinkId input : handler.inputs) {
    const std::optional<std::int64_t> own = attempts_to_give_up(board, board.links[index(input)]);
    if (own && (!attempts || own < attempts)) attempts = own;
  }
  if (!attempts || !fails_steps) return std::nullopt;
  const std::string doubt = "the search never reached " + point.words + ", which runs after " +
                            number_text(static_cast<std::uint64_t>(*attempts)) +
                            (*attempts == 1 ? " failed attempt" : " failed attempts");
  if (board.until != kEndless) return doubt + R"(; raise or remove "until", or allow fewer attempts)";
  return doubt + (*attempts > 1 ? "; search it with fewer attempts"
                                : "; add a fault that leads there, and use --with-faults");
}

std::optional<std::string> doubt_about_scan(const Board& board, const SearchOptions& options,
                                            const Reach& reach, const Part& scheduler) {
  if (!reach_of(board, reach, scheduler).had_candidate) return std::nullopt;
  const auto& params = std::any_cast<const SchedulerParams&>(scheduler.params);
  const Duration first = params.scan_from(later(kStart + 1ns, params.older_than)) - kStart;
  if (board.until != kEndless && (first >= board.until || !options.assume.pause))
    return "\"until\" ends each run before a scan of " + scheduler.drafted +
           " has selected a job, which takes at least " + exact_text(first) + "; raise or remove it";
  if (!reach.hit_work_limit) return std::nullopt;
  return "the search reached its limit on work before a scan of " + scheduler.drafted +
         " had selected a job; search it with an earlier scan or slower retries";
}

// Whether `unless` guards the step with an effect that the same handler has always applied by then.
bool is_always_skipped(const BoardHandler& handler, std::size_t step) {
  const auto guard_of = [&handler](std::size_t guarded, auto fits) {
    return std::ranges::any_of(handler.steps, [&](const BoardStep& test) {
      return test.role == StepRole::tests && test.condition.guards == guarded && fits(test);
    });
  };
  for (std::size_t at = 0; at < step && step < handler.handler_steps; ++at) {
    const BoardStep& earlier = handler.steps[at];
    if (!has_effect(earlier.role) || earlier.undoes || guard_of(at, [](const BoardStep&) { return true; }))
      continue;
    const auto is_unless_earlier = [&earlier](const BoardStep& test) {
      return test.condition.on == Condition::On::effect && !test.condition.wants &&
             test.effect == earlier.effect;
    };
    if (guard_of(step, is_unless_earlier)) return true;
  }
  return false;
}

bool has_tried_to_apply(const Board& board, const Reach& reach, std::string_view effect) {
  return std::ranges::any_of(board.handlers, [&](const BoardHandler& handler) {
    const std::uint32_t begun = reach_of(board, reach, handler).begun;
    for (std::size_t at = 0; at < handler.steps.size(); ++at) {
      const BoardStep& step = handler.steps[at];
      if ((begun >> at & 1U) != 0 && has_effect(step.role) &&
          board.effects_of(handler)[step.effect].name == effect)
        return true;
    }
    return false;
  });
}

std::optional<std::string> doubt_about_goal(const Board& board, const Reach& reach, const Goal& goal) {
  const MeasureKind& measure = *goal.measure;
  if (goal.is_any()) return std::nullopt;
  if (measure.told_by == ToldBy::wrong_outcome && !board.outcomes.empty() && reach.outcomes == 0)
    return R"(no job ended in any of the "outcomes")";
  // A goal on "effects of NAME" can ask for exactly this: that the step never runs.
  const std::string_view effect = measure.name == "jobs_charged_twice" ? "charge" : measure.effect;
  if (effect.empty() || !counts_harm(measure) || has_tried_to_apply(board, reach, effect))
    return std::nullopt;
  return "no run reached a step that applies " + in_quotes(effect) + ", so the goal on " +
         in_quotes(measure.name) + " was never exercised";
}

// The goal on `settled` normally reports a job that `until` cuts off.
bool hides_cut_off_jobs(const std::vector<Goal>& goals) {
  const auto accepts = [&goals](std::string_view measure, std::int64_t value) {
    return std::all_of(goals.begin(), goals.end(),
                       [&](const Goal& goal) { return goal.measure->name != measure || goal.met_by(value); });
  };
  return accepts("settled", 0) && !accepts("wrong_outcomes", INT32_MAX);
}

}  // namespace

std::vector<std::string> doubts_about_coverage(const Variant& variant, const SearchOptions& options,
                                               const Reach& reach) {
  const Board& board = variant.board;
  std::vector<std::string> doubts;
  const auto add = [&doubts](std::optional<std::string> doubt) {
    if (doubt) doubts.push_back(std::move(*doubt));
  };
  for (const CoveragePoint& point : coverage_points(board, reach)) {
    if (point.is_reached || point.is_implied) continue;
    if (point.kind == CoveragePoint::Kind::scan)
      add(doubt_about_scan(board, options, reach, board.parts[index(*board.find_part(point.name))]));
    if (!point.handler) continue;
    const BoardHandler& handler = board.handlers[index(*point.handler)];
    if (point.kind == CoveragePoint::Kind::compensation)
      add(doubt_about_compensation(board, options, point, handler));
    if (point.kind != CoveragePoint::Kind::step) continue;
    if (reach.hit_work_limit && handler.steps[point.step].undoes)
      add("the search reached its limit on work before " + point.words + "; search it with fewer attempts");
    if (is_always_skipped(handler, point.step))
      add(point.words +
          R"( never runs, because an earlier step always applies the effect that its "unless" names)");
  }
  for (const Goal& goal : variant.goals) add(doubt_about_goal(board, reach, goal));
  if (reach.has_cut_off_job && hides_cut_off_jobs(variant.goals))
    add(R"("until" ends some runs before each job has come to an outcome; raise or remove it)");
  return doubts;
}

}  // namespace ackboard
