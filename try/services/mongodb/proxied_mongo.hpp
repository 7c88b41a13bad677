// What --proxy does for MongoDB besides its injection points: it keeps the driver at the proxy, ends the
// transactions of dead processes, and reads the database that the URL names.
#pragma once

#include "try/live/recorder.hpp"
#include "try/services/mongodb/mongo_snapshot.hpp"
#include "try/services/mongodb/mongo_transactions.hpp"

namespace ackboard::trial {

class ProxiedMongo : private TrialContext {
 public:
  ProxiedMongo(const TrialContext& context, const std::string& name, const Url& url);

  Task<> before_command(const MongoMessage& command, const Connection& sender);
  // Returns the bytes for the consumer.
  std::string pass_reply(const MongoMessage& command, const std::string& bytes, const Connection& receiver);
  Task<> read(Snapshot& snapshot);

 private:
  StorePlace store_;
  MongoClient client_;
  MongoReader reader_{client_, store_.store};
  MongoTransactions transactions_{loop, traits, client_};
};

}  // namespace ackboard::trial
