#include "report/text/search_table.hpp"

#include <algorithm>
#include <cstddef>
#include <cstdint>
#include <string_view>
#include <utility>

#include "io/text/unit_text.hpp"
#include "report/text/result_text.hpp"
#include "report/text/search_text.hpp"

namespace ackboard {
namespace {

constexpr std::size_t kRowsOfSingles = 12;
constexpr std::size_t kRowsOfSets = 5;

// The last word of a fault's name, and what it means.
struct FaultWord {
  std::string_view word, meaning;
};
constexpr FaultWord kFaultWords[] = {
    {"ack", "the handler's step that sends the <ack>"},
    {"acknowledgment", "the consumer's <ack> itself, in transit or arriving at the broker"},
    {"check", "the handler's step that looks up the deduplication key"},
    {"confirm", "the broker's reply to a publish"},
    {"dispatch", "the broker sends a message to a consumer"},
    {"effect", "the handler's step that does the job's work, such as a charge or a database write"},
    {"lease_end", "the <lease> of a delivery expires"},
    {"record", "the handler's step that inserts the deduplication key"},
    {"processing", "a database or service has processed a request, but has not responded yet"},
};

struct FaultGroup {
  std::vector<FaultPlace> faults;  // one line of the table each
  std::uint64_t failed = 0, tried = 0;
};

// Names of events are written with underscores in files.
std::string spaced(std::string text) {
  std::replace(text.begin(), text.end(), '_', ' ');
  return text;
}

// JSON reports keep the stored name of a fault.
std::string usual_fault_name(std::string name) {
  constexpr std::pair<std::string_view, std::string_view> kPhrases[] = {{" answer", " response"},
                                                                        {" the work", " processing"},
                                                                        {" work", " processing"},
                                                                        {" with ", " during "},
                                                                        {"repeat", "client retry"}};
  for (const auto& [stored, usual] : kPhrases) {
    if (const std::size_t at = name.find(stored); at != std::string::npos)
      name.replace(at, stored.size(), usual);
  }
  return name;
}

std::string fault_cell(const FaultGroup& group, std::size_t at) {
  return (at == 0 ? "" : "+ ") + spaced(usual_fault_name(group.faults[at].kind));
}

std::string groups_as_list(const std::vector<FaultGroup>& groups, const Style& style) {
  std::string text;
  for (const FaultGroup& group : groups) {
    std::string line;
    for (std::size_t at = 0; at < group.faults.size(); ++at)
      line += (at == 0 ? "" : " ") + fault_cell(group, at) + " on " + printable(group.faults[at].place);
    text += paragraph("- ",
                      line + ": " + number_text(group.failed) + " of " + number_text(group.tried) + " failed",
                      style.columns);
  }
  return text;
}

// A list instead where the table does not fit.
std::string groups_as_table(const std::vector<FaultGroup>& groups, const Style& style) {
  std::size_t kinds = 5, places = 5, counts = 6;  // at least as wide as the titles
  for (const FaultGroup& group : groups) {
    counts = std::max(counts, number_text(group.tried).size());
    for (std::size_t at = 0; at < group.faults.size(); ++at) {
      kinds = std::max(kinds, fault_cell(group, at).size());
      places = std::max(places, display_width(printable(group.faults[at].place)));
    }
  }
  if (kinds + places + 2 * counts + 3 * kColumnGap > style.columns) return groups_as_list(groups, style);
  const auto line = [&](const std::string& kind, const std::string& place, const std::string& failed,
                        const std::string& tried) {
    const auto number = [&](const std::string& digits) {
      return std::string(kColumnGap + counts - digits.size(), ' ') + digits;
    };
    return without_end_spaces(padded(kind, kinds + kColumnGap) + padded(place, places) + number(failed) +
                              number(tried)) +
           "\n";
  };
  std::string text = inked(style, Ink::bold, line("fault", "where", "failed", "tried"));
  for (const FaultGroup& group : groups) {
    for (std::size_t at = 0; at < group.faults.size(); ++at) {
      text += line(fault_cell(group, at), printable(group.faults[at].place),
                   at == 0 ? number_text(group.failed) : "", at == 0 ? number_text(group.tried) : "");
    }
  }
  return text;
}

void define_fault_words(const std::vector<FaultGroup>& groups, const ProductTerms& terms,
                        std::vector<std::string>& definitions) {
  for (const FaultWord& entry : kFaultWords) {
    for (const FaultGroup& group : groups) {
      for (const FaultPlace& fault : group.faults) {
        if (!usual_fault_name(fault.kind).ends_with(' ' + std::string(entry.word))) continue;
        add_once(definitions, spaced(std::string(entry.word)) + ": " + in_terms(entry.meaning, terms) + ".");
      }
    }
  }
}

std::string depth_text(const SearchDepth& depth, std::size_t faults, const ProductTerms& terms,
                       std::vector<std::string>& definitions, const Style& style) {
  std::vector<FaultGroup> groups;
  std::uint64_t safe = 0, safe_groups = 0;
  for (const auto& [places, counts] : depth.places) {
    if (counts.broken > 0) {
      groups.push_back({places, counts.broken, counts.broken + counts.safe});
    } else {
      safe += counts.safe;
      ++safe_groups;
    }
  }
  std::stable_sort(groups.begin(), groups.end(), [](const FaultGroup& left, const FaultGroup& right) {
    return left.failed > right.failed;
  });
  const std::size_t rows = faults == 1 ? kRowsOfSingles : kRowsOfSets;
  std::string rest;
  if (groups.size() > rows) {
    rest = "Not shown: " + counted(groups.size() - rows, "more failing group") + ". ";
    groups.resize(rows);
  }
  if (safe > 0)
    rest += "Another " + schedules_text(safe, faults) + ", in " + counted(safe_groups, "group") +
            ", caused no violation. ";
  define_fault_words(groups, terms, definitions);
  return groups_as_table(groups, style) +
         (rest.empty() ? "" : paragraph("", rest + "--format json lists them.", style.columns));
}

}  // namespace

std::string failing_faults_text(const SearchResult& result, const ProductTerms& terms,
                                std::vector<std::string>& definitions, const Style& style) {
  std::string text;
  for (std::size_t faults = 1; faults < result.depths.size(); ++faults) {
    const SearchDepth& depth = result.depths[faults];
    if (depth.broken == 0) continue;
    if (text.empty()) {
      text = "\n" + depth_text(depth, faults, terms, definitions, style);
    } else {
      text += paragraph("",
                        "Of " + schedules_text(depth.schedules, faults) + ", " + number_text(depth.broken) +
                            " also failed.",
                        style.columns);
    }
  }
  return text;
}

}  // namespace ackboard
