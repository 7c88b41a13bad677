#include "try/core/plan/points.hpp"

#include <utility>

#include "try/core/compare/runs.hpp"
#include "try/core/popped_jobs.hpp"

namespace ackboard::trial {

std::vector<Point> points_of(const Run& run) {
  static const Sight none;
  std::map<std::pair<std::uint32_t, MomentKind>, std::vector<const Sight*>> sights;
  for (std::uint32_t number = 0; const Job& job : run.jobs) {
    ++number;
    for (const Sight& sight : job.sights) sights[{number, sight.kind}].push_back(&sight);
  }
  struct Delivery {
    std::string path;
    std::map<std::string, std::vector<std::size_t>> points;  // by identity
  };
  std::map<std::uint32_t, Delivery> deliveries;  // the latest one of each job
  std::vector<Point> points;
  const auto count_rounds = [&points](const Delivery& delivery) {
    for (const auto& [identity, rounds] : delivery.points) {
      for (const std::size_t each : rounds) points[each].rounds = rounds.size();
    }
  };
  for (const Moment& moment : run.moments) {
    const std::vector<const Sight*>& of_kind = sights[{moment.job, moment.kind}];
    const Sight& sight = moment.count <= of_kind.size() ? *of_kind[moment.count - 1] : none;
    const std::string& operation = sight.operation;
    const std::string step = std::to_string(static_cast<int>(moment.kind)) + " " + operation + "\n";
    Delivery& delivery = deliveries[moment.job];
    if (moment.kind == MomentKind::delivered) count_rounds(std::exchange(delivery, {}));
    std::string& path = delivery.path;
    const bool is_optional = moment.kind == MomentKind::connecting || is_unnamed_read(moment.kind);
    if (!is_optional && !operation.empty()) path.clear();
    if (!is_optional && path != step && !path.ends_with("\n" + step)) path += step;
    std::vector<std::size_t>& rounds = delivery.points[is_optional ? step : path];
    rounds.push_back(points.size());
    points.push_back({moment, operation, is_optional ? step : path, sight.durability, sight.is_of_start,
                      sight.service, &sight, rounds.size()});
  }
  for (const auto& each : deliveries) count_rounds(each.second);
  return points;
}

bool is_in_long_loop(const Point& point) {
  constexpr std::size_t kFirstRounds = 2;
  return point.rounds > kMostUnsampledRepeats && point.round > kFirstRounds && point.round < point.rounds;
}

bool is_one_time_point(const History& history, const Moment& moment) {
  const auto lacks_point = [&](const Job& job) { return count_of(job.seen, moment.kind) < moment.count; };
  return moment.job == 1 && history.fault_free_runs > 1 && lacks_point(history.fault_free().jobs.back()) &&
         lacks_point(history.runs.at(history.fault_free_runs - 1).jobs.front());
}

bool is_left_to_library(const History& history, const TrialFault& fault) {
  const FaultKind& kind = kind_of(fault.action);
  const Run& run = history.usual_run();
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
