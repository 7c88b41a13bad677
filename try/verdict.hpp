// The result of a trial in words: PASS, FAIL or INCONCLUSIVE, the run that explains it, and the fix.
#pragma once

#include <string>
#include <vector>

#include "try/trial.hpp"

namespace ackboard::trial {

// The lower value belongs to the failure that matters more.
using Gravity = std::tuple<bool, bool, Stake, bool, bool, bool>;
Gravity gravity_of(const TrialAnswer& answer, const TrialRow& row);

// The runs that fail, without the known failures of a baseline. The worst damage comes first. Of equally bad
// ones, the easiest to understand does: a crash or a connection reset, then a race, a pair, and the
// concurrent run.
std::vector<const TrialRow*> failures_of(const TrialAnswer& answer);
// The run that shows the worst problem. Returns nullptr if nothing failed.
const TrialRow* first_failure(const TrialAnswer& answer);

// Whether a run failed, an effect of the contract is wrong, or the trial demands less than its baseline.
bool is_failure(const TrialAnswer& answer);
// Whether the trial passes once the user accepts its questions.
bool has_only_questions(const TrialAnswer& answer);

// The run behind a verdict other than PASS: the first failure, or else an inconclusive run. May be nullptr.
const TrialRow* decisive_run(const TrialAnswer& answer);

// "FAIL: 6 of 12 single faults cause a duplicate charge." It is PASS only if the trial ran to its end.
std::string verdict_line(const TrialAnswer& answer);

// One phrase for each damage, worst first: "mail[subject=Receipt] missing (crash; cut of mail)".
std::vector<std::string> known_failure_phrases(const std::set<KnownFailure>& failures);
// Joins at most so many of those phrases.
std::string known_failures_text(const std::set<KnownFailure>& failures, std::size_t most = SIZE_MAX);

// The name that --fault accepts, or kCrowdName.
std::string run_name(const TrialAnswer& answer, const TrialRow& row);

// What was done to the consumer in this run: "Your consumer was killed after ... arrived."
std::string cause_of(const TrialAnswer& answer, const TrialRow& row);

// "the time budget ran out after 2 of 12 faults". Empty if the trial ran to its end.
std::string why_incomplete(const TrialAnswer& answer);

// "the output of --effects changed without a write that Ackboard could observe". Empty if none did.
std::string why_unseen(const TrialAnswer& answer);

// Why runs failed, and what to change. There is no fix if no rule fits the evidence.
struct Cause {
  std::string text;
  std::vector<std::string> fixes;
  std::vector<const TrialRow*> runs;    // the one that is easiest to understand comes first
  std::vector<std::string> evidence{};  // of that run; with its last requests if the cause is unknown
  std::vector<std::string> ids{};       // of the rules behind `text`, or "unknown". Scripts read them.
  std::vector<std::string> events{};    // the steps of that run which those rules name, in order
  std::vector<std::string> steps{};     // the story of that run, which is true whatever the cause is
  std::vector<std::string>
      unnamed_damage{};  // of a problem: what it adds, as far as `found` does not name it
};
Cause cause_of_failure(const TrialAnswer& answer, const TrialRow& row);
// All failures by cause, starting with that of first_failure().
std::vector<Cause> causes_of(const TrialAnswer& answer);

inline constexpr const char* kMoreStartTime = "If it needs longer to start, raise that limit with --startup.";

// For an exercise, this leaves out each sentence that names an option.
std::string advice_to_show(const TrialAnswer& answer, const std::string& advice);
// One short paragraph for each distinct cause of a failure or of an inconclusive result. Empty for a pass.
std::vector<std::string> advice_for(const TrialAnswer& answer);

}  // namespace ackboard::trial
