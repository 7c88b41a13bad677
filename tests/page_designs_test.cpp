// What `ackboard page` shows of webhook senders, claims, entities and time limits.
#include <string>

#include "tests/catch.hpp"
#include "tests/cli_session.hpp"
#include "tests/temporary_folder.hpp"
#include "tests/texts.hpp"

namespace ackboard::testing::page_designs_test {
namespace {

std::string page_of_incident(const std::string& name) {
  const TemporaryFolder folder;
  const std::string file = std::string(ACKBOARD_SOURCE_DIR) + "/scenarios/incidents/" + name + ".json";
  const Answer answer = ackboard_says({"page", file, "--single", folder.file("page.html")});
  INFO(answer.error);
  REQUIRE(answer.status == 0);
  return file_text(folder.file("page.html"));
}

}  // namespace

TEST_CASE("a page puts a provider's events between the provider and their endpoint", "[page]") {
  const std::string page = page_of_incident("webhook-before-the-order");
  CHECK(contains(page, "1 payment was left half done"));
  const std::size_t arrow = page.find("↓ an event for each charge at bank");
  CHECK(page.find(">Bank<") < arrow);
  CHECK(arrow < page.find(">Endpoint<"));
  CHECK(contains(page, "attempts for each event"));
}

TEST_CASE("a page names a stale entity, a claim, and an acknowledgment that came too late", "[page]") {
  CHECK(contains(page_of_incident("older-event-overwrites"), "1 entity ended with an old value"));
  CHECK(contains(page_of_incident("marker-released-on-error"), ">claim</text>"));
  const std::string renewal = page_of_incident("renewal-has-an-end");
  CHECK(contains(renewal, "until the worker stops renewing a lease"));
  CHECK(contains(renewal, "acknowledgment ignored"));
  CHECK_FALSE(contains(renewal, "acknowledgment lost"));
}

}  // namespace ackboard::testing::page_designs_test
