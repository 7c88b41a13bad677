// A trial of one fault as a sequence diagram: what was on a wire is an arrow, with a cross where it did not
// arrive.
#include <set>
#include <string>
#include <string_view>

#include "report/trace/trace_formats.hpp"
#include "report/trial/try_text.hpp"

namespace ackboard {
namespace {

std::string party_id(trial::Party party) { return "p" + std::to_string(static_cast<int>(party)); }

std::string mermaid_line(const trial::StoryLine& line) {
  const std::string from = party_id(line.crossing.from);
  if (line.kind != trial::StoryLine::Kind::crossing)
    return "Note over " + from + ": " + diagram_text(line.text);
  return from + (line.arrives ? "->>" : "-x") + party_id(line.crossing.to) + ": " +
         diagram_text(line.crossing.what);
}

}  // namespace

std::string_view party_name(trial::Party party, const trial::SourceKind& source) {
  if (party == trial::Party::consumer) return "your consumer";
  return party == trial::Party::second ? "second process" : trial::participant_of(party, source).title;
}

std::string trial_diagram(const trial::TrialRow& row, const trial::SourceKind& source) {
  std::string text = "sequenceDiagram\n";
  std::set<trial::Party> parties;
  for (const trial::StoryLine& line : row.story) parties.insert({line.crossing.from, line.crossing.to});
  for (const trial::Party party : parties)
    text += "  participant " + party_id(party) + " as " + std::string(party_name(party, source)) + "\n";
  for (const trial::StoryLine& line : with_short_output(row.story, 1))
    text += "  " + mermaid_line(line) + "\n";
  return text;
}

}  // namespace ackboard
