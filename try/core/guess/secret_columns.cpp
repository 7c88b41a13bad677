#include "try/core/guess/secret_columns.hpp"

#include <boost/algorithm/string/replace.hpp>

#include "try/core/guess/names.hpp"
#include "try/secrets/credentials.hpp"

namespace ackboard::trial {

std::string without_secret_columns(std::string text, const Run& run, const Job& job) {
  constexpr std::size_t kShortestValue = 6;
  for (const RowChange& row : run.stores.rows) {
    for (const RowValues* const values : {&row.after, &row.before}) {
      for (const auto& [name, value] : *values) {
        if (value.size() >= kShortestValue && text.find(value) != std::string::npos &&
            value != id_text(job.id) && may_be_secret(row.place, name))
          boost::replace_all(text, value, "***");
      }
    }
  }
  return text;
}

bool hides_values(const StorePlace& place, const std::string& column) {
  return may_be_secret(place, column) || is_secret_name(column);
}

}  // namespace ackboard::trial
