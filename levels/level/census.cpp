#include "levels/level/census.hpp"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include <utility>

#include "io/document/document.hpp"
#include "io/files/embedded.hpp"
#include "io/values/value_text.hpp"
#include "levels/level/judge.hpp"

namespace ackboard {

std::string census_subject(const Level& level) {
  const Lesson& lesson = level.lesson;
  std::string subject = document_text(level.untouched.document) + std::to_string(level.seed);
  for (const ChangeRule& rule : lesson.may_change) {
    subject += '\n' + rule.path;
    for (const Value& value : rule.one_of) subject += '\n' + value_text(*rule.spec, value);
    if (!rule.steps.empty()) subject += '\n' + value_text(*rule.spec, Handler{{}, rule.steps});
  }
  for (const FaultKind* kind : lesson.fault_kinds) subject += '\n' + std::string(kind->name);
  subject += '\n' + std::to_string(handler_steps(level.solution.board));
  std::uint64_t hash = XXH3_64bits(subject.data(), subject.size());
  std::string digits;
  for (int digit = 0; digit < 16; ++digit, hash <<= 4U) digits += "0123456789abcdef"[hash >> 60U];
  return digits;
}

const Censuses& built_in_censuses() {
  static const Censuses all = read_censuses(census_files().front().text);
  return all;
}

bool has_fresh_census(const Level& level) {
  const auto found = built_in_censuses().find(level.name);
  return found != built_in_censuses().end() && found->second.subject == census_subject(level);
}

// {"two-hands": {"subject": "0123456789abcdef", "boards": [[12000000, 5, 40]]}}: cost in millionths of a USD,
// steps, and how many boards.

std::string census_text(const Censuses& censuses) {
  std::string text;
  for (const auto& [name, census] : censuses) {
    text += (text.empty() ? "{\"" : ", \"") + name + "\": {\"subject\": \"" + census.subject +
            "\", \"boards\": [";
    for (const CensusCount& count : census.counts) {
      text += (&count == &census.counts.front() ? "[" : ", [") +
              std::to_string(count.monthly_cost_micro_usd) + ", " + std::to_string(count.steps) + ", " +
              std::to_string(count.boards) + ']';
    }
    text += "]}";
  }
  return document_text(*parse_document(text.empty() ? "{}" : text + '}').root);
}

Censuses read_censuses(std::string_view text) {
  Censuses censuses;
  const ParsedDocument parsed = parse_document(text);
  if (!parsed.root) return censuses;
  for (const Member& member : parsed.root->members) {
    const Node* subject = member.value.find("subject");
    const Node* boards = member.value.find("boards");
    if (subject == nullptr || boards == nullptr) continue;
    Census census{subject->text, {}};
    for (const Node& count : boards->items) {
      if (count.items.size() != 3) continue;
      census.counts.push_back({count.items[0].integer, static_cast<std::size_t>(count.items[1].integer),
                               static_cast<std::uint64_t>(count.items[2].integer)});
    }
    censuses.emplace(member.name, std::move(census));
  }
  return censuses;
}

}  // namespace ackboard
