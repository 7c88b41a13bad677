// The building blocks that the text results of run, search, explain and check share.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "explain/diagram/sequence.hpp"
#include "io/scenario/scenario.hpp"
#include "io/text/layout.hpp"
#include "verdict/exit_status.hpp"
#include "verdict/margin_words.hpp"
#include "verdict/repair/advice.hpp"
#include "verdict/run/run_words.hpp"

namespace ackboard {

// "FAIL: " and the sentence, in the colour of the status.
std::string verdict_paragraph(ExitStatus status, std::string_view sentence, const Style& style);

// A blank line, the title and one item for each entry. Empty if there are no entries.
std::string titled_list(std::string_view title, const std::vector<std::string>& entries, const Style& style);

// "Cause: " with the headline, and the numbered steps. Empty if nothing explains the failure.
std::string cause_text(const Sequence& sequence, const Style& style);

// "Fix: ...", the settings and the evidence. Empty if there is no fix.
std::string fix_paragraphs(const std::optional<FixAdvice>& fix, const Style& style);

// The name of the variant, followed by its label in quotes if it has one.
std::string variant_title(const VariantHead& variant);

// The margins of a pass as a table. Empty if there are none.
std::string margins_text(const std::vector<ExplainedMargin>& margins, const Style& style);

// One "Label: meaning." for each of these measures that needs one, without repeats.
std::vector<std::string> measure_definitions(const std::vector<const MeasureKind*>& measures);

}  // namespace ackboard
