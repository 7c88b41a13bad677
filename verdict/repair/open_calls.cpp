#include "verdict/repair/open_calls.hpp"

#include <vector>

#include "io/text/layout.hpp"
#include "io/text/quoted_text.hpp"

namespace ackboard {
namespace {

// The part that each such call goes to.
std::vector<std::string> calls_in_transactions(const Board& board, const Part& worker) {
  std::vector<std::string> called;
  bool is_open = false;
  for (const BoardStep& step : worker.steps) {
    if (step.role == StepRole::opens || step.role == StepRole::closes) is_open = step.role == StepRole::opens;
    if (is_open && asks_service(step.role))
      called.push_back(board.parts[index(board.links[index(step.link)].server)].drafted);
  }
  return called;
}

}  // namespace

std::string open_call_caution(const Board& before, const Board& after) {
  std::vector<std::string> sentences;
  for (const Part& worker : after.parts) {
    const std::vector<std::string> called = calls_in_transactions(after, worker);
    const std::optional<PartId> old = before.find_part(worker.drafted);
    if (called.size() <= (old ? calls_in_transactions(before, before.parts[index(*old)]).size() : 0))
      continue;
    std::vector<std::string> names;
    for (const std::string& name : called) add_once(names, in_quotes(name));
    add_once(sentences, in_quotes(worker.drafted) + " now calls " + listed(names) +
                            " inside a transaction, which holds its connection and locks meanwhile.");
  }
  return joined(sentences, " ");
}

}  // namespace ackboard
