// A temporary server of the installed PostgreSQL.
#pragma once

#include "try/services/temporary_server.hpp"

namespace ackboard::trial {

class TemporaryPostgres : public TemporaryServer {
 public:
  // Creates the data. The superuser is "postgres", and any password is accepted.
  TemporaryPostgres(std::string database, std::function<bool()> interrupted,
                    const std::set<std::string>& roles = {});

  // Waits until the server accepts connections on this port. A running server moves there. After a failure,
  // this does nothing.
  void start(std::uint16_t port);
  [[nodiscard]] std::string url() const;

 private:
  std::string database_, programs_;
  std::uint16_t port_ = 0;
};

}  // namespace ackboard::trial
