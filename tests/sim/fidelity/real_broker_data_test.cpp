// The measured rows and the tests that use them must not drift apart.
#include <set>
#include <string>

#include "tests/sim/fidelity/real_broker.hpp"
#include "tests/sim/fidelity/real_lease_offset.hpp"
#include "tests/support/catch.hpp"

namespace ackboard::real_broker_data_test {
namespace {

// Each row of the file is in one list, and each of a list is in the file.
void check_rows(const std::string& file, const std::set<std::string>& used) {
  const std::vector<std::string> ids = measured::ids_of(file);
  CHECK(std::set<std::string>(ids.begin(), ids.end()) == used);
  CHECK(ids.size() == used.size());
}

}  // namespace

TEST_CASE("the file of what lease brokers and a Kafka client did holds exactly those rows that tests use") {
  std::set<std::string> used;
  const auto use = [&used](const auto& ids) {
    for (const std::string_view id : ids) CHECK(used.emplace(id).second);
  };
  use(real_lease_offset::kWorkerRows);
  use(real_lease_offset::kRebalanceRows);
  use(real_lease_offset::kGroupRows);
  use(real_lease_offset::kKeyRows);
  use(real_lease_offset::kLeaseBoardRows);
  use(real_lease_offset::kStepRows);
  use(real_lease_offset::kLibraryRows);
  use(real_lease_offset::kProducerRows);
  check_rows(real_lease_offset::kFile, used);
}

TEST_CASE("the file of measured rows holds exactly those that tests use") {
  std::set<std::string> used;
  const auto use = [&used](const auto& ids) {
    for (const std::string_view id : ids) CHECK(used.emplace(id).second);
  };
  use(real_broker::kLostAckRows);
  use(real_broker::kTwoConsumersRows);
  use(real_broker::kDeliveryLimitRows);
  use(real_broker::kPublishingRows);
  use(real_broker::kTimingRows);
  use(real_broker::kRaceRows);
  use(real_broker::kCrashWindowRows);
  use(real_broker::kRequeuedRows);
  use(real_broker::kRefusedRows);
  use(real_broker::kRefusedToTheLimitRows);
  use(real_broker::kRefusedWithoutEndRows);
  use(real_broker::kBatchRows);
  use(real_broker::kBlockedRows);
  use(real_broker::kProviderRows);
  use(real_broker::kPrunedRows);
  use(real_broker::kSilentRows);
  use(real_broker::kAckTimeoutRows);
  use(real_broker::kLengthLimitRows);
  use(real_broker::kFullWhenItReturnsRows);
  use(real_broker::kExpiredRows);
  use(real_broker::kAutomaticAckRows);
  use(real_broker::kBlockedHeartbeatRows);
  use(real_broker::kKilledRows);
  use(real_broker::kClosedChannelRows);
  use(real_broker::kUnroutableRows);

  check_rows("tests/data/real-broker.json", used);
}

}  // namespace ackboard::real_broker_data_test
