#include "try/core/judge/regressions.hpp"

#include <algorithm>
#include <boost/algorithm/string.hpp>

#include "try/core/judge/damaged_places.hpp"
#include "try/core/judge/fault_families.hpp"
#include "try/core/judge/trial_demands.hpp"
#include "try/secrets/secrets.hpp"

namespace ackboard::trial {
namespace {

// A report has "$NAME" or "***" in place of a secret or of an older row's text. Masking is slow, so only such
// a text needs it. Another machine has other rows, and a shard has masks where its baseline may have none.
bool matches_stored(const TrialOptions& options, const std::string& stored, const std::string& text) {
  return stored == text || is_masked_form(stored, text) || is_masked_form(text, stored) ||
         ((boost::contains(stored, "$") || boost::contains(stored, "***")) &&
          Secrets(options).mask(text, Secrets::Text::evidence) == stored);
}

// The number of misses is compared for the whole trial, in doubt_further_misses().
bool covers_extent(const Extent& known, const Extent& seen) {
  return known.effects >= seen.effects && (known.has_several_payments || !seen.has_several_payments) &&
         (known.has_several_repeats || !seen.has_several_repeats);
}

bool is_missed_point(const KnownFailure& entry) {
  return entry.kind == kind_of_doubt(Doubt::not_hit) && entry.place.starts_with("fault ");
}

// See KnownFailures::has_whole_places.
std::string whole_place(const std::string& place) {
  if (place.starts_with("mail")) return place;
  const std::size_t route = place.rfind('/');
  return place.substr(0,
                      route == place.npos || place.ends_with(']') ? place.find('[') : place.find('.', route));
}

// One damage or open result of a run, with the families that may explain it.
struct Sighting {
  KnownFailure own;
  std::vector<std::string> families;

  [[nodiscard]] bool is_of(const TrialOptions& options, const KnownFailure& entry) const {
    return entry.kind == own.kind && std::ranges::count(families, entry.family) > 0 &&
           (matches_stored(options, entry.place, own.place) ||
            (options.known && options.known->has_whole_places &&
             matches_stored(options, entry.place, whole_place(own.place))));
  }
  // An inconclusive entry does not excuse a failure.
  [[nodiscard]] bool is_among(const TrialOptions& options, const std::set<KnownFailure>& entries,
                              bool has_extents = true) const {
    return std::ranges::any_of(entries, [&](const KnownFailure& each) {
      return is_of(options, each) && (own.is_inconclusive || !each.is_inconclusive) &&
             (!has_extents || covers_extent(each.extent, own.extent));
    });
  }
  // Timing decides at which point a fault misses. A baseline without fingerprints names no point at all.
  [[nodiscard]] bool is_miss_like(const TrialOptions& options, const KnownFailure& entry) const {
    return is_missed_point(own) && entry.kind == own.kind && std::ranges::count(families, entry.family) > 0 &&
           (is_missed_point(entry) || !options.known->fingerprints);
  }
  [[nodiscard]] bool is_known(const TrialOptions& options) const {
    return is_among(options, options.known->failures, options.known->fingerprints.has_value()) ||
           std::ranges::any_of(options.known->failures,
                               [&](const KnownFailure& each) { return is_miss_like(options, each); });
  }
  // Adds a new entry, or widens the extent of its own.
  void add_to(const TrialOptions& options, std::set<KnownFailure>& entries) const {
    if (is_among(options, entries)) return;
    KnownFailure entry = own;
    if (const auto old = entries.extract(own)) {
      const Extent& other = old.value().extent;
      entry.extent.effects = std::max(entry.extent.effects, other.effects);
      entry.extent.has_several_payments = entry.extent.has_several_payments || other.has_several_payments;
      entry.extent.has_several_repeats = entry.extent.has_several_repeats || other.has_several_repeats;
    }
    entries.insert(std::move(entry));
  }
};

// A pair, an outage or a burst repeats the harm of its simpler faults any number of times.
Extent extent_at(const TrialRow& row, const DamagedPlace& place) {
  if (!row.extents.contains(place)) return {};
  return row.families.size() == 1 ? row.extents.at(place) : Extent{row.extents.at(place).effects};
}

std::vector<Sighting> sightings_in(const TrialRow& row) {
  std::vector<Sighting> all;
  if (row.outcome == Outcome::holds) return all;
  const auto add = [&](const std::set<DamagedPlace>& places, bool is_inconclusive) {
    for (const DamagedPlace& each : places)
      all.push_back(
          {{is_inconclusive, each.place, each.kind, row.families.front(), extent_at(row, each), each.stake},
           row.families});
  };
  add(row.damage, !is_break(row.outcome));
  add(row.accepted_damage, false);
  add(row.open_places, true);
  return all;
}

// The number of a step or of a payment is no part of a doubt's identity.
Sighting sighting_of_doubt(const std::string& doubt) {
  std::vector<std::string> words;
  boost::split(words, doubt, boost::is_space());
  std::erase_if(words, [](const std::string& word) {
    const std::string bare = boost::trim_copy_if(word, boost::is_punct());
    return !bare.empty() && boost::is_digit()(bare.front()) && std::ranges::count(bare, '.') < 2;
  });
  return {{true, boost::join(words, " "), "doubt", ""}, {""}};
}

constexpr const char* kAdviceOnMisses = "Make the handler repeatable, or leave these faults out with --skip.";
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

// Ackboard cannot tell which of two commands or files is stricter, so each change counts.
void add_changed_options(const Fingerprints& now, const Fingerprints& before,
                         std::vector<std::string>& found) {
  for (const auto& [name, fingerprint] : before) {
    const std::string lack = "it lacks " + name;
    if (!now.contains(name) && std::ranges::count(found, lack) == 0) found.push_back(lack);
    if (now.contains(name) && now.at(name) != fingerprint) found.push_back("it changes " + name);
  }
  for (const auto& [name, fingerprint] : now) {
    const std::string option = name.substr(0, name.find(' '));
    constexpr std::array kFurtherChecks{"--effects", "--effect",  "--state",
                                        "--older",   "--account", "--sequence"};
    if (!before.contains(name) && std::ranges::count(kFurtherChecks, option) == 0)
      found.push_back("it adds " + name);
  }
}

std::vector<std::string> weakenings_of(const TrialOptions& options, const TrialSummary& now,
                                       const TrialSummary& before) {
  std::vector<std::string> found;
  for (const std::string& check : before.checks) {
    const auto is_kept = [&](const std::string& each) { return matches_stored(options, check, each); };
    // Every trial makes the check that a stored baseline calls --strict.
    if (check == "--strict" || std::ranges::any_of(now.checks, is_kept)) continue;
    const std::size_t at = check.find(kAtLeast);
    const std::string start = at == check.npos ? "" : check.substr(0, at + kAtLeast.size());
    const auto other = now.checks.lower_bound(start);
    if (start.empty() || other == now.checks.end() || !other->starts_with(start)) {
      found.push_back("it lacks " + check);
      continue;
    }
    const std::string amount = other->substr(start.size()), least = check.substr(start.size());
    if (std::strtod(amount.c_str(), nullptr) < std::strtod(least.c_str(), nullptr))
      found.push_back(check.substr(0, at).append(" is ").append(amount).append(" instead of ").append(least));
  }
  for (const std::string& exemption : now.exemptions) {
    // A baseline without fingerprints does not say whether its trial had this option.
    if (!before.fingerprints && exemption == "--real-time") continue;
    // A longer start of a fault's name skips less.
    const auto allows = [&](const std::string& each) {
      return matches_stored(options, each, exemption) ||
             (each.starts_with("--skip ") && exemption.starts_with(each));
    };
    if (std::ranges::none_of(before.exemptions, allows))
      found.push_back((exemption.starts_with("--") ? "it adds " : "it allows ") + exemption);
  }
  if (now.fingerprints && before.fingerprints)
    add_changed_options(*now.fingerprints, *before.fingerprints, found);
  return found;
}

// A miss has no step number, so only its count tells a new one from a known one.
void count_misses(const std::vector<TrialRow>& rows, std::set<KnownFailure>& entries) {
  for (KnownFailure entry : std::exchange(entries, {})) {
    const auto has_it = [&](const TrialRow& row) {
      return row.faults.size() == 1 && row.families.front() == entry.family &&
             row.open_places.contains({Stake::effect, entry.place, entry.kind});
    };
    if (entry.kind == kind_of_doubt(Doubt::not_hit) && entry.family != kCrowdName)
      entry.extent.misses = std::max(1U, static_cast<std::uint32_t>(std::ranges::count_if(rows, has_it)));
    entries.insert(std::move(entry));
  }
}

// The number of misses varies by chance, as when a cache expires, so the stored number has a margin.
void doubt_further_misses(const KnownFailures& before, TrialAnswer& answer) {
  if (!before.fingerprints) return;
  for (const KnownFailure& each : answer.summary.failures) {
    if (each.kind != kind_of_doubt(Doubt::not_hit)) continue;
    const auto misses_in = [&](const std::set<KnownFailure>& entries) {
      std::size_t sum = 0;
      for (const KnownFailure& other : entries) {
        if (other.kind == each.kind && other.family == each.family &&
            is_missed_point(other) == is_missed_point(each))
          sum += other.extent.misses;
      }
      return sum;
    };
    const std::size_t known = misses_in(before.failures), now = misses_in(answer.summary.failures),
                      most = (2 * known) + 2;
    if (known == 0 || now <= most) continue;
    answer.comparison->added.insert(each);
    if (before.are_accepted)
      answer.doubts[std::to_string(now) + " faults of the family \"" + each.family +
                    "\" could not be injected, and the baseline accepts " + std::to_string(most)] =
          kAdviceOnMisses;
  }
}

// A known miss must not excuse a family of which little was tested.
void doubt_missed_families(const std::vector<TrialRow>& rows, TrialAnswer& answer) {
  std::map<std::string, int> surplus;
  for (const TrialRow& row : rows) {
    const bool is_missed =
        row.is_known && row.outcome == Outcome::inconclusive && row.miss != Miss::not_testable;
    surplus[row.families.front()] += is_missed ? 1 : -1;
  }
  for (const auto& [family, missed] : surplus) {
    if (missed > 1)
      answer.doubts["most faults of the family \"" + family + "\" could not be injected"] = kAdviceOnMisses;
  }
}

void excuse_known_doubts(const TrialOptions& options, const std::set<KnownFailure>& known,
                         TrialAnswer& answer) {
  std::erase_if(answer.doubts, [&](const auto& doubt) {
    return doubt.first != kCannotGoOn && sighting_of_doubt(doubt.first).is_among(options, known);
  });
  std::erase_if(answer.questions, [&](Question& question) {
    return std::erase_if(question.doubts,
                         [&](const std::string& each) { return !answer.doubts.contains(each); }) > 0 &&
           question.doubts.empty();
  });
  if (sighting_of_doubt(kSharedTransaction).is_among(options, known)) answer.shares_transactions = false;
  for (std::vector<std::string>* const effects : {&answer.unseen_effects, &answer.unchanged_states})
    std::erase_if(*effects,
                  [&](const std::string& each) { return sighting_of_unseen(each).is_among(options, known); });
}

}  // namespace

void mark_if_known(const TrialOptions& options, TrialRow& row) {
  if (!options.known || row.outcome == Outcome::holds) return;
  std::vector<Sighting> added = sightings_in(row);
  std::erase_if(added, [&](const Sighting& each) { return each.is_known(options); });
  row.is_known = added.empty() && (is_break(row.outcome) || row.doubt != Doubt::slow_start);
  if (added.empty() || !is_break(row.outcome) || !options.known->are_accepted) return;
  for (const DamagedPlace& each : std::exchange(row.damage, {})) {
    const auto is_it = [&](const Sighting& other) {
      return other.own.place == each.place && other.own.kind == each.kind;
    };
    (std::ranges::any_of(added, is_it) ? row.damage : row.accepted_damage).insert(each);
  }
}

bool is_known_difference(const TrialOptions& options, const Run& run, const Deviation& deviation) {
  if (!options.known || !options.known->are_accepted) return false;
  // An inconclusive entry has the kind of its doubt.
  const char* const other_kind = deviation.lacks_usual ? "duplicate" : "missing";
  const std::vector<std::string> families = families_of(options, run);
  return std::ranges::any_of(options.known->failures, [&](const KnownFailure& each) {
    return std::ranges::count(families, each.family) > 0 && each.kind != other_kind &&
           matches_stored(options, each.place, deviation.name());
  });
}

void compare_with_known(const TrialOptions& options, const History& history,
                        const std::vector<TrialRow>& rows, TrialAnswer& answer) {
  answer.summary = demands_of(options, history);
  const std::vector<Sighting> seen = sightings_of_trial(rows, answer);
  for (const Sighting& each : seen) each.add_to(options, answer.summary.failures);
  count_misses(rows, answer.summary.failures);
  if (!options.known) return;
  const KnownFailures& before = *options.known;
  BaselineComparison& result =
      answer.comparison.emplace(BaselineComparison{before.file, before.are_accepted});
  for (const Sighting& each : seen) {
    if (!each.is_known(options)) each.add_to(options, result.added);
  }
  result.weakenings = weakenings_of(options, answer.summary, before);
  const bool has_stopped = !options.keeps_going && std::ranges::any_of(rows, is_new_failure);
  const bool is_whole = !has_stopped && result.weakenings.empty() && !answer.doubts.contains(kCannotGoOn);
  for (KnownFailure entry : before.failures) {
    const auto again = std::ranges::find_if(seen, [&](const Sighting& each) {
      return each.is_of(options, entry) || each.is_miss_like(options, entry);
    });
    if (again != seen.end()) {
      entry.stake = again->own.stake;
      result.known.insert(entry);
    } else if (is_whole && is_gone(entry, rows)) {
      result.gone.insert(entry);
    }
  }
  if (before.are_accepted) {
    excuse_known_doubts(options, before.failures, answer);
    doubt_missed_families(rows, answer);
  }
  doubt_further_misses(before, answer);
  if (before.are_accepted) return;
  for (std::vector<TrialRow>* const list : {&answer.rows, &answer.pairs}) {
    for (TrialRow& row : *list) row.is_known = false;
  }
  if (answer.crowd) answer.crowd->is_known = false;
}

}  // namespace ackboard::trial
