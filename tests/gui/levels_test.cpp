// The player and the command agree: every level, untouched and solved, has the same fingerprint in both.
#include <thread>

#include "gui/logic/level_play.hpp"
#include "io/counterexample/counterexample.hpp"
#include "io/document/document.hpp"
#include "levels/level/level.hpp"
#include "sim/report.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/dice.hpp"

namespace ackboard::levels_test {
namespace {

// As `ackboard run` reads the level's file and runs it.
std::uint64_t fingerprint_of_command(std::string_view text, std::string_view variant) {
  ReadOptions options;
  options.variants = {std::string(variant)};
  const auto read = read_scenario(text, options);
  REQUIRE(read);
  const Variant& chosen = read->variants.front();
  return run_and_judge(chosen.board, read->seed, chosen.goals).fingerprint;
}

}  // namespace

TEST_CASE("every level has the fingerprints of the command, untouched and solved",
          "[player][levels][large]") {
  LevelPlay play;
  REQUIRE(play.levels().size() == level_files().size());
  Progress progress;
  for (std::size_t place = 0; place < play.levels().size(); place += kOneIn) {
    const Level& level = play.levels()[place];
    INFO(level.name);
    Session session;
    play.open(place, session);
    CHECK(session.board(0).playback.report().fingerprint ==
          fingerprint_of_command(level_files()[place].text, kUntouched));
    CHECK(session.board(0).playback.report().met == !level.untouched.expect_miss);
    session.change(variant_file(level.solution, level.name, level.summary, level.seed), "the solution");
    REQUIRE(session.problems().empty());
    CHECK(session.board(0).playback.report().fingerprint ==
          fingerprint_of_command(level_files()[place].text, kSolution));
    play.watch(session, progress);
    CHECK_FALSE(play.stars()[Star::goals]);  // not before its run was seen
    play.end_run(progress);
    CHECK(play.not_judged().empty());
    CHECK(play.stars()[Star::goals]);
    while (play.is_searching()) {
      std::this_thread::sleep_for(1ms);
      play.watch(session, progress);
    }
    CHECK(play.stars().count() == kStars);
  }
}

TEST_CASE("who goes on at once loses no star, however many levels are left", "[player][levels][large]") {
  LevelPlay play;
  Progress progress;
  // The last ones have the longest searches.
  const std::size_t last = play.levels().size() - 1;
  for (const std::size_t place : {last - 1, last, std::size_t{0}}) {
    const Level& level = play.levels()[place];
    Session session;
    play.open(place, session);
    session.change(variant_file(level.solution, level.name, level.summary, level.seed), "the solution");
    play.watch(session, progress);
    play.end_run(progress);
  }
  Session session;
  play.open(1, session);
  const auto stars = [&](std::size_t place) {
    return progress.levels[play.levels()[place].name].stars.count();
  };
  while (stars(last - 1) < kStars || stars(last) < kStars || stars(0) < kStars) {
    std::this_thread::sleep_for(1ms);
    play.watch(session, progress);
  }
  CHECK(stars(last - 1) == kStars);
  CHECK(stars(last) == kStars);
  CHECK(stars(0) == kStars);
}

}  // namespace ackboard::levels_test
