// What stands on the stage of a level, told entry by entry: pencil and ink.
#include "gui/logic/scene.hpp"

#include "gui/logic/film.hpp"
#include "gui/logic/voice.hpp"
#include "tests/catch.hpp"
#include "tests/player/open_board.hpp"

namespace ackboard::scene_test {
namespace {

// Three payments whose worker runs that handler, and one fault.
std::string board_with(const std::string& handler, const std::string& fault, bool calls = false) {
  const std::string bank = calls ? R"(, "bank": {"kind": "payment_provider"})" : "";
  const std::string link = calls ? R"(, {"from": "worker", "to": "bank", "protocol": "http1"})" : "";
  return R"({"version": 1, "name": "stage", "board": {
    "shop": {"kind": "users", "jobs": 3}, "queue": {"kind": "broker"},
    "worker": {"kind": "worker", "prefetch": 1, "handling_time": "100 ms", "handler": )" +
         handler + "}" + bank + R"(},
    "links": [{"from": "shop", "to": "queue", "protocol": "amqp"}, {"from": "queue", "to": "worker", "protocol": "amqp"})" +
         link + "], \"faults\": [" + fault + R"(], "goals": {"duplicates": "none"}})";
}

BoardRun run_of(const std::string& text) {
  ReadResult read = read_scenario(text, {});
  REQUIRE(read.problems.empty());
  return BoardRun(read.scenario->variants.front(), 1);
}

// As all stands right after the n-th entry of that kind.
Scene after(const BoardRun& run, What what, int nth = 1) {
  Scene scene(run.playback.board());
  for (const Entry& entry : run.playback.trace()) {
    scene.take(entry);
    if (entry.what == what && --nth == 0) return scene;
  }
  FAIL("that never happened");
  return scene;
}

constexpr const char* kTransaction = R"(["begin", "record", "effect", "commit", "ack"])";
constexpr const char* kCrashAfterEffect =
    R"({"kind": "crash", "part": "worker", "after": "effect", "job": 2})";

}  // namespace

TEST_CASE("what an open transaction did is in pencil until it commits", "[player][stage]") {
  const BoardRun run = run_of(board_with(kTransaction, ""));
  const Scene open = after(run, What::effect_done);
  REQUIRE(open.customers[0].taken.size() == 1);
  CHECK(open.customers[0].taken[0].ink == Writing::pencil);
  CHECK(open.notes[0].ink == Writing::pencil);
  CHECK(open.customers[0].times(0) == 0);
  const Scene committed = after(run, What::applied);
  CHECK(committed.customers[0].times(0) == 1);
  CHECK(committed.notes[0].ink == Writing::ink);
}

TEST_CASE("a crash erases what was in pencil, and the payment comes again", "[player][stage]") {
  const BoardRun run = run_of(board_with(kTransaction, kCrashAfterEffect));
  const Scene erased = after(run, What::rolled_back);
  CHECK(erased.customers[1].taken[0].ink == Writing::erased);
  REQUIRE(erased.broken.size() == 1);
  CHECK(erased.broken[0].job == JobId{1});
  CHECK(erased.broken[0].after == 2);  // the third step
  const Scene again = after(run, What::sent, 3);
  CHECK(again.customers[1].taken.empty());
  CHECK(again.queue.front().deliveries == 2);
  const Scene end = after(run, What::settled, 3);
  for (const Customer& customer : end.customers) CHECK(customer.times(0) == 1);
  CHECK(end.queue.empty());
}

TEST_CASE("a charge at another company is in ink whatever becomes of the note about it", "[player][stage]") {
  const BoardRun run =
      run_of(board_with(R"(["begin", "record", "call", "commit", "ack"])",
                        R"({"kind": "crash", "part": "worker", "after": "call", "job": 2})", true));
  CHECK(is_elsewhere(run.playback.board()));
  const Scene crashed = after(run, What::rolled_back);
  CHECK(crashed.customers[1].times(0) == 1);
  CHECK(crashed.notes.back().ink == Writing::erased);
  const Scene end = after(run, What::settled, 3);
  CHECK(end.customers[1].times(0) == 2);
  CHECK(end.customers[1].taken.back().again);
  const Film film(run);
  const Voice voice(run, film);
  const Saying usual{"usual", {}};
  for (const Beat& beat : film.beats()) {
    if (run.playback.entry(beat.entry).what == What::applied_again)
      CHECK(voice.at(beat.to(), usual).headline == "Ben paid twice.");
  }
  CHECK(voice.at(Duration{}, usual).headline == "usual");
}

TEST_CASE("a number that is there already takes the payment past the charge", "[player][stage]") {
  const BoardRun run =
      run_of(board_with(kTransaction, R"({"kind": "lose", "what": "acknowledgment", "job": 2})"));
  const Scene known = after(run, What::suppressed);
  REQUIRE(known.latest() != nullptr);
  CHECK(known.latest()->is_known);
  CHECK(known.customers[1].times(0) == 1);
}

TEST_CASE("the film gives each moment its time, the first payment most, and what goes wrong all",
          "[player][stage]") {
  const BoardRun run =
      run_of(board_with(R"(["effect", "ack"])", R"({"kind": "lose", "what": "acknowledgment", "job": 3})"));
  const Film film(run);
  std::vector<Duration> charges;
  for (const Beat& beat : film.beats()) {
    const What what = run.playback.entry(beat.entry).what;
    if (what == What::applied) charges.push_back(beat.lasts);
    if (what == What::applied_again) CHECK(beat.lasts == 1800ms);
    if (what == What::acknowledgment_lost) CHECK(beat.lasts == 900ms);
  }
  CHECK(charges == std::vector<Duration>{900ms, 450ms, 225ms});
  CHECK(film.entries_at(film.lasts()) == run.playback.trace().size());
  CHECK(film.entries_at(Duration{}) < 4);
}

TEST_CASE("a film of 2,000 payments with 200 mishaps ends in time", "[player][stage]") {
  const BoardRun run(variant_of("idempotent-consumer"), 1);
  const Film film(run);
  CHECK(film.lasts() <= kLongestFilm);
  CHECK(film.lasts() > 20s);
}

}  // namespace ackboard::scene_test
