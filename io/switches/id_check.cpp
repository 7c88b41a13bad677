#include "io/switches/id_check.hpp"

#include <algorithm>
#include <span>

#include "io/document/node_edit.hpp"
#include "io/scenario/preset_calls.hpp"
#include "io/scenario/stated_links.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

auto with_role(StepRole role) {
  return [role](const HandlerStep& step) { return step.kind->role == role; };
}

// A claim on an entity is a mutex, and recognizes no job.
bool is_claim_of_job(const HandlerStep& step) {
  return step.kind->role == StepRole::custom && (step.key != KeyOf::entity || !step.kind->follows.empty());
}

bool belongs_to_check(const HandlerStep& step) {
  const StepRole role = step.kind->role;
  return role == StepRole::looks_up || role == StepRole::records || role == StepRole::saves ||
         role == StepRole::stores_offset || is_claim_of_job(step);
}

// The step that marks a job as done.
bool marks_job(const HandlerStep& step) {
  return step.kind->role == StepRole::records || step.kind->role == StepRole::stores_offset ||
         (is_claim_of_job(step) && !step.kind->follows.empty());
}

// The first linked store whose kind has this property. Empty if there is none.
std::string linked_store(const WorkerSteps& worker, bool PartKind::*property) {
  for (const StatedLink& link : stated_links(worker.document)) {
    const PartKind* kind = kind_of_part(worker.document, link.to);
    if (link.from == worker.place.worker && kind != nullptr && kind->*property) return link.to;
  }
  return {};
}

bool goes_to_cache(const WorkerSteps& worker, const HandlerStep& step) {
  const PartKind* kind = kind_of_part(worker.document, step.to);
  return kind != nullptr && kind->keeps_records;
}

bool has_unique_index(const WorkerSteps& worker) {
  const std::string database = linked_store(worker, &PartKind::is_transactional);
  const Node& keeper =
      node_at(node_at(worker.document, "board"), database.empty() ? worker.place.worker : database);
  const Node& unique = node_at(keeper, "unique_record");
  return unique.kind != Node::Kind::boolean || unique.boolean;
}

// The steps from `begin` to `commit` of the transaction that marks the job as done. Empty if there is none.
std::span<const HandlerStep> transaction_of_record(std::span<const HandlerStep> steps) {
  for (auto begin = steps.begin(); begin != steps.end(); ++begin) {
    if (begin->kind->role != StepRole::opens) continue;
    const auto commit = std::find_if(begin, steps.end(), with_role(StepRole::closes));
    if (commit != steps.end() && std::any_of(begin, commit, marks_job))
      return {&*begin, static_cast<std::size_t>(commit - begin) + 1};
  }
  return {};
}

// No call is atomic with a commit. Where calls are all the work, the key must at least not commit before
// them.
bool is_atomic_check(const WorkerSteps& worker) {
  const std::vector<HandlerStep>& steps = worker.steps;
  const std::span<const HandlerStep> transaction = transaction_of_record(steps);
  if (transaction.empty() || !has_unique_index(worker)) return false;
  const bool has_writes = std::any_of(steps.begin(), steps.end(), with_role(StepRole::applies));
  return std::all_of(steps.begin(), steps.end(), [&](const HandlerStep& step) {
    const StepRole role = step.kind->role;
    const bool is_inside = &step > &transaction.front() && &step < &transaction.back();
    if (marks_job(step) || role == StepRole::applies) return is_inside && !goes_to_cache(worker, step);
    return has_writes || (role != StepRole::calls && role != StepRole::publishes) ||
           &step < &transaction.back();
  });
}

bool is_named_by_fault(const WorkerSteps& worker, const HandlerStep& step) {
  const SharedList<Node>& faults = node_at(worker.document, "faults").items;
  return std::any_of(faults.begin(), faults.end(), [&](const Node& fault) {
    const Member* named = step_of_fault(worker, fault);
    return named != nullptr && named->value.text == step.kind->name;
  });
}

// Whether the transaction makes a difference without the check. One write at its end commits just as well
// alone.
bool needs_transaction(const WorkerSteps& worker, std::span<const HandlerStep> transaction) {
  for (const HandlerStep& bound : {transaction.front(), transaction.back()}) {
    if (bound != HandlerStep{bound.kind, std::nullopt} || is_named_by_fault(worker, bound)) return true;
  }
  bool has_written = false;
  for (const HandlerStep& step : transaction.subspan(1, transaction.size() - 2)) {
    if (belongs_to_check(step)) continue;
    if (has_written || step.locks) return true;
    has_written = step.kind->joins_transaction || step.kind->role == StepRole::publishes;
  }
  return false;
}

// Removes the steps of that kind. Returns the first with its options, or a new one.
HandlerStep take_step(std::vector<HandlerStep>& steps, std::string_view name) {
  const StepKind* kind = find_step_kind(name);
  const auto first = std::find_if(steps.begin(), steps.end(), with_role(kind->role));
  HandlerStep step = first != steps.end() ? *first : HandlerStep{kind, std::nullopt};
  std::erase_if(steps, with_role(kind->role));
  return step;
}

// The record joins the first transaction, whose commit stays where it is. That transaction begins before the
// calls that lead up to it, so that a duplicate skips them too.
std::vector<HandlerStep> with_record_in_transaction(std::vector<HandlerStep> steps) {
  take_step(steps, "check");  // it would find the key that its own transaction has just recorded
  const auto begin = std::find_if(steps.begin(), steps.end(), with_role(StepRole::opens));
  auto first = begin;
  while (first != steps.begin() && asks_service((first - 1)->kind->role)) --first;
  std::rotate(first, begin, begin + 1);
  steps.insert(first + 1, {find_step_kind("record"), std::nullopt});
  return steps;
}

}  // namespace

const Member* step_of_fault(const WorkerSteps& worker, const Node& fault) {
  const std::string handler = text_at(fault, "handler");
  if (!handler.empty() && handler != worker.place.name) return nullptr;
  return step_of_fault(worker.document, fault, worker.place.worker);
}

SwitchState id_check_state(const WorkerSteps& worker) {
  const auto has = [&worker](auto test) {
    return std::any_of(worker.steps.begin(), worker.steps.end(), test);
  };
  const bool has_work = has([](const HandlerStep& step) { return has_effect(step.kind->role); });
  if (worker.steps.empty() || (!worker.place.name.empty() && !has_work)) return SwitchState::absent;
  if (has(with_role(StepRole::records)) || has(is_claim_of_job))
    return is_atomic_check(worker) ? SwitchState::on : SwitchState::not_atomic;
  // A stored offset recognizes a redelivery, but not a job that was published twice.
  return has(with_role(StepRole::stores_offset)) ? SwitchState::partial : SwitchState::off;
}

std::vector<HandlerStep> with_id_check(const WorkerSteps& worker) {
  std::vector<HandlerStep> steps = worker.steps;
  if (std::any_of(steps.begin(), steps.end(), with_role(StepRole::opens)))
    return with_record_in_transaction(steps);
  const std::string cache = linked_store(worker, &PartKind::keeps_records);
  const bool has_transactions = cache.empty() || !linked_store(worker, &PartKind::is_transactional).empty();
  HandlerStep opening = take_step(steps, has_transactions ? "begin" : "check");
  HandlerStep closing = take_step(steps, has_transactions ? "commit" : "record");
  if (!has_transactions) opening.to = closing.to = cache;
  closing.key = opening.key;
  closing.is_shared = opening.is_shared;
  const auto is_work = [](const HandlerStep& step) {
    return step.kind->role != StepRole::acknowledges && step.kind->role != StepRole::custom;
  };
  steps.insert(std::find_if(steps.rbegin(), steps.rend(), is_work).base(), closing);
  steps.insert(std::find_if(steps.begin(), steps.end(), is_work), opening);
  return has_transactions ? with_record_in_transaction(steps) : steps;
}

std::vector<HandlerStep> without_id_check(const WorkerSteps& worker) {
  const std::span<const HandlerStep> transaction = transaction_of_record(worker.steps);
  const bool drops_transaction = !transaction.empty() && !needs_transaction(worker, transaction);
  std::vector<HandlerStep> steps;
  for (const HandlerStep& step : worker.steps) {
    if (drops_transaction && (&step == &transaction.front() || &step == &transaction.back())) continue;
    if (!belongs_to_check(step)) steps.push_back(step);
  }
  return steps;
}

}  // namespace ackboard
