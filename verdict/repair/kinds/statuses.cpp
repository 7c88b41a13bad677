// Candidate guards and transactions for the steps that write a status.

#include <algorithm>

#include "io/text/say.hpp"
#include "sim/parts/effect_layout.hpp"
#include "verdict/repair/kinds/all.hpp"
#include "verdict/repair/kinds/steps.hpp"

namespace ackboard {
namespace {

using Statuses = std::vector<std::string>;

auto find_transition(Handler& handler, const std::string& status) {
  return std::find_if(handler.steps.begin(), handler.steps.end(), [&status](const HandlerStep& step) {
    return step.kind->sets_status && step.name == status;
  });
}

// The guards that follow from the step's own conditions come first, and then the widest.
std::vector<Statuses> guards_for(const HandlerStep& step, const Statuses& all, const Statuses& open) {
  std::vector<Statuses> guards;
  const auto add = [&](Statuses guard, const std::string& except = {}) {
    std::erase(guard, except);
    if (!guard.empty() && std::count(guards.begin(), guards.end(), guard) == 0)
      guards.push_back(std::move(guard));
  };
  for (const std::string& condition : step.if_true) {
    if (std::ranges::contains(all, condition)) add({condition});
  }
  for (const std::string& status : step.from) add(step.from, status);
  if (step.from.empty()) add(open, step.name);
  for (const std::string& status : all) {
    if (step.from.empty()) add({status}, step.name);
  }
  return guards;
}

// Moves the status write and the database writes after it into one transaction.
void commit_with_status(Handler& handler, const std::string& status) {
  std::vector<HandlerStep>& steps = handler.steps;
  const auto is_border = [](const HandlerStep& step) {
    return step.kind->role == StepRole::opens || step.kind->role == StepRole::closes;
  };
  const auto write = find_transition(handler, status);
  const auto end =
      std::find_if(write, steps.end(), [](const HandlerStep& step) { return !step.kind->joins_transaction; });
  const bool is_inside = std::count_if(steps.begin(), write, is_border) % 2 == 1,
             stays_open = std::count_if(steps.begin(), end, is_border) % 2 == 1;
  std::vector<HandlerStep> joined(write, end);
  std::erase_if(joined, is_border);
  if (joined.size() < 2) return;
  if (!is_inside) joined.insert(joined.begin(), {find_step_kind("begin"), std::nullopt});
  if (!stays_open) joined.push_back({find_step_kind("commit"), std::nullopt});
  steps.insert(steps.erase(write, end), joined.begin(), joined.end());
}

// No transaction covers a publish that goes straight to a broker.
bool publishes_directly_after(const Proposals& proposals, const StatedStep& write) {
  return std::ranges::any_of(proposals.laid_out().steps, [&](const BoardStep& step) {
    const StatedStep stated = stated_step(proposals.laid_out(), step);
    return step.role == StepRole::publishes && stated.is_giving_up == write.is_giving_up &&
           stated.place > write.place && step.link != kNoLink &&
           proposals.server_of(step.link).role == Role::broker;
  });
}

// `new`, and the statuses that some guard of another status leaves again.
Statuses open_statuses(const Board& board, const Statuses& all) {
  Statuses open = all;
  std::erase_if(open, [&board](const std::string& status) {
    return status != kFirstStatus && std::ranges::none_of(board.handlers, [&](const BoardHandler& handler) {
             return std::ranges::any_of(handler.steps, [&](const BoardStep& each) {
               const HandlerStep& step = stated_step(handler, each).step;
               return step.name != status && std::count(step.from.begin(), step.from.end(), status) > 0;
             });
           });
  });
  return open;
}

void propose_guard(Proposals& proposals, const StatedStep& stated, const Statuses& all,
                   const Statuses& guard) {
  std::string names;
  for (const std::string& status : guard) {
    const std::string quoted = '`' + status + '`';
    names = names.empty() ? quoted : say("{1} or {2}", {names, quoted});
  }
  const std::string& status = stated.step.name;
  const auto change = [status, all, guard](Handler& handler) {
    const auto step = find_transition(handler, status);
    if (step == handler.steps.end()) return;
    step->from = guard;
    for (Statuses* conditions : {&step->if_true, &step->unless})
      std::erase_if(*conditions,
                    [&all](const std::string& name) { return std::ranges::contains(all, name); });
  };
  const char* const reason =
      std::count(guard.begin(), guard.end(), status) > 0
          ? later(
                "write the status `{1}` only if it is {2}, in the same statement, so that it replaces no "
                "other status, and a redelivery finishes the steps after it.")
          : later(
                "write the status `{1}` only if it is still {2}, in the same statement, so that only one "
                "transition wins.");
  proposals.change_list(stated.is_giving_up, "guard of " + status, kUnapplied | kDuplicated, change, "{1}",
                        say(reason, {status, names}));
}

// A guard cannot tell an event that is early from one that is late, but an effect of the earlier transition
// can.
void propose_wait(Proposals& proposals, const StatedStep& stated) {
  const HandlerStep& step = stated.step;
  if (step.from.empty() || !step.required.empty() ||
      std::count(step.from.begin(), step.from.end(), kFirstStatus) > 0)
    return;
  const Effect own = effect_of_step(proposals.board(), proposals.laid_out(), step);
  for (const Effect& other : proposals.effects()) {
    if (other.is_status || other.subscriber == own.subscriber || other.holder != own.holder) continue;
    const auto change = [status = step.name, name = other.name](Handler& handler) {
      if (const auto found = find_transition(handler, status); found != handler.steps.end())
        found->required = name;
    };
    proposals.change_list(stated.is_giving_up, "wait of " + step.name, kUnapplied, change,
                          later("fail the delivery while `{1}` is missing, so that an early event is retried "
                                "instead of dropped by its guard."),
                          other.name);
  }
}

}  // namespace

void propose_for_statuses(Proposals& proposals) {
  Statuses all{std::string(kFirstStatus)};
  for (const Effect& effect : proposals.effects()) {
    if (effect.is_status && effect.name != kFirstStatus) all.push_back(effect.name);
  }
  for (const StatedStep& stated : stated_steps(proposals.laid_out())) {
    const HandlerStep& step = stated.step;
    if (!step.kind->sets_status) continue;
    if (!proposals.board().has_services || !publishes_directly_after(proposals, stated))
      proposals.change_list(
          stated.is_giving_up, "transaction of " + step.name, kUnapplied,
          [status = step.name](Handler& handler) { commit_with_status(handler, status); },
          later("commit the status `{1}` and the writes after it in one transaction, so that a redelivery "
                "finds both or neither."),
          step.name);
    const std::vector<Statuses> guards = guards_for(step, all, open_statuses(proposals.board(), all));
    for (const Statuses& guard : guards) propose_guard(proposals, stated, all, guard);
    propose_wait(proposals, stated);
    // No transaction covers a call, so a redelivery has to get past the guard to repeat it.
    Statuses resuming = step.from.empty() && !guards.empty() ? guards.front() : step.from;
    if (std::count(resuming.begin(), resuming.end(), step.name) > 0) continue;
    resuming.push_back(step.name);
    propose_guard(proposals, stated, all, resuming);
  }
}

}  // namespace ackboard
