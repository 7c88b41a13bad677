// A trial of one fault as a sequence diagram: what was on a wire is an arrow, with a cross where it did not
// arrive.
#include <algorithm>
#include <array>
#include <string>
#include <string_view>

#include "cli/trace/trace_formats.hpp"
#include "cli/try_text.hpp"

namespace ackboard {
namespace {

constexpr std::array kParties{trial::Party::source, trial::Party::guest, trial::Party::second,
                              trial::Party::provider, trial::Party::database};

std::string_view party_name(trial::Party party, trial::Transport transport) {
  switch (party) {
    case trial::Party::source:
      return transport == trial::Transport::webhook ? "webhook sender" : "broker";
    case trial::Party::guest:
      return "your consumer";
    case trial::Party::second:
      return "second process";
    case trial::Party::provider:
      return "payment provider";
    case trial::Party::database:
      return "database";
  }
  return {};
}

std::string party_id(trial::Party party) { return "p" + std::to_string(static_cast<int>(party)); }

std::string line_text(const trial::StoryLine& line) {
  const std::string from = party_id(line.crossing.from);
  if (line.kind != trial::StoryLine::Kind::crossing)
    return "Note over " + from + ": " + diagram_text(line.text);
  return from + (line.arrives ? "->>" : "-x") + party_id(line.crossing.to) + ": " +
         diagram_text(line.crossing.what);
}

}  // namespace

std::string trial_diagram(const trial::TrialRow& row, trial::Transport transport) {
  std::string text = "sequenceDiagram\n";
  for (const trial::Party party : kParties) {
    const bool takes_part =
        std::any_of(row.story.begin(), row.story.end(), [&](const trial::StoryLine& line) {
          return line.crossing.from == party || line.crossing.to == party;
        });
    if (takes_part)
      text += "  participant " + party_id(party) + " as " + std::string(party_name(party, transport)) + "\n";
  }
  for (const trial::StoryLine& line : with_short_output(row.story, 1)) text += "  " + line_text(line) + "\n";
  return text;
}

}  // namespace ackboard
