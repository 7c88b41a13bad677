#include "explain/counts/main_causes.hpp"

#include <algorithm>
#include <set>
#include <string>
#include <utility>

#include "explain/counts/run_summary.hpp"

namespace ackboard {
namespace {

class CauseChooser {
 public:
  CauseChooser(const Recording& recording, const std::vector<Story>& stories)
      : recording_(recording), stories_(stories) {}

  std::vector<MainCause> choose() && {
    // A debrief's headline names a stale value first.
    if (violates(recording_.report(), {"stale"})) add_cause_of(*find_measure_kind("stale"));
    for (const GoalResult& goal : recording_.report().goals) {
      if (!goal.met) add_cause_of(*goal.goal.measure);
    }
    for (const Story& story : stories_) {
      if (kinds_.contains(story.kind)) add(story);
    }
    return std::move(chosen_);
  }

 private:
  // Adds the first story that the measure counts, or else the cause that decided it.
  void add_cause_of(const MeasureKind& measure) {
    for (const Story& story : stories_) {
      if (story.kind == kind_of_story(measure)) return add(story);
    }
    Cause cause = tell_cause(recording_.board(), recording_.trace(), measure.told_by,
                             recording_.report().outcome.ending == Ending::event_limit);
    for (const Story& story : stories_) {
      if (story.sentence == cause.sentence) return add(story);
    }
    if (!cause.sentence.empty() && sentences_.insert(cause.sentence).second)
      chosen_.push_back({std::move(cause)});
  }

  void add(const Story& story) {
    kinds_.insert(story.kind);
    if (!covered_.emplace(story.kind, story.job).second) return;
    chosen_.push_back({cause_of(story)});
    for (const Story& each : stories_) {
      if (each.pattern == story.pattern && covered_.emplace(each.kind, each.job).second)
        ++chosen_.back().others;
    }
  }

  const Recording& recording_;
  const std::vector<Story>& stories_;
  std::vector<MainCause> chosen_;
  std::set<std::string> sentences_;  // of the causes that are not stories
  std::set<StoryKind> kinds_;
  std::set<std::pair<StoryKind, JobId>> covered_;
};

}  // namespace

std::vector<MainCause> main_causes(const Recording& recording, const std::vector<Story>& stories) {
  return CauseChooser(recording, stories).choose();
}

}  // namespace ackboard
