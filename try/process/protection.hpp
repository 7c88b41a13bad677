// Keeps a trial from what belongs to the developer. Each process of the user starts through prepare(), and
// each of its watched calls passes through enforce(). The folder try/protection has the rules.
#pragma once

#include "try/process/processes.hpp"
#include "try/process/system_calls.hpp"

namespace ackboard::trial {

class View;

// What happens to a paused system call.
struct Ruling {
  enum class Action : std::uint8_t {
    allow,
    fail,    // with `error`
    drop,    // the call succeeds without an effect: a datagram counts as sent, and goes nowhere
    divert,  // the socket gets one of Ackboard's as its peer
  };
  // Who is at the other end of a connection.
  enum class Peer : std::uint8_t { none, trial, telemetry, stateless, named };

  Action action = Action::allow;
  int error = EACCES;
  std::string
      denial{};  // if not empty, the trial stops with this error; after `divert`, only if data follows
  Peer peer = Peer::none;
};

inline Ruling denied(std::string denial) { return {Ruling::Action::fail, EACCES, std::move(denial)}; }
inline Ruling failed_quietly(int error) { return {Ruling::Action::fail, error}; }

// The process behind a call.
struct Caller {
  std::string option{};  // whose command it runs; empty for the consumer
  // The option's text, and the variables that Ackboard gave it apart from those of --env. It may reach the
  // servers that they name.
  std::vector<std::pair<std::string, std::string>> given{};
  bool is_isolated = false;    // by --isolate, so only a Unix socket leads outside
  bool is_sql_client = false;  // Ackboard has started it for the SQL of an option, which it has checked
  // Ends the command after a request of that process group was denied.
  std::function<void(const std::string& denial, pid_t group)> stop{};

  [[nodiscard]] std::string title() const {
    return option.empty() ? "your consumer" : "your --" + option + " command";
  }
};

// Why a trial has stopped.
struct Denial {
  std::string error;
  std::uint16_t port = 0;  // of a connection by the consumer, if another run may show its line or its host
};

class Protection {
 public:
  virtual ~Protection() = default;

  [[nodiscard]] virtual bool has_view() const = 0;
  virtual void prepare(Launch& launch) const = 0;
  // Unless the action is `allow`, the call has been answered.
  virtual Ruling enforce(SystemCallWatch& watch, const SystemCall& call, const Caller& caller) = 0;
  // A local port that Ackboard has opened, or has given to a consumer.
  virtual void add_trial_port(std::uint16_t port, bool is_isolated) = 0;
  // For a request to the proxy of the mocked hosts that names another HOST or HOST:PORT. Returns the error.
  virtual std::string deny_request(const std::string& authority) = 0;
  // The first denial so far. Call this between runs, when the consumer's own servers have started.
  virtual const Denial& denial() = 0;
  // Makes the changes of this trial's view in another one.
  virtual void copy_changes_to(const View& other) const = 0;

  // With --unprotected, the options whose command needs a program such as sudo, which cannot be watched.
  std::set<std::string> privileged_commands;
  std::string advice_on_failed_command;  // how the protection may have made one fail
};

}  // namespace ackboard::trial
