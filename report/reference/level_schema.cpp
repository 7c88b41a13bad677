// The member "level". docs/levels.md refers authors to these descriptions.
#include <string_view>
#include <utility>

#include "io/text/older_names.hpp"
#include "levels/level/lesson.hpp"
#include "report/reference/scenario_schema.hpp"
#include "report/reference/value_schema.hpp"
#include "sim/fault.hpp"
#include "sim/measure_kind.hpp"

namespace ackboard {
namespace {

template <class Kinds>
Json accepted_names(const Kinds& kinds) {
  Json names = Json::array();
  for (const auto* kind : kinds) {
    names.push_back(kind->name);
    const std::string older = report_name(kind->name, NameScope::measure);
    if (older != kind->name) names.push_back(older);
  }
  return names;
}

template <class Kinds>
Json list_of_names(std::string_view description, const Kinds& kinds) {
  return {{"description", description}, {"type", "array"}, {"items", {{"enum", accepted_names(kinds)}}}};
}

Json may_change_schema() {
  const Json rule = {{"type", "object"},
                     {"properties",
                      {{"one_of",
                        {{"description", "The values to choose from, the smaller ones first."},
                         {"type", "array"},
                         {"minItems", 2}}},
                       {"least", {{"description", "The smallest allowed amount, instead of one_of."}}},
                       {"most", {{"description", "The largest allowed amount, instead of one_of."}}},
                       {"steps",
                        {{"description", "The steps from which the player builds a handler."},
                         {"type", "array"},
                         {"minItems", 1},
                         {"items", reference_to("step")}}}}},
                     {"additionalProperties", false}};
  return {
      {"description",
       "What a player may change: paths such as \"board.payments.prefetch\", and what each may be set to."},
      {"type", "object"},
      {"minProperties", 1},
      {"patternProperties", {{"^board\\..+\\.[a-z_0-9]+$", rule}}},
      {"additionalProperties", false}};
}

Json prediction_schema() {
  return object_of(
      "A question that is asked before the first run.",
      {{"question", words_schema("The question.")},
       {"measure",
        {{"description", "The measure that answers it."}, {"enum", accepted_names(measure_kinds())}}},
       {"choices",
        {{"description",
          "3 or 4 amounts, including the right one. Without them the player skips the question."},
         {"type", "array"},
         {"minItems", 3},
         {"maxItems", 4}}},
       {"because",
        words_schema("A sentence that explains the answer; {deliveries} is the value of that measure.")}},
      Json::array({"question", "measure"}));
}

Json debrief_schema() {
  const Json limit = object_of("What `ackboard search` still finds in the solution.",
                               {{"misses", list_of_names("The goals that it violates.", measure_kinds())},
                                {"why", words_schema("The faults and their harm.")},
                                {"see", words_schema("The built-in level that deals with them.")}},
                               {"misses", "why", "see"});
  return object_of("Shown once the level is won.",
                   {{"why", words_schema("Why the solution works.")},
                    {"where", words_schema("Where it happens in real systems.")},
                    {"source", words_schema("A public source.")},
                    {"limit", limit}},
                   {"why", "where", "source"});
}

Json concept_schema() {
  return object_of("What the level's subject is called at work. The player shows it from the first star on.",
                   {{"term", words_schema("The term, best in up to 32 characters.")},
                    {"meaning", words_schema("What the term means, best in up to 30 words.")},
                    {"snippet_for", words_schema("The product or language of the snippet.")},
                    {"snippet",
                     {{"description", "Code or configuration, best in up to 8 lines of 46 characters."},
                      {"type", "array"},
                      {"minItems", 1},
                      {"items", {{"type", "string"}}}}},
                    {"example", words_schema("The runnable file from which the snippet is taken.")},
                    {"exercise",
                     {{"description", "Whether `ackboard levels exercise` has one for this level."},
                      {"type", "boolean"}}}},
                   {"term", "meaning", "snippet_for", "snippet"});
}

Json par_schema() {
  return object_of(
      "What the third star requires: goals, a number of steps, a cost, or several of these.",
      {{"goals", reference_to("goals")},
       {"monthly_cost", {{"description", "The most that the board may cost, such as \"12 USD\"."}}},
       {"steps",
        {{"description", "How many steps the handler may have at most."},
         {"type", "integer"},
         {"minimum", 1}}}},
      Json::array());
}

Json answers_schema() {
  const Json stars = {{"description", "The stars that it does not win, though it meets the goals."},
                      {"type", "array"},
                      {"minItems", 1},
                      {"items", {{"enum", {"faults", "par"}}}}};
  const Json answer = object_of("An answer that people try.",
                                {{"misses", list_of_names("The goals that it misses.", measure_kinds())},
                                 {"loses", stars},
                                 {"broken_by", reference_to("fault")},
                                 {"why", words_schema("Why it is not the answer.")}},
                                Json::array({"why"}));
  return {{"description", "Answers that people try, by the variant that has them."},
          {"type", "object"},
          {"additionalProperties", answer}};
}

}  // namespace

Json level_schema() {
  const Json hints = {{"description", "Three hints: a question, where to look, and the answer."},
                      {"type", "array"},
                      {"minItems", kHints},
                      {"maxItems", kHints},
                      {"items", {{"type", "string"}}}};
  return object_of(
      "Makes the scenario a level of the player.",
      {{"title", words_schema("The title. Up to 24 characters fit every screen.")},
       {"task", words_schema("What the player must achieve, best in one sentence of up to 56 characters. "
                             "Required unless par has monthly_cost.")},
       {"story", words_schema("The situation, best in up to two sentences and 30 words.")},
       {"idea", words_schema("The one idea that it teaches, in a sentence.")},
       {"may_change", may_change_schema()},
       {"fault_kinds", list_of_names("The kinds of faults of the second star.", searched_fault_kinds())},
       {"hints", hints},
       {"prediction", prediction_schema()},
       {"break_first",
        words_schema("Asks the player to break the starting board by hand before fixing it. Best in up to 56 "
                     "characters. The level opens without faults, paused at the first fault's job.")},
       {"debrief", debrief_schema()},
       {"concept", concept_schema()},
       {"par", par_schema()},
       {"answers", answers_schema()}},
      {"title", "story", "idea", "may_change", "fault_kinds", "hints", "debrief", "par", "answers"});
}

}  // namespace ackboard
