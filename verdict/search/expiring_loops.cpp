#include "verdict/search/expiring_loops.hpp"

#include <algorithm>

#include "sim/parts/broker.hpp"
#include "verdict/search/forced_faults.hpp"

namespace ackboard {
namespace {

bool retries_until_expiry(const Part& part) {
  return part.role == Role::broker && std::any_cast<const BrokerParams&>(part.params).time_to_live &&
         (part.tries == INT64_MAX || !std::any_cast<const BrokerParams&>(part.params).counts_given_back);
}

}  // namespace

bool run_until_expiry(Simulation& simulation, std::uint64_t most_events) {
  const State& state = simulation.state();
  const auto can_expire = [&simulation](const MessageRow& row) {
    return row.state <= MessageState::unsettled &&
           retries_until_expiry(simulation.board().parts[index(row.broker)]);
  };
  if (std::none_of(state.messages.begin(), state.messages.end(), can_expire)) return false;
  simulation.set_event_limit(most_events);
  simulation.step(UINT64_MAX);
  return simulation.finish().ending == Ending::drained;
}

void judge_expiring_loops(const Variant& variant, const SearchOptions& options, SearchResult& result,
                          std::vector<std::string>& doubts) {
  const Board& board = variant.board;
  if (result.breaks.empty() || std::none_of(board.parts.begin(), board.parts.end(), retries_until_expiry))
    return;
  RunJudge judge(board, variant.goals, options);
  std::vector<Break> ended;
  Schedule last;
  std::optional<MissedGoals> at_end;  // of `last`, if it is such a loop
  for (std::size_t at = 0; at < result.breaks.size(); ++at) {
    Break& found = result.breaks[at];
    if (at == 0 || found.faults != last) {
      last = found.faults;
      const bool expires = !is_forced(board, options, last) && judge.judge(last) &&
                           judge.last_ending() == Ending::event_limit &&
                           run_until_expiry(judge.simulation(), default_event_limit(board));
      at_end.reset();
      if (expires) at_end = judge.judge_rest(last);
    }
    if (!at_end || (*at_end & found.bit) != 0) continue;
    ended.push_back({*at_end, last, {}, found.is_timing});
    found.bit = 0;
  }
  std::erase_if(result.breaks, [](const Break& found) { return found.bit == 0; });
  for (const Break& found : ended) result.add(found);
  if (result.breaks.empty())
    doubts.emplace_back(
        R"(a message is retried until it expires, which takes too long to search; set "max_attempts")");
}

}  // namespace ackboard
