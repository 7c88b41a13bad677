#include "levels/level/easy_boards.hpp"

#include <algorithm>
#include <cstdlib>
#include <utility>

#include "io/values/value_text.hpp"
#include "sim/part_kind.hpp"

namespace ackboard {
namespace {

using StepList = std::vector<HandlerStep>;

Value found_value(const Level& level, const ChangeRule& rule) {
  const Board& board = level.untouched.board;
  return canonical(rule.spec->get(board.parts[index(*board.find_part(rule.part))].params));
}

std::string setting_words(const ChangeRule& rule, const Value& value) {
  return rule.path + ' ' + setting_text(*rule.spec, value);
}

// The other values that a player may choose; `only_bigger`: the amounts above the one that is there.
std::vector<Value> other_values(const Level& level, const ChangeRule& rule, bool only_bigger) {
  const Value found = found_value(level, rule);
  std::vector<Value> values;
  for (const Value& value : rule.one_of) {
    const bool is_bigger = amount_of(value).value_or(0) > amount_of(found).value_or(0);
    if (canonical(value) != found && (is_bigger || !only_bigger)) values.push_back(canonical(value));
  }
  return values;
}

StepList with(StepList steps, std::size_t at, const HandlerStep& step) {
  steps.insert(steps.begin() + static_cast<std::ptrdiff_t>(at), step);
  return steps;
}

StepList without(StepList steps, std::size_t at) {
  steps.erase(steps.begin() + static_cast<std::ptrdiff_t>(at));
  return steps;
}

// Each list once, and not the one that it began with.
std::vector<StepList> one_step_away(const StepList& steps, const StepList& allowed) {
  std::vector<StepList> lists;
  const auto add = [&](StepList list) {
    if (list != steps && std::find(lists.begin(), lists.end(), list) == lists.end())
      lists.push_back(std::move(list));
  };
  for (std::size_t at = 0; at <= steps.size(); ++at) {
    for (const HandlerStep& step : allowed) add(with(steps, at, step));
  }
  for (std::size_t from = 0; from < steps.size(); ++from) {
    const StepList others = without(steps, from);
    add(others);
    for (std::size_t to = 0; to <= others.size(); ++to) add(with(others, to, steps[from]));
  }
  return lists;
}

}  // namespace

std::vector<EasyBoard> single_settings(const Level& level) {
  std::vector<EasyBoard> boards;
  for (std::size_t at = 0; at < level.lesson.may_change.size(); ++at) {
    const ChangeRule& rule = level.lesson.may_change[at];
    for (Value& value : other_values(level, rule, false)) {
      std::string words = setting_words(rule, value);
      boards.push_back({std::move(words), {{at, std::move(value)}}});
    }
  }
  return boards;
}

std::vector<EasyBoard> single_steps(const Level& level) {
  std::vector<EasyBoard> boards;
  for (std::size_t at = 0; at < level.lesson.may_change.size(); ++at) {
    const ChangeRule& rule = level.lesson.may_change[at];
    if (rule.steps.empty()) continue;
    for (StepList& steps : one_step_away(std::get<Handler>(found_value(level, rule)).steps, rule.steps)) {
      Handler handler{{}, std::move(steps)};
      if (!check_handler(handler).empty()) continue;
      std::string words = setting_words(rule, handler);
      boards.push_back({std::move(words), {{at, std::move(handler)}}});
    }
  }
  return boards;
}

std::vector<EasyBoard> bigger_parts(const Level& level) {
  std::vector<EasyBoard> boards{{}};
  for (std::size_t at = 0; at < level.lesson.may_change.size(); ++at) {
    const ChangeRule& rule = level.lesson.may_change[at];
    if (!rule.spec->makes_bigger) continue;
    const std::size_t so_far = boards.size();
    for (const Value& value : other_values(level, rule, true)) {
      for (std::size_t other = 0; other < so_far; ++other) {
        EasyBoard board = boards[other];
        board.words += (board.words.empty() ? "" : " and ") + setting_words(rule, value);
        board.changes.push_back({at, value});
        boards.push_back(std::move(board));
      }
    }
  }
  boards.erase(boards.begin());  // nothing bought
  return boards;
}

namespace {

const PartKind* kind_of_part(const Level& level, std::string_view name) {
  const std::optional<PartId> part = level.untouched.board.find_part(name);
  return part ? level.untouched.board.parts[index(*part)].kind : nullptr;
}

// The time of a step and the names of parts belong to their level.
bool is_alike(const Level& level, HandlerStep here, const Level& other, HandlerStep there) {
  if (!here.to.empty() && !there.to.empty() && kind_of_part(level, here.to) != kind_of_part(other, there.to))
    return false;
  here.takes = there.takes = std::nullopt;
  here.to = there.to = {};
  return here == there;
}

std::optional<Value> borrowed_handler(const Level& level, const ChangeRule& rule, const Level& other,
                                      const Handler& handler) {
  if (rule.steps.empty()) {
    if (check_allowed(rule, handler)) return handler;
    return std::nullopt;
  }
  Handler borrowed;
  for (const HandlerStep& there : handler.steps) {
    const auto here = std::find_if(rule.steps.begin(), rule.steps.end(), [&](const HandlerStep& each) {
      return is_alike(level, each, other, there);
    });
    if (here == rule.steps.end()) return std::nullopt;
    borrowed.steps.push_back(*here);
  }
  return borrowed;
}

Value nearest_allowed(const ChangeRule& rule, const Value& value) {
  const auto distance = [&](const Value& each) {
    if (canonical(each) == value) return std::int64_t{0};
    const auto here = amount_of(each), there = amount_of(value);
    return here && there && rule.spec->type != ParamType::choice ? std::abs(*here - *there) : INT64_MAX;
  };
  return *std::min_element(rule.one_of.begin(), rule.one_of.end(),
                           [&](const Value& one, const Value& two) { return distance(one) < distance(two); });
}

}  // namespace

std::optional<Changes> borrowed_solution(const Level& level, const Level& other) {
  Changes changes;
  for (const Change& change : changes_between(other, other.solution.board)) {
    const ChangeRule& there = other.lesson.may_change[change.rule];
    for (std::size_t at = 0; at < level.lesson.may_change.size(); ++at) {
      const ChangeRule& here = level.lesson.may_change[at];
      const bool is_same = here.spec->name == there.spec->name &&
                           kind_of_part(level, here.part) == kind_of_part(other, there.part);
      if (!is_same) continue;
      const auto* handler = std::get_if<Handler>(&change.value);
      const std::optional<Value> value = handler != nullptr ? borrowed_handler(level, here, other, *handler)
                                                            : nearest_allowed(here, change.value);
      if (!value) return std::nullopt;
      if (*value != found_value(level, here)) changes.push_back({at, *value});
    }
  }
  std::sort(changes.begin(), changes.end(),
            [](const Change& one, const Change& two) { return one.rule < two.rule; });
  return changes;
}

}  // namespace ackboard
