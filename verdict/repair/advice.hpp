// The fix that `run`, `search` and `explain` suggest beside a violation, in words.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/search/search.hpp"
#include "verdict/context.hpp"
#include "verdict/search_verdict.hpp"

namespace ackboard {

// A value of a scenario file, as --set takes it.
struct FixSetting {
  std::string path, value;
};

struct FixAdvice {
  std::vector<std::string> advice;  // one sentence for each change to the design
  std::vector<FixSetting> settings;
  std::string evidence;  // a sentence that says what was simulated with these settings, and the result
  // Sentences about further changes that the run does not need, but without which the search fails.
  std::vector<std::string> guards{};
};

struct Repair;

// The evidence also gets the repair's added cost and its cautions.
FixAdvice advice_of(const Variant& original, const Repair& repair, std::string evidence);
// FixAdvice::guards for the changes of `whole` that are not in `needed`.
std::vector<std::string> guards_of(const Variant& original, const Repair& whole, const Repair& needed,
                                   const std::string& evidence);

// Advice for a variant whose run fails with its own faults and this seed. That run passes with the advice,
// and fails if any of its changes is left out. With Context::advice, free advice is reused without another
// search, and the search confirms new advice only while the command's budget lasts.
std::optional<FixAdvice> fix_for_run(const Variant& variant, std::uint64_t seed, const Context& context);

// Advice for a variant from variant_to_search(), whose search with these options has failed. `in_file` is
// that variant with its own faults, whose run the advice must not make worse. The search passes with the
// advice. There is none once the command has spent its budget.
std::optional<FixAdvice> fix_for_search(const Variant& variant, const Variant& in_file,
                                        const JudgedSearch& failed, const SearchOptions& options,
                                        AdviceLedger& ledger);

// Points to `ackboard fix`, after advice or in its place.
std::string fix_command_sentence(const VariantHead& variant, bool has_advice);

// "Duplicates" and "Lost writes", with the quotes. Null stands for a run that never finishes.
std::string goal_labels(const std::vector<const MeasureKind*>& measures);

// The advice, one "Set PATH to VALUE." for each setting, the evidence, and the guards.
std::vector<std::string> fix_sentences(const FixAdvice& fix);

}  // namespace ackboard
