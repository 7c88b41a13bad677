#include "report/trial/try_questions.hpp"

#include "io/text/quoted_text.hpp"
#include "try/core/values.hpp"
#include "try/verdict.hpp"

namespace ackboard {
namespace {

std::string entries_line(const trial::Question& question) {
  std::string line;
  const Json entries = entries_json(question);
  for (const auto& entry : entries.items())
    line += (line.empty() ? "" : ", ") + json_line(entry.key()) + ": " + json_line(entry.value());
  return line;
}

}  // namespace

std::vector<std::string> effect_phrases(const trial::TrialAnswer& answer) {
  std::vector<std::string> phrases(answer.effects.size());
  std::ranges::transform(answer.effects, phrases.begin(), &trial::ObservedEffect::text);
  std::erase(phrases, "");  // another phrase includes these
  return phrases;
}

Json effects_json(const trial::TrialAnswer& answer) {
  Json effects = Json::object();
  for (const trial::ObservedEffect& each : answer.effects) {
    if (!each.entry) continue;
    const auto& [place, number, value] = *each.entry;
    const Json parsed = parsed_json(number ? trial::number_text(*number) : value);
    effects[valid_utf8(place.text())] = number ? parsed
                                        : parsed.is_number() && json_line(parsed) == value
                                            ? Json{{"is", parsed}}
                                            : Json(value);
  }
  return effects;
}

Json entries_json(const trial::Question& question) {
  Json entries = Json::object();
  for (const trial::Allowance kind : question.kinds)
    entries[valid_utf8(question.entry)].push_back(trial::name_of(kind));
  return entries;
}

Json questions_json(const trial::TrialAnswer& answer) {
  Json questions = Json::array();
  for (const trial::Question& each : answer.questions) {
    const trial::Question::Case& first = each.cases.front();
    questions.push_back({{"place", each.place},
                         {"fault", text_or_null(first.fault)},
                         {"evidence", first.evidence},
                         {"accept", entries_json(each)},
                         {"suggested", each.is_suggested}});
  }
  return questions;
}

std::string question_text(const trial::Question& question, const Style& style) {
  std::string text;
  for (const auto& [fault, evidence] : question.cases) {
    text += paragraph("  ", fault.empty() ? "Not checked:" : "After \"" + fault + "\":", style.columns);
    for (const std::string& line : evidence) text += paragraph("    - ", printable(line), style.columns);
  }
  return text + "  Entry for \"accept\": " + printable(entries_line(question)) + "\n";
}

std::vector<std::string> entry_lines(const trial::TrialAnswer& answer) {
  std::vector<std::string> lines;
  if (!answer.is_exercise && (answer.has_contract || !trial::is_failure(answer)))
    std::ranges::transform(answer.questions, std::back_inserter(lines), entries_line);
  return lines;
}

}  // namespace ackboard
