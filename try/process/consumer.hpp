// One process group of the user's command, and its connections to Ackboard.
#pragma once

#include <list>

#include "try/core/history.hpp"
#include "try/core/net/loop.hpp"
#include "try/process/start_deadline.hpp"

namespace ackboard::trial {

struct Consumer;
struct Connection;
using ConsumerPointer = std::shared_ptr<Consumer>;
using ConnectionPointer = std::shared_ptr<Connection>;

// The time from the launch of a process until it first acts on a delivery, or asks its queue for one.
struct Start {
  Elapsed launched_at{0}, ended_at{0};
  StartDeadline deadline{Elapsed(0), Timeouts::kStart};
  bool is_over = false, is_overdue = false;
  std::string missing_sign;                              // what --ready still waits for
  std::map<std::string, std::uint32_t> unnamed_effects;  // its requests and mails that named no payment
  // The rest is for an endpoint.
  std::optional<Elapsed> listening_at;
  std::function<bool()> has_delivery;  // set while a request is in flight; tells whether the process has it
  bool is_loading = false;             // a request waits for the end of the start, so the process is not idle
  bool is_confirmed = false;  // the process has named a payment or really responded, so `is_over` is final
};

struct Consumer {
  Start start;
  Run* run = nullptr;
  Job* last_job = nullptr;  // the last one delivered to this process
  pid_t group = -1;
  int wait_status = 0;                      // once it is reaped
  std::uint16_t port = 0;                   // $PORT
  bool is_dead = false, is_reaped = false;  // nothing more is read from a dead consumer
  bool is_subscribed = false;               // it has asked its queue for jobs
  bool is_retired = false;                  // it may keep working, but is not restarted or served by a queue
  bool is_stopping = false;                 // it has received SIGTERM
  bool can_be_locked_out = false;           // it is watched closely enough for an error of SQLite
  bool is_paused = false;                   // new jobs must go to another process
  std::map<std::string, std::string> variables;
  // What goes before the user's value of a list such as PYTHONPATH. Each ends with the list's separator.
  std::map<std::string, std::string> prefixes;
  std::map<std::string, std::string> placeholders{{"{queue_port}", "0"}};  // for --env
  std::function<void()> before_exec;                                       // see Launch
  std::list<tcp::acceptor> acceptors;
  std::vector<std::weak_ptr<Connection>> connections;

  // With --start, the path of its environment file and scripts, without their endings.
  std::string control_files;
  [[nodiscard]] bool is_external() const { return !control_files.empty(); }
  [[nodiscard]] bool takes_jobs() const { return is_subscribed && start.missing_sign.empty(); }
  [[nodiscard]] bool is_starting() const {
    return !start.is_over && !takes_jobs() && !(start.has_delivery && start.has_delivery());
  }
};

struct Connection {
  Connection(Loop& loop, ConsumerPointer owner) : consumer(std::move(owner)), socket(loop.io()) {}

  void close();
  void reset();  // the consumer's next read fails, as after a network failure
  [[nodiscard]] bool has_hung_up();
  [[nodiscard]] pid_t process() const;  // the one that holds the consumer's end; -1 if unknown

  ConsumerPointer consumer;
  tcp::socket socket;
  // A consumer that waits for a working server is not idle. One that waits for a lock there is.
  bool is_logging_in = false;
  bool has_tls = false;                 // to a mocked host
  pid_t server_process = 0;             // if it is on this machine, and serves only this connection
  pid_t file_writer = -1;               // the process of a step at SQLite, which has no socket
  const ServiceError* error = nullptr;  // set by the injector: the service must fail the current request
};

// Call this once the socket is connected, so that it closes when its consumer dies.
void register_connection(const ConnectionPointer& connection);

}  // namespace ackboard::trial
