// An installed server that runs on loopback for one trial. It goes with its data when this object is
// destroyed, or when Ackboard is killed.
#pragma once

#include "try/process/processes.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

// The value of --proxy that asks for such a server.
inline constexpr std::string_view kTemporary = "temporary";

// Whether --database or a --proxy is temporary. This is false once the servers have started.
bool has_temporary_server(const TrialOptions& options);

class TemporaryServer {
 public:
  TemporaryServer(const TemporaryServer&) = delete;
  TemporaryServer& operator=(const TemporaryServer&) = delete;

  // Why there is no server.
  [[nodiscard]] const Ending& ending() const { return ending_; }
  // Whether it has ended after a successful start, and the error that reports that.
  [[nodiscard]] bool has_exited() const;
  [[nodiscard]] Ending exit_ending() const;

 protected:
  // `title` follows "the temporary" in an error.
  TemporaryServer(std::string title, std::function<bool()> interrupted);
  ~TemporaryServer();

  // Creates the server's folder. Returns false and sets the ending if it cannot.
  bool make_folder();
  // The command runs in that folder, and never as root.
  [[nodiscard]] Launch as_owner(std::vector<std::string> command) const;
  // Starts the server, and waits until it is ready or has exited. `is_ready` gets the path of its output.
  void run(std::vector<std::string> command, const std::function<bool(const std::string&)>& is_ready);
  // Kills the server if it outlives the signal for too long.
  void stop(int signal);
  void fail(const std::string& output);

  ProcessGuard guard_;
  std::string title_, folder_ = guard_.folder() + "/server", log_ = folder_ + ".log";
  std::function<bool()> interrupted_;
  Ending ending_;

 private:
  std::optional<std::pair<uid_t, gid_t>> owner_;  // set if Ackboard runs as root
  pid_t server_ = -1;
};

// The server of `--database temporary`. Its constructor creates the data.
class TemporaryDatabase : public TemporaryServer {
 public:
  using Settings = std::vector<std::pair<std::string, std::string>>;  // of --database-setting

  virtual ~TemporaryDatabase() = default;

  // Waits until the server accepts connections on this port. A running server moves there. After a failure,
  // this does nothing.
  virtual void start(std::uint16_t port) = 0;
  [[nodiscard]] virtual std::string url() const = 0;

 protected:
  using TemporaryServer::TemporaryServer;
};

}  // namespace ackboard::trial
