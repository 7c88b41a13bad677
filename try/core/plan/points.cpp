#include "try/core/plan/points.hpp"

#include <boost/algorithm/string/predicate.hpp>
#include <tuple>

#include "try/core/compare/runs.hpp"
#include "try/core/popped_jobs.hpp"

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

}  // namespace

std::vector<Point> points_of(const Run& run) {
  std::vector<Point> points;
  std::map<std::uint32_t, std::string> paths;  // by job
  for (const Moment& moment : run.moments) {
    const Sight& sight = sight_at(run, moment);
    const std::string& operation = sight.operation;
    const std::string step = std::to_string(static_cast<int>(moment.kind)) + " " + operation + "\n";
    std::string& path = paths[moment.job];
    const bool is_optional = moment.kind == MomentKind::connecting || is_unnamed_read(moment.kind);
    if (!is_optional && (!operation.empty() || moment.kind == MomentKind::delivered)) path.clear();
    if (!is_optional && path != step && !path.ends_with("\n" + step)) path += step;
    points.push_back(
        {moment, operation, is_optional ? step : path, sight.durability, sight.is_of_start, sight.service});
  }
  return points;
}

bool is_one_time_point(const History& history, const Moment& moment) {
  const auto lacks_point = [&](const Job& job) { return count_of(job.seen, moment.kind) < moment.count; };
  return moment.job == 1 && history.fault_free_runs > 1 && lacks_point(history.fault_free().jobs.back()) &&
         lacks_point(history.runs.at(history.fault_free_runs - 1).jobs.front());
}

bool repeats_earlier_payment(const Run& run, std::uint32_t payment) {
  const auto steps = steps_taken_by(run.jobs.at(payment - 1));
  return std::ranges::any_of(
      run.jobs, [&](const Job& each) { return each.number < payment && steps_taken_by(each) == steps; });
}

bool may_depend_on_process_age(const History& history) {
  const std::vector<Job>& jobs = history.runs.at(history.fault_free_runs - 1).jobs;
  const auto has_other_key = [](const Sight& each) {
    return !each.key.empty() && each.key.find('{') == std::string::npos;
  };
  // Without a visible delivery, the polls of an unlisted queue are among a job's unnamed steps.
  const auto steps_of = [](const Job& job) {
    return steps_taken_by(job, std::ranges::count(job.sights, MomentKind::delivered, &Sight::kind) > 0);
  };
  return jobs.size() < 2 || std::ranges::any_of(jobs.front().sights, has_other_key) ||
         std::ranges::any_of(jobs, [&](const Job& each) { return steps_of(each) != steps_of(jobs.front()); });
}

bool is_left_to_library(const History& history, const TrialFault& fault) {
  const FaultKind& kind = kind_of(fault.action);
  const Run& run = history.fault_free();
  if (!kind.has_moves() || kind.hits_first_point_only || fault.moment.job > run.jobs.size()) return false;
  const std::vector<Sight>& sights = run.jobs[fault.moment.job - 1].sights;
  std::uint32_t count = 0;
  const auto at = std::ranges::find_if(sights, [&](const Sight& each) {
    return each.kind == fault.moment.kind && ++count == fault.moment.count;
  });
  if (at == sights.end()) return false;
  // A delayed pop can only time out in the client. The race at the next step pauses the same work.
  if (kind.makes(Move::overtake) && at == sights.begin() && is_destructive_pop(at->operation)) return true;
  // The faults at its EXEC stand for a queued command, except that Redis refuses one with another error.
  if (!at->queue.is_of_library) return at->queue.is_deferred && !kind.makes(Move::fail);
  if (kind.makes(Move::fail) && at->service == ServiceId::redis) return !at->queue.adds_job;
  // The application may be the one that adds a job, between two of its own steps.
  const auto is_own = [](const Sight& each) {
    return !each.queue.is_of_library && party_at(each.kind) != Party::source;
  };
  const auto has_come = [&](MomentKind point) {
    return std::ranges::count(sights.begin(), at, point, &Sight::kind) > 0;
  };
  const bool is_in_handler = has_come(MomentKind::delivered) && !has_come(MomentKind::settled);
  const bool is_between = !has_come(MomentKind::settled) && std::any_of(sights.begin(), at, is_own) &&
                          std::any_of(at, sights.end(), is_own);
  if (at->queue.stores_job && (is_in_handler || is_between)) return false;
  return !at->queue.moves_job || (fault.action != FaultAction::kill && fault.action != FaultAction::cut &&
                                  fault.action != FaultAction::fail);
}

// An operation is "POST api.example.com/v1/mail" at a mock, and "PutItem to dynamodb" at a proxy.
std::pair<Party, std::string> dependency_of(const Sight& request) {
  const Party party = party_at(request.kind);
  if (party == party_at(MomentKind::queried) || party == party_at(MomentKind::mailing)) return {party, ""};
  const std::string& operation = request.operation;
  const std::string start =
      party == party_at(MomentKind::requested) ? operation.substr(0, operation.find('/')) : operation;
  return {party, start.substr(start.rfind(' ') + 1)};
}

bool follows_write(const InjectionPoint& point) {
  return point.is_inbound && point.kind != MomentKind::delivered;
}

bool follows_read(const Run& run, const Moment& moment) {
  bool has_read = false;
  for (const Point& point : points_of(run)) {
    if (point.moment == moment) break;
    if (point.moment.job == moment.job)
      has_read = point.moment.kind == MomentKind::looked_up || is_unnamed_read(point.moment.kind) ||
                 boost::icontains(point.operation, "select");
  }
  return has_read;
}

std::optional<Moment> retry_with_same_key(const Run& run) {
  const Moment& first = run.faults.front().moment;
  std::vector<Sight> requests = run.jobs[first.job - 1].sights;
  std::erase_if(requests, [](const Sight& sight) { return sight.kind != MomentKind::requested; });
  for (std::uint32_t next = first.count; next < requests.size(); ++next) {
    const Sight& original = requests[first.count - 1];
    if (requests[next].operation != original.operation) continue;
    if (original.key.empty() || requests[next].key != original.key) break;
    return Moment{MomentKind::requested, first.job, next + 1};
  }
  return std::nullopt;
}

}  // namespace ackboard::trial
