#include "explain/story/outcome.hpp"

#include <algorithm>
#include <vector>

#include "explain/story/detour.hpp"
#include "explain/story/parts.hpp"

namespace ackboard {
namespace {

// Where the consumers of several queues apply effects of one name, the worker tells them apart.
std::string distinct_effect_words(const Board& board, const std::vector<Effect>& all, const Effect& effect) {
  const auto is_namesake = [&effect](const Effect& each) { return each.name == effect.name; };
  if (std::count_if(all.begin(), all.end(), is_namesake) == 1) return '`' + effect.name + '`';
  const std::string& worker = board.part_of(board.handler_of(effect.subscriber)).drafted;
  if (effect.name == EffectWords{}.noun) return say("the effect of {1}", {worker});
  return say("effect `{1}` of {2}", {effect.name, worker});
}

}  // namespace

std::string effect_list(const Board& board, JobId job, const EffectSet& effects) {
  const std::vector<Effect>& all = board.effects_of(job);
  std::vector<std::string> names;
  for (std::size_t at = 0; at < all.size(); ++at) {
    if (effects[at]) names.push_back(distinct_effect_words(board, all, all[at]));
  }
  return names.empty() ? std::string() : in_series(names);
}

bool applies_named_effect(const Board& board, const Part& part) {
  const auto is_named_here = [&](const Effect& effect) {
    return effect.holder != kNoPart && board.parts[index(effect.holder)].drafted == part.drafted &&
           effect.name != part.kind->effect.noun;
  };
  return std::ranges::any_of(
      board.groups, [&](const JobGroup& each) { return std::ranges::any_of(each.effects, is_named_here); });
}

std::string wrong_case_words(const Board& board, const JobTrack& track) {
  const EndRules& rules = end_rules_of(board, track.job);
  const JobEnd& end = track.standing.end();
  const std::string job = job_text(track.job);
  if (end.surplus.any()) {
    return say(rules.job_case.empty() ? later("{1} has {2}, which a job without faults does not keep")
                                      : later("{1} has {2}, which its case `{3}` must not have"),
               {job, effect_list(board, track.job, end.surplus), rules.job_case});
  }
  if (!end.has_wrong_status) return {};
  const EffectSet& statuses = rules.statuses.all;
  return say(rules.job_case.empty()
                 ? later("{1} ended in the status {2}, but a job without faults ends in {3}")
                 : later("{1} ended in the status {2}, but its case `{4}` ends in {3}"),
             {job, effect_list(board, track.job, track.standing.effects() & statuses),
              effect_list(board, track.job, rules.end & statuses), rules.job_case});
}

std::string nearest_outcome_words(const Board& board, const JobTrack& track) {
  const EndRules& rules = end_rules_of(board, track.job);
  const JobEnd& end = track.standing.end();
  if (!end.is_wrong || end.conflicting.any() || rules.allowed.empty()) return {};
  const EffectSet& standing = track.standing.effects();
  const EndRules::Allowed& nearest = nearest_outcome(rules, standing);
  const std::string& name = board.outcomes[nearest.outcome].name;
  // If no listed effect differs, the job is stuck in an unlisted status.
  const EffectSet judged = (standing & rules.listed) == nearest.effects ? rules.statuses.all : rules.listed;
  const std::string missing = effect_list(board, track.job, nearest.effects & ~standing),
                    extra = effect_list(board, track.job, standing & judged & ~nearest.effects);
  if (extra.empty()) return say("the nearest outcome is `{1}`, which also needs {2}", {name, missing});
  if (missing.empty()) return say("the nearest outcome is `{1}`, which does not allow {2}", {name, extra});
  return say("the nearest outcome is `{1}`, which also needs {2} and does not allow {3}",
             {name, missing, extra});
}

std::optional<JobId> job_with_wrong_outcome(const Chronicle& chronicle) {
  const Board& board = chronicle.board();
  std::optional<JobId> first;
  for (std::uint32_t at = 0; at < board.jobs; ++at) {
    const JobId job{at};
    const Standing standing = chronicle.standing_of(job);
    if (!standing.end().is_wrong || !is_accepted(chronicle, chronicle.track(job))) continue;
    if (!can_still_end_well(board, end_rules_of(board, job), standing.effects())) return job;
    if (!first) first = job;
  }
  return first;
}

Cause tell_wrong_outcome(const Chronicle& chronicle, const JobTrack& track) {
  const Board& board = chronicle.board();
  const EndRules& rules = end_rules_of(board, track.job);
  const StoryPlace job = job_words(track.job);
  StoryDraft head(chronicle);
  if (const EffectSet& conflicting = track.standing.end().conflicting; conflicting.any()) {
    head.say("{1} has {2}, which exclude each other as the two branches of `enough`",
             {job, effect_list(board, track.job, conflicting)});
    return tell_detour(chronicle, track, head);
  }
  if (rules.allowed.empty()) {
    const std::string words = wrong_case_words(board, track);
    return words.empty() ? tell_detour(chronicle, track)
                         : tell_detour(chronicle, track, head.say("{1}", {words}));
  }
  const bool status_matters = (rules.listed & rules.statuses.all).any() ||
                              (!rules.allowed.empty() && nearest_outcome(rules, {}).effects.none());
  if (const EffectSet listed = track.standing.effects() & rules.listed; listed.any()) {
    head.say("{1} ended with {2}, which is not an allowed outcome",
             {job, effect_list(board, track.job, listed)});
  } else if (const EffectSet status =
                 (track.standing.effects() & rules.statuses.all).reset(rules.statuses.first);
             status.any() && status_matters) {
    head.say("{1} is stuck in the status {2}, which is not an allowed outcome",
             {job, effect_list(board, track.job, status)});
  } else {
    head.say("{1} ended with none of the listed effects, which is not an allowed outcome", {job});
  }
  Cause cause = tell_detour(chronicle, track, head);
  cause.sentence += ' ' + capitalized(nearest_outcome_words(board, track)) + '.';
  return cause;
}

}  // namespace ackboard
