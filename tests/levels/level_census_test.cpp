// The census of a level: which boards are counted, and of what it is.
#include <map>
#include <string>

#include "levels/level/census.hpp"
#include "tests/levels/level_samples.hpp"

namespace ackboard::level_census_test {
namespace {

// Handlers of up to four steps: one more than the solution has.
std::string small_level() {
  const std::string text = sound_level_with("\"begin\", \"check\", \"record\"", "\"begin\", \"record\"");
  return sound_level_with(
      "\"solution\": {\"board\": {\"broker\": {\"lease\": \"5 s\"}, "
      "\"payments\": {\"handler\": \"id_check\"}}}",
      "\"solution\": {\"board\": {\"broker\": {\"lease\": \"5 s\"}, "
      "\"payments\": {\"handler\": [\"record\", \"effect\", \"ack\"]}}}",
      text);
}

void add_lists(const std::vector<HandlerStep>& steps, std::size_t most, std::vector<HandlerStep>& begun,
               std::vector<std::vector<HandlerStep>>& lists) {
  if (!begun.empty()) lists.push_back(begun);
  if (begun.size() == most) return;
  for (const HandlerStep& step : steps) {
    begun.push_back(step);
    add_lists(steps, most, begun, lists);
    begun.pop_back();
  }
}

bool has_empty_transaction(const std::vector<HandlerStep>& steps) {
  for (std::size_t at = 1; at < steps.size(); ++at) {
    if (steps[at - 1].kind->name == "begin" && steps[at].kind->name == "commit") return true;
  }
  return false;
}

// As a player's boards are judged, one after the other.
std::vector<CensusCount> judged_one_by_one(const Level& level) {
  std::vector<std::vector<HandlerStep>> lists;
  std::vector<HandlerStep> begun;
  add_lists(level.lesson.may_change[0].steps, 4, begun, lists);
  std::map<std::pair<std::int64_t, std::size_t>, std::uint64_t> boards;
  for (const std::vector<HandlerStep>& steps : lists) {
    if (!check_handler({{}, steps}).empty() || has_empty_transaction(steps)) continue;
    for (const Value& workers : level.lesson.may_change[1].one_of) {
      for (const Value& lease : level.lesson.may_change[2].one_of) {
        std::vector<Problem> problems;
        const auto board = variant_with(level, {{0, Handler{{}, steps}}, {1, workers}, {2, lease}}, problems);
        if (!board) continue;
        const Judgement judgement = judge(level, *board, {});
        if (judgement.stars[Star::faults]) ++boards[{judgement.monthly_cost_micro_usd, judgement.steps}];
      }
    }
  }
  std::vector<CensusCount> counts;
  for (const auto& [place, number] : boards) counts.push_back({place.first, place.second, number});
  return counts;
}

}  // namespace

TEST_CASE("a census counts the boards that win two stars when they are judged one by one") {
  // Without crashes short handlers hold too.
  const Level level = *read_level(sound_level_with("[\"lose\", \"crash\"]", "[\"lose\"]", small_level()));
  const Census census = take_census(level, {});
  CHECK_FALSE(census.counts.empty());
  CHECK(census.counts == judged_one_by_one(level));
}

TEST_CASE("a census is the same on any number of threads", "[large]") {
  const Level level = sound_level();
  CensusOptions several;
  several.threads = 3;
  const Census census = take_census(level, {});
  CHECK_FALSE(census.counts.empty());
  CHECK(census.counts == take_census(level, several).counts);
}

TEST_CASE("a level with too many boards has no census, rather than a wrong one", "[large]") {
  const Level level = sound_level();
  const std::vector<CensusCount> all = take_census(level, {}).counts;
  int given_up = 0;
  for (std::uint64_t most = 16'000'000; most > 50'000; most /= 2) {
    CensusOptions few;
    few.most_events = most;
    const Census census = take_census(level, few);
    if (census.counts.empty()) ++given_up;
    CHECK((census.counts.empty() || census.counts == all));
  }
  CHECK(given_up > 0);
}

TEST_CASE("a census is of the board and its rules, not of the texts and answers of its level") {
  const std::string subject = census_subject(sound_level());
  const auto subject_with = [](std::string_view from, std::string_view to) {
    return census_subject(*read_level(sound_level_with(from, to)));
  };
  CHECK(subject.size() == 16);
  CHECK(subject_with("\"title\": \"Sound\"", "\"title\": \"Other\"") == subject);
  CHECK(subject_with("\"drain_time\": \"< 10 s\"", "\"drain_time\": \"< 9 s\"") == subject);
  CHECK(subject_with("\"jobs\": 8", "\"jobs\": 9") != subject);
  CHECK(subject_with("\"<= 10\"", "\"<= 11\"") != subject);
  CHECK(subject_with("[1, 2, 4, 8]", "[1, 4, 8]") != subject);
  CHECK(subject_with("[\"lose\", \"crash\"]", "[\"lose\"]") != subject);
  CHECK(subject_with("\"steps\": 5", "\"steps\": 6") == subject);
}

TEST_CASE("censuses are read from their file as they were written") {
  const Censuses written{{"one", {"0123456789abcdef", {{12'000'000, 5, 7}, {13'000'000, 4, 1}}}},
                         {"two", {"fedcba9876543210", {}}}};
  const Censuses read = read_censuses(census_text(written));
  REQUIRE(read.size() == 2);
  CHECK(read.at("one").subject == "0123456789abcdef");
  CHECK(read.at("one").counts == written.at("one").counts);
  CHECK(read.at("two").counts.empty());
  CHECK(read_censuses("").empty());
  CHECK(read_censuses("{\"one\": 1, \"two\": {\"subject\": \"x\"}}").empty());
}

TEST_CASE("what is built in is found by the name of the level, if it is of the level as it is") {
  CHECK(has_fresh_census(built_in_level(0)));
  CHECK_FALSE(has_fresh_census(sound_level()));
}

}  // namespace ackboard::level_census_test
