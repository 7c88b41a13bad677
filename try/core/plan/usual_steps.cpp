#include "try/core/plan/usual_steps.hpp"

#include <tuple>

#include "try/core/fault_features.hpp"
#include "try/core/plan/points.hpp"

namespace ackboard::trial {
namespace {

// A relay can change the order of the steps, a pool their connections, and chance their keys. A client sends
// a Redis script in another way, or twice, until the server has it.
auto steps_taken_by(const Job& job, bool counts_unnamed = true) {
  std::multiset<std::tuple<MomentKind, std::string, bool, bool>> steps;
  std::set<std::pair<MomentKind, std::uint32_t>> scripts;
  for (const Sight& sight : job.sights) {
    if (sight.kind == MomentKind::connecting || is_unnamed_read(sight.kind) || sight.queue.is_of_library ||
        (!counts_unnamed && is_unnamed_step(sight.kind)))
      continue;
    const bool is_script = sight.form != 0 && sight.operation.starts_with("EVAL");
    if (!is_script || scripts.emplace(sight.kind, sight.form).second)
      steps.emplace(sight.kind, is_script ? "EVAL" : sight.operation, sight.key.empty(),
                    sight.key.find('{') == std::string::npos);
  }
  return steps;
}

// A pool connects when it needs to, and a queue library has a routine of its own.
bool is_in_fixed_order(const Sight& step) {
  return step.kind != MomentKind::connecting && !step.queue.is_of_library;
}

std::vector<Point> points_of_payment(const Run& run, std::uint32_t payment) {
  std::vector<Point> points = points_of(run);
  std::erase_if(points, [payment](const Point& each) { return each.moment.job != payment; });
  return points;
}

// The judge counts these, so a payment cannot do without them.
bool is_counted_step(MomentKind kind) {
  return kind == MomentKind::requested || kind == MomentKind::charged || is_publish(kind) ||
         party_at(kind) == Party::source || party_at(kind) == party_at(MomentKind::mailing);
}

const Run& last_fault_free_run(const History& history) {
  return history.runs.at(history.fault_free_runs - 1);
}

// `from` is the index of the first payment that counts.
bool may_age_from(const History& history, std::size_t from) {
  const std::vector<Job>& jobs = last_fault_free_run(history).jobs;
  const auto has_other_key = [](const Sight& each) {
    return !each.key.empty() && each.key.find('{') == std::string::npos;
  };
  // Without a visible delivery, the polls of an unlisted queue are among a job's unnamed steps.
  const auto steps_of = [](const Job& job) {
    return steps_taken_by(job, std::ranges::count(job.sights, MomentKind::delivered, &Sight::kind) > 0);
  };
  return jobs.size() < 2 || std::ranges::any_of(jobs.front().sights, has_other_key) ||
         std::ranges::any_of(std::span(jobs).subspan(from),
                             [&](const Job& each) { return steps_of(each) != steps_of(jobs.back()); });
}

}  // namespace

std::shared_ptr<const Run> run_with_usual_steps(const TrialOptions& options, const History& history) {
  const Run &first = history.fault_free(), &later = last_fault_free_run(history);
  if (&later == &first || later.is_stuck || !later.jobs.front().is_settled) return nullptr;
  const bool may_poll = source_has(options, SourceProperty::hides_deliveries);
  const auto reads_of = [may_poll](const Job& job) {
    std::multiset<std::string> reads;
    for (const Sight& each : job.sights) {
      if (!may_poll && is_unnamed_read(each.kind) && is_in_fixed_order(each)) reads.insert(each.operation);
    }
    return reads;
  };
  const Job &old_job = first.jobs.front(), &new_job = later.jobs.front();
  if (steps_taken_by(old_job, !may_poll) == steps_taken_by(new_job, !may_poll) &&
      reads_of(old_job) == reads_of(new_job))
    return nullptr;
  // Only the first run records what a step does to a queue, and which process takes it.
  std::multimap<std::string, const Sight*> recorded;
  for (const Point& point : points_of_payment(first, 1)) recorded.emplace(point.identity, point.sight);
  auto usual = std::make_shared<Run>(first);
  Job& job = usual->jobs.front();
  job.seen = new_job.seen;
  job.sights.clear();
  usual->moments.clear();
  for (const Point& point : points_of_payment(later, 1)) {
    const auto same = recorded.lower_bound(point.identity);
    const bool is_recorded = same != recorded.end() && same->first == point.identity;
    job.sights.push_back(is_recorded ? *recorded.extract(same).mapped() : *point.sight);
    usual->moments.push_back(point.moment);
  }
  std::ranges::copy_if(first.moments, std::back_inserter(usual->moments),
                       [](const Moment& each) { return each.job != 1; });
  return usual;
}

WarmUpSteps::WarmUpSteps(const History& history) {
  const Run& later = last_fault_free_run(history);
  std::vector<Point> warm = points_of_payment(later, later.jobs.back().number);
  std::erase_if(warm, [](const Point& each) { return !is_in_fixed_order(*each.sight); });
  auto next = warm.begin();
  bool has_counted_step = false;
  for (const Point& point : points_of_payment(history.usual_run(), 1)) {
    if (!is_in_fixed_order(*point.sight)) continue;
    const bool is_warm_up = next == warm.end() || next->identity != point.identity;
    steps_.push_back({point.moment, *point.sight, point.identity, is_warm_up});
    if (!is_warm_up) ++next;
    if (is_warm_up) identities_.insert(point.identity);
    has_counted_step = has_counted_step || (is_warm_up && is_counted_step(point.moment.kind));
  }
  if (next != warm.end() || has_counted_step) identities_.clear();
}

// Of several equal statements, any one may be the one that a cache answers.
bool WarmUpSteps::need_new_process(const Moment& moment) const {
  const auto step = std::ranges::find(steps_, moment, &Step::moment);
  return step != steps_.end() && identities_.contains(step->identity);
}

std::vector<Sight> WarmUpSteps::left_out_before(const Job& job, const Sight& next) const {
  if (!exist() || !is_in_fixed_order(next)) return {};
  auto step = steps_.begin();
  const auto is_next = [&](const Sight& taken) {
    return step != steps_.end() && step->sight.kind == taken.kind && step->sight.operation == taken.operation;
  };
  for (const Sight& taken : job.sights) {
    if (!is_in_fixed_order(taken)) continue;
    if (!is_next(taken)) return {};
    ++step;
  }
  std::vector<Sight> left_out;
  for (; step != steps_.end() && step->is_warm_up; ++step) left_out.push_back(step->sight);
  return is_next(next) ? left_out : std::vector<Sight>();
}

bool may_depend_on_process_age(const History& history) { return may_age_from(history, 0); }

bool may_age_after_warm_up(const History& history) {
  return may_age_from(history, 0) && (may_age_from(history, 1) || !WarmUpSteps(history).exist());
}

bool repeats_earlier_payment(const Run& run, std::uint32_t payment) {
  const auto steps = steps_taken_by(run.jobs.at(payment - 1));
  return std::ranges::any_of(
      run.jobs, [&](const Job& each) { return each.number < payment && steps_taken_by(each) == steps; });
}

}  // namespace ackboard::trial
