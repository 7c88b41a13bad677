// The levels of the chapter "Balances and recovery", and the counts that show each lesson.
#include <optional>
#include <string>
#include <vector>

#include "levels/level/board_code.hpp"
#include "tests/levels/level_samples.hpp"

namespace ackboard::levels_recovery_test {

TEST_CASE("the-lost-update: only the row lock keeps the balance right and above its minimum") {
  const LevelRuns level("the-lost-update");
  CHECK(level.count(kUntouched, "applied") == 6);
  CHECK(level.count(kUntouched, "wrong_totals") == 1);
  CHECK(level.count("deduplicated", "wrong_totals") == 1);
  CHECK(level.count("atomic", "wrong_totals") == 0);
  CHECK(level.count("atomic", "below_minimum") == 1);
  CHECK(level.count(kSolution, "applied") == 5);
  CHECK(level.count(kSolution, "declined") == 1);
}

TEST_CASE("the-wrong-refund: refunding always and refunding never each leave a job half done") {
  const LevelRuns level("the-wrong-refund");
  CHECK(level.count("deduplicated", "partially_applied") == 1);
  CHECK(level.count("deduplicated", "undone") == 1);
  CHECK(level.count("no-refund", "partially_applied") == 1);
  CHECK(level.count("no-refund", "undone") == 0);
  CHECK(level.count(kSolution, "applied") == 5);
  CHECK(level.count(kSolution, "undone") == 1);
}

TEST_CASE("the-eager-sweeper: a grace period avoids the overlap, and a key makes it harmless") {
  const LevelRuns level("the-eager-sweeper");
  CHECK(level.count(kUntouched, "duplicates") == 2);
  CHECK(level.count("grace-only", "duplicates") == 1);
  CHECK(level.count("key-only", "duplicates") == 0);
  CHECK(level.count("key-only", "deliveries") == 8);  // the scans at 20 and 30 s select job 2
  CHECK(level.count(kSolution, "deliveries") == 6);
}

TEST_CASE("paid-or-canceled: only a guard keeps the late payment from the canceled order") {
  const LevelRuns level("paid-or-canceled");
  CHECK(level.count(kUntouched, "wrong_outcomes") == 1);
  CHECK(level.count("transaction-only", "wrong_outcomes") == 1);
  CHECK(level.count(kSolution, "wrong_outcomes") == 0);
  CHECK(level.count(kSolution, "applied") == 4);
}

TEST_CASE("the answer of level 2 wins no star in the chapter on recovery") {
  const Level second = level_named("2");
  const Handler inbox = std::get<Handler>(changes_between(second, second.solution.board).front().value);
  REQUIRE(inbox.steps.at(2).kind->name == "effect");
  for (const char* name : {"28", "29", "30"}) {
    const Level level = level_named(name);
    INFO(level.name);
    // These changes bypass the level's rules, so the result does not depend on which cards it offers.
    std::vector<Problem> problems;
    if (const auto board = variant_with(level, {{0, inbox}}, problems))
      CHECK(judge(level, *board, {}).stars.count() == 0);
    // The level's own work, without its ack, replaces the effect in that transaction.
    const Board& start = level.untouched.board;
    const Handler own =
        std::get<Handler>(find_param_value(start.parts[index(*start.find_part("worker"))], "handler"));
    Handler adapted = inbox;
    adapted.steps.insert(adapted.steps.erase(adapted.steps.begin() + 2), own.steps.begin(),
                         own.steps.end() - 1);
    const std::optional<Variant> board = variant_with(level, {{0, adapted}}, problems);
    REQUIRE(board);
    CHECK(judge(level, *board, {}).stars.count() == 0);
  }
}

TEST_CASE("codes tell apart locks, conditions and compensations") {
  for (const char* name : {"28", "29", "30", "31"}) {
    const Level level = level_named(name);
    for (std::size_t at = 0; at < level.lesson.may_change.size(); ++at) {
      const ChangeRule& rule = level.lesson.may_change[at];
      std::vector<Value> values = rule.one_of;
      for (const HandlerStep& step : rule.steps) values.emplace_back(Handler{{}, {step}});
      for (const Value& value : values) {
        const Changes changes{{at, value}};
        INFO(setting_text(*rule.spec, value));
        CHECK(decode_board(board_code(level, changes)).value().changes == changes);
      }
    }
  }
}

}  // namespace ackboard::levels_recovery_test
