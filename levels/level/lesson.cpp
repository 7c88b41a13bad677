#include "levels/level/lesson.hpp"

#include <algorithm>
#include <initializer_list>

#include "io/document/spot.hpp"
#include "io/text/nearest.hpp"
#include "io/text/older_names.hpp"
#include "io/text/quoted_text.hpp"
#include "io/values/goal_text.hpp"
#include "io/values/value_parts.hpp"
#include "levels/level/change_rules_reader.hpp"
#include "levels/level/tried_answers_reader.hpp"
#include "sim/report.hpp"

namespace ackboard {

std::string_view name_of(Star star) {
  switch (star) {
    case Star::goals:
      return "goals";
    case Star::faults:
      return "faults";
    case Star::par:
      break;
  }
  return "par";
}

std::optional<std::int64_t> amount_of(const Value& value) {
  if (const auto* amount = std::get_if<std::int64_t>(&value)) return *amount;
  if (const auto* duration = std::get_if<Duration>(&value)) return duration->count();
  return std::nullopt;
}

bool is_in_range(const ChangeRule& rule, const Value& value) {
  const std::optional<std::int64_t> amount = amount_of(value);
  if (!amount) return false;
  const auto is_between = [&](const Value& least, const Value& most) {
    return *amount >= amount_of(least).value_or(0) && *amount <= amount_of(most).value_or(INT64_MAX);
  };
  const bool is_endless = *amount == INT64_MAX && !rule.spec->endless.empty();
  return is_between(rule.least, rule.most) && (is_endless || is_between(rule.spec->least, rule.spec->most));
}

namespace {

constexpr std::string_view kMembers[] = {"title",       "task",    "story",      "idea",    "may_change",
                                         "fault_kinds", "hints",   "prediction", "debrief", "concept",
                                         "par",         "answers", "break_first"};
constexpr std::string_view kConceptMembers[] = {"term",    "meaning", "snippet_for",
                                                "snippet", "example", "exercise"};
constexpr std::string_view kPredictionMembers[] = {"question", "measure", "choices", "because"};
constexpr std::string_view kDebriefMembers[] = {"why", "where", "source", "limit"};
constexpr std::string_view kLimitMembers[] = {"misses", "why", "see"};
constexpr std::string_view kParMembers[] = {"goals", "steps", "monthly_cost"};
const ParamSpec kParCost{.name = "monthly_cost", .type = ParamType::money};
const ParamSpec kParSteps{.name = "steps", .type = ParamType::count, .least = std::int64_t{1}};
constexpr std::size_t kFewestAnswers = 3, kMostAnswers = 4;  // to choose from in a prediction

// ---- texts, which have to fit where they are shown ----

bool is_blank(char each) { return each == ' ' || each == '\n' || each == '\t' || each == '\r'; }

std::size_t characters_in(std::string_view text) {
  std::size_t characters = 0;
  for (; !text.empty(); text.remove_prefix(first_character(text).bytes)) ++characters;
  return characters;
}

std::size_t words_in(std::string_view text) {
  std::size_t words = 0;
  for (std::size_t at = 0; at < text.size(); ++at)
    words += !is_blank(text[at]) && (at == 0 || is_blank(text[at - 1])) ? 1U : 0U;
  return words;
}

// "1.5 s" has no end of a sentence in it.
std::size_t sentences_in(std::string_view text) {
  std::size_t sentences = 0;
  bool is_open = false;
  for (std::size_t at = 0; at < text.size(); ++at) {
    const bool is_end = std::string_view(".!?").find(text[at]) != std::string_view::npos;
    if (is_end && (at + 1 == text.size() || is_blank(text[at + 1]))) {
      ++sentences;
      is_open = false;
    } else if (!is_blank(text[at])) {
      is_open = true;
    }
  }
  return sentences + (is_open ? 1 : 0);
}

struct TextLimit {
  std::size_t (*count)(std::string_view);
  std::string_view counted;
  std::size_t most;
};
constexpr TextLimit kOneSentence{sentences_in, "sentence", 1};

// Reads a required text. One that exceeds a limit gets advice.
std::string read_short(const Spot& object, std::string_view name, std::string_view what,
                       std::initializer_list<TextLimit> limits, std::vector<Problem>& advice) {
  std::string text = needed_words(object, name, what);
  for (const TextLimit& limit : limits) {
    const std::size_t count = limit.count(text);
    if (count <= limit.most) continue;
    const Spot spot = *object.find(name);
    Spot{spot.node, spot.path, advice}.complain("Expected at most " + std::to_string(limit.most) + ' ' +
                                                std::string(limit.counted) + ", found " +
                                                std::to_string(count) + '.');
  }
  return text;
}

std::array<std::string, kHints> read_hints(const Spot& level) {
  std::array<std::string, kHints> hints;
  const std::optional<Spot> list = needed(level, "hints", "three hints");
  if (!list || !list->expect(Node::Kind::array, "a list of three hints")) return hints;
  const std::size_t count = list->node.items.size();
  if (count != kHints) {
    list->complain("Expected three hints (a question, the place, the answer), found " +
                   std::to_string(count) + '.');
  }
  for (std::size_t at = 0; at < std::min(count, kHints); ++at) hints[at] = read_words(list->at(at));
  return hints;
}

// The text with what `value_of` says in the place of each name in braces.
template <class ValueOf>
std::string with_values(std::string_view text, const ValueOf& value_of) {
  std::string filled;
  for (std::size_t open = 0; (open = text.find('{')) != std::string_view::npos;) {
    const std::size_t close = std::min(text.find('}', open), text.size());
    filled += text.substr(0, open);
    filled += value_of(text.substr(open + 1, close - open - 1));
    text.remove_prefix(std::min(close + 1, text.size()));
  }
  return filled + std::string(text);
}

// An amount of a measure is written as a goal that only it meets.
std::vector<std::int64_t> read_answers_to_choose(const Spot& list, const MeasureKind& measure) {
  std::vector<std::int64_t> amounts;
  if (!list.expect(Node::Kind::array, "a list of 3 or 4 amounts")) return amounts;
  for (std::size_t item = 0; item < list.node.items.size(); ++item) {
    const Spot spot = list.at(item);
    const std::optional<Goal> exactly = read_goal(measure, spot);
    if (!exactly) continue;
    if (!exactly->least || exactly->least != exactly->most) {
      spot.complain("Expected one amount, nothing to compare with.");
    } else if (std::find(amounts.begin(), amounts.end(), *exactly->least) != amounts.end()) {
      spot.complain("This amount is listed already.");
    } else {
      amounts.push_back(*exactly->least);
    }
  }
  const std::size_t count = list.node.items.size();
  if (count < kFewestAnswers || count > kMostAnswers)
    list.complain("Expected 3 or 4 amounts to choose from, found " + std::to_string(count) + '.');
  return amounts;
}

std::optional<Prediction> read_prediction(const Spot& spot, std::vector<Problem>& advice) {
  if (!spot.expect(Node::Kind::object, "an object with a question and its answer")) return std::nullopt;
  spot.refuse_others(kPredictionMembers);
  Prediction prediction{needed_words(spot, "question", "the question"), nullptr, {}, {}};
  // The player asks the question only if it has choices, and then explains the answer.
  const std::optional<Spot> choices = spot.find("choices");
  if (choices || spot.find("because"))
    prediction.because =
        read_short(spot, "because", "a sentence that explains the answer", {kOneSentence}, advice);
  if (!choices)
    Spot{spot.node, spot.path, advice}.complain("\"choices\" is missing, so the player skips this question.");
  with_values(prediction.because, [&](std::string_view name) {
    if (measure_named(name) == nullptr) {
      const std::vector<std::string_view> right = names_of(measure_kinds());
      spot.find("because")->complain("There is no measure named " + in_quotes(name) + '.',
                                     nearest_name(name, right));
    }
    return std::string();
  });
  const std::optional<Spot> measure = needed(spot, "measure", "the measure that answers the question");
  if (!measure || !measure->expect(Node::Kind::string, "the name of a measure")) return std::nullopt;
  prediction.measure = measure_named(measure->node.text);
  if (prediction.measure == nullptr) {
    measure->complain_no_such("measure", names_of(measure_kinds()));
  } else if (choices) {
    prediction.choices = read_answers_to_choose(*choices, *prediction.measure);
  }
  return prediction;
}

std::optional<AnswerLimit> read_limit(const std::optional<Spot>& spot) {
  if (!spot || !spot->expect(Node::Kind::object, "an object that says what still breaks the solution"))
    return std::nullopt;
  spot->refuse_others(kLimitMembers);
  AnswerLimit limit{{},
                    needed_words(*spot, "why", "what still breaks the solution"),
                    needed_words(*spot, "see", "the level that deals with it")};
  if (const auto misses = needed(*spot, "misses", "the goals that a search can violate"))
    limit.misses = read_kinds(*misses, "measure", measure_kinds());
  return limit;
}

Debrief read_debrief(const Spot& level) {
  const std::optional<Spot> spot = needed(level, "debrief", "why it worked, where it happens and the source");
  if (!spot || !spot->expect(Node::Kind::object, "an object of texts")) return {};
  spot->refuse_others(kDebriefMembers);
  return {needed_words(*spot, "why", "why the solution works"),
          needed_words(*spot, "where", "where it happens in real systems"),
          needed_words(*spot, "source", "a public source"), read_limit(spot->find("limit"))};
}

std::optional<Concept> read_concept(const Spot& spot, std::vector<Problem>& advice) {
  if (!spot.expect(Node::Kind::object, "an object with a term and its meaning")) return std::nullopt;
  spot.refuse_others(kConceptMembers);
  Concept read{read_short(spot, "term", "the term used at work", {{characters_in, "characters", 32}}, advice),
               read_short(spot, "meaning", "what the term means", {{words_in, "words", 30}}, advice),
               needed_words(spot, "snippet_for", "the product or language of the snippet"),
               {}};
  if (const auto example = spot.find("example")) read.example = read_words(*example);
  if (const auto exercise = spot.find("exercise"))
    read.has_exercise = exercise->expect(Node::Kind::boolean, "true or false") && exercise->node.boolean;
  const std::optional<Spot> lines = needed(spot, "snippet", "a list of lines");
  if (!lines || !lines->expect(Node::Kind::array, "a list of lines")) return read;
  constexpr std::size_t kMostLines = 8, kMostColumns = 46;
  bool fits = lines->node.items.size() <= kMostLines;
  for (std::size_t at = 0; at < lines->node.items.size(); ++at) {
    read.snippet.push_back(read_words(lines->at(at)));
    fits = fits && characters_in(read.snippet.back()) <= kMostColumns;
  }
  if (read.snippet.empty()) lines->complain("Expected at least one line.");
  if (!fits) Spot{lines->node, lines->path, advice}.complain("Expected at most 8 lines of 46 characters.");
  return read;
}

Par read_par(const Spot& level) {
  const std::optional<Spot> spot = needed(level, "par", "what the third star asks for");
  if (!spot || !spot->expect(Node::Kind::object, "an object of goals")) return {};
  spot->refuse_others(kParMembers);
  const std::optional<Spot> goals = spot->find("goals"), steps = spot->find(kParSteps.name);
  const std::optional<Spot> cost = spot->find(kParCost.name);
  if (!goals && !steps && !cost) spot->complain("Expected goals, or a number of steps; found neither.");
  Par par;
  if (goals) par.goals = read_goals(*goals);
  if (const auto most = cost ? read_amount(kParCost, Quantity::money, *cost) : std::nullopt) {
    par.goals.push_back({.measure = find_measure_kind(kParCost.name),
                         .least = {},
                         .most = most,
                         .text = "<= " + exact_text(Unit::money, *most)});
  }
  if (const auto count = steps ? read_amount(kParSteps, Quantity::count, *steps) : std::nullopt)
    par.steps = static_cast<std::size_t>(*count);
  return par;
}

}  // namespace

std::optional<std::int64_t> value_in(const RunReport& report, const MeasureKind& measure) {
  const auto found = std::find_if(report.measures.begin(), report.measures.end(),
                                  [&](const MeasureResult& each) { return each.measure == &measure; });
  return found != report.measures.end() ? found->value : std::nullopt;
}

std::string because_words(const Prediction& prediction, const RunReport& untouched) {
  return with_values(prediction.because, [&](std::string_view name) {
    const MeasureKind& measure = *measure_named(name);  // the reader has looked
    return measure_text(measure, value_in(untouched, measure));
  });
}

Lesson read_lesson(const Spot& document, const Spot& level) {
  Lesson lesson;
  if (!level.expect(Node::Kind::object, "an object that describes a level")) return lesson;
  level.refuse_others(kMembers);
  std::vector<Problem>& advice = lesson.advice;
  lesson.title = read_short(level, "title", "a short title", {{characters_in, "characters", 24}}, advice);
  const std::optional<Spot> par = level.find("par");
  lesson.is_first_format = !level.find("task") && par && par->find(kParCost.name);
  if (lesson.is_first_format) {
    lesson.task = lesson.title;
    Spot{level.node, level.path, advice}.complain(
        "\"task\" is missing, so the title is shown instead and the scoring rules of the first release "
        "apply.");
  } else {
    lesson.task = read_short(level, "task", "what is to be reached, in a sentence",
                             {{characters_in, "characters", 56}, kOneSentence}, advice);
  }
  lesson.story = read_short(level, "story", "the situation, in a sentence or two",
                            {{words_in, "words", 30}, {sentences_in, "sentences", 2}}, advice);
  lesson.idea = read_short(level, "idea", "the one idea that it teaches", {kOneSentence}, advice);
  if (level.find("break_first"))
    lesson.break_first = read_short(level, "break_first", "what the player is to break, in a sentence",
                                    {{characters_in, "characters", 56}}, advice);
  const auto rules = needed(level, "may_change", "what a player may change");
  if (rules) lesson.may_change = read_change_rules(document, *rules, advice);
  const auto kinds = needed(level, "fault_kinds", "the kinds of faults of the second star");
  if (kinds) lesson.fault_kinds = read_kinds(*kinds, "kind of fault", searched_fault_kinds());
  lesson.hints = read_hints(level);
  const auto prediction = level.find("prediction");
  if (prediction) lesson.prediction = read_prediction(*prediction, advice);
  lesson.debrief = read_debrief(level);
  if (const auto taught = level.find("concept")) lesson.at_work = read_concept(*taught, advice);
  lesson.par = read_par(level);
  lesson.answers = read_tried_answers(document, level, lesson.fault_kinds);
  return lesson;
}

}  // namespace ackboard
