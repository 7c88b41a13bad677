// Ends the transactions of dead processes. A transaction of MongoDB belongs to a session and outlives its
// connections, so the server would keep its locks for a minute.
#pragma once

#include "try/process/consumer.hpp"
#include "try/services/mongodb/mongo_client.hpp"

namespace ackboard::trial {

class MongoTransactions {
 public:
  // Only the user of a session can end its transaction, so `client` needs the consumer's login.
  MongoTransactions(Loop& loop, const Traits& traits, MongoClient& client)
      : loop_(loop), traits_(traits), client_(client) {}

  // Call this right before the server gets a command.
  void note_command(const MongoMessage& command, const Connection& sender);
  void note_reply(const MongoMessage& command, const MongoMessage& reply);
  Task<> abort(std::string session);
  // Call this before a command or a snapshot, so that neither meets a dead process's lock.
  Task<> end_orphans();
  [[nodiscard]] bool has_open_one() const { return !open_.empty(); }

 private:
  struct Open {
    std::string abort_command;
    ConsumerPointer consumer;
    pid_t child = -1;       // the process, if a fault can kill it alone
    Elapsed started_by{0};  // an earlier abort could overtake the first command
  };
  Task<> watch();

  Loop& loop_;
  const Traits& traits_;
  MongoClient& client_;
  std::map<std::string, Open> open_;  // by session
  int aborts_ = 0;                    // in progress
  bool is_watching_ = false;
};

}  // namespace ackboard::trial
