#include "report/html/findings.hpp"

#include <algorithm>
#include <array>
#include <map>
#include <optional>

#include "explain/film/board_film.hpp"
#include "explain/layout/drafted_board.hpp"
#include "io/text/layout.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "io/text/unit_text.hpp"
#include "io/values/goal_text.hpp"
#include "io/values/value_text.hpp"
#include "verdict/run/run_words.hpp"

namespace ackboard {
namespace {

std::string counted_words(std::uint64_t count, const std::string& one, const std::string& many) {
  return count == 1 ? "one " + one : number_text(count) + " " + many;
}

// What a fault of the board did, by what people call it: "lost acknowledgment".
std::pair<std::string, std::string> words_of_fault(const Fault& fault) {
  const std::string_view kind = fault.kind->name;
  if (kind == "lose") {
    const std::string what(crossing_names()[fault.what]);
    return {"lost " + what, what == "publish" ? "lost publishes" : "lost " + what + "s"};
  }
  if (kind == "crash") return {"crash", "crashes"};
  if (kind == "disconnect") return {"disconnect", "disconnects"};
  if (kind == "fail") return {"error", "errors"};
  if (kind == "repeat") return {"client retry", "client retries"};
  if (kind == "slow") return {"delay", "delays"};
  if (kind == "freeze") return {"frozen process", "frozen processes"};
  if (kind == "redrive") return {"redrive", "redrives"};
  return {"fault", "faults"};
}

// What can go wrong, the worst first: a measure, and how it is told. `%` is the number.
struct Harm {
  std::string_view measure;
  std::string_view one, many, none;  // `@`: payment or job
};
constexpr std::array<Harm, 10> kHarms{{
    {"jobs_charged_twice", "1 card was charged twice", "% cards were charged twice",
     "no card was charged twice"},
    {"duplicates", "1 @ was done twice", "work was repeated % times", "nothing was done twice"},
    {"wrong_outcomes", "1 @ ended in a state that is not allowed",
     "% @s ended in a state that is not allowed", "every @ ended in an allowed state"},
    {"partially_applied", "1 @ was left half done", "% @s were left half done", "no @ was left half done"},
    {"lost_writes", "1 @ was lost", "% @s were lost", "nothing was lost"},
    {"wrong_totals", "1 total ended up wrong", "% totals ended up wrong", "every total is right"},
    {"below_minimum", "1 total fell below its minimum", "% totals fell below their minimum",
     "no total fell below its minimum"},
    {"stale", "1 entity ended with an old value", "% entities ended with an old value",
     "every entity ended with its newest value"},
    {"false_failures", "1 @ was reported as failed, although it was done",
     "% @s were reported as failed, although they were done", "no @ was wrongly reported as failed"},
    {"dead_lettered", "1 @ was dead-lettered", "% @s were dead-lettered", "no @ was dead-lettered"},
}};

// Whether the run without this fault has the same harm, redeliveries and verdict.
bool makes_no_difference(const VariantResult& result, const Variant& variant, std::uint64_t seed,
                         std::size_t fault) {
  Board board = variant.board;
  board.faults.erase(board.faults.begin() + static_cast<std::ptrdiff_t>(fault));
  const RunReport without = run_and_judge(board, seed, variant.goals);
  const auto is_same = [&](std::string_view measure) {
    return value_of(without, measure) == value_of(result.report, measure);
  };
  return without.met == result.report.met && is_same("redeliveries") && is_same("error_rate") &&
         std::all_of(kHarms.begin(), kHarms.end(), [&](const Harm& harm) { return is_same(harm.measure); });
}

// "one lost acknowledgment", "2 crashes and 3 delays"; empty if no fault hit. Of several, only those that
// matter.
std::string hit_words(const VariantResult& result, const Variant& variant, std::uint64_t seed) {
  const Board& board = variant.board;
  std::map<std::pair<std::string, std::string>, std::uint64_t> hits;
  for (std::size_t at = 0; at < board.faults.size() && at < result.report.faults.size(); ++at) {
    if (result.report.faults[at] > 0 &&
        (board.faults.size() == 1 || !makes_no_difference(result, variant, seed, at)))
      hits[words_of_fault(board.faults[at])] += result.report.faults[at];
  }
  std::vector<std::string> all;
  all.reserve(hits.size());
  for (const auto& [words, count] : hits) all.push_back(counted_words(count, words.first, words.second));
  return listed(all);
}

std::string filled(std::string_view words, std::int64_t number, std::string_view noun) {
  std::string text;
  for (const char each : words) {
    if (each == '%') {
      text += rounded_text(Quantity::count, number);
    } else if (each == '@') {
      text += noun;
    } else {
      text += each;
    }
  }
  return text;
}

// Whether some card was charged more than twice. Only a board with several effects has a measure for each.
bool is_more_than_twice(const VariantResult& result) {
  const std::int64_t all = value_of(result.report, "duplicates").value_or(0);
  return value_of(result.report, "duplicates of charge").value_or(all) >
         value_of(result.report, "jobs_charged_twice").value_or(0);
}

const Harm* harm_of(const VariantResult& result) {
  const auto is_there = [&](const Harm& harm) {
    return value_of(result.report, harm.measure).value_or(0) > 0;
  };
  const auto is_missed = [&](const Harm& harm) {
    return std::any_of(result.report.goals.begin(), result.report.goals.end(), [&](const GoalResult& goal) {
      const std::string_view missed = goal.goal.measure->name;
      // A job that lost only one of its effects is half done.
      if (!goal.met && missed == "lost_writes" && harm.measure == "partially_applied")
        return value_of(result.report, "partially_applied") == goal.value;
      // A card that is charged twice is a duplicate, in plainer words.
      return !goal.met &&
             (missed == harm.measure || (missed == "duplicates" && harm.measure == "jobs_charged_twice"));
    });
  };
  // What a goal forbids counts more than what merely happened.
  auto found = std::find_if(kHarms.begin(), kHarms.end(),
                            [&](const Harm& harm) { return is_there(harm) && is_missed(harm); });
  if (found == kHarms.end()) found = std::find_if(kHarms.begin(), kHarms.end(), is_there);
  return found == kHarms.end() ? nullptr : &*found;
}

std::string harm_words(const Harm& harm, const VariantResult& result, std::string_view noun) {
  const std::int64_t count = value_of(result.report, harm.measure).value_or(0);
  if (harm.measure == "jobs_charged_twice" && count > 0 && is_more_than_twice(result))
    return filled(count == 1 ? "1 card was charged more than twice" : "% cards were charged too often", count,
                  noun);
  return filled(count == 0 ? harm.none : count == 1 ? harm.one : harm.many, count, noun);
}

// Of a goal that is missed though nothing else went wrong: "it took 41 s (goal: under 40 s)".
std::optional<std::string> miss_words(const VariantResult& result, const Board& board) {
  for (const GoalResult& goal : result.report.goals) {
    if (goal.met) continue;
    const MeasureKind& measure = *goal.goal.measure;
    const std::string noun(job_noun(board)), value = measure_text(goal.goal, goal.value);
    const std::string wanted = " (goal: " + goal_phrase(goal.goal) + ")";
    if (measure.name == "settled") return "the run never finished";
    if (&measure == find_measure_kind("applied"))
      return "only " + value + " of " + number_text(board.jobs) + " " + noun + "s " +
             (value == "1" ? "was" : "were") + " done";
    if (measure.name == "completion_time" && goal.value) return "all was done only after " + value + wanted;
    if (measure.name == "completion_time") return "not all was ever done";
    std::string label(measure.label);
    label[0] = static_cast<char>(label[0] | 0x20);
    return label + " came to " + value + wanted;
  }
  return std::nullopt;
}

// Where the other misses a goal that nobody is harmed by: what this one has instead.
std::optional<std::string> better_words(const VariantResult& result, const VariantResult& other) {
  for (const GoalResult& missed : other.report.goals) {
    if (missed.met) continue;
    for (const GoalResult& goal : result.report.goals) {
      if (goal.goal.measure != missed.goal.measure || !goal.met) continue;
      std::string label(goal.goal.measure->label);
      label[0] = static_cast<char>(label[0] | 0x20);
      return label + " is " + measure_text(goal.goal, goal.value);
    }
  }
  return std::nullopt;
}

std::string outcome_words(const VariantResult& result, const Board& board) {
  const std::string_view noun = job_noun(board);
  const Harm* harm = harm_of(result);
  if (harm != nullptr && harm->measure == "duplicates" && board.has_undos)
    return "an effect or its undo ran too often";
  if (harm != nullptr) return harm_words(*harm, result, noun);
  if (const auto miss = miss_words(result, board)) return *miss;
  std::vector<std::string> ends;
  for (const OutcomeCount& each : result.report.outcomes) {
    if (each.jobs > 0)
      ends.push_back(filled(each.jobs == 1 ? "1 @ ended as " : "% @s ended as ",
                            static_cast<std::int64_t>(each.jobs), noun) +
                     each.outcome.name);
  }
  if (!ends.empty()) return listed(ends);
  for (const std::string end : {"applied", "undone", "declined"}) {
    if (const std::int64_t count = value_of(result.report, end).value_or(0); count > 0)
      ends.push_back(filled(count == 1 ? "1 @ was " : "% @s were ", count, noun) + end);
  }
  if (!ends.empty() && !ends.back().ends_with("applied")) return listed(ends);
  return filled(noun == "payment" ? "every card was charged once" : "every @ was done once", 0, noun);
}

}  // namespace

std::string doubt_of(const VariantResult& result) {
  if (!result.report.met || result.doubts.empty()) return {};
  std::string words = capitalized(listed(result.doubts)) + ".";
  std::erase(words, '`');
  return words;
}

std::string finding_of(const VariantResult& result, const Variant& variant, std::uint64_t seed) {
  if (!doubt_of(result).empty()) return "This run proves nothing yet";
  const std::string cause = hit_words(result, variant, seed), outcome = outcome_words(result, variant.board);
  if (!cause.empty()) {
    // "only after 41 s after one crash" would be hard to read.
    const bool has_after = outcome.find(" after ") != std::string::npos;
    return has_after ? "With " + cause + ", " + outcome : capitalized(outcome) + " after " + cause;
  }
  // A search below this headline may still fail.
  return variant.board.faults.empty() ? "Without any fault, " + outcome : capitalized(outcome);
}

std::string outcome_of(const VariantResult& result, const Board& board) {
  return capitalized(outcome_words(result, board));
}

std::string fault_noun(const Fault& fault) { return words_of_fault(fault).first; }

std::string contrast_of(const VariantResult& result, const VariantResult& other, const Board& board) {
  const std::string with = "With “" + printable(result.title()) + "”, ";
  if (!doubt_of(result).empty()) return with + "nothing is proven either.";
  const Harm* harm = harm_of(other);
  if (harm == nullptr && harm_of(result) == nullptr) {
    if (const auto better = better_words(result, other)) return with + *better + ".";
  }
  if (harm == nullptr || harm_of(result) != nullptr) return with + outcome_words(result, board) + ".";
  return with + harm_words(*harm, result, job_noun(board)) + ".";
}

// ---- key numbers ----

namespace {

struct KeyParam {
  std::string_view name, label, label_of_charge, meaning;
};
constexpr std::array<KeyParam, 10> kKeyParams{{
    {"handling_time", "for the work itself", "to charge a card",
     "Each delivery occupies a worker for this long."},
    {"session_timeout", "until the group replaces a crashed consumer", "",
     "This is the session timeout: the consumer's partitions stand still for this long."},
    {"ttl", "until a claim expires", "", "Until then, another delivery of the job finds its key claimed."},
    {"timeout", "until the worker's invocation is killed", "", "Work that takes longer is left unfinished."},
    {"response_timeout", "until the sender stops waiting for a response", "",
     "A later response counts as a failure, even if the work was done."},
    {"max_renewal", "until the worker stops renewing a lease", "",
     "After that, the broker can redeliver a message that is still being handled."},
    {"max_attempts", "delivery attempts for each message", "",
     "This is the maximum number of delivery attempts."},
    {"lease", "until the broker redelivers a message", "",
     "This is the visibility timeout: the broker waits this long for an acknowledgment."},
    {"confirm_timeout", "until the producer publishes again", "",
     "The producer waits this long for the broker to confirm a message."},
    {"prefetch", "deliveries in flight at the consumer", "",
     "This is the prefetch limit on unacknowledged messages."},
}};

std::string sentence(std::string text) {
  text = capitalized(std::move(text));
  return text.empty() || text.back() == '.' ? text : text + ".";
}

std::optional<KeyNumber> number_of_claim(const Board& board, const Part& part, const KeyParam& key) {
  for (const BoardStep& step : board.steps_of(part)) {
    const std::span<const ParamSpec> options = step.kind->options();
    for (std::size_t at = 0; at < options.size(); ++at) {
      const Duration ttl{step.options.at(at)};
      if (options[at].name == key.name && ttl != kEndless)
        return KeyNumber{exact_text(ttl), std::string(key.label), std::string(key.meaning)};
    }
  }
  return std::nullopt;
}

// A producer publishes again only after a fault of its link or its broker.
bool can_lose_confirm(const Board& board) {
  return std::any_of(board.faults.begin(), board.faults.end(), [&board](const Fault& fault) {
    if (!is_of_link(fault.question) && !fault.kind->is_of_link)
      return fault.place != Fault::kAnyPlace && board.parts[fault.place].role == Role::broker;
    if (fault.place != Fault::kAnyPlace) return board.links[fault.place].talk == Talk::publishing;
    return Crossing{fault.what} == Crossing::publish || Crossing{fault.what} == Crossing::confirm;
  });
}

std::optional<KeyNumber> number_of(const Board& board, std::size_t part_at, const KeyParam& key) {
  const Part& part = board.parts[part_at];
  if (part.first_replica != part_at || (key.name == "confirm_timeout" && !can_lose_confirm(board)))
    return std::nullopt;
  if (key.name == "ttl") return number_of_claim(board, part, key);
  for (const ParamSpec& spec : part.kind->params()) {
    if (spec.name != key.name || spec.source.empty()) continue;
    const Value value = spec.get(part.params);
    if (std::holds_alternative<std::monostate>(value)) return std::nullopt;
    if (spec.in_vain != nullptr && !spec.in_vain(board, part_at).empty()) return std::nullopt;
    if (spec.name == "max_renewal" && value == Value{kEndless}) return std::nullopt;
    if (spec.name == "max_attempts" && part.queue_kind->is_sender)
      return KeyNumber{value_text(spec, value),
                       part.tries == 1 ? "attempt for each event" : "attempts for each event",
                       "The first request, and one for each pause in the sender's retry schedule."};
    const bool is_charge =
        !key.label_of_charge.empty() && part.kind->effect.done == "charged" && job_noun(board) == "payment";
    const std::string usual = value_text(spec, spec.standard);
    std::string shown = value_text(spec, value);
    std::erase_if(shown,
                  [](char each) { return each == '{' || each == '}' || each == '"'; });  // of percentiles
    const std::string origin =
        shown == usual  ? " It is the default. Basis: "
        : usual.empty() ? " This board or its product sets it. Background: "
                        : " This board or its product sets it. Basis of the default of " + usual + ": ";
    return KeyNumber{shown, std::string(is_charge ? key.label_of_charge : key.label),
                     std::string(key.meaning) + origin + sentence(std::string(spec.source))};
  }
  return std::nullopt;
}

}  // namespace

std::vector<KeyNumber> key_numbers(const Board& board) {
  constexpr std::size_t kMost = 4;
  std::vector<KeyNumber> numbers;
  for (const KeyParam& key : kKeyParams) {
    // Whoever is called last does the work that counts.
    for (std::size_t at = board.parts.size(); at-- > 0 && numbers.size() + 1 < kMost;) {
      const auto number = number_of(board, at, key);
      if (!number) continue;
      numbers.push_back(*number);
      break;
    }
  }
  const auto consuming = std::find_if(board.links.begin(), board.links.end(), [](const Link& link) {
    return link.talk == Talk::consuming && !link.carries_requests;
  });
  if (consuming == board.links.end()) return numbers;
  const int trips = consuming->protocol->acknowledgment_round_trips;
  numbers.push_back({std::to_string(trips),
                     std::string(trips == 1 ? "round trip" : "round trips") +
                         " for a delivery and its acknowledgment (" + protocol_words(*consuming->protocol) +
                         ")",
                     "Basis: " + sentence(std::string(consuming->protocol->source))});
  return numbers;
}

}  // namespace ackboard
