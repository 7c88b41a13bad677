#include "try/services/sql/time_conditions.hpp"

#include "tests/support/catch.hpp"

namespace ackboard::trial::time_conditions_test {

constexpr std::int64_t kNow = 1'800'000'000, kHour = 3'600;  // 2027-01-15 08:00:00 UTC

std::vector<AgedColumn> aged(const std::string& condition, const std::vector<std::string>& parameters = {},
                             std::int64_t zone = 0) {
  return columns_with_age(statements_of("update jobs set tries = tries + 1 where " + condition).at(0),
                          {parameters, kNow, zone * kHour});
}

// Returns -1 for an unknown age.
double hours(const std::string& condition, const std::vector<std::string>& parameters = {},
             std::int64_t zone = 0) {
  return aged(condition, parameters, zone).at(0).age_s.value_or(-kHour) / kHour;
}

std::string big_endian(std::uint64_t number) {
  std::string bytes;
  for (unsigned shift = 64; shift > 0; shift -= 8) bytes += static_cast<char>(number >> (shift - 8));
  return bytes;
}

TEST_CASE("a condition on a row's age is found, unless the age is known to be short") {
  for (const char* const condition :
       {"since < now() - interval '5 minutes'", "jobs.\"Since\" <= $1", "now() - since > '90 s'::interval",
        "since + $1 * interval '1 second' < now()", "since < now() - interval 2 hour"}) {
    REQUIRE(aged(condition).size() == 1);
    CHECK(aged(condition).front().name == "since");
  }
  for (const char* const condition :
       {"since < now() - interval '2 seconds'", "since < now() - '500 ms'::interval",
        "since < now() - interval 5 second", "since > $1", "status <> 'sent'"})
    CHECK(aged(condition).empty());
}

TEST_CASE("a condition gives its age as an interval or as a time") {
  for (const char* const condition :
       {"since < now() - interval '4 hours'", "since < date_sub(now(), interval 240 minute) and a = 1",
        "now() - since > '3 h 60 min'::interval", "since + interval '04:00:00' < now()",
        "since <= now() - 4 * interval '1 hour'", "since < now() - make_interval(secs => 14400)",
        "(since is null or since < '2027-01-15T04:00:00.5Z')", "since <= 1799985600 order by a - b"}) {
    INFO(condition);
    CHECK(hours(condition) == 4);
  }
  CHECK(hours("a = $1 and since < now() - $2::interval", {"1", "4 hours"}) == 4);
  CHECK(hours("since < now() - $1 * interval '1 second'", {"14400"}) == 4);
  CHECK(hours("a = ? and since < ?", {"1", "2027-01-15 04:00:00"}) == 4);
  CHECK(hours("since < $1", {big_endian(853'300'800'000'000)}) == 4);
  CHECK(hours("since < now() - $1::interval", {big_endian(14'400'000'000) + big_endian(0)}) == 4);

  CHECK(hours("since <= $1", {"2027-01-15 17:00:00"}, 9) == 0);
  CHECK(hours("since <= $1", {"2027-01-15 08:00:00"}, 9) == 0);
  CHECK(hours("since <= $1", {"2027-01-15 03:00:00"}, -5) == 0);
  CHECK(hours("since < $1", {"2027-01-15 13:00:00"}, 9) == 4);
  CHECK(hours("since < now() + interval '4 hours'") == 0);
  for (const char* const condition :
       {"since < $1", "since < '2027-01-15'", "since < 5 and a = now() - interval '4 hours'",
        "since < now() - interval '1 month'", "since < now() - lease * interval '1 hour'",
        "since < now() - 1.5 * interval '1 hour'", "since < now() - interval '1 second' * 10 * 60",
        "since + interval '4 hours' > now()"}) {
    INFO(condition);
    CHECK(hours(condition) == -1);
  }
}

TEST_CASE("a deadline is a column that is compared with the present time itself") {
  const auto columns = [](const std::string& condition) {
    return columns_with_deadline(
        statements_of("update jobs set held = now() + interval '2 s' where " + condition).at(0));
  };
  for (const char* const condition :
       {"due <= now()", "jobs.\"Due\" > CURRENT_TIMESTAMP limit 1", "now(6) >= jobs.due", "(now() > due)"})
    CHECK(columns(condition) == std::vector<std::string>{"due"});
  for (const char* const condition : {"due < now() - $1", "due < $1", "due <> now()", "now() > due + $1",
                                      "due + interval '1 h' < now()", "a < 1 and now("})
    CHECK(columns(condition).empty());
}

}  // namespace ackboard::trial::time_conditions_test
