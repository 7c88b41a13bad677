// Checks --database, starts the temporary servers, and runs --migrate, once for a trial.
#pragma once

#include <list>

#include "try/services/proxy/temporary_redis.hpp"

namespace ackboard::trial {

class PreparedDatabase {
 public:
  explicit PreparedDatabase(TrialOptions given);

  // The given options, with a checked URL in --database, and the variables for their commands.
  [[nodiscard]] const TrialOptions& options() const { return options_; }
  [[nodiscard]] const Ending& ending() const { return ending_; }
  // Whether a temporary server has exited by itself, which makes a trial worthless.
  [[nodiscard]] bool has_lost_server() const { return server_exit().end != TrialEnd::tried; }
  // The result of a trial that could not begin, or has lost a server.
  [[nodiscard]] TrialAnswer failed_answer() const;

 private:
  [[nodiscard]] Ending server_exit() const;
  void start_proxied_servers();
  void create_server(const std::string& product, const std::set<std::string>& roles);
  void start_server(std::uint16_t port);
  void use_database();
  void refuse_other_databases();
  void migrate();

  TrialOptions options_;
  std::unique_ptr<TemporaryDatabase> server_;
  std::list<TemporaryRedis> proxied_servers_;
  Ending ending_;
};

}  // namespace ackboard::trial
