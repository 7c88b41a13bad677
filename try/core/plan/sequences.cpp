// Sends the messages of --sequence in every order, repeats each, and lets each overtake each other one.
#include "try/core/plan/choices.hpp"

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

// The messages that are listed before both come first, and the rest last. The run in which the two take
// turns shows where the first can be paused.
void add_sequence_races(const Choices& choices, std::string numbers, char paused, char rival,
                        std::vector<TrialFault>& faults) {
  const std::size_t earlier = numbers.find(std::min(paused, rival));
  std::erase_if(numbers, [&](char each) { return each == paused || each == rival; });
  numbers.insert(earlier, std::string{paused, rival});
  const Run* const run = choices.run_of(fault_with_order(numbers));
  if (run == nullptr) return;
  std::string order = order_with(numbers);
  order.at(2 * earlier + 1) = '+';
  std::size_t deliveries = 0;
  for (const Point& point : points_of(*run)) {
    if (point.moment.kind == MomentKind::delivered) ++deliveries;
    if (deliveries == earlier + 1 && party_at(point.moment.kind) != Party::source &&
        choices.allows(kind_of(FaultAction::sequence_race), point))
      faults.push_back({FaultAction::sequence_race, point.moment, order});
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
  for (const char paused : numbers) {
    for (const char rival : numbers) {
      if (stage == kind_of(FaultAction::sequence_race).stage && paused != rival)
        add_sequence_races(choices, numbers, paused, rival, faults);
    }
  }
  std::vector<Candidate> found;
  found.reserve(faults.size());
  for (const TrialFault& fault : faults) found.push_back({choices.schedule_of({fault})});
  return found;
}

}  // namespace ackboard::trial
