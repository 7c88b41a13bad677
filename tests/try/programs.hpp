// Programs that trials are made with, where they are installed.
#pragma once

#include <cstdlib>
#include <string>
#include <vector>

#include "tests/support/catch.hpp"
#include "try/model/own_worker.hpp"
#include "try/trial.hpp"

inline bool works(const std::string& command) {
  return std::system((command + " >/dev/null 2>&1").c_str()) == 0;
}

// Skips a test where a program is missing, and says so.
#define NEEDS(command) \
  if (!works(command)) SKIP_TEST("this command fails: " << (command))

#define NEEDS_RABBITMQ()                                  \
  NEEDS("test -x /usr/lib/rabbitmq/bin/rabbitmq-server"); \
  if (ackboard::trial::python_with_pika().empty()) SKIP_TEST("no python3 has pika")

// Skips the test if PostgreSQL is not installed. An installed server that does not start fails it.
#define NEEDS_POSTGRES(server)                                    \
  NEEDS("ls /usr/lib/postgresql/*/bin/initdb && psql --version"); \
  REQUIRE((server).is_there())

using Names = std::vector<std::string>;

// "kill after the charge", for each fault that ended so.
inline Names names_of(const ackboard::trial::TrialAnswer& answer, ackboard::trial::Outcome outcome) {
  Names names;
  for (const ackboard::trial::TrialRow& row : answer.rows) {
    if (row.outcome == outcome) names.push_back(row.name.substr(0, row.name.rfind(" of job")));
  }
  return names;
}

inline std::string example(const std::string& name) { return ACKBOARD_SOURCE_DIR "/examples/" + name; }
inline std::string guest_program(const std::string& name) {
  return ACKBOARD_SOURCE_DIR "/tests/try/guests/" + name;
}
