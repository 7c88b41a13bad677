#include "verdict/exit_status.hpp"

#include <algorithm>
#include <array>

namespace ackboard {
namespace {

constexpr std::array kMeanings{
    ExitMeaning{ExitStatus::interrupted, "INTERRUPTED",
                "Ctrl-C, SIGTERM or SIGHUP; the results so far are printed"},
    ExitMeaning{ExitStatus::reader_gone, "INTERRUPTED", "the program that read the output closed the pipe"},
    ExitMeaning{ExitStatus::internal_fault, "ERROR",
                "a bug in Ackboard, too little memory, or output that cannot be written"},
    ExitMeaning{ExitStatus::bad_input, "ERROR",
                "invalid arguments, or a scenario that is unreadable or invalid"},
    ExitMeaning{ExitStatus::goal_missed, "FAIL", "a goal is violated, or an expected failure did not occur"},
    ExitMeaning{ExitStatus::budget_ended, "INCONCLUSIVE",
                "a search reached --budget or --max-schedules without a result"},
    ExitMeaning{ExitStatus::inconclusive, "INCONCLUSIVE",
                "no goal is violated, but the test was too weak to show a pass"},
    ExitMeaning{ExitStatus::all_met, "PASS", "every variant passes, or fails as expected"},
};

std::size_t rank(ExitStatus status) {
  const auto place = std::find_if(kMeanings.begin(), kMeanings.end(),
                                  [&](const ExitMeaning& row) { return row.status == status; });
  return static_cast<std::size_t>(place - kMeanings.begin());
}

}  // namespace

std::span<const ExitMeaning> exit_meanings() { return kMeanings; }

ExitStatus worse(ExitStatus left, ExitStatus right) { return rank(left) <= rank(right) ? left : right; }

std::string_view verdict_word(ExitStatus status) { return kMeanings.at(rank(status)).word; }

}  // namespace ackboard
