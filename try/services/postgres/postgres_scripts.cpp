#include "try/services/postgres/postgres_scripts.hpp"

#include <algorithm>
#include <array>
#include <cstdlib>

#include "try/core/limits.hpp"
#include "try/sql_or_shell.hpp"

namespace ackboard::trial {
namespace {

PostgresSettings script_settings(const std::vector<std::pair<std::string, std::string>>& environment) {
  PostgresSettings settings{{"statement_timeout", "1s"}};
  for (const auto& [name, value] : environment) {
    if (name == "PGOPTIONS") settings["options"] = value;
  }
  return settings;
}

}  // namespace

PostgresScripts::PostgresScripts(Loop& loop, const Url& url,
                                 const std::vector<std::pair<std::string, std::string>>& environment)
    : loop_(loop), client_(loop, url, script_settings(environment)) {
  // These can change the search path or the output, and only psql reads them.
  constexpr std::array kVariables{"PGSERVICE", "PGTZ", "PGDATESTYLE", "PGCLIENTENCODING"};
  const PostgresSettings given(environment.begin(), environment.end());
  const auto is_set = [&](const char* name) { return given.contains(name) || std::getenv(name) != nullptr; };
  is_available_ = std::ranges::none_of(kVariables, is_set);
}

Task<std::optional<std::string>> PostgresScripts::run(std::string script) {
  if (!is_available_ || !is_one_transaction(script)) co_return std::nullopt;
  is_available_ = false;
  co_await client_.connect();
  const bool is_logged_in = client_.error().empty();
  const Elapsed start = loop_.now();
  std::optional<std::string> output = std::string();
  const PostgresClient::RowHandler print = [&](const PostgresClient::Row& row) {
    if (output->size() > limits::kCommandOutput.most) return;  // the caller reports that
    for (std::size_t column = 0; column < row.size(); ++column)
      output->append(column == 0 ? "" : "|").append(row[column].value_or(""));
    *output += '\n';
  };
  co_await client_.query(script, print);
  if (!client_.error().empty()) output.reset();
  // No lock, setting or temporary table may outlive its script.
  const PostgresClient::RowHandler none;
  co_await client_.query("discard all", none);
  if (!client_.error().empty()) client_.close();
  is_available_ = is_logged_in && loop_.since(start) < Timeouts::kSlowPoll;
  co_return output;
}

}  // namespace ackboard::trial
