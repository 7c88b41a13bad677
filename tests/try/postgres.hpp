// A PostgreSQL of a test's own, on loopback, gone with its data when this is.
#pragma once

#include <unistd.h>

#include <filesystem>
#include <string>

#include "tests/try/programs.hpp"
#include "try/process/own_broker.hpp"

// Skips the test if PostgreSQL is not installed. An installed server that does not start fails it.
#define NEEDS_POSTGRES(server)                                    \
  NEEDS("ls /usr/lib/postgresql/*/bin/initdb && psql --version"); \
  REQUIRE((server).is_there())

class OwnPostgres {
 public:
  OwnPostgres() : port_(ackboard::trial::free_port()) {
    std::string folder = (std::filesystem::temp_directory_path() / "ackboard-postgres-XXXXXX").string();
    if (mkdtemp(folder.data()) == nullptr) return;
    folder_ = folder;
    // It refuses to run as root.
    if (geteuid() == 0) {
      as_ = "runuser -u postgres -- ";
      std::system(("chown postgres " + folder_).c_str());
    }
    const std::string place = " -D " + folder_ + "/data ";
    const std::string options =
        "-p " + std::to_string(port_) + " -k " + folder_ + " -c listen_addresses=127.0.0.1 -c fsync=off";
    is_there_ = works("cd / && " + as_ + program("initdb") + place + "-U postgres --auth=trust") &&
                works("cd / && " + as_ + program("pg_ctl") + place + "-w -l " + folder_ + "/log -o '" +
                      options + "' start") &&
                works("psql " + url("postgres") + " -c 'create database shop_test'");
  }
  ~OwnPostgres() {
    if (folder_.empty()) return;
    works("cd / && " + as_ + program("pg_ctl") + " -D " + folder_ + "/data -m immediate -w stop");
    std::filesystem::remove_all(folder_);
  }
  OwnPostgres(const OwnPostgres&) = delete;
  OwnPostgres& operator=(const OwnPostgres&) = delete;

  [[nodiscard]] bool is_there() const { return is_there_; }
  [[nodiscard]] std::string url(const std::string& database = "shop_test") const {
    return "postgres://postgres@127.0.0.1:" + std::to_string(port_) + "/" + database;
  }

 private:
  // Debian keeps them apart, by versions.
  static std::string program(const std::string& name) {
    return "$(ls -d /usr/lib/postgresql/*/bin | tail -1)/" + name;
  }

  std::uint16_t port_;
  std::string folder_, as_;
  bool is_there_ = false;
};
