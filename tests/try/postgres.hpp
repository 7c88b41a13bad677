// A whole PostgreSQL server for a test that changes its settings. Other tests use shared_servers.hpp.
#pragma once

#include <unistd.h>

#include <filesystem>
#include <string>

#include "tests/try/programs.hpp"
#include "try/services/postgres/temporary_postgres.hpp"
#include "try/sources/rabbitmq/own_broker.hpp"

class OwnPostgres {
 public:
  OwnPostgres() { server_.start(port_); }

  [[nodiscard]] bool is_there() const { return server_.ending().end == ackboard::trial::TrialEnd::tried; }
  [[nodiscard]] std::string url(const std::string& database = "shop_test") const {
    return "postgres://postgres@127.0.0.1:" + std::to_string(port_) + "/" + database;
  }

 private:
  std::uint16_t port_ = ackboard::trial::free_port();
  ackboard::trial::TemporaryPostgres server_{"shop_test", [] { return false; }};
};
