// An empty PostgreSQL database or RabbitMQ virtual host for one test. Under `./dev test`, all tests share
// one server of each kind. A test that runs alone gets its own. See servers.py.
#pragma once

#include <cstdio>
#include <string>

#include "tests/try/programs.hpp"

class LentServer {
 public:
  explicit LentServer(const std::string& what)
      // NOLINTNEXTLINE(bugprone-command-processor): the command is our own
      : lender_(popen(("exec '" ACKBOARD_SOURCE_DIR "/tests/try/servers.py' lend " + what).c_str(), "re")) {
    if (lender_ == nullptr) return;
    for (int byte = std::fgetc(lender_); byte != EOF && byte != '\n'; byte = std::fgetc(lender_))
      url_ += static_cast<char>(byte);
  }
  ~LentServer() {
    if (lender_ != nullptr) pclose(lender_);
  }
  LentServer(const LentServer&) = delete;
  LentServer& operator=(const LentServer&) = delete;

  [[nodiscard]] bool is_there() const { return !url_.empty(); }
  [[nodiscard]] const std::string& url() const { return url_; }

 private:
  std::FILE* lender_;
  std::string url_;
};

struct TestDatabase : LentServer {
  TestDatabase() : LentServer("database") {}
  [[nodiscard]] std::string name() const { return url().substr(url().rfind('/') + 1); }
};

// The broker allows only 16 channels.
struct TestBroker : LentServer {
  TestBroker() : LentServer("rabbitmq") { REQUIRE(is_there()); }
};
