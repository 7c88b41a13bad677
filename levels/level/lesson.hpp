// What a level says besides its scenario: the member "level" of its file. docs/levels.md has the format.
#pragma once

#include <array>
#include <cstddef>
#include <cstdint>
#include <optional>
#include <string>
#include <string_view>
#include <vector>

#include "io/document/document.hpp"
#include "sim/catalog.hpp"
#include "sim/fault.hpp"
#include "sim/goals.hpp"
#include "sim/handler.hpp"
#include "sim/measure_kind.hpp"

namespace ackboard {

struct RunReport;
struct Spot;

// One parameter that a player may change, and to what.
struct ChangeRule {
  std::string path;                 // "board.payments.prefetch"
  std::string part;                 // "payments"
  const ParamSpec* spec = nullptr;  // of the parameter; lives as long as the program
  // The allowed values, or a sample of them if `is_range`. Empty for a handler that is built from steps.
  std::vector<Value> one_of{};
  // Of a handler that may be built: the steps that it may be made of, each with all that it states. Two may
  // be of one kind.
  std::vector<HandlerStep> steps{};
  bool is_range = false;  // every amount from `least` to `most` is allowed
  Value least{}, most{};  // monostate: only the parameter's own bound applies
};

// Whether the value is an amount within the bounds of both the rule and its parameter.
bool is_in_range(const ChangeRule& rule, const Value& value);

// The number in a value that is an amount: a count, a duration in nanoseconds, a size, a price.
std::optional<std::int64_t> amount_of(const Value& value);

// What a player is asked before the first run; the answer is shown beside the result and changes nothing.
struct Prediction {
  std::string question;
  const MeasureKind* measure = nullptr;  // the untouched run's value of it is the right answer
  std::vector<std::int64_t> choices;     // in its base unit, in the order offered; may be empty
  std::string because;  // explains the right one; "{deliveries}" stands for that measure's value
};

// What a run has of a measure; nothing if it does not exist.
std::optional<std::int64_t> value_in(const RunReport& report, const MeasureKind& measure);

// `because` with the values of that run, which is the untouched one: "11 deliveries of 10 payments."
std::string because_words(const Prediction& prediction, const RunReport& untouched);

// What the default search still finds in a level's solution.
struct AnswerLimit {
  std::vector<const MeasureKind*> misses;  // the goals that it violates
  std::string why;                         // a sentence or two that name the faults and their harm
  std::string see;                         // the built-in level that deals with them
};

// What is told when the level is solved.
struct Debrief {
  std::string why;     // it worked
  std::string where;   // it happens in real systems
  std::string source;  // a public one
  std::optional<AnswerLimit> limit{};
};

// What engineers call the subject of a level, and how it is written in a real product.
struct Concept {
  std::string term;                  // "Idempotency key"
  std::string meaning;               // a sentence or two
  std::string snippet_for;           // the product or language: "PostgreSQL"
  std::vector<std::string> snippet;  // lines of code or configuration, which are never translated
  std::string example{};      // the file of the repository that has those lines, if they are a handler's
  bool has_exercise = false;  // `ackboard levels exercise` writes one for this level
};

// What a board and its run are to achieve besides, for the third star.
struct Par {
  std::vector<Goal> goals;
  std::optional<std::size_t> steps;  // that its handlers may have together, if that is asked for
};

enum class Star : std::uint8_t {
  goals,   // all goals are met
  faults,  // and under every single fault of the level's kinds, besides the level's own faults
  par,     // and the board is at or under par, and meets its goals
};
inline constexpr std::size_t kStars = 3;
std::string_view name_of(Star star);  // goals, faults, par

// An answer that people try and that is not the whole one, as a variant of the file.
struct TriedAnswer {
  std::string variant;                     // its name
  std::vector<const MeasureKind*> misses;  // the goals that it misses, all of them: a wrong answer
  std::vector<Star> loses;                 // or the stars that it does not win although it meets the goals
  std::optional<Fault> broken_by;          // of the second star: a single fault that breaks it
  std::string why;                         // a sentence
};

inline constexpr std::size_t kHints = 3;                     // a question, the place, the answer
inline constexpr std::size_t kMostChoices = 8;               // of a parameter; more get advice
inline constexpr std::string_view kUntouched = "untouched";  // the variant as the player finds it
inline constexpr std::string_view kSolution = "solution";    // the variant that wins all stars

struct Lesson {
  std::string title;
  std::string task;   // what is to be reached, never how
  std::string story;  // the situation
  std::string idea;   // the one thing that it teaches; told once it is won
  // If set, the level opens without its faults, and this text asks the player to inject one that breaks a
  // goal.
  std::string break_first;
  std::vector<ChangeRule> may_change;
  std::vector<const FaultKind*> fault_kinds;  // of the second star
  std::array<std::string, kHints> hints;
  std::optional<Prediction> prediction;
  Debrief debrief;
  std::optional<Concept> at_work;  // the member "concept"
  Par par;
  std::vector<TriedAnswer> answers;
  // The file has "par.monthly_cost" and no "task", like every level of the first release, and is scored by
  // that release's rules: only written goals count, a board may avoid the level's faults, and the third star
  // does not need the second.
  bool is_first_format = false;
  std::vector<Problem> advice;  // about style, such as a text that is too long for a phone
};

// The member "level" of a file, whose board and variants it speaks of. What was complained about is missing
// in the lesson.
Lesson read_lesson(const Spot& document, const Spot& level);

}  // namespace ackboard
