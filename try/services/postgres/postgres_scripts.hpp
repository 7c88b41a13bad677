// Runs the SQL of options such as --setup and --effect on one session, which saves a start of psql for each.
#pragma once

#include "try/services/postgres/postgres_client.hpp"

namespace ackboard::trial {

class PostgresScripts {
 public:
  // `environment` has the variables that psql would get besides Ackboard's own.
  PostgresScripts(Loop& loop, const Url& url,
                  const std::vector<std::pair<std::string, std::string>>& environment = {});

  // Returns what `psql -At` prints. Returns nothing if psql must run the script, because it is unusual, slow
  // or wrong. The script has then been rolled back.
  Task<std::optional<std::string>> run(std::string script);

 private:
  Loop& loop_;
  PostgresClient client_;
  bool is_available_ = true;  // false during a script, and for good if the session only costs time
};

}  // namespace ackboard::trial
