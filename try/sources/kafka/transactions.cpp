#include "try/sources/kafka/transactions.hpp"

namespace ackboard::trial::kafka {

void Transactions::fence(Producer& producer) {
  if (producer.is_open()) {
    producer.transaction->state = Transaction::State::aborted;
    recorder.trace(*producer.process->run, "Kafka aborts the open transaction and fences its producer.");
  }
  producer.transaction = nullptr;
  ++producer.epoch;
}

// A deployment gives each instance its own transactional.id, but all processes of a trial have the same
// settings. So a process does not fence another one that is meant to run beside it.
Fields Transactions::init(const Fields& request, const ConsumerPointer& process) {
  constexpr int kFirstWithFencedError = 4;
  const std::string name = text_at(request, "transaction");
  std::int64_t id = request.value("producer", std::int64_t{-1});
  if (id >= 0) {  // the producer recovers from an error
    const int error = check(
        request, number_at(request, "version") >= kFirstWithFencedError ? kProducerFenced : kInvalidEpoch);
    if (error != 0) return object_with("error", error);
  } else {
    id = std::ssize(producers_);
    for (const auto& [other_id, other] : producers_) {
      if (other.name != name) continue;
      if (other.process == process || other.is_abandoned()) {
        if (!producers_.contains(id) || !other.process->is_dead) id = other_id;
      } else if (!process->is_retired) {
        traits.notes.insert(
            "Two processes used the same transactional.id. Give each instance its own, or Kafka fences the "
            "older one.");
      }
    }
  }
  Producer& producer = producers_.try_emplace(id, Producer{name}).first->second;
  fence(producer);
  producer.process = process;
  producer.timeout = Millis(number_at(request, "timeout"));
  return {{"producer", id}, {"epoch", producer.epoch}};
}

int Transactions::check(const Fields& request, int fenced) const {
  const auto found = producers_.find(number_at(request, "producer"));
  if (found == producers_.end()) return kUnknownProducer;
  return found->second.epoch == number_at(request, "epoch") ? 0 : fenced;
}

int Transactions::begin(const Fields& request, int fenced) {
  if (const int error = check(request, fenced); error != 0) return error;
  Producer& producer = producers_.at(number_at(request, "producer"));
  if (!producer.is_open())
    producer.transaction = std::make_shared<Transaction>(Transaction{.began_at = loop.now()});
  return 0;
}

std::shared_ptr<Transaction> Transactions::latest(const Fields& request, Transaction::State state) const {
  if (check(request) != 0) return nullptr;
  const auto& transaction = producers_.at(number_at(request, "producer")).transaction;
  return transaction && transaction->state == state ? transaction : nullptr;
}

int Transactions::why_none(const Fields& request, int fenced) const {
  const int error = check(request, fenced);
  return error != 0 ? error : kInvalidTransactionState;
}

bool Transactions::must_await(const Transaction& transaction) {
  for (auto& [id, producer] : producers_) {
    if (producer.transaction.get() == &transaction && producer.is_open() &&
        (producer.cannot_go_on() || loop.since(transaction.began_at) > producer.timeout))
      fence(producer);
  }
  return transaction.state == Transaction::State::open;
}

bool Transactions::has_pending_offset(Cursor& cursor) {
  return std::ranges::any_of(producers_, [&](const auto& each) {
    const std::shared_ptr<Transaction> transaction = each.second.transaction;
    return transaction && transaction->offsets.contains(&cursor) && must_await(*transaction);
  });
}

bool Transactions::is_any_open() const {
  return std::ranges::any_of(
      producers_, [](const auto& each) { return each.second.is_open() && !each.second.is_abandoned(); });
}

}  // namespace ackboard::trial::kafka
