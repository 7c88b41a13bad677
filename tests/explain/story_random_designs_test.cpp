// The explanations of random boards with webhooks, claims, timeouts and entities agree with their runs.
#include <algorithm>
#include <string>
#include <vector>

#include "explain/film/board_film.hpp"
#include "explain/story/story.hpp"
#include "io/scenario/scenario.hpp"
#include "sim/simulation.hpp"
#include "tests/support/catch.hpp"
#include "tests/support/drafts.hpp"
#include "tests/support/random_designs.hpp"
#include "tests/support/this_build.hpp"

namespace ackboard::story_random_designs_test {
namespace {

bool has_only_senders(const Board& board) {
  return std::all_of(board.parts.begin(), board.parts.end(), [](const Part& part) {
    return part.role != Role::broker || part.queue_kind->is_sender;
  });
}

bool mentions(const std::string& sentence, const char* words) {
  return sentence.find(words) != std::string::npos;
}

// Every story, the cause of every measure, and each job's timeline.
std::vector<std::string> all_words(const Board& board, const Simulation& run, bool goes_on) {
  std::vector<std::string> words;
  for (const Story& story : tell_stories(board, run.trace())) words.push_back(story.sentence);
  for (const MeasureKind* measure : measure_kinds()) {
    if (measure->told_by != ToldBy::queue_peak)
      words.push_back(tell_cause(board, run.trace(), measure->told_by, goes_on).sentence);
  }
  for (std::uint32_t job = 0; job < board.jobs; ++job) {
    for (const Moment& moment : tell_job(board, run.trace(), JobId{job})) words.push_back(moment.words);
  }
  return words;
}

}  // namespace

TEST_CASE("random designs have a story for all that their measures count, in the words of their broker",
          "[slow]") {
  std::size_t stale_runs = 0, webhook_runs = 0;
  for (std::uint64_t number = kDesigns; number < kDesigns + 600; number += kOneIn) {
    INFO("random board " << number);
    const Board board = must_make(random_design(number));
    Simulation run(board);
    const Tally& tally = run.run({.seed = number, .keep = Keep::trace, .event_limit = 2000});
    const std::vector<Story> stories = tell_stories(board, run.trace());
    const auto count = [&](StoryKind kind) {
      return static_cast<std::uint64_t>(std::count_if(
          stories.begin(), stories.end(), [kind](const Story& each) { return each.kind == kind; }));
    };
    CHECK(count(StoryKind::duplicate) == tally.duplicates);
    CHECK(count(StoryKind::dead_lettered) == tally.counters.dead_lettered);
    if (tally.ending == Ending::drained) CHECK(count(StoryKind::lost_write) == tally.lost_writes);
    CHECK(tell_cause(board, run.trace(), ToldBy::stale).sentence.empty() == (tally.stale == 0));
    stale_runs += std::size_t{tally.stale > 0};
    const bool is_webhook = has_only_senders(board);
    webhook_runs += std::size_t{is_webhook};
    for (const std::string& sentence : all_words(board, run, tally.ending == Ending::event_limit)) {
      INFO(sentence);
      CHECK(!(mentions(sentence, "  ") || mentions(sentence, "{")));
      if (!is_webhook || mentions(sentence, "stopped renewing")) continue;  // the board states `renew_every`
      CHECK(!(mentions(sentence, " lease") || mentions(sentence, "acknowledg") ||
              mentions(sentence, "its queue") || mentions(sentence, "letter queue")));
    }
  }
  CHECK(stale_runs > 0);
  CHECK(webhook_runs > 0);
}

TEST_CASE("the film of a random design shows each message in one place at a time") {
  for (std::uint64_t number = kDesigns; number < kDesigns + 100; number += kOneIn) {
    INFO("random board " << number);
    Variant variant;
    variant.board = must_make(random_design(number));
    Simulation run(variant.board);
    if (run.run({.seed = number, .event_limit = 2000}).ending == Ending::event_limit) continue;
    const BoardFilm film = film_of(variant, number);
    std::vector<MessageId> open;
    for (const Stay& stay : film.stays) {
      const bool is_at_broker = stay.stand <= Stand::handed_out || stay.stand == Stand::set_aside;
      if (is_at_broker && stay.to == kFilmEnd) open.push_back(stay.message);
    }
    std::sort(open.begin(), open.end());
    CHECK(std::adjacent_find(open.begin(), open.end()) == open.end());
  }
}

}  // namespace ackboard::story_random_designs_test
