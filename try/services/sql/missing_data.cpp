#include "try/services/sql/missing_data.hpp"

#include <algorithm>
#include <boost/algorithm/string/join.hpp>
#include <boost/algorithm/string/predicate.hpp>

#include "try/services/sql/sql_text.hpp"

namespace ackboard::trial {

void MissingData::add_empty_result(const std::string& sql, bool names_job) {
  constexpr std::size_t kMostQueries = 3;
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
  std::string text = sentences(naming_, "for the payment", "create it with --setup.") +
                     sentences(others_, "without a payment ID", "create it with --migrate.");
  if (error_.empty()) return text;
  const bool lacks_table =
      boost::contains(error_, "does not exist") || boost::contains(error_, "doesn't exist");
  return text + " The database's last error was: " + error_ + "." +
         (lacks_table ? " Create your tables with --migrate." : "");
}

}  // namespace ackboard::trial
