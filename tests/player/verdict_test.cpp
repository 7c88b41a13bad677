// What the stage says of a run that has ended: the real cause, and the right person.
#include "gui/logic/document_edit.hpp"
#include "gui/logic/level_play.hpp"
#include "gui/logic/verdict_words.hpp"
#include "io/counterexample/counterexample.hpp"
#include "io/document/patch.hpp"
#include "io/scenario/scenario.hpp"
#include "tests/catch.hpp"

namespace ackboard::verdict_test {
namespace {

// The level as it is found, or with that handler.
std::string why(std::string_view name, const std::string& handler = "") {
  const LevelPlay play;
  for (const Level& level : play.levels()) {
    if (level.name != name) continue;
    Node file = variant_file(level.untouched, level.name, level.summary, level.seed);
    if (!handler.empty())
      file = with_value(std::move(file), "", {"board", "worker", "handler"}, value_from_text(handler));
    ReadResult read = read_scenario(document_text(file), {});
    REQUIRE(read.scenario);
    const BoardRun run(std::move(read.scenario->variants.front()), level.seed);
    Scene scene(run.playback.board());
    for (const Entry& entry : run.playback.trace()) scene.take(entry);
    return tell_why(run, scene).sentence;
  }
  FAIL("no such level");
  return {};
}

}  // namespace

TEST_CASE("a verdict names the cause that the trace shows", "[player][stage]") {
  CHECK(why("delivered-twice") == "Payment 4 came again after Dan had paid, and nothing stopped it.");
  CHECK(why("delivered-twice", R"(["effect", "effect", "ack"])") ==
        "Payment 1 came once, and the worker took the money twice.");
  CHECK(why("delivered-twice", R"(["record", "effect", "check", "ack"])") ==
        "When 4 came again, its number was written down already. So: no charge.");
  CHECK(why("two-hands").ends_with("had paid, and two were at it."));
  CHECK(why("twelve-dollars").find("its lease ended") != std::string::npos);
}

}  // namespace ackboard::verdict_test
