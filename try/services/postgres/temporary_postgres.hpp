// A temporary server of the installed PostgreSQL.
#pragma once

#include "try/services/temporary_server.hpp"

namespace ackboard::trial {

class TemporaryPostgres : public TemporaryDatabase {
 public:
  // Creates the data. The superuser is "postgres", and any password is accepted.
  TemporaryPostgres(std::string database, std::function<bool()> interrupted,
                    const std::set<std::string>& roles = {}, Settings settings = {});

  void start(std::uint16_t port) override;
  [[nodiscard]] std::string url() const override;

 private:
  std::string database_, programs_;
  Settings settings_;
  std::uint16_t port_ = 0;
};

}  // namespace ackboard::trial
