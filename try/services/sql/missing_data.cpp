#include "try/services/sql/missing_data.hpp"

#include <algorithm>
#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/predicate.hpp>
#include <utility>

#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {

// A consumer did not need a row if it goes on to read others, or creates that row itself.
void MissingData::add_statement(const std::string& sql) {
  const bool has_gone_on = std::exchange(awaits_rows_, read_query(sql).reads);
  std::vector<TableName> created;
  for (const SqlTokens& statement : statements_of(sql)) {
    if (statement.front() == "insert") created = written_tables(statement);
  }
  const auto is_needless = [&](const std::string& query) {
    return has_gone_on || std::ranges::any_of(created, [&](const TableName& each) {
             return boost::icontains(query, each.table);
           });
  };
  std::erase_if(naming_, is_needless);
  std::erase_if(others_, is_needless);
}

void MissingData::add_empty_result(const std::string& sql, bool names_job) {
  constexpr std::size_t kMostQueries = 3;
  awaits_rows_ = false;
  // Drivers and frameworks read the catalog by themselves.
  for (const char* const catalog : {"pg_catalog", "pg_type", "information_schema"}) {
    if (boost::icontains(sql, catalog)) return;
  }
  std::vector<std::string>& queries = names_job ? naming_ : others_;
  const std::string query = "`" + statement_summary(sql) + "`";
  std::erase(queries, query);
  queries.push_back(query);
  if (queries.size() > kMostQueries) queries.erase(queries.begin());
}

void MissingData::add_error(const std::string& message) {
  error_ = message;
  naming_.clear();
  others_.clear();
}

std::string MissingData::hint() const {
  const auto sentences = [](const std::vector<std::string>& queries, const char* kind, const char* advice) {
    if (queries.empty()) return std::string();
    return (queries.size() == 1 ? " This query " : " These queries ") + std::string(kind) +
           " found no row: " + boost::join(queries, ", ") + ". If your consumer needs such a row, " + advice;
  };
  std::string text = awaits_rows_
                         ? ""
                         : sentences(naming_, "for the payment", "create it with --setup.") +
                               sentences(others_, "without a payment ID", "create it with --migrate.");
  if (error_.empty()) return text;
  const bool lacks_table =
      boost::contains(error_, "does not exist") || boost::contains(error_, "doesn't exist");
  return text + " The database's last error was: " + error_ + "." +
         (lacks_table ? " Create your tables with --migrate." : "");
}

}  // namespace ackboard::trial
