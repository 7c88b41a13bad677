// The fix that `run`, `search` and `explain` suggest beside a violation. `ackboard fix` searches further.
#pragma once

#include <cstdint>
#include <optional>
#include <string>
#include <vector>

#include "io/scenario/scenario.hpp"
#include "sim/search/search.hpp"
#include "verdict/context.hpp"

namespace ackboard {

// A value of a scenario file, as --set takes it.
struct FixSetting {
  std::string path, value;
};

struct VerifiedFix {
  std::vector<std::string> advice;  // one sentence for each change to the design
  std::vector<FixSetting> settings;
  std::string evidence;  // a sentence that says what was simulated with these settings, and the result
};

// A fix for the run of `variant` with its own faults and this seed. With the fix, those faults still occur,
// at least one violated goal passes, and no other goal fails. Returns nothing if no known change achieves
// that.
std::optional<VerifiedFix> fix_for_run(const Variant& variant, std::uint64_t seed, const Context& context);

// The same for every schedule of up to options.most_faults faults. The work is bounded by a number of events,
// so the result is the same on every machine unless options.stop ends it. `file` is `variant` with the file's
// traffic; the evidence says whether that still fails.
std::optional<VerifiedFix> fix_for_search(const Variant& variant, const Variant& file,
                                          const SearchOptions& options);

// "Duplicates" and "Lost writes", with the quotes. Null stands for a run that never finishes.
std::string goal_labels(const std::vector<const MeasureKind*>& measures);

// The advice, one "Set PATH to VALUE." for each setting, and the evidence.
std::vector<std::string> fix_sentences(const VerifiedFix& fix);

}  // namespace ackboard
