// The reference has its own table of actions, because a build without `try` prints it too.
#include <set>
#include <string>

#include "report/reference/try_reference.hpp"
#include "tests/support/catch.hpp"
#include "try/core/faults.hpp"

namespace ackboard::reference_test {

TEST_CASE("the reference describes each action of try once") {
  std::multiset<std::string> described, injected;
  for (const TryActionEntry& entry : try_action_entries()) described.emplace(entry.name);
  for (const trial::FaultKind& kind : trial::fault_kinds()) injected.emplace(kind.words.name);
  CHECK(described == injected);
}

}  // namespace ackboard::reference_test
