#include "try/core/judge/outages.hpp"

#include "io/text/unit_text.hpp"
#include "try/core/compare/runs.hpp"
#include "try/core/judge/recovery.hpp"

namespace ackboard::trial {

std::string parking_place(const History& history, const Job& job) {
  const Run& run = history.runs[job.run];
  if (run.outage.errors == 0 || job.number != run.faults.front().moment.job) return "";
  if (job.in_queue.fate == QueueFate::given_up) return job.in_queue.place;
  if (job.put_aside.empty() || exhausted_retries(run).empty()) return "";
  if (job.put_aside.back() != kRejected) return job.put_aside.back();
  return history.traits.has_dead_letters ? "the dead-letter queue" : "";
}

std::string exhausted_retries(const Run& run) {
  const Outage& outage = run.outage;
  if (outage.errors == 0 || outage.end != OutageEnd::gave_up) return "";
  return counted(outage.errors, "failed request") + " in " +
         (outage.last_error < std::chrono::seconds(1) ? "less than 1 s" : recovery_text(outage.last_error));
}

std::vector<StoryLine> without_repeated_attempts(const Run& run) {
  constexpr std::size_t kFirstShown = 2;
  std::vector<StoryLine> story = run.story;
  std::vector<std::vector<StoryLine>::iterator> errors;
  for (auto line = story.begin(); line != story.end(); ++line) {
    if (line->kind == StoryLine::Kind::fault) errors.push_back(line);
  }
  if (run.outage.errors == 0 || errors.size() <= 2 * kFirstShown) return story;
  errors.back()->text =
      std::to_string(errors.size() - kFirstShown) + " more requests have received that error.";
  story.erase(errors[kFirstShown - 1] + 1, errors.back());
  return story;
}

void describe_outages(const History& history, TrialAnswer& answer) {
  const Run* worst = nullptr;
  const auto rank = [](const Run& run) { return std::pair(run.outage.end, run.outage.length); };
  for (const Run& run : finished_runs(history)) {
    // A request that the payment can do without is not retried.
    const bool was_needed = run.outage.end != OutageEnd::gave_up || !run.jobs.front().parked_in.empty();
    if (was_needed && (worst == nullptr || rank(run) < rank(*worst))) worst = &run;
    if (!run.jobs.front().parked_in.empty())
      answer.notes.push_back("In \"" + run.name(*answer.source) + "\", your consumer gave up after " +
                             exhausted_retries(run) + ". The message stays in " + run.jobs.front().parked_in +
                             " until you replay it.");
  }
  if (worst == nullptr) return;
  const std::string length = recovery_text(worst->outage.length);
  if (!answer.recovery.empty()) answer.recovery += ' ';
  if (worst->outage.end == OutageEnd::outlasted) {
    answer.recovery += "The retries outlasted an outage of " + length + ".";
  } else if (worst->outage.end == OutageEnd::returned) {
    answer.recovery += "In an outage of up to " + length + ", the message went back to its queue.";
  } else {
    answer.recovery +=
        "In an outage of " + length + ", the message was parked in " + worst->jobs.front().parked_in + ".";
  }
}

}  // namespace ackboard::trial
