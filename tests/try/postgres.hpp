// A PostgreSQL of a test's own, on loopback, gone with its data when this is.
#pragma once

#include <unistd.h>

#include <filesystem>
#include <string>

#include "tests/try/programs.hpp"
#include "try/process/own_broker.hpp"
#include "try/services/postgres/temporary_postgres.hpp"

// Skips the test if PostgreSQL is not installed. An installed server that does not start fails it.
#define NEEDS_POSTGRES(server)                                    \
  NEEDS("ls /usr/lib/postgresql/*/bin/initdb && psql --version"); \
  REQUIRE((server).is_there())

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
