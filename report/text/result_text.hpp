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

inline constexpr std::size_t kScreenLines = 24;  // the most that a usual failure takes without --verbose

// How many rows of the terminal the text takes.
std::size_t screen_lines(std::string_view text, const Style& style);

// The label and as much of the text as fits on its line.
std::string one_line(const std::string& label, const std::string& text, const Style& style);

// An "Also:" for each cause. They are cut to one line each if the screen has no room for more.
std::string other_cause_lines(const std::vector<std::string>& causes, std::size_t used_lines,
                              const Style& style);

// "Title: one; another". Empty if there are no items.
std::string run_on_list(const std::string& title, const std::vector<std::string>& items, const Style& style);

// A faint paragraph that says how to see more.
std::string hint_paragraph(std::string_view text, const Style& style);

// "FAIL: " and the sentence, in the colour of the status.
std::string verdict_paragraph(ExitStatus status, std::string_view sentence, const Style& style);

// A blank line, the title and one item for each entry. Empty if there are no entries.
std::string titled_list(std::string_view title, const std::vector<std::string>& entries, const Style& style);

// "Cause: " with the headline, and the numbered steps. Empty if nothing explains the failure.
std::string cause_text(const Sequence& sequence, const Style& style);

// "Fix: ...", the settings and the evidence. Empty if there is no fix.
std::string fix_paragraphs(const std::optional<FixAdvice>& fix, const Style& style);

// The same, but without the settings if they do not fit on a screen of which `used_lines` are taken.
std::string fitted_fix_paragraphs(std::optional<FixAdvice> fix, std::size_t used_lines, const Style& style);

// The name of the variant, followed by its label in quotes if it has one.
std::string variant_title(const VariantHead& variant);

// The margins of a pass as a table. Empty if there are none.
std::string margins_text(const std::vector<ExplainedMargin>& margins, const Style& style);

// One "Label: meaning." for each of these measures that needs one, without repeats.
std::vector<std::string> measure_definitions(const std::vector<const MeasureKind*>& measures);

}  // namespace ackboard
