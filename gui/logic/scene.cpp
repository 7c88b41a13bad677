#include "gui/logic/scene.hpp"

#include <algorithm>

#include "sim/parts/broker.hpp"

namespace ackboard {

const Held* Scene::latest(PartId replica) const {
  const auto found = std::find_if(held.rbegin(), held.rend(), [&](const Held& each) {
    return each.runs && (replica == kNoPart ? is_on_stage(*staged_, each.part) : each.part == replica);
  });
  return found == held.rend() ? nullptr : &*found;
}

void Scene::take(const Entry& entry) {
  Ledger::read(entry);
  Attempts::read(entry);
  if (entry.what == What::crashed) {
    broken.push_back({entry.part});
    if (const Held* attempt = latest(entry.part))
      broken.back() = {entry.part, attempt->done, attempt->job, attempt->opened};
  }
  if (entry.what == What::restarted)
    std::erase_if(broken, [&](const Broken& each) { return each.part == entry.part; });
  if (entry.what == What::selected) selected.push_back(entry.job);
  if (entry.job != kNoJob) take_of_queue(entry);
}

void Scene::take_of_queue(const Entry& entry) {
  const auto found = std::find_if(queue.begin(), queue.end(),
                                  [&](const Kept& each) { return each.message == entry.message; });
  Kept* copy = found == queue.end() ? nullptr : &*found;
  switch (entry.what) {
    case What::stored:
      queue.push_back({entry.job, entry.message, entry.part});
      if (entry.part != broker_of(*staged_)) std::erase(relayed, entry.job);
      return;
    case What::put_in_outbox:
      return outbox.push_back(entry.job);
    case What::published:
      if (entry.part != relay_of(*staged_)) return;
      std::erase(outbox, entry.job);
      return relayed.push_back(entry.job);
    case What::redriven:
    case What::reopened:
      if (copy == nullptr) queue.push_back({entry.job, entry.message, entry.part, 1});
      return;
    case What::sent:
      if (copy != nullptr) copy->deliveries = entry.delivery;
      if (copy != nullptr) copy->is_out = true;
      [[fallthrough]];
    case What::renewed:
      if (copy != nullptr) copy->leased = entry.at;
      return;
    case What::returned:
    case What::lease_ended:
    case What::send_failed:
      if (copy != nullptr) copy->is_out = false;
      return;
    case What::dead_lettered:
    case What::dropped:
    case What::lost_in_crash:
    case What::skipped:
    case What::settled:
      break;
    default:
      return;
  }
  std::erase_if(queue, [&](const Kept& each) { return each.message == entry.message; });
}

bool is_on_stage(const Board& board, PartId part) {
  return board.parts[index(part)].first_replica == index(worker_of(board));
}

std::size_t replica_index(const Board& board, PartId part) {
  const Part& replica = board.parts[index(part)];
  return static_cast<std::size_t>(std::count_if(board.parts.data(), &replica, [&](const Part& each) {
    return each.first_replica == replica.first_replica;
  }));
}

PartId broker_of(const Board& board) {
  return board.links[index(board.parts[index(worker_of(board))].links.front())].server;
}

bool has_sender(const Board& board) { return board.parts[index(broker_of(board))].queue_kind->is_sender; }

Duration lease_of(const Board& board, std::uint32_t delivery) {
  const QueueKind& kind = *board.parts[index(broker_of(board))].queue_kind;
  const auto& params = board.params<BrokerParams>(broker_of(board));
  if (kind.is_sender) return params.response_timeout;
  if (!kind.is_timed()) return {};
  if (params.backoff.empty()) return params.lease;
  return params.backoff[std::clamp<std::size_t>(delivery, 1, params.backoff.size()) - 1];
}

PartId relay_of(const Board& board) {
  for (const Link& link : board.links) {
    if (link.talk == Talk::relaying) return link.client;
  }
  return kNoPart;
}

bool is_elsewhere(const Board& board) {
  const PartId worker = worker_of(board);
  if (worker == kNoPart) return false;
  return std::ranges::any_of(board.steps_of(board.parts[index(worker)]), [&](const BoardStep& step) {
    return step.role == StepRole::calls && step.effect == money_of(board);
  });
}

}  // namespace ackboard
