// One board that is shown, with all that is drawn of its run.
#pragma once

#include <vector>

#include "explain/counts/books.hpp"
#include "explain/playback/flights.hpp"
#include "explain/playback/playback.hpp"
#include "explain/story/story.hpp"
#include "gui/logic/marks.hpp"
#include "verdict/run_verdict.hpp"

namespace ackboard {

struct BoardRun {
  BoardRun(Variant variant, std::uint64_t seed)
      : playback(std::move(variant), seed),
        judged(judge_run(playback.variant(), playback.report())),
        flights(playback),
        books(playback),
        stories(tell_stories(playback.board(), playback.trace())),
        marks(marks_of(playback, stories)),
        missed(tell_missed_goals(playback.recording().recipe(), playback.trace(), playback.report().goals,
                                 stories, playback.report().outcome.ending == Ending::event_limit)) {}

  Playback playback;
  JudgedRun judged;
  Flights flights;
  Books books;
  std::vector<Story> stories;
  std::vector<Mark> marks;
  std::vector<ExplainedMiss> missed;  // that no story is about
};

}  // namespace ackboard
