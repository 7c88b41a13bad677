// Sends the messages of --sequence in every order, repeats each, lets each overtake each other one, leaves
// out the optional ones, and interrupts each.
#include "try/core/compare/runs.hpp"
#include "try/core/plan/choices.hpp"
#include "try/core/plan/equivalents.hpp"
#include "try/core/plan/pauses.hpp"

namespace ackboard::trial {
namespace {

std::string order_with(const std::string& numbers) {
  std::string order;
  for (const char number : numbers) order += {number, '-'};
  order.pop_back();
  return order;
}

TrialFault fault_with_order(const std::string& numbers) {
  return {std::ranges::is_sorted(numbers) ? FaultAction::sequence : FaultAction::sequence_order,
          {},
          order_with(numbers)};
}

std::vector<TrialFault> orders_and_repeats(std::string numbers) {
  std::vector<TrialFault> faults;
  do {
    faults.push_back(fault_with_order(numbers));
  } while (std::ranges::next_permutation(numbers).found);
  for (const char number : numbers)
    faults.push_back({FaultAction::sequence_repeat, {}, order_with(numbers + number)});
  return faults;
}

struct ListedPoint {
  Point point;
  std::size_t message;  // how many messages have arrived so far
};

// Where no delivery can be seen, a message begins with its wave.
std::vector<ListedPoint> listed_points(const Choices& choices, const Run& run) {
  const bool uses_waves = source_has(choices.options, SourceProperty::hides_deliveries);
  std::vector<ListedPoint> points;
  std::size_t message = uses_waves ? 1 : 0;
  for (const Point& point : points_of(run)) {
    const bool begins =
        uses_waves ? message < run.wave_ends.size() && std::ranges::count(run.wave_ends, points.size()) > 0
                   : point.moment.kind == MomentKind::delivered;
    if (begins) ++message;
    points.push_back({point, message});
  }
  return points;
}

// The messages that are listed before both come first, and the rest last. The run in which the two take
// turns shows where the first can be paused.
void add_sequence_races(const Choices& choices, std::string numbers, char paused, char rival,
                        std::vector<Candidate>& found) {
  const std::size_t earlier = numbers.find(std::min(paused, rival));
  std::erase_if(numbers, [&](char each) { return each == paused || each == rival; });
  numbers.insert(earlier, std::string{paused, rival});
  const Run* const run = choices.run_of(fault_with_order(numbers));
  if (run == nullptr) return;
  std::string order = order_with(numbers);
  order.at(2 * earlier + 1) = '+';
  std::vector<Point> points;
  for (const auto& [point, message] : listed_points(choices, *run)) {
    if (message == earlier + 1 && party_at(point.moment.kind) != Party::source) points.push_back(point);
  }
  const FaultKind& kind = kind_of(FaultAction::sequence_race);
  const std::map<Moment, Moment> others = equivalent_pauses(choices, kind, points, *run, order);
  for (const Point& point : points) {
    if (!choices.allows(kind, point)) continue;
    Candidate each{choices.schedule_of({{kind.action, point.moment, order}}), !others.contains(point.moment)};
    if (!each.is_default) each.substitute = {kind.action, others.at(point.moment), order};
    found.push_back(std::move(each));
  }
}

// The last of these faults leaves out all optional messages.
std::vector<TrialFault> omissions_in(const Choices& choices, const std::string& numbers) {
  std::vector<std::string> parts{numbers};
  for (const auto& each : choices.history.traits.optional_messages) {
    for (std::string part : std::vector(parts)) {
      std::erase(part, numbers.at(listed_number(each.first) - 1));
      parts.push_back(part);
    }
  }
  std::vector<TrialFault> faults;
  for (const std::string& part : std::span(parts).subspan(1))
    faults.push_back({FaultAction::sequence_only, {}, order_with(part)});
  return faults;
}

void add_same_second(const Choices& choices, std::string numbers, std::vector<TrialFault>& faults) {
  if (!choices.allows(kind_of(FaultAction::same_second))) return;
  do {
    if (!choices.is_skipped(choices.schedule_of({fault_with_order(numbers)})))
      faults.push_back({FaultAction::same_second, {}, order_with(numbers)});
  } while (std::ranges::next_permutation(numbers).found);
}

// Each fault within a sequence, and the same fault for a message alone.
constexpr std::array<std::pair<FaultAction, FaultAction>, 5> kInterruptions{
    {{FaultAction::sequence_kill, FaultAction::kill},
     {FaultAction::sequence_cut, FaultAction::cut},
     {FaultAction::sequence_fail, FaultAction::fail},
     {FaultAction::sequence_outage, FaultAction::outage},
     {FaultAction::sequence_twin, FaultAction::twin}}};

// A retry within the delivery hides what the consumer does with an error.
bool hides_error(const Choices& choices, const Run& plain, const TrialFault& fault) {
  const Run* const run = choices.run_of({FaultAction::sequence_fail, fault.moment, fault.order});
  if (run == nullptr) return false;
  const Job &job = run->jobs.front(), &usual = plain.jobs.front();
  return job.attempts - job.seeks == usual.attempts - usual.seeks &&
         count_of(job.seen, fault.moment.kind) > count_of(usual.seen, fault.moment.kind);
}

// `round` says how often the message has taken this step.
bool is_default_interruption(const Choices& choices, const Run& plain, const TrialFault& fault,
                             std::size_t round) {
  if (fault.action == FaultAction::sequence_outage) return hides_error(choices, plain, fault);
  if (fault.action == FaultAction::sequence_twin && !choices.history.traits.rejects_usual_alone) return false;
  const QueueStep& queue = sight_at(plain, fault.moment).queue;
  if (queue.is_of_library && is_error(fault.action) &&
      party_at(fault.moment.kind) == party_at(MomentKind::calling))
    return false;
  return !choices.options.setting("exhaustive").empty() ||
         (round <= kMostUnsampledRepeats && (queue.is_of_library ? queue.stores_job : !queue.is_deferred));
}

// The run of `plain` has the points. A name counts them through the whole sequence, and --skip also within
// each message.
void add_interruptions(const Choices& choices, const TrialFault& plain, Stage stage,
                       std::vector<Candidate>& found) {
  const Run* const run = choices.run_of(plain);
  if (run == nullptr || run->is_stuck ||
      (source_has(choices.source, SourceProperty::responds_to_sender) &&
       count_of(run->jobs.front().seen, MomentKind::acknowledged) < run->waves.size()))
    return;
  // In another order, only an early message is new, and only if it is not seen to come again.
  const bool is_reordered = plain.action == FaultAction::sequence_order;
  const std::vector<ListedPoint> points = listed_points(choices, *run);
  if (is_reordered && (points.empty() || points.back().message != run->waves.size())) return;
  std::map<std::size_t, std::map<MomentKind, std::uint32_t>> counts;  // by message
  for (const auto& [point, message] : points) {
    if (is_reordered && message > 1) break;
    const MomentKind at = point.moment.kind;
    const Moment in_message = count_step(at, 1, counts[message]);
    for (const auto& [action, alone] : kInterruptions) {
      if (kind_of(action).stage != stage || !choices.allows(kind_of(action), point) ||
          choices.is_skipped(choices.schedule_of({{alone, in_message}})))
        continue;
      const TrialFault fault{action, point.moment, plain.order};
      Candidate each{choices.schedule_of({fault}),
                     is_default_interruption(choices, *run, fault, point.round)};
      each.is_quick =
          each.is_quick || at == MomentKind::settled || may_miss_writes(choices.history) ||
          (follows_write(point_of(at, choices.source)) && point.durability == Durability::lasting);
      found.push_back(std::move(each));
    }
  }
}

}  // namespace

std::vector<Candidate> sequence_faults(const Choices& choices, Stage stage) {
  if (!choices.can_send(WorkloadKind::listed)) return {};
  std::string numbers = listed_order(choices.history.traits.further.sequence_length);
  std::erase(numbers, '-');
  if (choices.is_skipped(choices.schedule_of({fault_with_order(numbers)}))) return {};
  std::vector<TrialFault> faults;
  if (stage == kind_of(FaultAction::sequence).stage) faults = orders_and_repeats(numbers);
  const std::vector<TrialFault> omissions = omissions_in(choices, numbers);
  if (stage == kind_of(FaultAction::sequence_only).stage)
    faults.insert(faults.end(), omissions.begin(), omissions.end());
  if (stage == kind_of(FaultAction::same_second).stage) add_same_second(choices, numbers, faults);
  std::vector<Candidate> found;
  found.reserve(faults.size());
  for (const TrialFault& fault : faults) found.push_back({choices.schedule_of({fault})});
  for (const char paused : numbers) {
    for (const char rival : numbers) {
      if (stage == kind_of(FaultAction::sequence_race).stage && paused != rival)
        add_sequence_races(choices, numbers, paused, rival, found);
    }
  }
  add_interruptions(choices, fault_with_order(numbers), stage, found);
  // An optional message could make up for the work that a fault has lost.
  if (!omissions.empty()) add_interruptions(choices, omissions.back(), stage, found);
  // An optional message may find work to do only when it comes first.
  for (const auto& each : choices.history.traits.optional_messages) {
    const std::size_t at = listed_number(each.first) - 1;
    if (at > 0)
      add_interruptions(choices, fault_with_order(numbers.at(at) + std::string(numbers).erase(at, 1)), stage,
                        found);
  }
  return found;
}

}  // namespace ackboard::trial
