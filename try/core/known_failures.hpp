// Failures as data, and the --baseline that lists the known ones. No line of code, step number or sentence
// is a part of a failure's identity, so it survives moved lines and added queries.
#pragma once

#include <cstdint>
#include <map>
#include <optional>
#include <set>
#include <string>
#include <tuple>
#include <vector>

namespace ackboard::trial {

// How much a damage matters, worst first.
enum class Stake : std::uint8_t { overcharge, money, effect, mail };

struct DamagedPlace {
  Stake stake = Stake::effect;
  std::string place;  // "/v1/charges", "orders.status" or "mail[subject=Receipt]"
  std::string kind;   // "duplicate", "missing", "wrong"; reports keep these names

  friend auto operator<=>(const DamagedPlace&, const DamagedPlace&) = default;
};

// How far a damage goes. A known failure excuses no greater extent than its own.
struct Extent {
  std::uint32_t effects = 1;  // the requests, messages, mails or rows of one payment there without faults
  std::uint32_t misses = 1;   // the single faults that were not injected
  bool has_several_payments = false, has_several_repeats = false;
};

// The fingerprints of the options that decide what a trial sends and observes, by name: "--effect credit".
using Fingerprints = std::map<std::string, std::string>;

// One damage, with a family of faults that causes it.
struct KnownFailure {
  bool is_inconclusive = false;
  std::string place, kind;
  std::string family;  // "crash", "concurrent" or "fail of mail"; empty for a doubt about the whole trial
  Extent extent{};     // it is no part of the failure's identity
  Stake stake = Stake::effect;  // it only orders a list, and is not stored

  [[nodiscard]] auto identity() const { return std::tie(is_inconclusive, place, kind, family); }
  bool operator<(const KnownFailure& other) const { return identity() < other.identity(); }
};

// What a trial found and demanded, as far as a later trial compares itself with it.
struct TrialSummary {
  std::string source;  // the option that selects it, such as "cron"
  std::set<KnownFailure> failures;
  std::set<std::string> checks;              // a later trial must have each of these: "--smtp"
  std::set<std::string> exemptions;          // and no others than these: "--skip replay"
  std::optional<Fingerprints> fingerprints;  // a baseline without them has no extents either
};

// --baseline.
struct KnownFailures : TrialSummary {
  std::string file;
  bool are_accepted = false;  // --fail-on regression
  // Up to 0.2, a trial without a contract stored "ledger" for "ledger[kind=debit]", and "/v1/charges" for its
  // amount.
  bool has_whole_places = false;
};

struct BaselineComparison {
  std::string file;
  bool accepts_known = false;
  std::set<KnownFailure> known{}, added{}, gone{};
  std::vector<std::string> weakenings{};  // "it adds --skip replay"
};

}  // namespace ackboard::trial
