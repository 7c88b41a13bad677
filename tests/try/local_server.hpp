// A server of a test's own, on a free loopback port.
#pragma once

#include <sys/wait.h>

#include "tests/try/programs.hpp"
#include "try/sources/rabbitmq/own_broker.hpp"

class LocalServer {
 public:
  // `script` is a shell command that finds its port in $PORT. It runs in a temporary folder.
  explicit LocalServer(const std::string& script) {
    const ackboard::trial::Launch server{{"/bin/sh", "-c", "cd " + guard_.folder() + " && " + script},
                                         {{"PORT", port}, {"AWS_EC2_METADATA_DISABLED", "true"}}};
    group_ = launch(server, guard_).group;
    works("bash -c 'for each in {1..1200}; do : </dev/tcp/127.0.0.1/" + port +
          " && break; sleep 0.05; done'");
  }
  ~LocalServer() {
    ackboard::trial::kill_group(group_);
    waitpid(group_, nullptr, 0);
    guard_.forget(group_);
  }
  LocalServer(const LocalServer&) = delete;
  LocalServer& operator=(const LocalServer&) = delete;

  const std::string port = std::to_string(ackboard::trial::free_port());

 private:
  ackboard::trial::ProcessGuard guard_;
  pid_t group_ = -1;
};

struct OwnRedis : LocalServer {
  OwnRedis() : LocalServer("exec redis-server --bind 127.0.0.1 --port $PORT --save ''") {}
};
