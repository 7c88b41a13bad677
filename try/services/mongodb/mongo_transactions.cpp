#include "try/services/mongodb/mongo_transactions.hpp"

#include <csignal>

#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {

void MongoTransactions::note_command(const MongoMessage& command, const Connection& sender) {
  if (!command.fields.contains("startTransaction")) return;
  const auto names_transaction = [](const std::string& name) {
    return is_among(name, " lsid txnNumber autocommit apiVersion apiStrict apiDeprecationErrors ");
  };
  open_[command.session()] = {
      bson_joined(mongo_command("abortTransaction", 1, "admin"), command.body, names_transaction),
      sender.consumer, traits_.further.works_in_child ? sender.process() : -1,
      loop_.now() + Timeouts::kClose};
  if (!std::exchange(is_watching_, true)) loop_.spawn(watch());
}

void MongoTransactions::note_reply(const MongoMessage& command, const MongoMessage& reply) {
  if (const auto open = open_.find(command.session()); open != open_.end())
    open->second.started_by = Elapsed(0);
  if (command.name == "abortTransaction" || (command.name == "commitTransaction" && reply.is_ok()))
    open_.erase(command.session());
}

Task<> MongoTransactions::abort(std::string session) {
  while (open_.contains(session) && loop_.now() < open_.at(session).started_by)
    co_await loop_.sleep(Timeouts::kExitPoll);
  const auto transaction = open_.extract(session);
  if (!transaction) co_return;
  ++aborts_;
  co_await client_.run(transaction.mapped().abort_command);
  --aborts_;
}

Task<> MongoTransactions::end_orphans() {
  std::vector<std::string> sessions;
  for (const auto& [session, open] : open_) {
    if (open.consumer->is_dead || (open.child > 0 && ::kill(open.child, 0) != 0)) sessions.push_back(session);
  }
  for (const std::string& session : sessions) co_await abort(session);
  while (aborts_ > 0) co_await loop_.sleep(Timeouts::kExitPoll);
}

// A command of another process may already be waiting for the lock.
Task<> MongoTransactions::watch() {
  while (!open_.empty()) {
    co_await loop_.sleep(Timeouts::kRetirePoll);
    co_await end_orphans();
  }
  is_watching_ = false;
}

}  // namespace ackboard::trial
