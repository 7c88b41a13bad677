#include "verdict/search/coverage_notes.hpp"

#include <algorithm>
#include <map>

#include "io/scenario/unchecked_effects.hpp"
#include "io/text/layout.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/unit_text.hpp"

namespace ackboard {
namespace {

// "12 of 14 steps, 3 of 3 branches and 1 of 1 scan". Empty if there are only steps.
std::string reached_words(const std::vector<CoveragePoint>& points) {
  struct Count {
    std::size_t reached = 0, all = 0;
  };
  std::map<CoveragePoint::Kind, Count> counts;
  for (const CoveragePoint& point : points) {
    ++counts[point.kind].all;
    counts[point.kind].reached += point.is_reached ? 1 : 0;
  }
  if (counts.size() < 2) return {};
  std::vector<std::string> parts;
  for (const auto& [kind, count] : counts) {
    std::string noun(name_of(kind));
    if (count.all > 1) noun += kind == CoveragePoint::Kind::branch ? "es" : "s";
    parts.push_back(std::to_string(count.reached) + " of " + std::to_string(count.all) + ' ' + noun);
  }
  return listed(parts);
}

bool is_called_by_a_step(const Board& board, const Part& service) {
  return std::any_of(service.links.begin(), service.links.end(), [&board](LinkId link) {
    return std::ranges::any_of(board.steps_of(board.parts[index(board.links[index(link)].client)]),
                               [link](const BoardStep& step) { return step.link == link; });
  });
}

std::string unreached_words(const std::vector<CoveragePoint>& points, const Board& board) {
  std::vector<std::string> parts;
  for (const CoveragePoint& point : points) {
    if (!point.is_reached && !point.is_implied) parts.push_back(point.words);
  }
  for (const Part& part : board.parts) {
    if (part.role == Role::called && &board.parts[part.first_replica] == &part &&
        !is_called_by_a_step(board, part))
      parts.push_back(part.drafted + ", which no step calls");
  }
  return joined(parts, "; ");
}

bool is_success_under(const EndRules& rules, std::size_t outcome) {
  return std::any_of(rules.allowed.begin(), rules.allowed.end(), [&](const EndRules::Allowed& each) {
    return each.outcome == outcome && each.effects.any() && each.effects == (rules.required & rules.listed);
  });
}

// An outcome that was written for one kind of job also allows another kind to stop halfway.
void add_borrowed_outcomes(const Board& board, std::vector<std::string>& parts) {
  std::vector<const EndRules*> all;
  for (const JobGroup& group : board.groups) {
    for (const EndRules& rules : group.end_rules) all.push_back(&rules);
  }
  const auto entry_of = [&board](const EndRules* rules) -> const std::string& {
    return board
        .parts[index(board.has_services ? rules->producer
                                        : board.routes[index(rules->entries.front())].broker)]
        .drafted;
  };
  for (const EndRules* rules : all) {
    for (const EndRules::Allowed& each : rules->allowed) {
      const auto succeeds = [&each](const EndRules* other) { return is_success_under(*other, each.outcome); };
      const auto is_own = [&](const EndRules* other) {
        return other->producer == rules->producer && succeeds(other);
      };
      const auto owner = std::ranges::find_if(all, succeeds);
      if (owner == all.end() || std::ranges::any_of(all, is_own)) continue;
      std::string words = "whether a job of " + entry_of(rules) + " ends as `" +
                          board.outcomes[each.outcome].name + "`, which is how the jobs of " +
                          entry_of(*owner) + " succeed (list an effect that only those have)";
      if (!std::ranges::contains(parts, words)) parts.push_back(std::move(words));
    }
  }
}

std::string unchecked_words(const Variant& variant) {
  std::vector<std::string> names, parts;
  for (const std::string_view name : unchecked_effects(variant))
    names.push_back('`' + std::string(name) + '`');
  if (!names.empty())
    parts.push_back("whether " + listed(names) + (names.size() == 1 ? " is" : " are") + " missing");
  if (std::string words = unconstrained_effects_words(variant.board); !words.empty())
    parts.push_back(std::move(words));
  add_borrowed_outcomes(variant.board, parts);
  return joined(parts, ", or ");
}

}  // namespace

std::vector<CoverageNote> coverage_notes(const JudgedSearch& search, const Variant& variant) {
  std::vector<CoverageNote> notes;
  if (search.points.empty() || !search.result.breaks.empty()) return notes;
  const auto add = [&notes](const char* label, const std::string& text, bool is_gap = true) {
    if (!text.empty()) notes.push_back({label, text + '.', is_gap});
  };
  add("Reached", reached_words(search.points), false);
  add("Never reached", unreached_words(search.points, variant.board));
  if (search.coverage.hit_work_limit)
    add("Not judged", "a step that keeps failing for more attempts than the limit on work allows");
  add("No goal checks", unchecked_words(variant));
  return notes;
}

std::vector<std::string> coverage_sentences(const JudgedSearch& search, const Variant& variant) {
  std::vector<std::string> sentences;
  for (const CoverageNote& note : coverage_notes(search, variant))
    sentences.push_back(note.label + ": " + note.text);
  return sentences;
}

}  // namespace ackboard
