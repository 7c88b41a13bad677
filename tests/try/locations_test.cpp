// The search for the record of a request. databases.py tests the preloads that write the records.
#include "tests/support/catch.hpp"
#include "try/locations/location_log.hpp"

namespace ackboard::trial::locations_test {

std::string record(const std::string& text, int line) {
  return R"({"ports": [1, 2], "text": ")" + text + R"(", "stack": [["/app/a.js", )" + std::to_string(line) +
         "]]}\n";
}

TEST_CASE("a request gets the record of its own bytes, also in a pipeline") {
  LocationLog log("/app");
  log.add(record("SET lock:7", 1) + record("INCRBY credits", 2) + record("SET seen:7", 3));
  CHECK(log.take({1, 2}, "SET lock:{id} to redis") == CodeLocation{{"a.js", 1}});
  CHECK(log.take({1, 2}, "SET seen:{id} to redis") == CodeLocation{{"a.js", 3}});
  CHECK(log.take({1, 2}, "commit") == CodeLocation{{"a.js", 3}});  // the same bytes cause another event
  CHECK(log.take({1, 3}, "commit").empty());
  log.add(record("", 4) + record("", 5).substr(0, 9));
  log.add(record("", 5).substr(9));
  CHECK(log.take({1, 2}, "insert into credits") == CodeLocation{{"a.js", 5}});
}

TEST_CASE("malformed records give no location") {
  LocationLog log("/app");
  log.add("{\n[]\n{}\n" + std::string(20'000, '[') + "\n" +
          R"({"ports": ["a", 2], "text": "", "stack": []})" + "\n" +
          R"({"ports": [1, 2], "text": "", "stack": [[1, 2], ["a"], ["a", -1], 7]})" + "\n");
  CHECK(log.take({1, 2}, "").empty());
}

}  // namespace ackboard::trial::locations_test
