// A server of the installed PostgreSQL, on loopback. It goes with its data when this object is destroyed, or
// when Ackboard is killed.
#pragma once

#include "try/process/processes.hpp"
#include "try/trial.hpp"

namespace ackboard::trial {

class TemporaryPostgres {
 public:
  // Creates the data. The superuser is "postgres", and any password is accepted.
  TemporaryPostgres(std::string database, std::function<bool()> interrupted,
                    const std::set<std::string>& roles = {});
  ~TemporaryPostgres();
  TemporaryPostgres(const TemporaryPostgres&) = delete;
  TemporaryPostgres& operator=(const TemporaryPostgres&) = delete;

  // Waits until the server accepts connections on this port. A running server moves there.
  void start(std::uint16_t port);

  // Why there is no server. After a failure, start() does nothing.
  [[nodiscard]] const Ending& ending() const { return ending_; }
  [[nodiscard]] std::string url() const;

 private:
  [[nodiscard]] Launch as_owner(std::vector<std::string> command) const;
  bool make_folder();
  void stop(int signal);
  void fail(const std::string& output);

  ProcessGuard guard_;
  std::string database_, programs_, folder_ = guard_.folder() + "/postgres";
  std::function<bool()> interrupted_;
  std::optional<std::pair<uid_t, gid_t>> owner_;  // set if Ackboard runs as root, which PostgreSQL refuses
  std::uint16_t port_ = 0;
  pid_t server_ = -1;
  Ending ending_;
};

}  // namespace ackboard::trial
