#include "cli/search_text.hpp"

#include <algorithm>
#include <utility>
#include <vector>

#include "cli/shell_words.hpp"
#include "levels/text/unit_text.hpp"
#include "levels/values/goal_text.hpp"
#include "sim/search/search.hpp"

namespace ackboard {
namespace {

std::string noun_words(std::uint64_t count, std::size_t faults) {
  const char* plural = count == 1 ? "" : "s";
  if (faults == 1) return std::string("single fault") + plural;
  if (faults == 2) return std::string("pair") + plural;
  return std::string("set") + plural + " of " + std::to_string(faults) + " faults";
}

}  // namespace

std::string schedules_text(std::uint64_t count, std::size_t faults) {
  return number_text(count) + " " + noun_words(count, faults);
}

namespace {

// "all 131 single faults and all 11,650 pairs".
std::string tried_words(const SearchResult& result, std::string_view all) {
  std::vector<std::string> parts;
  for (std::size_t faults = 1; faults < result.depths.size(); ++faults) {
    const std::uint64_t count = result.depths[faults].schedules;
    const std::optional<std::uint64_t> total = result.depths[faults].total;
    if (count == 0) continue;
    const bool is_one = count == 1 && !all.empty();
    const bool is_part = total && *total > count;
    parts.push_back(is_one    ? "the only " + noun_words(1, faults)
                    : is_part ? number_text(count) + " of " + schedules_text(*total, faults)
                              : std::string(all) + schedules_text(count, faults));
  }
  return listed(parts);
}

// The faults of the file may hit as well.
std::string no_more_faults(const ScenarioSearch& whole) {
  return whole.keeps_faults ? "a further fault" : "a fault";
}

std::size_t fewest_faults(const VariantSearch& search) {
  std::size_t fewest = SIZE_MAX;
  for (const BrokenGoal& broken : search.broken) fewest = std::min(fewest, broken.found.faults.size());
  return fewest;
}

std::string end_words(const VariantSearch& search, const ScenarioSearch& whole) {
  if (search.result.endless) return "a run that never settles has no last moment for another fault";
  if (search.result.reached_limit)
    return "the limit of " + number_text(*whole.most_schedules) + " was reached";
  if (whole.end == SearchEnd::interrupted) return "it was interrupted";
  if (search.result.out_of_memory) return "there was not enough memory for more";
  return "the budget of " + whole.budget + " ended";
}

}  // namespace

std::string verdict_words(const VariantSearch& search, const ScenarioSearch& whole) {
  const std::string tried = tried_words(search.result, search.result.exhausted ? "all " : "");
  if (search.broken.empty()) {
    if (!search.result.exhausted) {
      if (search.result.depths.empty()) {
        return "is not known: not even the run without a fault came to its end";
      }
      return tried.empty() ? "is not known: only the run without a fault was tried"
                           : "is not known: no break was found in " + tried;
    }
    return tried.empty() ? "holds without a fault" : "holds under " + tried;
  }
  const std::size_t fewest = fewest_faults(search);
  if (fewest == 0) return "misses a goal even without " + no_more_faults(whole);
  if (fewest == 1) return "breaks under a single fault";
  return "breaks under " + (fewest == 2 ? "a pair of" : "a set of " + std::to_string(fewest)) + " faults";
}

std::string goal_words(const BrokenGoal& broken) {
  if (!broken.goal) return "its end (it does not settle)";
  return std::string(broken.goal->measure->label) + " (goal: " + goal_phrase(*broken.goal) + ")";
}

std::string missed_words(const BrokenGoal& broken, const Board& board, const ScenarioSearch& whole) {
  const Duration until = board.until;
  std::string text = until == kEndless ? "It never settles" : "It had not settled by " + exact_text(until);
  if (broken.goal) {
    const MeasureKind& measure = *broken.goal->measure;
    text = std::string(measure.label) + ": " +
           (broken.is_counted ? measure_text(*broken.goal, broken.value) : "missed, not counted to the end") +
           " (goal: " + goal_phrase(*broken.goal) + ")";
  }
  const std::size_t faults = broken.found.faults.size();
  if (faults == 0) return text + ", even without " + no_more_faults(whole) + ".";
  return text + (faults == 1 ? " after one fault:" : " after " + std::to_string(faults) + " faults:");
}

namespace {

// "11,782 schedules: 4,100 were run, 7,682 were found equal to one of them. Every schedule was tried."
std::string effort_words(const VariantSearch& search, const ScenarioSearch& whole) {
  std::uint64_t schedules = 0;
  std::uint64_t run = 0;
  for (const SearchDepth& depth : search.result.depths) {
    schedules += depth.schedules;
    run += depth.states;
  }
  const std::uint64_t equal = schedules > run ? schedules - run : 0;
  std::string text = number_text(schedules) + (schedules == 1 ? " schedule: " : " schedules: ") +
                     number_text(run) + (run == 1 ? " was run" : " were run");
  if (equal > 0)
    text += ", " + number_text(equal) + (equal == 1 ? " was" : " were") + " found equal to one of them";
  if (search.result.exhausted) return text + ". Every schedule was tried.";
  return text + ". Not every schedule was tried: " + end_words(search, whole) + ".";
}

// "29 other single faults and 7,000 pairs break it too."
std::string others_words(const BrokenGoal& broken, const VariantSearch& search) {
  std::vector<std::string> parts;
  std::uint64_t sum = 0;
  for (std::size_t faults = 1; faults < broken.found.also_broken.size(); ++faults) {
    const std::uint64_t count = broken.found.also_broken[faults];
    if (count == 0) continue;
    sum += count;
    const bool is_size_of_found = faults == broken.found.faults.size();
    parts.push_back(number_text(count) + (is_size_of_found ? " other " : " ") + noun_words(count, faults));
  }
  if (sum > 0) return listed(parts) + (sum == 1 ? " breaks it too." : " break it too.");
  return search.result.exhausted ? "Nothing else that was tried breaks it." : "";
}

// Where a goal is missed without any fault, and the file has faults that it may count on; else empty.
std::string missing_faults_words(const VariantSearch& search, const ScenarioSearch& whole) {
  const auto& left_out = whole.without_faults;
  const bool has_faults = std::find(left_out.begin(), left_out.end(), search.variant->name) != left_out.end();
  if (!has_faults || search.broken.empty() || fewest_faults(search) > 0) return {};
  return "Its goals may count on the faults of the file, which were left out; --with-faults keeps them.";
}

// "mini-board.broken.json: ..." or why nothing was written; empty if that was not asked for.
std::string written_words(const ScenarioSearch& search) {
  if (!search.written) return search.not_written;
  const WrittenFile& written = *search.written;
  const BrokenGoal& broken = written.of->broken.front();
  std::string text = printable(written.file) + " shows how " + printable(written.of->variant->name) +
                     " misses " + printable(goal_words(broken));
  if (written.jobs < written.jobs_before) {
    text += ", with " + counted(written.jobs, "job") + " instead of " + number_text(written.jobs_before);
  }
  if (!written.faults.empty()) text += ": " + printable(listed(written.faults));
  text += ".";
  if (written.end == ShrinkEnd::finished) return text;
  return text + " (Fewer jobs might do; looking for them ended " +
         (written.end == ShrinkEnd::limit ? "after " + number_text(written.most_schedules) + " schedules.)"
                                          : "with the budget, or when it was interrupted.)");
}

// ---- the map: which kinds of faults at which places are safe, and which break a goal ----

constexpr std::string_view kMargin = "  ";

struct Row {
  std::vector<std::string> kinds, places;  // a line for each fault
  std::string safe, broken;
  bool breaks = false;
};

struct Widths {
  std::size_t kind = 5, place = 5, safe = 4, broken = 6;  // those of the titles
  [[nodiscard]] std::size_t sum() const {
    return kMargin.size() + kind + place + safe + broken + 3 * kColumnGap;
  }
};

using PlaceRow = std::pair<std::vector<FaultPlace>, SafeAndBroken>;

std::vector<PlaceRow> sorted_places(const SearchDepth& depth) {
  std::vector<PlaceRow> places(depth.places.begin(), depth.places.end());
  std::stable_sort(places.begin(), places.end(), [](const PlaceRow& left, const PlaceRow& right) {
    return left.second.broken > right.second.broken;
  });
  return places;
}

// Names of what parts handle are written with underscores in files.
std::string spaced(std::string text) {
  std::replace(text.begin(), text.end(), '_', ' ');
  return text;
}

Row row_of(const PlaceRow& place) {
  Row row;
  for (const FaultPlace& fault : place.first) {
    row.kinds.push_back((row.kinds.empty() ? "" : "+ ") + spaced(fault.kind));
    row.places.push_back(printable(fault.place));
  }
  row.safe = number_text(place.second.safe);
  row.broken = number_text(place.second.broken);
  row.breaks = place.second.broken > 0;
  return row;
}

Widths widths_of(const std::vector<Row>& rows) {
  Widths widths;
  for (const Row& row : rows) {
    for (const std::string& kind : row.kinds) widths.kind = std::max(widths.kind, display_width(kind));
    for (const std::string& place : row.places) widths.place = std::max(widths.place, display_width(place));
    widths.safe = std::max(widths.safe, row.safe.size());
    widths.broken = std::max(widths.broken, row.broken.size());
  }
  return widths;
}

std::string right_aligned(const std::string& text, std::size_t width) {
  return std::string(width > text.size() ? width - text.size() : 0, ' ') + text;
}

std::string line_of(std::string_view kind, std::string_view place, const Widths& widths) {
  return std::string(kMargin) + padded(kind, widths.kind) + std::string(kColumnGap, ' ') +
         padded(place, widths.place) + std::string(kColumnGap, ' ');
}

std::string table_text(const std::vector<Row>& rows, const Widths& widths, const Style& style) {
  const auto counts = [&](const std::string& safe, const std::string& broken) {
    return right_aligned(safe, widths.safe) + std::string(kColumnGap, ' ') +
           right_aligned(broken, widths.broken);
  };
  std::string text = line_of("fault", "place", widths) + counts("safe", "broken") + "\n";
  text += std::string(kMargin) + std::string(widths.sum() - kMargin.size(), '-') + "\n";
  for (const Row& row : rows) {
    for (std::size_t at = 0; at < row.kinds.size(); ++at) {
      std::string line = line_of(row.kinds[at], row.places[at], widths);
      if (at == 0) line += counts(row.safe, row.broken);
      text += inked(style, row.breaks ? Ink::red : Ink::plain, without_end_spaces(line)) + "\n";
    }
  }
  return text;
}

// Where a table does not fit.
std::string list_text(const std::vector<Row>& rows, const Style& style) {
  std::string text;
  for (const Row& row : rows) {
    std::string line;
    for (std::size_t at = 0; at < row.kinds.size(); ++at) {
      line += (line.empty() ? "" : " ") + row.kinds[at] + " on " + row.places[at];
    }
    text += paragraph(kMargin, line + ": " + row.safe + " safe, " + row.broken + " broken", style.columns);
  }
  return text;
}

// A table of the schedules of `faults` faults, what breaks most first. At most `rows` of it, and how many
// more there are. Empty if there is nothing to show.
std::string fault_map_text(const SearchDepth& depth, std::size_t faults, std::size_t rows,
                           const Style& style) {
  std::vector<PlaceRow> places = sorted_places(depth);
  const std::size_t all = places.size();
  if (all == 0) return {};
  if (all > rows) places.resize(rows);
  std::vector<Row> shown;
  for (const PlaceRow& place : places) shown.push_back(row_of(place));
  const Widths widths = widths_of(shown);
  std::string text =
      widths.sum() <= style.columns ? table_text(shown, widths, style) : list_text(shown, style);
  if (all > rows) {
    const std::string more = number_text(all - rows);
    const char* what = faults == 1   ? " more places"
                       : faults == 2 ? " more pairs of places"
                                     : " more sets of places";
    text += paragraph(kMargin, "and " + more + what + "; --format json lists all", style.columns);
  }
  return text;
}

constexpr std::size_t kRowsOfSingles = 40;

constexpr std::size_t kRowsOfSets = 5;

std::string names_of_kinds(const std::vector<const FaultKind*>& kinds) {
  std::vector<std::string> names;
  for (const FaultKind* kind : kinds) names.emplace_back(kind->name);
  return listed(names);
}

std::string conditions_words(const ScenarioSearch& search) {
  const SearchOptions& options = search.options;
  const std::string most = std::to_string(options.most_faults);
  std::string text = "seed " + std::to_string(options.seed) + "; every ";
  if (options.most_faults == 1) {
    text += "single fault of " + names_of_kinds(options.kinds);
  } else if (options.kinds_together.empty()) {
    text += "set of up to " + most + " faults of " + names_of_kinds(options.kinds);
  } else {
    text += "single fault of " + names_of_kinds(options.kinds) + ", and every set of up to " + most + " of " +
            names_of_kinds(options.kinds_together);
  }
  const Duration restart = search.options.restart_after;
  const auto is_crash = [](const FaultKind* kind) { return kind->is_crash; };
  const bool crashes = std::any_of(search.options.kinds.begin(), search.options.kinds.end(), is_crash);
  if (crashes)
    text += restart == kEndless ? "; what crashes stays down"
                                : "; what crashes is up again after " + exact_text(restart);
  const auto amount_of = [&](std::string_view name) {
    const auto kind = std::find_if(options.kinds.begin(), options.kinds.end(),
                                   [name](const FaultKind* each) { return each->name == name; });
    // On a board on which nothing is held.
    return kind == options.kinds.end() ? "" : exact_text((*kind)->searched_amounts(Board()).front());
  };
  const bool forgets = std::any_of(
      search.variants.begin(), search.variants.end(),
      [](const VariantSearch& each) { return each.variant->board.longest_memory > Duration::zero(); });
  if (const std::string pause = amount_of("repeat"); !pause.empty())
    text += "; a user asks again after " + pause +
            (forgets ? ", and in others when the queue has forgotten the first time" : "");
  if (const std::string more = amount_of("slow"); !more.empty())
    text += "; a part that is slow takes " + more + " and the longest lease more";
  text += search.keeps_faults ? "; the faults of the file hit as well" : "; without the faults of the file";
  return text;
}

std::string heading_text(const ScenarioSearch& search, const Style& style) {
  std::string text = inked(style, Ink::bold, printable(search.name)) + "\n";
  if (!search.summary.empty()) text += paragraph("", printable(search.summary), style.columns);
  text += inked(style, Ink::faint, paragraph("", conditions_words(search), style.columns));
  if (!search.without_goals.empty()) {
    std::vector<std::string> names;
    for (const std::string& name : search.without_goals) names.push_back(printable(name));
    const std::string sentence = "Left out, because " +
                                 std::string(names.size() == 1 ? "it has" : "they have") +
                                 " no goals to break: " + listed(names) + ".";
    text += paragraph("", sentence, style.columns);
  }
  if (search.left_out.empty()) return text;
  std::vector<std::string> names;
  for (const std::string& name : search.left_out) names.push_back(printable(name));
  const std::string sentence = "Left out, because " + std::string(names.size() == 1 ? "it is" : "they are") +
                               " there to fail: " + listed(names) + ". --variant " + names.front() +
                               " searches " + (names.size() == 1 ? "it." : "the first of them.");
  return text + paragraph("", sentence, style.columns);
}

std::string title_of(const Variant& variant) {
  if (variant.label == variant.name) return printable(variant.name);
  return printable(variant.name) + " (" + printable(variant.label) + ")";
}

Ink ink_of(const VariantSearch& search) {
  if (!search.broken.empty()) return Ink::red;
  return search.result.exhausted && search.doubts.empty() ? Ink::green : Ink::yellow;
}

// With the first goal that these faults break.
bool are_causes_told(const BrokenGoal& broken, const VariantSearch& search) {
  const auto alike = [&](const BrokenGoal& each) {
    return each.faults == broken.faults && each.causes == broken.causes;
  };
  return &*std::find_if(search.broken.begin(), search.broken.end(), alike) != &broken;
}

std::string broken_text(const BrokenGoal& broken, const VariantSearch& search, const ScenarioSearch& whole,
                        const Style& style) {
  std::string text =
      "\n" + paragraph("  ", missed_words(broken, search.variant->board, whole), style.columns);
  for (const std::string& words : broken.faults) text += paragraph("  - ", printable(words), style.columns);
  if (!are_causes_told(broken, search)) {
    for (const std::string& cause : broken.causes) text += paragraph("  ", printable(cause), style.columns);
  }
  const std::string others = others_words(broken, search);
  return others.empty() ? text : text + paragraph("  ", others, style.columns);
}

std::string maps_text(const VariantSearch& search, const Style& style) {
  std::string text;
  const std::vector<SearchDepth>& depths = search.result.depths;
  for (std::size_t faults = 1; faults < depths.size(); ++faults) {
    if (depths[faults].broken == 0) continue;
    const std::string title = schedules_text(depths[faults].schedules, faults) + ", " +
                              number_text(depths[faults].broken) + " broken";
    const std::size_t rows = faults == 1 ? kRowsOfSingles : kRowsOfSets;
    text +=
        "\n  " + inked(style, Ink::bold, title) + "\n" + fault_map_text(depths[faults], faults, rows, style);
  }
  return text;
}

constexpr std::string_view kOneSeedWords =
    "Chance decides a part of this board, and one seed was searched; --seed N searches another.";

std::string variant_text(const VariantSearch& search, const ScenarioSearch& whole, const Style& style) {
  const std::string verdict = title_of(*search.variant) + " " + verdict_words(search, whole) + ".";
  std::string text = "\n" + inked(style, ink_of(search), paragraph("", verdict, style.columns));
  text += paragraph("  ", effort_words(search, whole), style.columns);
  const std::string hint = missing_faults_words(search, whole);
  if (!hint.empty()) text += paragraph("  ", hint, style.columns);
  if (!search.doubts.empty())
    text += paragraph("  ", "That proves nothing: " + listed(search.doubts) + ".", style.columns);
  if (search.draws > 0) text += paragraph("  ", kOneSeedWords, style.columns);
  for (const BrokenGoal& broken : search.broken) text += broken_text(broken, search, whole, style);
  return text + maps_text(search, style);
}

}  // namespace

std::string search_text(const ScenarioSearch& search, const Style& style) {
  std::string text = heading_text(search, style);
  for (const VariantSearch& variant : search.variants) text += variant_text(variant, search, style);
  const std::string written = written_words(search);
  if (!written.empty()) text += "\n" + paragraph("", written, style.columns);
  // A command is copied, so it has a line of its own, however long.
  if (search.written) text += "Run it: ackboard run " + file_word(search.written->file) + "\n";
  return text;
}

}  // namespace ackboard
