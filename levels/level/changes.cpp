#include "levels/level/changes.hpp"

#include <algorithm>
#include <expected>
#include <tuple>
#include <utility>

#include "io/document/node_edit.hpp"
#include "io/document/patch.hpp"
#include "io/scenario/board_reader.hpp"
#include "io/scenario/preset_calls.hpp"
#include "io/text/older_names.hpp"
#include "io/text/quoted_text.hpp"
#include "io/text/say.hpp"
#include "io/values/value_parts.hpp"
#include "io/values/value_text.hpp"
#include "sim/step_kind.hpp"

namespace ackboard {
namespace {

// As a file would have it: by the name of a preset where there is one.
Value presentable(const ParamSpec& spec, Value value) {
  auto* handler = std::get_if<Handler>(&value);
  if (handler == nullptr || spec.type != ParamType::handler) return value;
  for (const HandlerPreset& preset : handler_presets()) {
    const std::optional<Handler> named = handler_preset(preset.name);
    if (named && named->steps == handler->steps) return *named;
  }
  return value;
}

std::string shown(const ParamSpec& spec, const Value& value) {
  const std::string text = setting_text(spec, presentable(spec, value));
  return text.empty() ? say("nothing") : text;
}

std::expected<void, std::string> check_allowed_choice(const ChangeRule& rule, const Value& value) {
  for (const Value& allowed : rule.one_of) {
    if (canonical(allowed) == value) return {};
  }
  std::vector<std::string> allowed;
  for (const Value& each : rule.one_of) allowed.push_back(shown(*rule.spec, each));
  return std::unexpected(say("This level allows {1}.", {alternatives(allowed)}));
}

std::expected<void, std::string> check_allowed_steps(const ChangeRule& rule, const Handler& handler) {
  for (const HandlerStep& step : handler.steps) {
    if (std::find(rule.steps.begin(), rule.steps.end(), step) != rule.steps.end()) continue;
    std::vector<std::string> allowed;
    for (const HandlerStep& each : rule.steps) allowed.push_back(handler_step_text(each));
    return std::unexpected(say("The step {1} cannot be used on this level; expected {2}.",
                               {handler_step_text(step), alternatives(allowed)}));
  }
  return {};
}

std::optional<PartId> part_of(const Board& board, const ChangeRule& rule) {
  return board.find_part(rule.part);
}

Value value_in(const Board& board, const ChangeRule& rule) {
  const std::optional<PartId> part = part_of(board, rule);
  return part ? canonical(rule.spec->get(board.parts[index(*part)].params)) : Value{};
}

void remove_path(Node& root, const ChangeRule& rule) {
  Node* board = root.find("board");
  Node* part = board != nullptr ? board->find(rule.part) : nullptr;
  if (part == nullptr) return;
  std::erase_if(part->members.own(), [&](const Member& member) { return member.name == rule.spec->name; });
}

}  // namespace

bool operator==(const Change& left, const Change& right) {
  return left.rule == right.rule && left.value == right.value;
}

Value canonical(Value value) {
  if (auto* handler = std::get_if<Handler>(&value)) handler->preset = {};
  return value;
}

std::string setting_text(const ParamSpec& spec, const Value& value) {
  return std::holds_alternative<std::monostate>(value) ? std::string(spec.unset) : value_text(spec, value);
}

std::string range_words(const ChangeRule& rule) {
  const std::string least = value_text(*rule.spec, rule.least), most = value_text(*rule.spec, rule.most);
  if (least.empty()) return most.empty() ? "" : say("at most {1}", {most});
  return most.empty() ? say("at least {1}", {least}) : say("{1} to {2}", {least, most});
}

std::string report_path(const Level& level, const ChangeRule& rule) {
  const Node& part = node_at(node_at(level.untouched.document, "board"), rule.part);
  return report_name(rule.path, scope_of_part(text_at(part, "kind")));
}

bool has_parts_of(const Level& level, const Node& board) {
  const SharedList<Member>& parts = level.untouched.document.find("board")->members;
  return board.members.size() == parts.size() &&
         std::all_of(parts.begin(), parts.end(),
                     [&](const Member& part) { return board.find(part.name) != nullptr; });
}

std::expected<void, std::string> check_allowed(const ChangeRule& rule, const Value& value) {
  if (rule.is_range) {
    const std::string range = range_words(rule);
    if (range.empty() || is_in_range(rule, value)) return {};
    return std::unexpected(say("This level allows {1}.", {range}));
  }
  const auto* handler = std::get_if<Handler>(&value);
  const bool is_built = !rule.steps.empty() && handler != nullptr;
  return is_built ? check_allowed_steps(rule, *handler) : check_allowed_choice(rule, canonical(value));
}

Changes changes_between(const Level& level, const Board& board) {
  Changes changes;
  for (std::size_t at = 0; at < level.lesson.may_change.size(); ++at) {
    const ChangeRule& rule = level.lesson.may_change[at];
    Value value = value_in(board, rule);
    if (value != value_in(level.untouched.board, rule)) changes.push_back({at, std::move(value)});
  }
  return changes;
}

Node document_with(const Level& level, const Changes& changes) {
  Node document = level.untouched.document;
  for (const Change& change : changes) {
    const ChangeRule& rule = level.lesson.may_change[change.rule];
    if (std::holds_alternative<std::monostate>(change.value)) {
      remove_path(document, rule);
    } else {
      // The path leads to a parameter of a part that is there, so nothing can be wrong with it.
      Node value = rule.spec->type == ParamType::handler
                       ? written_handler(document, rule.part, std::get<Handler>(change.value).steps)
                       : value_node(*rule.spec, change.value);
      std::ignore = set_path(document, rule.path, std::move(value));
    }
  }
  return document;
}

std::optional<Variant> variant_with(const Level& level, const Changes& changes,
                                    std::vector<Problem>& problems) {
  Node document = document_with(level, changes);
  std::optional<Board> board = read_board(Spot{document, {}, problems});
  if (!board) return std::nullopt;
  return Variant{
      {"answer", level.lesson.title}, std::move(*board), level.untouched.goals, std::move(document)};
}

namespace {

using Steps = std::vector<HandlerStep>;

// One line of both lists laid side by side.
struct Line {
  enum class Kind { kept, added, removed };
  Kind kind;
  HandlerStep step;
  std::size_t partner = SIZE_MAX;  // of a moved step: the line of its other end
};

// The length of the longest common list of before[i..] and after[j..].
std::vector<std::vector<std::size_t>> common_lengths(const Steps& before, const Steps& after) {
  std::vector<std::vector<std::size_t>> length(before.size() + 1,
                                               std::vector<std::size_t>(after.size() + 1, 0));
  for (std::size_t i = before.size(); i-- > 0;) {
    for (std::size_t j = after.size(); j-- > 0;) {
      length[i][j] =
          before[i] == after[j] ? length[i + 1][j + 1] + 1 : std::max(length[i + 1][j], length[i][j + 1]);
    }
  }
  return length;
}

std::vector<Line> side_by_side(const Steps& before, const Steps& after) {
  const auto length = common_lengths(before, after);
  std::vector<Line> lines;
  std::size_t i = 0, j = 0;
  while (i < before.size() || j < after.size()) {
    if (i < before.size() && j < after.size() && before[i] == after[j]) {
      lines.push_back({Line::Kind::kept, after[j++]});
      ++i;
    } else if (j < after.size() && (i == before.size() || length[i][j + 1] >= length[i + 1][j])) {
      lines.push_back({Line::Kind::added, after[j++]});
    } else {
      lines.push_back({Line::Kind::removed, before[i++]});
    }
  }
  return lines;
}

// A step that was removed here and added there has moved.
void pair_moved(std::vector<Line>& lines) {
  for (std::size_t at = 0; at < lines.size(); ++at) {
    if (lines[at].kind != Line::Kind::removed) continue;
    for (std::size_t other = 0; other < lines.size(); ++other) {
      Line& line = lines[other];
      if (line.kind != Line::Kind::added || line.partner != SIZE_MAX || line.step != lines[at].step) continue;
      line.partner = at;
      lines[at].partner = other;
      break;
    }
  }
}

// The new list with the lines `undone` and `partner` taken back.
Steps without(const std::vector<Line>& lines, std::size_t undone, std::size_t partner) {
  Steps steps;
  for (std::size_t at = 0; at < lines.size(); ++at) {
    const bool is_new = lines[at].kind == Line::Kind::added;
    const bool taken_back = at == undone || at == partner;
    const bool stays = lines[at].kind == Line::Kind::kept || is_new != taken_back;
    if (stays) steps.push_back(lines[at].step);
  }
  return steps;
}

}  // namespace

std::vector<StepChange> step_changes(const Steps& before, const Steps& after) {
  std::vector<Line> lines = side_by_side(before, after);
  pair_moved(lines);
  std::vector<StepChange> changes;
  for (std::size_t at = 0; at < lines.size(); ++at) {
    const Line& line = lines[at];
    const bool moved = line.partner != SIZE_MAX;
    const bool told_elsewhere = moved && line.kind == Line::Kind::removed;
    if (line.kind == Line::Kind::kept || told_elsewhere) continue;
    const char* verb = moved ? " moved" : line.kind == Line::Kind::added ? " added" : " removed";
    changes.push_back({std::string(line.step.kind->name) + verb, without(lines, at, line.partner)});
  }
  return changes;
}

namespace {

Changes without(const Changes& changes, std::size_t at) {
  Changes others = changes;
  others.erase(others.begin() + static_cast<std::ptrdiff_t>(at));
  return others;
}

std::vector<HandlerStep> untouched_steps(const Level& level, const ChangeRule& rule) {
  const Board& board = level.untouched.board;
  const Part& part = board.parts[index(*board.find_part(rule.part))];
  return std::get<Handler>(rule.spec->get(part.params)).steps;
}

void add_steps(const Level& level, const Changes& changes, std::size_t at,
               std::vector<SingleChange>& singles) {
  const ChangeRule& rule = level.lesson.may_change[changes[at].rule];
  const std::vector<HandlerStep>& after = std::get<Handler>(changes[at].value).steps;
  for (StepChange& step : step_changes(untouched_steps(level, rule), after)) {
    Changes others = changes;
    others[at].value = Handler{{}, std::move(step.without)};
    singles.push_back({rule.path + ": " + step.words, std::move(others)});
  }
}

}  // namespace

std::vector<SingleChange> single_changes(const Level& level, const Changes& changes) {
  std::vector<SingleChange> singles;
  for (std::size_t at = 0; at < changes.size(); ++at) {
    const ChangeRule& rule = level.lesson.may_change[changes[at].rule];
    const bool is_built = !rule.steps.empty() && std::holds_alternative<Handler>(changes[at].value);
    if (is_built) {
      add_steps(level, changes, at, singles);
    } else {
      singles.push_back({rule.path, without(changes, at)});
    }
  }
  return singles;
}

}  // namespace ackboard
