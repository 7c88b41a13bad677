// The building blocks that the text results of run, search, explain and check share.
#pragma once

#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "cli/exit_status.hpp"
#include "cli/terminal.hpp"
#include "cli/verified_fix.hpp"
#include "io/scenario/scenario.hpp"
#include "sim/board.hpp"

namespace ackboard {

// "FAIL: " and the sentence, in the colour of the status.
std::string verdict_paragraph(ExitStatus status, std::string_view sentence, const Style& style);

// A blank line, the title and one item for each entry. Empty if there are no entries.
std::string titled_list(std::string_view title, const std::vector<std::string>& entries, const Style& style);

// "Fix: ...", the settings and the evidence. Empty if there is no fix.
std::string fix_paragraphs(const std::optional<VerifiedFix>& fix, const Style& style);

// The name of the variant, followed by its label in quotes if it has one.
std::string variant_title(const VariantHead& variant);

// One line that says that a rollback undoes a charge on this board. Empty unless a provider hosts a handler.
std::string hosted_provider_line(const Board& board);
std::string hosted_provider_line(const Scenario& scenario);  // of the first variant that has one

// The same line once for these files. Empty if there are none.
std::string hosted_provider_line(const std::vector<std::string>& files);

// Adds the entry unless it is empty or already there.
void add_once(std::vector<std::string>& entries, const std::string& entry);

}  // namespace ackboard
