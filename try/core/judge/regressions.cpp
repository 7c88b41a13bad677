#include "try/core/judge/regressions.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>

#include "try/core/judge/damaged_places.hpp"
#include "try/core/judge/trial_demands.hpp"

namespace ackboard::trial {
namespace {

// A report has "$NAME" or "***" in place of a secret, and those stand for any text.
bool matches_stored(const std::string& stored, const std::string& text) {
  if (stored == text) return true;
  const auto is_in_name = boost::is_upper() || boost::is_digit() || boost::is_any_of("_");
  std::string pattern;
  for (std::size_t at = 0; at < stored.size(); ++at) {
    const bool is_variable = stored[at] == '$' && at + 1 < stored.size() && is_in_name(stored[at + 1]);
    if (is_variable) {
      while (at + 1 < stored.size() && is_in_name(stored[at + 1])) ++at;
      pattern += '*';
    } else if (stored.compare(at, 3, "***") == 0) {
      at += 2;
      pattern += '*';
    } else {
      pattern += stored[at] == '*' ? '\1' : stored[at];
    }
  }
  return matches_pattern(pattern, boost::replace_all_copy(text, "*", "\1"));
}

// One damage or open result of a run, with the families that may explain it.
struct Sighting {
  KnownFailure own;
  std::vector<std::string> families;

  [[nodiscard]] bool is_of(const KnownFailure& entry) const {
    return entry.kind == own.kind && std::ranges::count(families, entry.family) > 0 &&
           matches_stored(entry.place, own.place);
  }
  // An inconclusive entry does not excuse a failure.
  [[nodiscard]] bool is_among(const std::set<KnownFailure>& entries) const {
    return std::ranges::any_of(entries, [this](const KnownFailure& each) {
      return is_of(each) && (own.is_inconclusive || !each.is_inconclusive);
    });
  }
};

std::vector<Sighting> sightings_in(const TrialRow& row) {
  std::vector<Sighting> all;
  if (row.outcome == Outcome::holds) return all;
  const auto add = [&](const std::set<DamagedPlace>& places, bool is_inconclusive) {
    for (const DamagedPlace& each : places)
      all.push_back({{is_inconclusive, each.place, each.kind, row.families.front()}, row.families});
  };
  add(row.damage, !is_break(row.outcome) && !row.has_known_damage);
  add(row.open_places, true);
  return all;
}

// The number of a step or of a payment is no part of a doubt's identity.
Sighting sighting_of_doubt(const std::string& doubt) {
  std::vector<std::string> words;
  boost::split(words, doubt, boost::is_space());
  std::erase_if(words, [](const std::string& word) { return std::ranges::any_of(word, boost::is_digit()); });
  return {{true, boost::join(words, " "), "doubt", ""}, {""}};
}

constexpr const char* kSharedTransaction = "two handlers shared one transaction";

Sighting sighting_of_unseen(const std::string& effect) { return {{true, effect, "unobserved", ""}, {""}}; }

// Simple faults come first, so that a pair or a burst adds only what they do not explain.
std::vector<Sighting> sightings_of_trial(const std::vector<TrialRow>& rows, const TrialAnswer& answer) {
  std::vector<Sighting> all;
  for (const TrialRow& row : rows) std::ranges::move(sightings_in(row), std::back_inserter(all));
  for (const auto& doubt : answer.doubts) {
    if (doubt.first != kCannotGoOn) all.push_back(sighting_of_doubt(doubt.first));
  }
  if (answer.shares_transactions) all.push_back(sighting_of_doubt(kSharedTransaction));
  std::ranges::transform(answer.unseen_effects, std::back_inserter(all), sighting_of_unseen);
  std::ranges::stable_sort(all, {}, [](const Sighting& each) {
    return std::pair(each.own.is_inconclusive, each.families.size());
  });
  return all;
}

// A failure is gone only if all faults of its family ran and were judged. Chance decides what a burst finds.
bool is_gone(const KnownFailure& entry, const std::vector<TrialRow>& rows) {
  const auto is_of_family = [&](const TrialRow& row) { return row.families.front() == entry.family; };
  const auto is_open = [&](const TrialRow& row) {
    return is_of_family(row) && row.outcome == Outcome::inconclusive;
  };
  return !entry.is_inconclusive && entry.family != kCrowdName && std::ranges::any_of(rows, is_of_family) &&
         std::ranges::none_of(rows, is_open);
}

std::vector<std::string> weakenings_of(const TrialSummary& now, const TrialSummary& before) {
  std::vector<std::string> found;
  for (const std::string& check : before.checks) {
    if (std::ranges::none_of(now.checks,
                             [&](const std::string& each) { return matches_stored(check, each); }))
      found.push_back("it lacks " + check);
  }
  for (const std::string& exemption : now.exemptions) {
    // A longer start of a fault's name skips less.
    const auto allows = [&](const std::string& each) {
      return matches_stored(each, exemption) || (each.starts_with("--skip ") && exemption.starts_with(each));
    };
    if (std::ranges::none_of(before.exemptions, allows)) found.push_back("it adds " + exemption);
  }
  return found;
}

void excuse_known_doubts(const std::set<KnownFailure>& known, TrialAnswer& answer) {
  std::erase_if(answer.doubts, [&](const auto& doubt) {
    return doubt.first != kCannotGoOn && sighting_of_doubt(doubt.first).is_among(known);
  });
  if (sighting_of_doubt(kSharedTransaction).is_among(known)) answer.shares_transactions = false;
  for (std::vector<std::string>* const effects : {&answer.unseen_effects, &answer.unchanged_states})
    std::erase_if(*effects,
                  [&](const std::string& each) { return sighting_of_unseen(each).is_among(known); });
}

}  // namespace

void mark_if_known(const TrialOptions& options, TrialRow& row) {
  if (!options.known || row.outcome == Outcome::holds) return;
  std::vector<Sighting> added = sightings_in(row);
  std::erase_if(added, [&](const Sighting& each) { return each.is_among(options.known->failures); });
  row.is_known = added.empty();
  const auto is_open = [](const Sighting& each) { return each.own.is_inconclusive; };
  if (row.is_known || !is_break(row.outcome) || !options.known->are_accepted ||
      !std::ranges::all_of(added, is_open))
    return;
  const KnownFailure& open = added.front().own;
  const bool is_request = open.kind == kind_of_doubt(Doubt::other_call);
  row.outcome = Outcome::inconclusive;
  row.has_known_damage = true;
  row.doubt = is_request ? Doubt::other_call : Doubt::unclear;
  if (!is_request) row.unclear = {open.place};
  row.found =
      "besides a known failure, " + (is_request ? "a payment was also sent to " + open.place
                                                : open.place + " differed from the run without faults");
}

void compare_with_known(const TrialOptions& options, const History& history,
                        const std::vector<TrialRow>& rows, TrialAnswer& answer) {
  answer.summary = demands_of(options, history);
  const std::vector<Sighting> seen = sightings_of_trial(rows, answer);
  for (const Sighting& each : seen) {
    if (!each.is_among(answer.summary.failures)) answer.summary.failures.insert(each.own);
  }
  if (!options.known) return;
  const KnownFailures& before = *options.known;
  BaselineComparison& result =
      answer.comparison.emplace(BaselineComparison{before.file, before.are_accepted});
  for (const Sighting& each : seen) {
    if (!each.is_among(before.failures) && !each.is_among(result.added)) result.added.insert(each.own);
  }
  result.weakenings = weakenings_of(answer.summary, before);
  const bool has_stopped = !options.keeps_going && std::ranges::any_of(rows, is_new_failure);
  const bool is_whole = !has_stopped && result.weakenings.empty() && !answer.doubts.contains(kCannotGoOn);
  for (const KnownFailure& entry : before.failures) {
    if (std::ranges::any_of(seen, [&](const Sighting& each) { return each.is_of(entry); })) {
      result.known.insert(entry);
    } else if (is_whole && is_gone(entry, rows)) {
      result.gone.insert(entry);
    }
  }
  if (before.are_accepted) return excuse_known_doubts(before.failures, answer);
  for (std::vector<TrialRow>* const list : {&answer.rows, &answer.pairs}) {
    for (TrialRow& row : *list) row.is_known = false;
  }
  if (answer.crowd) answer.crowd->is_known = false;
}

}  // namespace ackboard::trial
