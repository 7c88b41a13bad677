#include "io/values/goal_text.hpp"

#include <algorithm>
#include <array>
#include <utility>

#include "io/document/error_limit.hpp"
#include "io/text/decimal_text.hpp"
#include "io/text/nearest.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "io/text/spelling.hpp"
#include "io/text/unit_text.hpp"
#include "sim/time.hpp"

namespace ackboard {

std::optional<Quantity> quantity_of(Unit unit) {
  switch (unit) {
    case Unit::count:
      return Quantity::count;
    case Unit::duration:
      return Quantity::duration;
    case Unit::money:
      return Quantity::money;
    case Unit::ratio:
      return Quantity::ratio;
    case Unit::rate:
      return Quantity::rate;
    case Unit::truth:
      break;
  }
  return std::nullopt;
}

namespace {

std::string_view form_of(Unit unit) {
  switch (unit) {
    case Unit::count:
      return "a goal such as \"none\", 13, \"<= 3\" or \"9 .. 11\"";
    case Unit::duration:
      return "a goal such as \"< 40 s\", \">= 150 ms\" or \"10 s .. 12 s\"";
    case Unit::money:
      return "a goal such as \"<= 12 USD\"";
    case Unit::ratio:
      return "a goal such as \"none\", \"< 1%\" or \"<= 0.5%\"";
    case Unit::rate:
      return "a goal such as \">= 200/s\"";
    case Unit::truth:
      break;
  }
  return "true or false, or \"yes\", \"no\" or \"any\"";
}

struct Operator {
  std::string_view text;
  bool bounds_below, bounds_above, allows_bound;
};

// A longer operator stands before its beginning. A bare value is one that the measure must equal.
constexpr std::array<Operator, 14> kOperators{
    {{"at most", false, true, true},  // as tables say it
     {"at least", true, false, true},
     {"under", false, true, false},
     {"over", true, false, false},
     {"exactly", true, true, true},
     {"<=", false, true, true},
     {">=", true, false, true},
     {"==", true, true, true},
     {"\xE2\x89\xA4", false, true, true},  // less than or equal to
     {"\xE2\x89\xA5", true, false, true},  // greater than or equal to
     {"<", false, true, false},
     {">", true, false, false},
     {"=", true, true, true},
     {"", true, true, true}}};

constexpr const char* kNoneAtAll = later("none");
constexpr const char* kAny = later("any");
constexpr std::string_view kRange = "..";

// Reads the text of one goal; `spot` is where it stands.
class GoalReader {
 public:
  GoalReader(const MeasureKind& measure, Quantity quantity, const Spot& spot)
      : measure_(measure), quantity_(quantity), spot_(spot) {}

  std::optional<Goal> read(const std::string& text) const {
    Goal goal{.measure = &measure_, .least = {}, .most = {}, .text = text};
    const std::size_t range = text.find(kRange);
    const bool read = is_spelling_of(text, kNoneAtAll)  ? read_none(goal)
                      : range != std::string_view::npos ? read_range(goal, range)
                                                        : read_comparison(goal);
    return read ? std::optional(std::move(goal)) : std::nullopt;
  }

 private:
  static bool read_none(Goal& goal) {
    goal.least = goal.most = 0;
    return true;
  }

  bool read_range(Goal& goal, std::size_t at) const {
    const std::string_view text = goal.text;
    // In "1 .. 2 min" the unit is meant for both ends, so the usual advice for a bare number would mislead.
    const std::string_view low = trimmed(text.substr(0, at)), high = trimmed(text.substr(at + kRange.size()));
    const std::size_t unit = high.find_first_not_of("0123456789.");
    const bool is_bare = !low.empty() && low.find_first_not_of("0123456789.") == std::string_view::npos;
    if (is_bare && unit != 0 && unit != std::string_view::npos && !parse_amount(quantity_, low)) {
      const std::string both = std::string(low) + std::string(high.substr(unit)) + " .. " + std::string(high);
      spot_.complain(in_quotes(low) + " has no unit; write " + in_quotes(both) + ".");
      return false;
    }
    goal.least = amount(text.substr(0, at));
    goal.most = amount(text.substr(at + kRange.size()));
    if (!goal.least || !goal.most) return false;
    if (*goal.least <= *goal.most) return true;
    spot_.complain("The range is empty; expected the smaller end first.");
    return false;
  }

  bool read_comparison(Goal& goal) const {
    const std::string text = with_plain_spaces(goal.text), lower = lower_case(text);
    const Operator& found =
        *std::find_if(kOperators.begin(), kOperators.end(),
                      [&lower](const Operator& candidate) { return lower.starts_with(candidate.text); });
    const std::optional<std::int64_t> bound = amount(text.substr(found.text.size()));
    if (found.bounds_below) goal.least = bound;
    if (found.bounds_above) goal.most = bound;
    goal.least_allowed = goal.most_allowed = found.allows_bound;
    return bound.has_value();
  }

  std::optional<std::int64_t> amount(std::string_view text) const {
    const bool has_digit = text.find_first_of("0123456789") != std::string_view::npos;
    if (!has_digit) {
      static constexpr std::array<std::string_view, 2> kWords{kNoneAtAll, kAny};
      spot_.complain_expected(form_of(measure_.unit), nearest_name(text, kWords));
      return std::nullopt;
    }
    auto parsed = parse_amount(quantity_, trimmed(text));
    if (!parsed) {
      spot_.complain(std::move(parsed.error().sentence));
      return std::nullopt;
    }
    // 1 would be all of them, where most people mean one in a hundred.
    if (quantity_ == Quantity::ratio && *parsed != 0 && is_digit(with_plain_spaces(text).back())) {
      spot_.complain(in_quotes(trimmed(text)) + " has no percent sign; write \"" +
                     std::string(trimmed(text)) + "%\", or \"" + exact_text(quantity_, *parsed) +
                     "\" if you mean a fraction.");
      return std::nullopt;
    }
    return *parsed;
  }

  const MeasureKind& measure_;
  Quantity quantity_;
  const Spot& spot_;
};

// Tables show truths as yes and no, so a file may say so too.
std::optional<bool> truth_of(const Node& node) {
  if (node.kind == Node::Kind::boolean) return node.boolean;
  if (node.kind != Node::Kind::string) return std::nullopt;
  if (is_spelling_of(node.text, "yes") || is_spelling_of(node.text, "true")) return true;
  if (is_spelling_of(node.text, "no") || is_spelling_of(node.text, "false")) return false;
  return std::nullopt;
}

Goal truth_goal(const MeasureKind& measure, bool truth) {
  return {.measure = &measure, .least = truth, .most = truth, .text = truth ? "true" : "false"};
}

}  // namespace

std::optional<Goal> read_goal(const MeasureKind& measure, const Spot& spot) {
  const Node& node = spot.node;
  const std::optional<Quantity> quantity = quantity_of(measure.unit);
  if (node.kind == Node::Kind::string && is_spelling_of(node.text, kAny))
    return Goal{.measure = &measure, .least = {}, .most = {}, .text = node.text};
  if (!quantity) {
    if (const std::optional<bool> truth = truth_of(node)) return truth_goal(measure, *truth);
  }
  if (!quantity || !(node.is_number() || node.kind == Node::Kind::string)) {
    spot.complain_expected(form_of(measure.unit));
    return std::nullopt;
  }
  return GoalReader(measure, *quantity, spot).read(node.is_number() ? plain_number(node) : node.text);
}

std::vector<Goal> read_goals(const Spot& spot) {
  std::vector<Goal> goals;
  if (!spot.expect(Node::Kind::object, "an object of measures, such as {\"duplicates\": \"none\"}"))
    return goals;
  for (const Member& member : spot.node.members) {
    if (has_too_many_errors(spot.problems)) break;
    const MeasureKind* measure = find_measure_kind(member.name);
    if (measure == nullptr) {
      spot.complain_unknown(member, names_of(measure_kinds()));
    } else if (auto goal = read_goal(*measure, spot.at(member))) {
      goals.push_back(std::move(*goal));
    }
  }
  return goals;
}

std::vector<std::string_view> goal_operators() {
  std::vector<std::string_view> texts;
  for (const Operator& each : kOperators) {
    if (!each.text.empty()) texts.push_back(each.text);
  }
  return texts;
}

std::string label_text(const MeasureKind& measure) {
  if (measure.effect.empty() && measure.producer.empty()) return say(measure.label);
  const std::string_view all = find_measure_kind(measure.name.substr(0, measure.name.find(' ')))->label;
  return say("{1} of {2}", {say(all), measure.effect.empty() ? measure.producer : measure.effect});
}

std::string goal_phrase(const Goal& goal) {
  const auto amount = [&](std::int64_t value) { return exact_text(goal.measure->unit, value); };
  if (goal.is_any()) return say(kAny);
  if (goal.is_implied && goal.least.value_or(0) > 0 && goal.measure->unit == Unit::count)
    return say("all {1}", {amount(*goal.least)});
  if (!goal.least)
    return goal.most_allowed ? say("at most {1}", {amount(*goal.most)})
                             : say("under {1}", {amount(*goal.most)});
  if (!goal.most)
    return goal.least_allowed ? say("at least {1}", {amount(*goal.least)})
                              : say("over {1}", {amount(*goal.least)});
  if (*goal.least < *goal.most) return say("{1} to {2}", {amount(*goal.least), amount(*goal.most)});
  if (goal.measure->unit == Unit::truth) return amount(*goal.least);
  return *goal.least == 0 ? say(kNoneAtAll) : say("exactly {1}", {amount(*goal.least)});
}

std::string exact_text(Unit unit, std::int64_t amount) {
  const std::optional<Quantity> quantity = quantity_of(unit);
  if (!quantity) return amount != 0 ? say("yes") : say("no");
  return exact_text(*quantity, amount);
}

std::string rounded_text(Unit unit, std::int64_t amount) {
  const std::optional<Quantity> quantity = quantity_of(unit);
  if (!quantity) return amount != 0 ? say("yes") : say("no");
  return rounded_text(*quantity, amount);
}

namespace {

// A value beside its goal: rounded, but exactly where it would look like a bound that it is not: "10.146 s"
// for "at most 10.1 s".
std::string judged_text(const Goal& goal, std::int64_t value) {
  const Unit unit = goal.measure->unit;
  std::string rounded = rounded_text(unit, value);
  for (const std::optional<std::int64_t>& bound : {goal.least, goal.most}) {
    if (bound && *bound != value && rounded_text(unit, *bound) == rounded) return exact_text(unit, value);
  }
  return rounded;
}

std::string none_text(const MeasureKind& measure) {
  return measure.unit == Unit::duration ? say("never") : "-";
}

// A sum of durations that cannot be counted any further.
bool is_beyond_counting(const MeasureKind& measure, std::optional<std::int64_t> value) {
  return measure.unit == Unit::duration && value == kEndless.count();
}
constexpr const char* kBeyondCounting = later("over 292 years");

std::string a_month(const MeasureKind& measure, const std::string& amount) {
  return measure.name.starts_with("monthly") ? say("{1}/mo", {amount}) : amount;
}

}  // namespace

std::string measure_text(const MeasureKind& measure, std::optional<std::int64_t> value) {
  if (is_beyond_counting(measure, value)) return say(kBeyondCounting);
  return value ? a_month(measure, rounded_text(measure.unit, *value)) : none_text(measure);
}

std::string measure_text(const Goal& goal, std::optional<std::int64_t> value) {
  if (is_beyond_counting(*goal.measure, value)) return say(kBeyondCounting);
  return value ? a_month(*goal.measure, judged_text(goal, *value)) : none_text(*goal.measure);
}

}  // namespace ackboard
