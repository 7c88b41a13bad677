// What went wrong in a run, told: one sentence for each duplicate, each lost write and each message that was
// set aside, which walks its causes with their times; and the whole story of one job.
//
//   Simulation simulation(board);
//   simulation.run({.keep = Keep::trace});
//   for (const Story& story : tell_stories(board, simulation.trace())) show(story.sentence);
//
// "Job 4 was charged at 0.601 s and again at 0.758 s: its acknowledgment was lost with its connection at
// 0.601 s, the broker delivered it again at 0.608 s, and nothing remembered the first charge."
//
// There are as many stories as the run has duplicates, lost writes and dead-lettered messages. Times are in
// seconds, with three decimals, and with more where they would hide an order.
#pragma once

#include <cstdint>
#include <functional>
#include <optional>
#include <span>
#include <string>
#include <string_view>
#include <vector>

#include "explain/time/time_chart.hpp"
#include "sim/board.hpp"
#include "sim/entry.hpp"
#include "sim/measure_kind.hpp"
#include "sim/report.hpp"

namespace ackboard {

class Chronicle;
struct RunRecipe;

enum class StoryKind : std::uint8_t { duplicate, lost_write, dead_lettered };
std::string_view name_of(StoryKind kind);  // duplicate, lost_write, dead_lettered

// What the one-sentence form of a story is built from; see explain/diagram/headline.hpp.
struct StoryHarm {
  enum class Kind : std::uint8_t {
    other,        // such as a job that finished late
    duplicate,    // an effect or an undo was repeated
    overwrite,    // a write ignored another one
    end_state,    // the job ended with the wrong effects
    dead_letter,  // a broker gave the job up
  };
  Kind kind = Kind::other;
  JobId job = kNoJob;
  std::string words{};       // "job 10 was charged last, at 2 s"; empty if the kind and the trace tell it
  std::string reason{};      // why nothing prevented it: "the request to bank had no idempotency key"
  EntryId rival = kNoEntry;  // the earlier write that was repeated or ignored
  std::vector<EntryId> evidence{};  // the checks and writes that `reason` speaks of; see mistake.hpp
};

struct Story {
  StoryKind kind{};
  JobId job = kNoJob;
  MessageId message = kNoMessage;  // of the second effect; set aside; last lost; kNoMessage: never stored
  EntryId entry = kNoEntry;        // with which it had gone wrong: the second effect, what lost it, ...
  Time at{};                       // of that entry
  std::vector<EntryId> entries;    // all that the sentence tells of, in the order of time
  std::string sentence;
  std::string pattern;  // the sentence without times and numbers of jobs: the same for stories that are alike
  StoryHarm harm{};
};

// In the order of time. The trace is that of a run of this board, from its start. `keep_going` is asked
// before each story: half a million take ten seconds. Once it says no, some are missing.
std::vector<Story> tell_stories(const Board& board, std::span<const Entry> trace,
                                const std::function<bool()>& keep_going = {});
std::vector<Story> tell_stories(const Board& board, std::span<const Entry> trace, JobId job,
                                const std::function<bool()>& keep_going = {});

// The same of one kind, with at most that many duplicates or dead letters of each job.
std::vector<Story> tell_first_stories(const Board& board, std::span<const Entry> trace, StoryKind kind,
                                      std::size_t most_of_a_job);

// An explanation, with the trace events that it mentions.
struct Cause {
  std::string sentence;
  std::vector<EntryId> entries;  // in the order of time
  EntryId decided = kNoEntry;    // with which the measure came out so; kNoEntry: no moment is told
  StoryHarm harm{};
  std::string headline{};  // empty if it follows from `harm`
  TimeChart chart{};
};

Cause cause_of(const Story& story);

// Why a measure other than those came out as it did: the job that decided it, and what happened to it.
// Empty if no job did. For a violated goal, call tell_violation(), which also explains times and costs.
// `goes_on`: the trace is the beginning of a run that never settles.
// If `producer` names one, only its jobs count.
Cause tell_cause(const Board& board, std::span<const Entry> trace, ToldBy told_by, bool goes_on = false,
                 std::string_view producer = {});

// One line of the story of a job: what happened at a part, to the job or to a connection that mattered to it.
struct Moment {
  EntryId entry = kNoEntry;
  Time at{};
  PartId part = kNoPart;
  std::string words;      // "sent it again (delivery 2)"
  std::string handler{};  // the name of the part's handler that acts, if it has one
};

// In the order of time. `keep_going` is asked now and then; once it says no, some are missing.
std::vector<Moment> tell_job(const Board& board, std::span<const Entry> trace, JobId job,
                             const std::function<bool()>& keep_going = {});

// Why goals were missed, where no story tells it: one goal, or several that were missed for the same cause.
struct ExplainedMiss {
  std::vector<GoalResult> goals;
  std::string cause;  // empty if nothing explains it
  Cause source{};     // of that sentence
};

// In the order of the goals. `stories`: those of this run; a goal that one of them is about is left out.
// `goes_on`: the trace is the beginning of a run that never settles.
std::vector<ExplainedMiss> tell_missed_goals(const RunRecipe& recipe, std::span<const Entry> trace,
                                             const std::vector<GoalResult>& goals,
                                             const std::vector<Story>& stories, bool goes_on = false);

// The kind of story that a goal of this measure counts; nothing if it counts something else.
std::optional<StoryKind> kind_of_story(const MeasureKind& measure);

// The events with which these faults hit, in the order of time.
std::vector<EntryId> events_of_faults(const Chronicle& chronicle, const std::vector<Injection>& faults);

// The faults of a search that the sentence of its cause does not speak of: a sentence in the order of time:
// "Before that, payments crashed at 0.9 s after step `ack` of job 1." Empty: the cause tells of all that hit.
// The trace is that of a run with these faults.
std::string tell_untold_faults(const Board& board, std::span<const Entry> trace,
                               const std::vector<Injection>& faults, const Cause& cause);

// A fault of a search in words: "lose the acknowledgment of job 4, delivery 1, on broker->payments".
std::string fault_words(const Board& board, const Injection& fault);

}  // namespace ackboard
