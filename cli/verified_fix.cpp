#include "cli/verified_fix.hpp"

#include <algorithm>
#include <bitset>
#include <cstddef>
#include <utility>

#include "cli/fix_candidates.hpp"
#include "cli/progress.hpp"
#include "cli/search_text.hpp"
#include "io/counterexample/counterexample.hpp"
#include "io/document/document.hpp"
#include "io/text/quoted_text.hpp"
#include "sim/report.hpp"

namespace ackboard {
namespace {

// Simulated events for checking one change, and for checking all of them.
constexpr std::uint64_t kEventsOfOneCheck = 8'000'000;
constexpr std::uint64_t kEventsOfAllChecks = 32'000'000;
constexpr std::uint64_t kEventsOfOneRun = 1'000'000;
constexpr std::uint64_t kEventsBetweenPolls = 65'536;  // of run_and_judge()

struct FixOutcome {
  MissedGoals violated = 0;
  std::string tried;  // "the same run", "all 201 single faults"
};

// Nothing if the reader rejects a setting, or notes that it has no effect on this board or product.
std::optional<Board> board_with(const Variant& variant, std::uint64_t seed,
                                const std::vector<FixSetting>& settings) {
  ReadOptions options;
  for (const FixSetting& setting : settings) options.set.emplace_back(setting.path, setting.value);
  ReadResult read = read_scenario(document_text(variant_file(variant, "fix", "A fix.", seed)), options);
  if (!read.scenario) return std::nullopt;
  for (const Problem& note : read.scenario->notes) {
    const auto is_noted = [&note](const FixSetting& setting) { return setting.path == note.path; };
    if (std::any_of(settings.begin(), settings.end(), is_noted)) return std::nullopt;
  }
  return std::move(read.scenario->variants.front().board);
}

class FixFinder {
 public:
  FixFinder(const Variant& variant, SearchOptions options) : variant_(variant), options_(std::move(options)) {
    options_.parts = 1;
    options_.part = 0;
    options_.given = nullptr;
    options_.learned = nullptr;
    options_.progress = nullptr;
  }

  // Tries each candidate, then each pair, then all together, until no goal is violated.
  std::optional<VerifiedFix> find() {
    const std::vector<FixCandidate> all = fix_candidates(variant_.board);
    if (all.empty() || variant_.goals.size() > kMostSearchedGoals) return std::nullopt;
    const std::optional<FixOutcome> before = check(variant_.board, true);
    if (!before || before->violated == 0) return std::nullopt;
    violated_before_ = violated_ = before->violated;
    for (const FixCandidate& candidate : all) consider({candidate});
    for (std::size_t first = 0; first < all.size(); ++first) {
      for (std::size_t second = first + 1; second < all.size(); ++second) consider({all[first], all[second]});
    }
    if (all.size() > 2) consider_all_that_matter(all);
    return std::move(best_);
  }

 private:
  [[nodiscard]] bool is_stopped() const { return options_.stop && options_.stop(); }

  std::optional<FixOutcome> check(const Board& board, bool is_original) {
    if (events_ >= kEventsOfAllChecks || is_stopped()) return std::nullopt;
    std::uint64_t polls = 0;
    const RunReport report = run_and_judge(board, options_.seed, variant_.goals, [&](const RunProgress&) {
      return ++polls * kEventsBetweenPolls < kEventsOfOneRun && !is_stopped();
    });
    events_ += std::max(report.outcome.events, polls * kEventsBetweenPolls);
    if (report.interrupted) return std::nullopt;
    if (is_original) hits_before_ = report.faults;
    for (std::size_t at = 0; at < hits_before_.size(); ++at) {
      if (hits_before_[at] > 0 && report.faults.at(at) == 0) return std::nullopt;  // it only dodges the fault
    }
    if (options_.most_faults > 0) return check_schedules(board, report.outcome.events, is_original);
    FixOutcome outcome{0, "the same run"};
    for (std::size_t at = 0; at < report.goals.size(); ++at)
      outcome.violated |= MissedGoals{report.goals[at].met ? 0U : 1U} << at;
    return outcome;
  }

  // A large board gets only its first schedules. The original must fail within a quarter of those, so that a
  // longer handler cannot push the counterexample out of reach.
  std::optional<FixOutcome> check_schedules(const Board& board, std::uint64_t events, bool is_original) {
    SearchOptions options = options_;
    events = std::max<std::uint64_t>(events, 1);
    options.most_schedules = std::max<std::uint64_t>(kEventsOfOneCheck / events / (is_original ? 4 : 1), 1);
    options.event_limit = events * 20 + 100'000;
    // A change that fails anyway needs no other timings.
    if (!is_original && options.timings == Timings::all) options.timings = Timings::until_violation;
    const SearchResult result = search(board, variant_.goals, options);
    events_ += (result.schedules() + result.timings.safe + result.timings.broken) * events;
    if ((!result.exhausted && !result.reached_limit) || !result.fault.empty()) return std::nullopt;
    FixOutcome outcome{0, tried_schedules_text(result)};
    if (outcome.tried.empty()) return std::nullopt;
    if (result.timings.safe > 0 && result.timings.broken == 0) outcome.tried += " and their races";
    for (const Break& found : result.breaks) outcome.violated |= found.bit;
    return outcome;
  }

  std::optional<FixOutcome> check(const std::vector<FixCandidate>& chosen) {
    if (events_ >= kEventsOfAllChecks) return std::nullopt;
    events_ += kEventsOfAllChecks / 200;  // for reading the board
    const auto board = board_with(variant_, options_.seed, settings_of_candidates(variant_.board, chosen));
    return board ? check(*board, false) : std::nullopt;
  }

  [[nodiscard]] bool is_improvement(const std::optional<FixOutcome>& outcome) const {
    return outcome && (outcome->violated & ~violated_before_) == 0 &&
           std::bitset<64>(outcome->violated).count() < std::bitset<64>(violated_).count();
  }

  void consider(const std::vector<FixCandidate>& chosen) {
    if (violated_ == 0) return;
    const std::optional<FixOutcome> outcome = check(chosen);
    if (is_improvement(outcome)) accept(chosen, *outcome);
  }

  // Starts from all candidates, and drops each one that makes no difference.
  void consider_all_that_matter(std::vector<FixCandidate> chosen) {
    if (violated_ == 0) return;
    std::erase_if(chosen, [this](const FixCandidate& each) {
      return !board_with(variant_, options_.seed, settings_of_candidates(variant_.board, {each}));
    });
    std::optional<FixOutcome> outcome = check(chosen);
    if (!is_improvement(outcome)) return;
    for (std::size_t at = chosen.size(); at-- > 0;) {
      std::vector<FixCandidate> fewer = chosen;
      fewer.erase(fewer.begin() + static_cast<std::ptrdiff_t>(at));
      std::optional<FixOutcome> without = check(fewer);
      if (events_ >= kEventsOfAllChecks || is_stopped()) return;  // some of the advice might be needless
      if (!without || without->violated != outcome->violated) continue;
      chosen = std::move(fewer);
      outcome = std::move(without);
    }
    accept(chosen, *outcome);
  }

  [[nodiscard]] std::string labels_of(MissedGoals goals) const {
    std::vector<std::string> labels;
    for (std::size_t at = 0; at < variant_.goals.size(); ++at) {
      if ((goals >> at & 1U) != 0) labels.push_back(in_quotes(variant_.goals[at].measure->label));
    }
    if ((goals & kUnsettled) != 0) labels.emplace_back("\"Settled\"");
    return listed(labels);
  }

  void accept(const std::vector<FixCandidate>& chosen, const FixOutcome& outcome) {
    violated_ = outcome.violated;
    VerifiedFix fix{{}, settings_of_candidates(variant_.board, chosen), {}};
    for (const FixCandidate& candidate : chosen) fix.advice.push_back(candidate.advice);
    fix.evidence = "Checked by simulating " + outcome.tried + " with this change: " +
                   (violated_ == 0 ? "every goal passes."
                                   : "it fixes " + labels_of(violated_before_ & ~violated_) + ", but not " +
                                         labels_of(violated_) + ".");
    best_ = std::move(fix);
  }

  const Variant& variant_;
  SearchOptions options_;  // most_faults is 0 for a single run
  std::vector<std::uint32_t> hits_before_;
  MissedGoals violated_before_ = 0;
  MissedGoals violated_ = 0;  // with the best fix so far
  std::uint64_t events_ = 0;
  std::optional<VerifiedFix> best_;
};

}  // namespace

std::optional<VerifiedFix> fix_for_run(const Variant& variant, std::uint64_t seed) {
  SearchOptions options;
  options.seed = seed;
  options.most_faults = 0;
  options.stop = interrupted;
  return FixFinder(variant, std::move(options)).find();
}

std::optional<VerifiedFix> fix_for_search(const Variant& variant, const SearchOptions& options) {
  return FixFinder(variant, options).find();
}

std::vector<std::string> fix_sentences(const VerifiedFix& fix) {
  std::vector<std::string> sentences = fix.advice;
  for (const FixSetting& setting : fix.settings)
    sentences.push_back("Set " + setting.path + " to " + setting.value + ".");
  sentences.push_back(fix.evidence);
  return sentences;
}

}  // namespace ackboard
