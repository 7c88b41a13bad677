// Which objects a list or a search returns.
#pragma once

#include <optional>
#include <vector>

#include "try/services/provider/fields.hpp"

namespace ackboard::trial {

// Whether the object passes the filters of a list request, such as `customer` or `created[gte]`.
bool passes_filters(const Fields& object, const Fields& parameters);

// A query in Stripe's search language, such as "status:'succeeded' AND metadata['order']:'7'".
class SearchQuery {
 public:
  static std::optional<SearchQuery> parse(std::string_view text);
  [[nodiscard]] bool matches(const Fields& object) const;

 private:
  struct Clause {
    std::vector<std::string> path;
    std::string relation, value;
    bool is_negated = false, is_null = false;
  };
  std::vector<Clause> clauses_;
  bool needs_all_ = true;
};

}  // namespace ackboard::trial
