// A temporary server of the installed MariaDB or MySQL.
#pragma once

#include "try/services/temporary_server.hpp"

namespace ackboard::trial {

// The login has a password, so that it replaces both DB_USERNAME and DB_PASSWORD.
inline constexpr const char* kTemporaryMysqlLogin = "mysql://ackboard:ackboard-password@";

class TemporaryMysql : public TemporaryDatabase {
 public:
  // Creates the data. Besides the URL's user, root can log in without a password. `program` is mysqld or
  // mariadbd; the other one runs if it is missing.
  TemporaryMysql(const std::string& program, std::string database, std::function<bool()> interrupted,
                 const Settings& settings);
  ~TemporaryMysql() override;

  void start(std::uint16_t port) override;
  [[nodiscard]] std::string url() const override;

 private:
  std::string database_, program_;
  std::vector<std::string> arguments_;  // for both the creation of the data and the server
  std::uint16_t port_ = 0;
};

}  // namespace ackboard::trial
