// Reads the mutations of a GraphQL request in one pass, without a schema. It does not expand fragments. It
// keeps 100 mutations with 100 arguments each, and 1,000 bytes of a value.
#pragma once

#include <map>
#include <vector>

#include "try/services/provider/fields.hpp"

namespace ackboard::trial {

struct GraphqlMutation {
  std::string name, alias;  // the response has the result under the alias, which is the name by default
  // The strings and variables at any depth, by their last name. A directive's argument is "@idempotent.key".
  std::map<std::string, std::string> arguments{};
};

// `body` has the members "query" and "variables".
std::vector<GraphqlMutation> mutations_in(const Fields& body);

}  // namespace ackboard::trial
