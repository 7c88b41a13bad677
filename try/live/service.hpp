// A service is something that the consumer calls: a mock, or a proxy in front of a real server. It reports
// events to the injector and records effects in their jobs. Its constructor fails the trial on a bad option.
#pragma once

#include <expected>

#include "try/live/injector.hpp"
#include "try/live/ports.hpp"
#include "try/live/snapshot.hpp"

namespace ackboard::trial {

struct ServiceContext : TrialContext {
  Injector& injector;
  Ports& ports;
  const std::string& folder;  // for files that end with the trial
};

class Service {
 public:
  virtual ~Service() = default;
  // Opens a port for a consumer that is about to start, and sets the variables that point to it.
  virtual void attach(const ConsumerPointer& consumer) = 0;
  // Called at the end of the first run, while its process still lives.
  virtual void inspect(const Consumer& /*consumer*/) {}
  // Sentences that may explain why the consumer failed without a fault.
  [[nodiscard]] virtual std::string hint() const { return ""; }
  // Sentences about what went wrong at this service. They are added to any error of the runs without faults.
  [[nodiscard]] virtual std::string obstacles() const { return ""; }
  // Whether the consumer connected to some server directly, and never to this proxy.
  [[nodiscard]] virtual bool is_bypassed() const { return false; }
  // Fails if a successful fault-free run is of no use, for example because the consumer bypassed the proxy.
  [[nodiscard]] virtual std::expected<void, std::string> check_baseline() const { return {}; }
  // A store adds its tables, or the reason why it cannot. It must only read.
  virtual Task<> read_store(Snapshot& /*snapshot*/) { co_return; }
  // A store ends the lifetime of the key that has this row, if the key is one of its own.
  virtual Task<> expire_key(RowChange /*row*/) { co_return; }
  // A database may run the script of an option itself, and return what its command-line client would print.
  virtual Task<std::optional<std::string>> run_sql(std::string /*script*/) { co_return std::nullopt; }
  // Whether the store reports a request that waits for another one's lock.
  virtual Task<bool> has_lock_wait() { co_return false; }
};

}  // namespace ackboard::trial
